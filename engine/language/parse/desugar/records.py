"""Writes the operations of enumerations, named tuples and dataclasses for strings, tuples and dictionaries."""

import ast
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any, Final

from engine.language.parse.desugar.definitions import Class, Enumeration, RecordClass
from engine.language.parse.desugar.origins import Origins
from engine.language.parse.desugar.templates import expression, once
from engine.language.parse.syntax import refuse, refuse_unknown
from engine.util.grammar import join_names

CLASS_KEY: Final = "class"
"""The key under which a dataclass's dictionary has the name of its class. No field can have this name."""


def constant(value: Any) -> ast.expr:
    is_negative = isinstance(value, int) and value < 0
    return ast.UnaryOp(ast.USub(), ast.Constant(-value)) if is_negative else ast.Constant(value)


def member(place: ast.AST, kind: Enumeration, name: str) -> ast.expr:
    if name not in kind.values:
        refuse_unknown(place, "member", name, kind.values)
    return constant(kind.member(name))


def members(kind: Enumeration) -> ast.expr:
    return ast.Tuple([constant(kind.member(each)) for each in kind.names])


def looked_up(table: Mapping[Any, Any], key: ast.expr) -> ast.expr:
    if isinstance(key, ast.Constant) and key.value in table:
        return constant(table[key.value])
    return ast.Subscript(ast.Dict(list(map(constant, table)), list(map(constant, table.values()))), key)


def instance(call: ast.Call, kind: RecordClass, default: Callable[[ast.expr], ast.expr]) -> ast.expr:
    """`default` rewrites a field's default. The arguments are rewritten already."""
    if any(isinstance(each, ast.Starred) for each in call.args) and not call.keywords:
        names = "".join(f"field{at}, " for at in range(len(kind.fields)))
        values = {name: expression(f"field{at}") for at, name in enumerate(kind.fields)}
        return expression(f"[_0 for ({names}) in [_1]][0]", _made(kind, values), ast.Tuple(call.args))
    given = dict(zip(kind.fields, call.args, strict=False)) | {str(e.arg): e.value for e in call.keywords}
    fits = len(given) == len(call.args) + len(call.keywords)
    given |= {name: default(value) for name, value in kind.fields.items() if value and name not in given}
    if not fits or given.keys() != kind.fields.keys() or any(isinstance(e, ast.Starred) for e in call.args):
        refuse(call, f"the arguments do not fit: write {kind.name}({', '.join(kind.fields)})")
    return _made(kind, given)


def _made(kind: RecordClass, values: Mapping[str, ast.expr]) -> ast.expr:
    if kind.is_tuple:
        return ast.Tuple([values[name] for name in kind.fields])
    return ast.Dict([*map(constant, (CLASS_KEY, *values))], [constant(kind.name), *values.values()])


def has_attribute(kind: Class, name: str) -> bool:
    return name in (kind.fields if isinstance(kind, RecordClass) else ("name", "value"))


def attribute(node: ast.Attribute, kinds: Sequence[Class]) -> ast.expr:
    """`kinds` are the classes with this attribute that the owner may have."""
    name = node.attr
    records = [each for each in kinds if isinstance(each, RecordClass)]
    if not isinstance(node.ctx, ast.Load):
        for kind in (each for each in kinds if not isinstance(each, RecordClass) or each.is_frozen):
            remedy = (
                "make a new one" if isinstance(kind, RecordClass) else "assign another member to the variable"
            )
            refuse(node, f"an instance of {kind.name} cannot be changed: {remedy}")
    if len(records) == len(kinds) and len(keys := {each.key(name) for each in records}) == 1:
        return ast.Subscript(node.value, ast.Constant(keys.pop()), node.ctx)
    pairs = {
        (kind.member(each), each if name == "name" else kind.values[each]): None
        for kind in kinds
        if isinstance(kind, Enumeration)
        for each in kind.names
    }
    if records or len(table := dict(list(pairs))) < len(pairs):
        _refuse_mixture(node, kinds, f"rename “{name}” in one of them" if records else "derive both from Enum")
    return looked_up(table, node.value)


def replaced(call: ast.Call, owner: ast.expr, fitting: Sequence[RecordClass]) -> ast.expr:
    """The result of `_replace`. `fitting` are the owner's possible classes that have these fields."""
    new = {str(each.arg): each.value for each in call.keywords}
    if not fitting:
        refuse(call, "name fields of a NamedTuple or a dataclass here, as in: term=2")
    if not any(each.is_tuple for each in fitting):
        return ast.Dict([None, *map(constant, new)], [owner, *new.values()])
    if len({(len(each.fields), *map(each.key, new)) for each in fitting}) > 1:
        _refuse_mixture(call, fitting, "call the class with all its fields")
    kind = fitting[0]
    return once(
        owner,
        lambda old: _made(
            kind, {e: new.get(e) or ast.Subscript(old, constant(kind.key(e))) for e in kind.fields}
        ),
    )


def instance_test(place: ast.AST, value: ast.expr, kind: Class, origins: Origins) -> ast.expr:
    """A tuple has no class, so it is recognised by its length, if the value's `origins` allow that."""
    if isinstance(kind, Enumeration):
        return expression("_0 in _1", value, members(kind))
    assert isinstance(kind, RecordClass)
    if not kind.is_tuple:
        return expression(
            "isinstance(_0, dict) and _0.get(_1) == _2", value, *map(constant, (CLASS_KEY, kind.name))
        )
    if not any(each.of is kind for each in origins) and origins:
        return ast.Constant(False)
    for other in sorted((each for each in origins if each.of is not kind), key=lambda each: each.line):
        length = sum(isinstance(each, int) for each in other.parts)
        if other.kind in ("list", "deque") or (other.kind == "tuple" and length == len(kind.fields)):
            what = other.of.name if other.of else other.kind
            remedy = f"make {kind.name} a frozen dataclass without an order"
            refuse(place, f"the {what} of line {other.line} would pass for the class {kind.name}: {remedy}")
    return expression("isinstance(_0, tuple) and len(_0) == _1", value, constant(len(kind.fields)))


def _refuse_mixture(node: ast.AST, kinds: Iterable[Class], remedy: str) -> None:
    names = join_names(sorted(each.name for each in kinds), "or")
    refuse(node, f"the class of this value may be {names}, which cannot be told apart here: {remedy}")
