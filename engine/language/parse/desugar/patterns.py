"""Rewrites a `match` statement as `if` and `elif`."""

import ast
from collections.abc import Callable, Iterator, Mapping, Sequence

from engine.language.library import TYPES
from engine.language.parse.desugar.definitions import Class, RecordClass
from engine.language.parse.desugar.templates import assignment, expression, in_line, is_pure, joined, names_in
from engine.language.parse.syntax import IsInstance, refuse

type InstanceTest = Callable[[ast.pattern, ast.expr, Class], ast.expr]
type Captures = dict[str, ast.expr]


class MatchRewriter:
    """`value` rewrites an expression, and `body` a list of statements."""

    def __init__(
        self,
        classes: Mapping[str, Class],
        value: Callable[[ast.expr], ast.expr],
        body: Callable[[Sequence[ast.stmt]], list[ast.stmt]],
        instance_test: InstanceTest,
    ) -> None:
        self._classes, self._value, self._body, self._instance_test = classes, value, body, instance_test

    def statements(self, node: ast.Match) -> list[ast.stmt]:
        subject, first, chain = self._value(node.subject), list[ast.stmt](), list[ast.stmt]()
        if not _can_be_read_again(subject, node.cases):
            first = [in_line(node.lineno, assignment(name := f"the subject in line {node.lineno}", subject))]
            subject = in_line(node.lineno, ast.Name(name))
        for case in reversed(node.cases):
            captures: Captures = {}
            tests, line = list(self._tests(case.pattern, subject, captures)), case.pattern.lineno
            body = self._body(case.body)
            if case.guard:
                tests += (*_bound(captures), self._value(case.guard))
            else:
                body[:0] = (in_line(line, assignment(*each)) for each in captures.items())
            if chain and not tests:
                refuse(case.pattern, "this case fits every value, so no later one can: put it last")
            chain = [in_line(line, ast.If(joined(ast.And(), tests), body, chain))] if tests else body
        return [*first, *chain]

    def _tests(self, pattern: ast.pattern, value: ast.expr, captures: Captures) -> Iterator[ast.expr]:
        """The conditions under which a value fits. The names that it gives are added to `captures`."""
        match pattern:
            case ast.MatchValue(wanted):
                yield expression("_0 == _1", value, self._value(wanted))
            case ast.MatchSingleton(wanted):
                yield expression("_0 is _1", value, ast.Constant(wanted))
            case ast.MatchAs(inner, name):
                yield from self._tests(inner, value, captures) if inner else ()
                if name and name.isupper():  # Python would assign to it, whatever the value is.
                    refuse(pattern, f"“{name}” would fit every value here: write case x if x == {name}")
                captures |= {name: value} if name else {}
            case ast.MatchOr(choices):
                yield joined(ast.Or(), [self._choice(each, value) for each in choices])
            case ast.MatchSequence(parts):
                yield from self._sequence(parts, value, captures)
            case ast.MatchMapping(keys, parts, rest):
                yield expression("isinstance(_0, dict)", value)
                for key, part in zip(keys := list(map(self._value, keys)), parts, strict=True):
                    yield expression("_0 in _1", key, value)
                    yield from self._tests(part, ast.Subscript(value, key), captures)
                others = "{key: item for key, item in _0.items() if key not in _1}"
                captures |= {rest: expression(others, value, ast.Tuple(keys))} if rest else {}
            case ast.MatchClass():
                yield from self._instance(pattern, value, captures)

    def _choice(self, pattern: ast.pattern, value: ast.expr) -> ast.expr:
        captures: Captures = {}
        return joined(ast.And(), [*self._tests(pattern, value, captures), *_bound(captures)])

    def _sequence(self, parts: list[ast.pattern], value: ast.expr, captures: Captures) -> Iterator[ast.expr]:
        star = next((at for at, each in enumerate(parts) if isinstance(each, ast.MatchStar)), None)
        listed = value.elts if isinstance(value, ast.Tuple) else None
        if star is None and listed and len(listed) == len(parts) and ast.Starred not in map(type, listed):
            for part, item in zip(parts, listed, strict=True):
                yield from self._tests(part, item, captures)
            return
        yield expression("isinstance(_0, list)", value)
        yield expression(f"len(_0) == {len(parts)}" if star is None else f"len(_0) >= {len(parts) - 1}", value)
        for at, part in enumerate(parts):
            if not isinstance(part, ast.MatchStar):
                index = at if star is None or at < star else at - len(parts)
                yield from self._tests(part, expression(f"_0[{index}]", value), captures)
            elif part.name:
                captures[part.name] = expression(f"list(_0[{at}:{at + 1 - len(parts) or ''}])", value)

    def _instance(self, pattern: ast.MatchClass, value: ast.expr, captures: Captures) -> Iterator[ast.expr]:
        name = getattr(pattern.cls, "id", "")
        kind, named = self._classes.get(name), dict(zip(pattern.kwd_attrs, pattern.kwd_patterns, strict=True))
        if kind is None:
            if name not in TYPES or named or pattern.patterns[1:]:
                refuse(pattern, f"a case can name a class of yours, or one of {', '.join(TYPES)}, as in int(x)")
            yield IsInstance(value, [name])
            yield from (each for part in pattern.patterns for each in self._tests(part, value, captures))
            return
        fields = kind.fields if isinstance(kind, RecordClass) else {}
        parts = dict(zip(fields, pattern.patterns, strict=False)) | named
        if len(parts) < len(pattern.patterns) + len(named) or parts.keys() - fields.keys():
            refuse(pattern, f"the fields do not fit: write {name}({', '.join(fields)})")
        yield self._instance_test(pattern, value, kind)
        for field, part in parts.items():
            assert isinstance(kind, RecordClass)
            yield from self._tests(part, ast.Subscript(value, ast.Constant(kind.key(field))), captures)


def _can_be_read_again(subject: ast.expr, cases: Sequence[ast.match_case]) -> bool:
    """Whether the subject keeps its value while the cases are tried. Each use of a display makes a new one."""
    patterns = (each for case in cases for each in ast.walk(case.pattern))
    captured = {getattr(each, "name", None) or getattr(each, "rest", None) for each in patterns}
    guards = (each.guard for each in cases if each.guard)
    has_display = any(isinstance(each, ast.List | ast.Set | ast.Dict) for each in ast.walk(subject))
    return all(map(is_pure, (subject, *guards))) and not (has_display or captured & names_in([subject]))


def _bound(captures: Captures) -> list[ast.expr]:
    """A condition that is always true, and that assigns the captured values."""
    walruses: list[ast.expr] = [ast.NamedExpr(ast.Name(name, ast.Store()), e) for name, e in captures.items()]
    return [ast.Tuple(walruses)] if captures else []
