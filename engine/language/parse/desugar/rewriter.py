"""Goes through a protocol's code, and replaces each use of `match`, a class or a type of `collections`."""

import ast
from collections.abc import Callable, Iterator, Sequence
from functools import cached_property
from typing import Any, Final

from engine.language.parse import advice
from engine.language.parse.desugar import containers, records
from engine.language.parse.desugar.definitions import (
    WITHOUT_IMPORT,
    Class,
    Definitions,
    Enumeration,
    RecordClass,
)
from engine.language.parse.desugar.origins import TOO_COMPLEX, Origin, OriginAnalysis, container_arguments
from engine.language.parse.desugar.patterns import MatchRewriter
from engine.language.parse.desugar.templates import (
    assignment,
    expression,
    in_line,
    is_pure,
    joined,
    mapped,
    names_in,
    once,
)
from engine.language.parse.outline import Outline
from engine.language.parse.syntax import CodeError, refuse

_MAX_NODES: Final = 100_000
_SIGNS: Final = {*WITHOUT_IMPORT, "appendleft", "extendleft", "popleft", "rotate"}
_WITH_DEFAULTS: Final = ("Counter", "defaultdict")
_ORDERINGS: Final = ast.Lt, ast.LtE, ast.Gt, ast.GtE


def desugared(outline: Outline) -> Outline:
    """The outline in plain Python. Its `types` are left out. Raises `CodeError`."""
    if not outline.types and not any(map(_needs_rewriting, outline.walk())):
        return outline
    try:
        rewriter = _Rewriter(outline)
        return Outline(
            [each._replace(value=rewriter.value(each.value)) for each in outline.variables],
            {block: each._replace(body=rewriter.body(each.body)) for block, each in outline.handlers.items()},
            {name: rewriter.value(each) for name, each in outline.helpers.items()},
            {name: rewriter.value(each) for name, each in outline.constants.items()},
        )
    except RecursionError:  # A default needs itself.
        raise CodeError(TOO_COMPLEX) from None


def _needs_rewriting(node: ast.AST) -> bool:
    name = getattr(node, "id", None) or getattr(node, "attr", None)
    return name in _SIGNS or isinstance(node, ast.Match | ast.Import | ast.ImportFrom | ast.TypeAlias)


