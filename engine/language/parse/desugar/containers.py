"""Writes the operations of `Counter`, `defaultdict` and `deque` for plain dictionaries and lists.

The arguments of these functions are rewritten already.
"""

import ast
from collections.abc import Sequence
from typing import Final

from engine.language.parse.desugar.templates import Atomic, expression, is_pure, once
from engine.language.parse.syntax import refuse

_COUNTED: Final = "{key: items.count(key) for items in [list(_0)] for key in set(items)}"
_SURELY_ITEMS: Final = ast.List, ast.Tuple, ast.Set, ast.ListComp, ast.SetComp, ast.GeneratorExp
_COMBINED: Final[dict[type, str]] = {
    ast.Add: "{} + {}", ast.Sub: "{} - {}", ast.BitOr: "max({}, {})", ast.BitAnd: "min({}, {})",
}  # fmt: skip
_COUNTS: Final = "one.get(key, 0)", "other.get(key, 0)"
_EVERY: Final = f"all({_COUNTS[0]} {{}} {_COUNTS[1]} for key in [*one, *other])"
_EQUAL: Final = f"(isinstance(one, dict) and isinstance(other, dict) and {_EVERY.format('==')} or one == other)"
_COMPARED: Final[dict[type, str]] = {
    ast.Eq: _EQUAL, ast.NotEq: f"not {_EQUAL}", ast.LtE: _EVERY.format("<="), ast.GtE: _EVERY.format(">="),
    ast.Lt: f"{_EVERY.format('<=')} and not {_EQUAL}", ast.Gt: f"{_EVERY.format('>=')} and not {_EQUAL}",
}  # fmt: skip
_AT_MOST: Final = {
    "append": "len(_0) > _1 and _0.pop(0)", "extend": "[_0.pop(0) for extra in range(len(_0) - _1)]",
    "appendleft": "len(_0) > _1 and _0.pop()", "extendleft": "[_0.pop() for extra in range(len(_0) - _1)]",
}  # fmt: skip
"""What keeps a deque within its maxlen after each method."""

OF_COUNTERS: Final = ("elements", "most_common", "subtract", "total", "update")
OF_DEQUES: Final = (*_AT_MOST, "insert", "popleft", "rotate")


def counter(call: ast.Call) -> ast.expr:
    """The counts in the arguments of `Counter`, or of its `update`."""
    match call.args, call.keywords:
        case [], named:
            keys: list[ast.expr | None] = [ast.Constant(each.arg) if each.arg else None for each in named]
            return ast.Dict(keys, [each.value for each in named])
        case [items], [] if isinstance(items, _SURELY_ITEMS):
            return expression(_COUNTED, items)
        case [items], [] if not isinstance(items, ast.Starred):
            return once(items, lambda it: expression(f"dict(_0) if isinstance(_0, dict) else {_COUNTED}", it))
    return refuse(call, "the arguments do not fit: give one list or dictionary")


def combined(left: ast.expr, operator: ast.AST, right: ast.expr) -> ast.expr | None:
    """The result of an operator on two counters; None if they have no such operator."""
    if test := _COMPARED.get(type(operator)):
        return expression(f"[{test} for one, other in [(_0, _1)]][0]", left, right)
    if not (count := _COMBINED.get(type(operator))):
        return None
    loops = f"for one, other in [(_0, _1)] for key in [*one, *other] for total in [{count.format(*_COUNTS)}]"
    return expression(f"{{key: total {loops} if total > 0}}", left, right)


def refilled(owner: ast.expr, entries: ast.expr) -> ast.expr:
    """Gives a dictionary other entries, in place."""
    return Atomic([expression("[(_0.clear(), _0.update(new)) for new in [_1]]", owner, entries)])


def counter_method(call: ast.Call, owner: ast.expr, name: str) -> ast.expr:
    match name, _arguments(call, "n") if name == "most_common" else call.args:
        case "update" | "subtract", _:
            counts = f"{{key: _0.get(key, 0) {'+' if name == 'update' else '-'} n for key, n in _1.items()}}"
            return expression(f"_0.update({counts})", _repeatable(call, owner, name), counter(call))
        case "most_common", [] | [_] as limit:
            ranked = f"sorted(_0.items(), key=lambda pair: -pair[1]){'[:_1]' * len(limit)}"
            return expression(ranked, owner, *limit)
        case "total", []:
            return expression("sum(_0.values())", owner)
        case "elements", []:
            return expression("[key for key, n in _0.items() for each in range(n)]", owner)
    return refuse(call, f"the arguments do not fit: write .{name}()")


def deque(items: ast.expr | None, limit: ast.expr | None) -> ast.expr:
    if items is None:
        return ast.List([])
    return expression("list(_0)[::-1][:_1][::-1]", items, limit) if limit else expression("list(_0)", items)


def deque_method(call: ast.Call, owner: ast.expr, name: str, limit: ast.expr | None) -> ast.expr:
    """`limit` is the deque's maxlen, if it has one."""
    match name, _arguments(call, "n"):
        case "popleft", []:
            return expression("_0.pop(0)", owner)
        case "rotate", [] | [_] as steps:
            turns = "[_0.insert(0, _0.pop()) for step in range(_1 % (len(_0) or 1))]"
            return Atomic([expression(turns, _repeatable(call, owner, name), *steps, ast.Constant(1))])
        case "appendleft", [item]:
            change = expression("_0.insert(0, _1)", owner, item)
        case "extendleft", [items]:
            change = Atomic(
                [expression("[_0.insert(0, item) for item in list(_1)]", _repeatable(call, owner, name), items)]
            )
        case "append" | "extend", [_]:
            change = call
        case "insert", _:
            refuse(call, "a deque with a maxlen has no .insert here: write .append or .appendleft")
        case _:
            refuse(call, f"the arguments do not fit: write .{name}({'' if name == 'popleft' else '…'})")
    if limit is None:
        return change
    return Atomic([change, expression(_AT_MOST[name], _repeatable(call, owner, name), limit)])


def _arguments(call: ast.Call, allowed: str) -> Sequence[ast.expr]:
    if any(each.arg != allowed for each in call.keywords) or any(isinstance(e, ast.Starred) for e in call.args):
        refuse(call, "give the arguments of this method without names or *")
    return [*call.args, *(each.value for each in call.keywords)]


def _repeatable(call: ast.Call, owner: ast.expr, name: str) -> ast.expr:
    """Refuses an owner that must not be evaluated twice. A second `setdefault` changes nothing."""
    place = owner
    while isinstance(place, ast.Call) and isinstance(method := place.func, ast.Attribute):
        if method.attr != "setdefault" or not all(map(is_pure, place.args[:1])):
            break
        place = method.value
    if not is_pure(place):
        refuse(call, f"here, .{name} cannot follow a call: assign the call's result to a variable first")
    return owner
