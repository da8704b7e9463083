"""Rewrites `:=`, `match` and `try` as assignments and conditions. Each function returns None if it cannot."""

import ast
from collections.abc import Iterator
from typing import Any, NamedTuple

from engine.language.parse.rewrites.survey import (
    Survey,
    all_of,
    evaluated_before,
    expression,
    is_pure,
    mapped,
    names_in,
    statements,
    substituted,
)


def has_walrus(node: ast.AST) -> bool:
    return any(isinstance(each, ast.NamedExpr) for each in ast.walk(node))


def hoisted(root: Any) -> tuple[list[ast.stmt], Any] | None:
    """The assignments for each `:=` in an expression or a simple statement, and what is left of that."""
    lines: list[ast.stmt] = []
    while found := [e for e in ast.walk(root) if isinstance(e, ast.NamedExpr) and not has_walrus(e.value)]:
        first = next((each for each in found if _may_go_first(root, each)), None)
        if first is None:
            return None
        lines += statements("_0 = _1", first.target, first.value)
        root = _without(root, first)
    return lines, root


def _may_go_first(root: ast.AST, walrus: ast.NamedExpr) -> bool:
    before = evaluated_before(root, walrus)
    if before is None or any(walrus.target.id in names_in(each) or not is_pure(each) for each in before):
        return False
    return is_pure(walrus.value) or all(
        name.isupper() or name in ("me", "sender") for e in before for name in names_in(e)
    )


def _without(node: ast.AST, walrus: ast.NamedExpr) -> ast.AST:
    return walrus.target if node is walrus else mapped(node, lambda each: _without(each, walrus))


def hoisted_test(test: ast.expr, survey: Survey) -> tuple[list[ast.stmt], ast.expr] | None:
    """Like `hoisted`. If a `:=` follows `and` or `or`, a flag carries the result from part to part."""
    if (whole := hoisted(test)) or not isinstance(test, ast.BoolOp):
        return whole
    flag, lines = survey.fresh("holds"), list[ast.stmt]()
    goes_on = flag if isinstance(test.op, ast.And) else expression("not _0", flag)
    for part in test.values:
        if (found := hoisted(part)) is None:
            return None
        step = [*found[0], *statements("_0 = _1", flag, found[1])]
        lines += [ast.If(goes_on, step, [])] if lines else step
    return lines, flag


class MatchCase(NamedTuple):
    """The condition of a `case`, and the assignment of the names that it captures."""

    test: ast.expr | None
    lines: list[ast.stmt]


def case_of(pattern: ast.pattern, guard: ast.expr | None, subject: ast.expr) -> MatchCase | None:
    captured: dict[str, ast.expr] = {}
    found = list(_tests(pattern, subject, captured))
    tests = [each for each in found if each]
    if len(tests) < len(found) or (guard and has_walrus(guard)):
        return None
    if guard:
        if any(isinstance(each, ast.comprehension | ast.Lambda) for each in ast.walk(guard)) and captured:
            return None
        tests.append(substituted(guard, captured))
    names, values = ", ".join(captured), list(captured.values())
    lines = (
        statements(f"{names} = {', '.join(f'_{at}' for at in range(len(values)))}", *values) if names else []
    )
    return MatchCase(all_of(tests) if tests else None, lines)


def _tests(pattern: ast.pattern, value: ast.expr, captured: dict[str, ast.expr]) -> Iterator[ast.expr | None]:
    """The conditions under which a value fits a pattern. None is one that cannot be written."""
    match pattern:
        case ast.MatchValue(wanted):
            yield expression("_0 == _1", value, wanted)
        case ast.MatchSingleton(None):
            yield expression("_0 is None", value)
        case ast.MatchSingleton(truth):  # Here, 1 is True.
            yield from (expression("isinstance(_0, bool)", value), expression(f"_0 is {truth}", value))
        case ast.MatchAs(inner, name):
            yield from _tests(inner, value, captured) if inner else ()
            captured |= {name: value} if name else {}
        case ast.MatchOr(parts) if all(isinstance(each, ast.MatchValue) for each in parts):
            yield expression("_0 in _1", value, ast.Tuple([vars(each)["value"] for each in parts]))
        case ast.MatchOr(parts):
            cases = [case_of(each, None, value) for each in parts]
            tests = [each.test for each in cases if each and each.test and not each.lines]
            yield ast.BoolOp(ast.Or(), tests) if len(tests) == len(parts) else None
        case ast.MatchSequence(parts):
            yield from _sequence(parts, value, captured)
        case ast.MatchMapping(keys, parts, None):
            yield expression("isinstance(_0, dict)", value)
            for key, part in zip(keys, parts, strict=True):
                yield expression("_0 in _1", key, value)
                yield from _tests(part, expression("_0[_1]", value, key), captured)
        case ast.MatchClass(
            ast.Name("bool" | "dict" | "int" | "list" | "set" | "str" | "tuple" as kind), parts, []
        ):
            yield expression(f"isinstance(_0, {kind})", value)
            for part in parts:
                yield from _tests(part, value, captured)
        case _:
            yield None