class _Rewriter:
    """Origins are looked up for the original nodes, which never change."""

    def __init__(self, outline: Outline) -> None:
        self._outline, self._definitions = outline, Definitions(outline)
        self._matches = MatchRewriter(self._definitions.classes, self.value, self.body, self._instance_test)
        self._nodes, self._is_printing = 0, False

    @cached_property
    def _origins(self) -> OriginAnalysis:
        return OriginAnalysis(self._outline, self._definitions)

    def _container(self, node: ast.expr, *kinds: str) -> Origin | None:
        """An origin of the value, if it has one of these kinds. All its origins must then behave alike."""
        origins = sorted(
            (e for e in self._origins.of[node] if e.kind != "member"), key=lambda e: (e.line, e.kind)
        )
        found = next((each for each in origins if each.kind in kinds), None)
        for other in origins if found else ():
            assert found is not None
            if other.kind != found.kind or _dump(other.option) != _dump(found.option):
                what = f"the {found.kind} of line {found.line}, or the {other.kind} of line {other.line}"
                refuse(node, f"this may be {what}, which behave differently: make both in the same way")
        return found

    def _classes(self, node: ast.AST) -> set[Class]:
        return {each.of for each in self._origins.of[node] if each.of}

    def _fitting(self, node: ast.expr, fits: Callable[[Class], bool]) -> list[Class]:
        """The value's classes that fit. If the protocol makes no value that gets here, any one will do."""
        every, own = filter(fits, self._definitions.classes.values()), self._classes(node)
        return [each for each in every if each in own] if self._origins.of[node] else list(every)[:1]

    def _instance_test(self, node: ast.AST, value: ast.expr, kind: Class) -> ast.expr:
        return records.instance_test(node, value, kind, self._origins.of[node])

    # Statements.

    def body(self, nodes: Sequence[ast.stmt]) -> list[ast.stmt]:
        return [in_line(node.lineno, each) for node in nodes for each in self._statements(node)]

    def _statements(self, node: ast.stmt) -> Iterator[ast.stmt]:
        match node:
            case ast.Match():
                yield from self._matches.statements(node)
            case ast.Import() | ast.ImportFrom() | ast.TypeAlias():
                yield ast.Pass()
            case ast.Delete(targets):
                yield from (_like(node, self._deletion(each)) for each in targets)
            case ast.AugAssign():
                yield from (_like(node, each) for each in self._update(node))
            case _:
                yield self.value(node)

    def _deletion(self, target: ast.expr) -> ast.stmt:
        if isinstance(target, ast.Subscript) and self._container(target.value, "Counter"):
            return ast.Expr(expression("_0.pop(_1, None)", self.value(target.value), self.value(target.slice)))
        return ast.Delete([self.value(target)])

    def _update(self, node: ast.AugAssign) -> Iterator[ast.stmt]:
        target, value = self.value(node.target), self.value(node.value)
        counter, deque = (self._container(node.target, each) for each in ("Counter", "deque"))
        if counter or deque:
            whole = self._read(node.target)
            if not is_pure(node.target):
                yield assignment(name := f"the target in line {node.lineno}", whole)
                whole = ast.Name(name)
            if counter and (counts := containers.combined(whole, node.op, value)):
                yield ast.Expr(containers.refilled(whole, counts))
            elif deque and isinstance(node.op, ast.Add):
                call = in_line(node.lineno, ast.Call(ast.Attribute(whole, "extend"), [value]))
                yield ast.Expr(containers.deque_method(call, whole, "extend", self._option(deque)))
            else:
                refuse(node, "this operator does not work on a Counter or a deque here: write a loop")
        elif isinstance(node.target, ast.Subscript) and (
            origin := self._container(node.target.value, *_WITH_DEFAULTS)
        ):
            yield from self._update_with_default(node, target, value, origin)
        else:
            yield ast.AugAssign(target, node.op, value)

    def _update_with_default(
        self, node: ast.AugAssign, target: ast.Subscript, value: ast.expr, origin: Origin
    ) -> Iterator[ast.stmt]:
        assert isinstance(node.target, ast.Subscript)
        parts = {"dictionary": target.value, "key": target.slice}
        for role, old in zip(parts, (node.target.value, node.target.slice), strict=True):
            if not is_pure(old):
                yield assignment(name := f"the {role} in line {node.lineno}", parts[role])
                parts[role] = ast.Name(name)
        place, default = (
            ast.Subscript(parts["dictionary"], parts["key"], ast.Store()),
            self._option(origin) or ast.Constant(0),
        )
        sees_key = origin.kind == "defaultdict" and names_in([node.value]) & names_in([node.target.value])
        if is_pure(node.value) and not (sees_key or self._origins.items({origin})):
            old = expression("_0.get(_1, _2)", *parts.values(), default)
            yield ast.Assign([place], ast.BinOp(old, node.op, value))
        else:
            yield ast.Expr(expression("_0.setdefault(_1, _2)", *parts.values(), default))
            yield ast.AugAssign(place, node.op, value)

    # Expressions.

    def value(self, node: Any) -> Any:
        """Rewrites any node but a statement that becomes several."""
        self._nodes += 1
        if self._nodes > _MAX_NODES:
            refuse(node, TOO_COMPLEX)
        new = self._expression(node) if isinstance(node, ast.expr) else None
        return _like(node, new or self._with_new_parts(node))

    def _with_new_parts[N: ast.AST](self, node: N) -> N:
        copy = mapped(node, lambda each: each if isinstance(each, ast.stmt) else self.value(each))
        for name in ("body", "orelse") if isinstance(node, ast.stmt) else ():
            if block := getattr(node, name, None):
                setattr(copy, name, self.body(block))
        return _like(node, copy)

    def _option(self, origin: Origin) -> ast.expr | None:
        return origin.option and self.value(origin.option)

    def _read(self, target: ast.expr) -> ast.expr:
        """The value of an assignment's target."""
        if isinstance(target, ast.Subscript) and (found := self._item(target)):
            return found
        copy: ast.expr = self.value(target)
        return copy

    def _item(self, node: ast.Subscript) -> ast.expr | None:
        if not (origin := self._container(node.value, *_WITH_DEFAULTS)):
            return None
        method = "get" if origin.kind == "Counter" or self._is_printing else "setdefault"
        parts = self.value(node.value), self.value(node.slice), self._option(origin) or ast.Constant(0)
        return expression(f"_0.{method}(_1, _2)", *parts)

    def _expression(self, node: ast.expr) -> ast.expr | None:
        """None if only the node's parts need rewriting."""
        named = self._definitions.class_named
        match node:
            case ast.Call():
                return self._call(node)
            case ast.Attribute(owner, name) if isinstance(kind := named(owner), Enumeration):
                return records.member(node, kind, name)
            case ast.Subscript(owner, name_of_member) if isinstance(kind := named(owner), Enumeration):
                return records.looked_up({e: kind.member(e) for e in kind.values}, self.value(name_of_member))
            case ast.Name(name, context) if kind := named(node):
                if not (isinstance(kind, Enumeration) and isinstance(context, ast.Load)):
                    refuse(node, f"“{name}” is a class, which is no value here: call it, as in {name}(…)")
                return records.members(kind)
            case ast.Attribute():
                return self._attribute(node)
            case ast.Subscript(ctx=ast.Load()):
                return self._item(node)
            case ast.Compare(left, [operator], [right]) | ast.BinOp(left, operator, right):
                return self._operation(left, operator, right)
        return None

    def _operation(self, left: ast.expr, operator: ast.AST, right: ast.expr) -> ast.expr | None:
        if isinstance(operator, ast.In | ast.NotIn | ast.Is | ast.IsNot):
            return None
        for side in (left, right) if isinstance(operator, _ORDERINGS) else ():
            kind = self._definitions.class_named(side.value) if isinstance(side, ast.Attribute) else None
            if isinstance(kind, Enumeration) and not kind.is_mixed:
                refuse(side, f"the members of {kind.name} have no order: compare their .value, or use IntEnum")
        if isinstance(operator, ast.operator) and self._container(left, "deque"):
            refuse(left, "this operator does not work on a deque with a maxlen here: put list(…) around it")
        may_count = all(any(e.kind == "Counter" for e in self._origins.of[side]) for side in (left, right))
        if may_count and self._container(left, "Counter") and self._container(right, "Counter"):
            return containers.combined(self.value(left), operator, self.value(right))
        return None

    def _attribute(self, node: ast.Attribute) -> ast.expr | None:
        if node.attr == "maxlen" and (deque := self._container(node.value, "deque")):
            return self._option(deque)
        if getattr(node.value, "id", "") == "self":
            return None
        own = self._classes(node.value)
        kinds = self._fitting(node.value, lambda kind: records.has_attribute(kind, node.attr))
        if own and not kinds:
            kind = min(own, key=lambda each: each.name)
            names = ", ".join(kind.fields if isinstance(kind, RecordClass) else ("name", "value"))
            refuse(node, f"the class {kind.name} has no “{node.attr[:60]}”: it has {names or 'no fields'}")
        return records.attribute(self._with_new_parts(node), kinds) if kinds else None

    # Calls.

    def _call(self, call: ast.Call) -> ast.expr | None:
        kind, library = self._definitions.class_named(call.func), self._definitions.library_name(call.func)
        match call:
            case _ if isinstance(kind, RecordClass):
                return records.instance(self._with_arguments(call), kind, self.value)
            case ast.Call(_, [value], []) if isinstance(kind, Enumeration):
                return records.looked_up(
                    {kind.values[e]: kind.member(e) for e in kind.names}, self.value(value)
                )
            case _ if library:
                return self._library_call(call, library)
            case ast.Call(ast.Name("isinstance"), [value, kinds], []) if names_in([kinds]) & {
                *self._definitions.classes
            }:
                return once(self.value(value), lambda it: joined(ast.Or(), list(self._tests(value, it, kinds))))
            case ast.Call(ast.Name("print")) if not self._is_printing:
                self._is_printing = True  # Printing a missing key must not add it.
                printed, self._is_printing = self._with_new_parts(call), False
                return printed
            case ast.Call(ast.Attribute(owner, name)):
                return self._method(call, owner, name)
        return None

    def _with_arguments(self, call: ast.Call, function: ast.expr | None = None) -> ast.Call:
        arguments, options = (list(map(self.value, each)) for each in (call.args, call.keywords))
        return _like(call, ast.Call(function or call.func, arguments, options))

    def _tests(self, original: ast.expr, value: ast.expr, kinds: ast.expr) -> Iterator[ast.expr]:
        match kinds:
            case ast.Tuple() | ast.BinOp(op=ast.BitOr()):
                for part in kinds.elts if isinstance(kinds, ast.Tuple) else (kinds.left, kinds.right):
                    yield from self._tests(original, value, part)
            case _ if kind := self._definitions.class_named(kinds):
                yield self._instance_test(original, value, kind)
            case _:
                yield ast.Call(ast.Name("isinstance"), [value, kinds])

    def _library_call(self, call: ast.Call, name: str) -> ast.expr:
        match name, call.args:
            case "Counter", _:
                return containers.counter(self._with_arguments(call))
            case "defaultdict" | "deque", _:
                items, option = container_arguments(call, name)
                if name == "deque":
                    return containers.deque(items and self.value(items), option and self.value(option))
                return expression("dict(_0)", self.value(items)) if items else ast.Dict([], [])
            case "replace", [owner]:
                return self._replaced(call, owner)
            case "cast", [_, value]:
                same: ast.expr = self.value(value)
                return same
        if name in WITHOUT_IMPORT:
            refuse(call, f"a type needs a line of its own at the left margin, as in: Vote = {name}(…)")
        return refuse(call, advice.about_function(name))

    def _replaced(self, call: ast.Call, owner: ast.expr) -> ast.expr:
        names = {each.arg for each in call.keywords}
        kinds = self._fitting(owner, lambda kind: isinstance(kind, RecordClass) and names <= kind.fields.keys())
        changes = _like(call, ast.Call(call.func, [], list(map(self.value, call.keywords))))
        return records.replaced(
            changes, self.value(owner), [each for each in kinds if isinstance(each, RecordClass)]
        )

    def _method(self, call: ast.Call, owner: ast.expr, name: str) -> ast.expr:
        if name == "_replace" and not call.args:
            return self._replaced(call, owner)
        new_owner = self.value(owner)
        new = self._with_arguments(call, _like(call.func, ast.Attribute(new_owner, name)))
        if name in containers.OF_COUNTERS and self._container(owner, "Counter"):
            return containers.counter_method(new, new_owner, name)
        if name in containers.OF_DEQUES:
            deque = self._container(owner, "deque")
            if deque or name in _SIGNS:
                return containers.deque_method(new, new_owner, name, self._option(deque) if deque else None)
        return new


def _like[N: ast.AST](old: ast.AST, new: N) -> N:
    """Gives a generated node the place of the one that it replaces."""
    if hasattr(old, "lineno") and not hasattr(new, "lineno"):
        ast.copy_location(in_line(old.lineno, new), old)
    return new


def _dump(node: ast.AST | None) -> str:
    return ast.dump(node) if node else ""
