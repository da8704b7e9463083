"""Rewrites the uses of Python's libraries: collections, heaps and records."""

import ast
from typing import Any, Final

from engine.language.parse import advice
from engine.language.parse.rewrites.survey import (
    RecordType,
    Survey,
    expression,
    is_pure,
    mapped,
    names_in,
    statements,
)

_SORTED: Final = "keep a sorted list, with .append(item), .sort() and .pop(0)"
_RECORD: Final = "use a tuple, as in (rank, value), or a dictionary"
_REMEDIES: Final = {
    **dict.fromkeys(("heapq", "bisect"), _SORTED),
    **dict.fromkeys(("namedtuple", "NamedTuple", "dataclass", "dataclasses"), _RECORD),
    **dict.fromkeys(("Enum", "IntEnum", "enum"), 'use strings, as in "leader", or constants in CAPITALS'),
    "OrderedDict": "use {}, and keep its keys in a list if their order matters",
    **advice.NAMES,
}
"""What to do where no line can be offered."""
_OTHERWISE: Final = "write it with a loop, or in a helper function"
_COUNT: Final = "for _2 in _1: _0[_2] = _0.get(_2, 0) + 1"
_LISTS: Final = ast.List, ast.Tuple, ast.Set, ast.ListComp, ast.SetComp, ast.GeneratorExp