def _sequence(
    parts: list[ast.pattern], value: ast.expr, captured: dict[str, ast.expr]
) -> Iterator[ast.expr | None]:
    star = next((at for at, each in enumerate(parts) if isinstance(each, ast.MatchStar)), None)
    listed = value.elts if isinstance(value, ast.Tuple) else []
    if star is None and len(listed) == len(parts) > 0 and not any(isinstance(e, ast.Starred) for e in listed):
        for part, item in zip(parts, listed, strict=True):
            yield from _tests(part, item, captured)
        return
    yield expression("isinstance(_0, (list, tuple))", value)
    yield expression(f"len(_0) == {len(parts)}" if star is None else f"len(_0) >= {len(parts) - 1}", value)
    for at, part in enumerate(parts):
        if not isinstance(part, ast.MatchStar):
            index = at if star is None or at < star else at - len(parts)
            yield from _tests(part, expression(f"_0[{index}]", value), captured)
        elif part.name:
            captured[part.name] = expression(f"list(_0[{at}:{at + 1 - len(parts) or ''}])", value)


def guard_of(node: ast.Try, survey: Survey) -> tuple[str, list[ast.expr]] | None:
    """The condition under which a `try` catches nothing, as a template with its values.

    The body must have only one operation that can raise the error, before anything else has an effect.
    """
    match node:
        case ast.Try([first, *_], [ast.ExceptHandler(ast.Name(error), None)], [], []) if not hasattr(
            first, "body"
        ):
            nodes = [each for line in node.body for each in ast.walk(line)]
        case _:
            return None
    risks = [(each, guard) for each in nodes if (guard := _risk(each, error, survey))]
    if len(risks) != 1 or any(getattr(each, "id", "") in survey.helpers for each in nodes):
        return None
    [(risk, (template, values))] = risks
    before = evaluated_before(first, risk)
    return (
        (template, values) if template and before is not None and all(map(is_pure, before + values)) else None
    )


def _risk(node: ast.AST, error: str, survey: Survey) -> tuple[str, list[ast.expr]] | None:
    """How to test that an operation will not raise the error. The template is "" if there is no such test."""
    match error, node:
        case "KeyError", ast.Subscript(owner, key, context) if not isinstance(key, ast.Slice):
            is_read = not isinstance(context, ast.Store) or isinstance(survey.parents[node], ast.AugAssign)
            return ("" if survey.kind(owner) else "_1 in _0", [owner, key]) if is_read else None
        case "IndexError", ast.Subscript(
            ast.Call(ast.Attribute(owner, "most_common"), [] | [ast.Constant(1)]), ast.Constant(0)
        ):
            return "_0", [owner]
        case "IndexError", ast.Subscript(owner, key) if not isinstance(key, ast.Slice):
            return "_0" if ast.unparse(key) in ("0", "-1") else "-len(_0) <= _1 < len(_0)", [owner, key]
        case ("KeyError", ast.Call(ast.Attribute(owner, "pop" | "remove"), [key])) | (
            "ValueError",
            ast.Call(ast.Attribute(owner, "index" | "remove"), [key]),
        ):
            return "_1 in _0", [owner, key]
        case "IndexError", ast.Call(function, [owner]) if survey.library_name(function) == "heapq.heappop":
            return "_0", [owner]
        case ("IndexError", ast.Call(ast.Attribute(owner, "pop" | "popleft"), [] | [ast.Constant(0)])) | (
            "KeyError",
            ast.Call(ast.Attribute(owner, "pop"), []),
        ):
            return "_0", [owner]
        case "ValueError", ast.Call(ast.Name("max" | "min"), [items], [] | [ast.keyword("key")]):
            return "_0" if isinstance(items, ast.Name) else "list(_0)", [items]
        case "ZeroDivisionError", ast.BinOp(_, ast.FloorDiv() | ast.Mod(), divisor) | ast.AugAssign(
            _, ast.FloorDiv() | ast.Mod(), divisor
        ):
            return "_0 != 0", [divisor]
        case (
            "ValueError",
            ast.Call(ast.Name("int")) | ast.Tuple(_, ast.Store()) | ast.Call(ast.Attribute(_, "index")),
        ) | (
            "IndexError",
            ast.Call(ast.Attribute(_, "pop")),
        ):
            return "", []
    return None