class LibraryRewriter:
    """Rewrites one statement after another, without changing the tree.

    `missing` collects what they use that the language lacks. Each has "" if it was rewritten, or else a remedy.
    """

    def __init__(self, survey: Survey) -> None:
        self._survey = survey
        self.missing: dict[str, str] = {}

    def note(self, name: str, remedy: str = "") -> None:
        self.missing[name] = self.missing.get(name) or remedy

    def statement(self, node: ast.stmt) -> list[ast.stmt]:
        """Rewrite a statement that has no body."""
        survey, new = self._survey, self.value
        match node:
            case ast.Expr(ast.Call(function, arguments, [])) if name := survey.library_name(function):
                match name.split("."), arguments:
                    case ((["heapq", "heappush"] | ["bisect", "insort" | "insort_right"]), [items, item]):
                        if is_pure(items):
                            return self._lines(_title(name), "_0.append(_1); _0.sort()", new(items), new(item))
                    case ["heapq", "heapify"], [items]:
                        return self._lines("heapq", "_0.sort()", new(items))
            case ast.Expr(ast.Call(ast.Attribute(owner, method), [item], [])) if self._tracked(owner):
                kind, each = survey.kind(owner), survey.fresh("each")
                assert kind is not None
                if kind.name == "deque" and method in ("append", "extend") and is_pure(owner):
                    code = f"_0.{method}(_1); del _0[:-_2]"
                    return self._lines("deque", code, new(owner), new(item), kind.value)
                if (kind.name, method) == ("Counter", "update") and self._is_list(item) and is_pure(owner):
                    return self._lines("Counter", _COUNT, new(owner), new(item), each)
            case ast.AugAssign(ast.Subscript(owner, key), operator, value) if self._tracked(owner):
                kind = survey.kind(owner)
                assert kind is not None
                if kind.name != "deque":
                    self.note(kind.name, "" if is_pure(node.target) else _REMEDIES[kind.name])
                    parts = new(owner), new(key), self._default(kind.value)
                    place = expression("_0[_1]", *parts)
                    if (
                        isinstance(parts[2], ast.Constant)
                        and is_pure(value)
                        and not names_in(value) & names_in(owner)
                    ):
                        total = ast.BinOp(expression("_0.get(_1, _2)", *parts), operator, new(value))
                        return statements("_0 = _1", place, total)
                    change: Any = ast.AugAssign
                    return [*statements("_0.setdefault(_1, _2)", *parts), change(place, operator, new(value))]
            case ast.Assign([ast.Name(name) as tally], ast.Call(_, [items], []) as call) if (
                self._tracked(call) == "Counter" and node not in survey.declarations
            ):
                if self._is_list(items) and name not in names_in(items):
                    each, source = survey.fresh("each"), new(items)
                    return self._lines("Counter", f"_0 = {{}}\n{_COUNT}", tally, source, each)
            case ast.Delete([ast.Subscript(owner, key)]) if self._tracked(owner) == "Counter":
                return self._lines("Counter", "_0.pop(_1, None)", new(owner), new(key))
        return [mapped(node, new)]

    def value(self, node: Any) -> Any:
        return (self._rewritten(node) if isinstance(node, ast.expr) else None) or mapped(node, self.value)

    def _lines(self, name: str, template: str, *values: ast.expr) -> list[ast.stmt]:
        self.note(name)
        return statements(template, *values)

    def _code(self, name: str, template: str, *values: ast.expr) -> ast.expr:
        self.note(name)
        return expression(template, *values)

    def _tracked(self, node: ast.expr) -> str:
        """The name of a collection's kind, if all its uses can be rewritten."""
        return kind.name if (kind := self._survey.kind(node)) and self._survey.is_tracked(node) else ""

    def _default(self, node: ast.expr) -> ast.expr:
        rewritten: ast.expr = self.value(node) if node in self._survey.parents else node
        return rewritten

    def _rewritten(self, node: ast.expr) -> ast.expr | None:
        survey, new = self._survey, self.value
        if name := survey.library_name(node):
            self._give_up(name)
            return node
        match node:
            case ast.Call(function) if name := survey.library_name(function):
                return self._library_call(node, name)
            case ast.Attribute(ast.Name(name), member) if record := survey.records.get(name):
                if record.form is ast.Constant and member in record.fields:
                    return self._code(record.origin, "_0", ast.Constant(member))
                self._give_up(record.origin)
                return node
            case ast.Call(ast.Name(name)) if name in survey.records:
                return self._record(node, survey.records[name])
            case ast.Name(name, ast.Load()) if name in survey.records:
                self._give_up(survey.records[name].origin)
            case ast.Call(ast.Attribute(owner, method)):
                return self._method(node, owner, method) or ast.Call(
                    ast.Attribute(new(owner), method), list(map(new, node.args)), list(map(new, node.keywords))
                )
            case ast.Attribute(owner, field):
                return self._field(owner, field)
            case ast.Subscript(
                ast.Call(ast.Attribute(_, "most_common") as method, [ast.Constant(1)], []), ast.Constant(0)
            ):
                return expression("_0[0]", new(ast.Call(method, [], [])))
            case ast.Subscript(owner, key, context) if (kind := survey.kind(owner)) and kind.name != "deque":
                is_read = isinstance(context, ast.Load) or isinstance(survey.parents[node], ast.AugAssign)
                if is_read and not survey.is_tracked(owner):
                    self._give_up(kind.name)
                elif is_read:
                    code = "_0.get(_1, _2)" if kind.name == "Counter" else "_0.setdefault(_1, _2)"
                    return self._code(kind.name, code, new(owner), new(key), self._default(kind.value))
            case ast.Compare(ast.Call(ast.Name("type"), [item], []), [test], [ast.Name(name)]):
                return self._type_test(item, test, name)
        return None

    def _give_up(self, name: str) -> None:
        remedies = filter(None, map(_REMEDIES.get, reversed(name.split("."))))
        self.note(_title(name), next(remedies, _OTHERWISE))

    def _library_call(self, call: ast.Call, name: str) -> ast.expr | None:
        survey, new, title = self._survey, self.value, _title(name)
        options = {each.arg: each.value for each in call.keywords}
        if any(isinstance(each, ast.Starred) for each in call.args):
            return None
        match name.rpartition(".")[2], call.args, list(options):
            case "copy", [items], []:
                return self._code(title, "_0.copy()", new(items))
            case "heappop", [items], []:
                return self._code(title, "_0.pop(0)", new(items))
            case "nsmallest" | "nlargest" as which, [count, items], [] | ["key"]:
                order = f"{', key=_2' * len(options)}{', reverse=True' if which == 'nlargest' else ''}"
                parts = map(new, (items, count, *options.values()))
                return self._code(title, f"sorted(_0{order})[:_1]", *parts)
            case "bisect_left" | "bisect_right" as which, [items, item], [] if is_pure(item):
                code = f"len([_2 for _2 in _0 if _2 {'<' if which == 'bisect_left' else '<='} _1])"
                return self._code(title, code, new(items), new(item), survey.fresh("each"))
            case "ceil" | "floor" as which, [ast.BinOp(left, ast.Div(), right)], []:
                return self._code(
                    title, "-(-_0 // _1)" if which == "ceil" else "_0 // _1", new(left), new(right)
                )
            case "deque", [] | [_], []:
                return self._code(title, "list(_0)" if call.args else "[]", *map(new, call.args))
            case _ if not self._tracked(call):
                return None
            case "deque", [] | [ast.List([]), *_], _ if _is_size(options.get("maxlen") or call.args[-1]):
                return self._code(title, "[]")
            case ("defaultdict", [_], []) | ("Counter", [], []):
                return self._code(title, "{}")
            case "defaultdict", [_, first], []:
                return self._code(title, "dict(_0)", new(first))
            case "Counter", [items], [] if self._is_list(items) and is_pure(items):
                if isinstance(listed := new(items), ast.GeneratorExp):
                    listed = ast.ListComp(listed.elt, listed.generators)
                elif not isinstance(listed, ast.List | ast.ListComp):
                    listed = expression("list(_0)", listed)
                return self._code(
                    title, "{_1: _0.count(_1) for _1 in _2}", listed, survey.fresh("each"), new(items)
                )
        return None

    def _is_list(self, node: ast.expr | None, follows: bool = True) -> bool:
        """Whether a value is surely no dictionary, whose counts a `Counter` would copy."""
        match node:
            case ast.Name() if follows and (values := self._survey.values(node)):
                return all(self._is_list(each, follows=False) for each in values)
            case ast.Call(ast.Name("list" | "tuple" | "set" | "sorted") | ast.Attribute(_, "values" | "keys")):
                return True
        return isinstance(node, _LISTS)

    def _method(self, call: ast.Call, owner: ast.expr, method: str) -> ast.expr | None:
        new, kind = self.value, self._survey.kind(owner)
        match kind and kind.name, method, call.args:
            case _, "popleft", []:
                return self._code("deque", "_0.pop(0)", new(owner))
            case None, "appendleft", [item]:
                return self._code("deque", "_0.insert(0, _1)", new(owner), new(item))
            case "Counter", "most_common", [] | [_] if not call.keywords:
                code = f"sorted(_0.items(), key=lambda pair: -pair[1]){'[:_1]' * len(call.args)}"
                return self._code("Counter", code, new(owner), *map(new, call.args))
            case "Counter", "total", []:
                return self._code("Counter", "sum(_0.values())", new(owner))
            case ("Counter", "update" | "elements" | "subtract" | "most_common", _) | (
                "deque",
                "append" | "extend",
                _,
            ):
                self._give_up(kind.name if kind else "")
            case _, "appendleft" | "extendleft" | "rotate", _:
                self._give_up("deque")
            case _, "_replace", []:
                changed = {each.arg: new(each.value) for each in call.keywords}
                found = [each for each in self._survey.records.values() if changed.keys() <= each.fields.keys()]
                if len(found) == 1 and is_pure(owner):
                    self.note(found[0].origin)
                    parts = enumerate(found[0].fields)
                    return ast.Tuple([changed.get(e) or expression(f"_0[{at}]", new(owner)) for at, e in parts])
                self._give_up("namedtuple")
        return None

    def _record(self, call: ast.Call, record: RecordType) -> ast.expr | None:
        named = {each.arg: each.value for each in call.keywords}
        given = dict(zip(record.fields, call.args, strict=False)) | named
        values = [given.get(name, default) for name, default in record.fields.items()]
        fits = len(given) == len(call.args) + len(named) and given.keys() <= record.fields.keys()
        if (
            not fits
            or record.form is ast.Constant
            or any(each is None or isinstance(each, ast.Starred) for each in values)
        ):
            return None
        self.note(record.origin)
        items = [self._default(each) for each in values if each]
        if record.form is ast.Dict:
            return ast.Dict([ast.Constant(each) for each in record.fields], items)
        return ast.List(items) if record.form is ast.List else ast.Tuple(items)

    def _field(self, owner: ast.expr, field: str) -> ast.expr | None:
        """The language has no attributes, so one with the name of a record's field is that field."""
        records = [
            each
            for each in self._survey.records.values()
            if field in each.fields and each.form is not ast.Constant
        ]
        keys = {field if each.form is ast.Dict else list(each.fields).index(field) for each in records}
        if len(keys) == 1:
            return self._code(records[0].origin, "_0[_1]", self.value(owner), ast.Constant(keys.pop()))
        if keys:
            self.note(records[0].origin, f"write the position of “{field}”, as in pair[0]")
        return None

    def _type_test(self, item: ast.expr, test: ast.cmpop, name: str) -> ast.expr | None:
        if name not in ("bool", "dict", "int", "list", "set", "str", "tuple") or not is_pure(item):
            return None
        code = f"isinstance(_0, {name}){' and not isinstance(_0, bool)' if name == 'int' else ''}"
        if isinstance(test, ast.IsNot | ast.NotEq):
            code = f"not ({code})"
        is_equality = isinstance(test, ast.Is | ast.Eq | ast.IsNot | ast.NotEq)
        return self._code("type", code, self.value(item)) if is_equality else None


def _title(name: str) -> str:
    """What players call it: a type by its own name, and a function by its module's."""
    module, _, member = name.partition(".")
    is_own = module in ("collections", "typing", "dataclasses", "enum", "copy", "functools")
    return member.partition(".")[0] if member and is_own else module


def _is_size(node: ast.expr) -> bool:
    """Whether a `maxlen` is the same wherever it is written, and is not 0 or None."""
    return bool(node.value) if isinstance(node, ast.Constant) else getattr(node, "id", "").isupper()
