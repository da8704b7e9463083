"""Checks the expressions of a typed protocol, and rewrites them into the few forms that the compiler knows.

Every construct that is not listed here is refused. Helper functions and constants are copied into the code that
uses them. A local variable gets a dot in its name, and that of a comprehension a prime, which sets both apart
from the process's variables.
"""

import ast
from abc import ABC, abstractmethod
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from copy import deepcopy
from dataclasses import dataclass, field, replace
from functools import reduce
from typing import Any, Final, NoReturn

from engine.language.library import CHANGES, NO_ORDER, OPERATORS, QUERIES, TYPES
from engine.language.parse import advice
from engine.language.parse.desugar.templates import Atomic
from engine.language.parse.outline import Outline
from engine.language.parse.portable import is_printable
from engine.language.parse.syntax import (
    MAX_DEPTH,
    MAX_NUMBER,
    MAX_SIZE,
    PLAIN,
    Invoke,
    IsInstance,
    Walrus,
    refuse,
    refuse_unknown,
)
from engine.language.parse.views import as_in_python
from engine.language.setup import REPLY, Output

MAX_NODES: Final = 20_000
"""The most nodes in one role's code, after its helper functions have been copied in."""


@dataclass(frozen=True)
class Words:
    """The names, messages and commands that one role's code may use.

    Attributes:
        names: those that it may read.
        variables: those that it may also assign to.
        messages: kind -> its fields.
        commands: the calls without arguments, other than outputs.
        timer_values: what `start_timer` may be given, in order. `cancel_timer` takes the name, if that is one.
    """

    role: str
    names: Collection[str]
    variables: Collection[str]
    messages: Mapping[str, tuple[str, ...]]
    outputs: Mapping[str, Output]
    commands: Collection[str]
    timer_values: tuple[str, ...] = ()
    can_sign: bool = False
    old_syntax: bool = False


@dataclass(frozen=True)
class Scope:
    """What is in scope at one point in a handler or a helper.

    Attributes:
        given: what the event adds to the role's names.
        calls: the helpers and constants that are being copied in, the innermost last.
        locals: its local variables so far.
        unread: those that nothing has read yet, each with the node that assigns to it.
        bound: the variables of the comprehensions around the place.
    """

    given: Collection[str] = ()
    calls: tuple[str, ...] = ()
    locals: set[str] = field(default_factory=set)
    unread: dict[str, ast.AST] = field(default_factory=dict)
    bound: frozenset[str] = frozenset()
    in_loop: bool = False
    depth: int = 0

    def key(self, name: str) -> str:
        return f"{''.join(self.calls[-1:])}.{name}"


class ExpressionChecker(ABC):
    """Checks names, literals, operators and comprehensions. Its methods raise `CodeError`."""

    def __init__(self, outline: Outline, words: Words) -> None:
        self._outline, self._words, self._nodes = outline, words, 0
        self._names = {*words.names, *words.variables}
        self._warnings = set[tuple[int, str]]()
        self._declare = f"declare it under “{words.role}, memory:”"

    @abstractmethod
    def _function(self, body: Sequence[ast.stmt], scope: Scope) -> list[ast.stmt]: ...

    @abstractmethod
    def _call(self, call: ast.Call, name: str, scope: Scope) -> ast.expr: ...

    @abstractmethod
    def _method(self, call: ast.Call, owner: ast.expr, name: str, scope: Scope) -> ast.expr: ...

    def _warn(self, node: ast.AST, message: str) -> None:
        self._warnings.add((getattr(node, "lineno", 1), message))

    def _deeper(self, node: ast.AST, scope: Scope) -> Scope:
        self._nodes += 1
        if scope.depth > 2 * MAX_DEPTH or self._nodes > MAX_NODES:
            refuse(node, "this is too long or too deeply nested: split it into simpler steps")
        return replace(scope, depth=scope.depth + 1)

    def _value(self, node: ast.AST, scope: Scope) -> ast.expr:
        node = without_keywords(node, self._outline.helpers)
        return at(node, self._expression(as_in_python(node), self._deeper(node, scope)))

    def _plain_value(self, node: ast.expr, scope: Scope, unknown: Collection[str], message: str) -> ast.expr:
        """Checks an expression, and rejects it with `message` if it has effects or reads any of `unknown`."""
        value = self._value(node, scope)
        if any(has_effect(each) or getattr(each, "id", "") in unknown for each in ast.walk(value)):
            refuse(node, message)
        return value

    def _expression(self, node: ast.AST, scope: Scope) -> ast.expr:
        match node:
            case ast.Constant(float(number)):
                refuse(node, advice.about_float(number))
            case ast.Constant(value):
                is_text = isinstance(value, str) and len(value) <= MAX_SIZE and is_printable(value)
                if not (value is None or is_text or (isinstance(value, int) and value <= MAX_NUMBER)):
                    refuse(node, f"use a whole number up to {MAX_NUMBER:,}, or a short text on one line")
                return node
            case ast.Name(name):
                return self._name(node, name, scope)
            case IsInstance():
                return IsInstance(self._value(node.value, scope), node.types)
            case Atomic(parts):
                steps = ast.Tuple([*self._values(parts, scope), ast.Constant(None)])
                return ast.Subscript(at(node, steps), ast.Constant(len(parts)))
            case ast.Call(ast.Name(name)):
                return self._call(node, name, scope)
            case ast.Call(ast.Attribute(owner, name)):
                return self._method(node, owner, name, scope)
            case ast.Call():
                refuse(node, advice.NO_VALUE)
            case ast.GeneratorExp() | ast.ListComp() | ast.SetComp() | ast.DictComp():
                return self._comprehension(node, scope)
            case ast.JoinedStr(parts):
                start: ast.expr = at(node, ast.Constant(""))
                return self._value(
                    reduce(lambda a, b: at(node, ast.BinOp(a, ast.Add(), b)), parts, start), scope
                )
            case ast.FormattedValue(value, -1, None):
                return ast.Call(ast.Name("str"), [self._value(value, scope)], [])
            case ast.Subscript(ast.Call(ast.Name("list" | "tuple"), [items], []), index):
                items = ast.Call(ast.Name("list"), [by_position(self._value(items, scope))], [])
                return ast.Subscript(items, self._value(index, scope))
            case ast.Subscript(ast.List([ast.Starred(items)]), index):
                items = at(node, ast.Call(ast.Name("list"), [by_position(self._value(items, scope))], []))
                return ast.Subscript(items, self._value(index, scope))
            case ast.Tuple(parts) if any(isinstance(each, ast.Slice) for each in parts):
                pass
            case ast.Tuple(parts, context) | ast.List(parts, context):
                if isinstance(context, ast.Store):
                    check_stars(node, parts)
                return type(node)(self._items(parts, scope), context)
            case ast.Set(parts):
                return ast.Set(self._items(parts, scope))
            case ast.Attribute(owner, name):
                self._value(owner, scope)
                if name in advice.METHODS:
                    refuse(node, f"there is no .{name} here: {advice.METHODS[name]}")
                if name in QUERIES | CHANGES:
                    refuse(node, f"to call it, add brackets: .{name}()")
                if getattr(owner, "id", "") in {*self._words.names, *scope.given}:
                    refuse(node, "write a variable's name alone: another process's must come in a message")
            case ast.Dict(keys, values) if None in keys:
                joined: ast.expr = at(node, ast.Dict([], []))
                for key, item in zip(keys, values, strict=True):
                    part = at(node, ast.Dict([key], [item])) if key else item
                    joined = at(node, ast.BinOp(joined, ast.BitOr(), part))
                return self._value(joined, scope)
            case _ if isinstance(node, (*PLAIN, ast.Dict)):
                kind: Any = type(node)
                copy: ast.expr = kind(*(self._part(getattr(node, each), node, scope) for each in node._fields))
                return copy
        return refuse_construct(node, node)

    def _part(self, part: object, parent: ast.AST, scope: Scope) -> object:
        if isinstance(part, list):
            return [self._part(each, parent, scope) for each in part]
        if isinstance(part, ast.operator | ast.cmpop | ast.unaryop):
            return self._operator(part, parent)
        return self._value(part, scope) if isinstance(part, ast.expr) else part

    def _operator[N: ast.AST](self, operator: N, place: ast.AST) -> N:
        if isinstance(operator, ast.Invert | ast.Pow | ast.LShift | ast.RShift):
            return operator
        return checked_operator(operator, place)

    def _name(self, node: ast.AST, name: str, scope: Scope) -> ast.expr:
        if name in scope.bound:
            return ast.Name(f"{name}'")
        if name in scope.locals:
            scope.unread.pop(name, None)
            return ast.Name(scope.key(name))
        if name in self._names or name in scope.given:
            return ast.Name(name)
        if name in self._outline.constants:
            message = f"a constant cannot depend on variables or helpers: write def {name.lower()}(): return …"
            inner, value = self._inside(node, name, scope), self._outline.constants[name]
            value = self._plain_value(value, inner, {*self._words.variables, *scope.given}, message)
            return ast.NamedExpr(ast.Name(name), value)  # An error can then name it.
        if name in self._words.messages:
            return ast.Constant(name)
        if name in self._words.outputs:
            refuse(node, f"an output cannot be read back: set a variable of your own when you call {name}()")
        if name in self._outline.helpers:
            refuse(node, f"{advice.NO_VALUE}, as in {name}()")
        for each in self._outline.variables:
            if each.name == name and each.role == self._words.role:
                refuse(node, f"“{name}” has no value yet: the disk comes first, and then memory, line by line")
        if line := min(self._assignments(name), default=0):
            refuse(node, f"“{name}” is set in line {line}, but has no value here: {self._declare}")
        if name in TYPES:
            refuse(node, f"to call it, add brackets: {name}()")
        self._refuse_other_reply(node, name)
        remedy = f'if it is a word, write "{name[:60]}"; if it is a variable, {self._declare}'
        return refuse_name(node, "name", name, (*self._names, *scope.given, *scope.locals), remedy, ())

    def _refuse_other_reply(self, node: ast.AST, name: str) -> None:
        if self._words.timer_values and REPLY in self._words.outputs:  # Only a service has such timers.
            remedy = f"to answer a client, write reply({', '.join(self._words.outputs[REPLY].fields)})"
            if name == "sender":
                refuse(node, f"only a message's handler has a sender, and a request has none: {remedy}")
            if name in advice.REPLY_NAMES:
                refuse(node, f"there is no “{name}” here: {remedy}")

    def _assignments(self, name: str) -> Iterator[int]:
        own = (each.body for block, each in self._outline.handlers.items() if block.role == self._words.role)
        for body in (*own, self._outline.helpers.values()):
            for node in (node for each in body for node in ast.walk(each) if isinstance(node, ast.Assign)):
                yield from (node.lineno for each in node.targets if getattr(each, "id", "") == name)

    def _inside(self, node: ast.AST, name: str, scope: Scope) -> Scope:
        if name in scope.calls:
            refuse(node, f"“{name}” uses itself, which is not possible here: write a loop")
        return Scope(scope.given, (*scope.calls, name), depth=scope.depth)

    def _values(self, nodes: Iterable[ast.AST], scope: Scope) -> list[ast.expr]:
        return [self._value(each, scope) for each in nodes]

    def _items(self, nodes: Iterable[ast.AST], scope: Scope) -> list[ast.expr]:
        """Checks the arguments of a call or the items of a literal, among which `*` is allowed."""
        return [
            at(each, ast.Starred(self._value(each.value, scope)))
            if isinstance(each, ast.Starred)
            else self._value(each, scope)
            for each in nodes
        ]

    def _comprehension(
        self, node: ast.GeneratorExp | ast.ListComp | ast.SetComp | ast.DictComp, scope: Scope
    ) -> ast.expr:
        loops = []
        for loop in node.generators:
            parts, items = list(ast.walk(loop.target)), self._value(loop.iter, scope)
            allowed = ast.Name, ast.Tuple, ast.Starred, ast.Store
            if loop.is_async or not all(isinstance(each, allowed) for each in parts):
                refuse(node, "put names after “for”, as in: for rank, value in reports")
            names = {each.id for each in parts if isinstance(each, ast.Name)}
            scope = replace(self._deeper(node, scope), bound=scope.bound | names)
            loops.append(
                ast.comprehension(self._value(loop.target, scope), items, self._values(loop.ifs, scope), 0)
            )
        if isinstance(node, ast.DictComp):
            return ast.DictComp(self._value(node.key, scope), self._value(node.value, scope), loops)
        return type(node)(self._value(node.elt, scope), loops)


def at[N: ast.AST](place: ast.AST, node: N) -> N:
    return ast.copy_location(node, place)


def has_effect(node: ast.AST) -> bool:
    """Whether a checked node is a call that may change something, or `:=`."""
    return isinstance(node, Invoke | Walrus) or getattr(getattr(node, "func", None), "attr", "") in CHANGES


def has_star(nodes: Iterable[ast.AST]) -> bool:
    return any(isinstance(each, ast.Starred) for each in nodes)


def check_stars(place: ast.AST, targets: Iterable[ast.AST]) -> None:
    if sum(isinstance(each, ast.Starred) for each in targets) > 1:
        refuse(place, "only one name can take the rest: write a single *, as in first, *rest = log")


def by_position(items: ast.expr) -> ast.expr:
    """Adds a runtime check that items picked by position do not depend on the order of a dictionary.

    Dictionaries are sorted here, so the result could differ from Python's.
    """
    match items:
        case ast.Call(ast.Attribute(owner, "items" | "keys" | "values" as view), arguments):
            return ast.Call(ast.Attribute(by_position(owner), view), arguments, [])
    return ast.Call(ast.Name(NO_ORDER), [items], [])


def checked_operator[N: ast.AST](operator: N, place: ast.AST) -> N:
    return operator if isinstance(operator, (*PLAIN, *OPERATORS)) else refuse_construct(operator, place)


def refuse_name(
    node: ast.AST, what: str, name: str, known: Iterable[str], other: str, listed: Iterable[str] | None = None
) -> NoReturn:
    if name in advice.NAMES or (what == "function" and name in advice.BUILTINS):
        refuse(node, advice.about_function(name))
    refuse_unknown(node, what, name, known, other, listed)


def refuse_construct(construct: ast.AST, place: ast.AST) -> NoReturn:
    remedies = (text for kinds, text in advice.CONSTRUCTS.items() if isinstance(construct, kinds))
    refuse(place, next(remedies, advice.OTHER))


# Rewrites Python's shorthands into simpler code, before that is checked.
#
# The original nodes never change, because a helper function is checked again for each call.


def simpler_statements(node: ast.stmt, commands: Collection[str]) -> list[ast.stmt]:
    """Expands a shorthand, such as a loop with `else`, into simpler statements; [] for any other statement.

    `commands` names the functions that have no result, such as `send`.
    """
    return [_at(node, each) for each in _simpler(node, commands)]


def _simpler(node: ast.stmt, commands: Collection[str]) -> Iterator[ast.stmt]:
    match node:
        case ast.For(orelse=[_, *_]) | ast.While(orelse=[_, *_]):
            yield from _without_else(deepcopy(node))
        case ast.Assign([ast.Name("_")], value) if any(
            getattr(each.func, "id", "") in commands for each in _calls(value)
        ):
            yield ast.Expr(value)
        case ast.Expr(value) if any(_calls(value)):
            yield from _effects(value)


def _calls(node: ast.expr) -> Iterator[ast.Call]:
    return (each for each in ast.walk(node) if isinstance(each, ast.Call))


def _effects(node: ast.expr) -> Iterator[ast.stmt]:
    """Rewrite an expression that is used only for its side effects as statements.

    A list or set comprehension becomes a loop, `and` or `or` an `if`, and a tuple or list one statement for
    each item. Any other expression yields nothing.
    """
    match node:
        case (
            ast.ListComp(item, loops)
            | ast.SetComp(item, loops)
            | ast.Call(ast.Name("list" | "set" | "tuple"), [ast.GeneratorExp(item, loops)], [])
        ) if not any(each.is_async for each in loops):
            yield _as_loop(item, loops, frozenset())
        case ast.BoolOp(operator, [*tests, last]):
            test = ast.BoolOp(operator, tests) if tests[1:] else tests[0]
            test = test if isinstance(operator, ast.And) else ast.UnaryOp(ast.Not(), test)
            yield ast.If(test, [_at(last, ast.Expr(last))], [])
        case ast.Tuple(parts) | ast.List(parts):
            yield from map(ast.Expr, parts)


def _as_loop(item: ast.expr, loops: list[ast.comprehension], bound: frozenset[str]) -> ast.stmt:
    if not loops:
        return _at(item, ast.Expr(_renamed(item, bound)))
    first, *others = loops
    names = (each for each in ast.walk(first.target) if isinstance(each, ast.Name))
    inside = bound | {each.id for each in names if isinstance(each.ctx, ast.Store)}
    body = _as_loop(item, others, inside)
    for test in reversed(first.ifs):
        body = _at(test, ast.If(_renamed(test, inside), [body], []))
    return ast.For(_renamed(first.target, inside), _renamed(first.iter, bound), [body], [])


def _renamed(node: ast.expr, bound: Collection[str]) -> ast.expr:
    """Appends a space to a comprehension's variables, so that they overwrite no others."""
    node = deepcopy(node)
    for each in ast.walk(node):
        if isinstance(each, ast.Name) and each.id in bound:
            each.id += " "
        elif isinstance(each, ast.arg) and each.arg in bound:
            each.arg += " "
    return node


def _without_else(loop: ast.For | ast.While) -> Iterator[ast.stmt]:
    """Rewrites a loop's `else` as an `if` on a flag, which records that there was no `break`."""
    flag = f"no break in the loop of line {loop.lineno}"

    def set_flag(value: bool) -> ast.stmt:
        return ast.Assign([ast.Name(flag, ast.Store())], ast.Constant(value))

    def flagged(body: Iterable[ast.stmt]) -> Iterator[ast.stmt]:
        for each in body:
            if isinstance(each, ast.Break):
                yield _at(each, set_flag(False))
            if isinstance(each, ast.If):
                each.body = list(flagged(each.body))
            if isinstance(each, ast.If | ast.For | ast.While):  # An inner loop's `else` can break this one.
                each.orelse = list(flagged(each.orelse))
            yield each

    loop.body, otherwise, loop.orelse = list(flagged(loop.body)), loop.orelse, []
    yield from (set_flag(True), loop, ast.If(ast.Name(flag, ast.Load()), otherwise, []))


def without_keywords(node: ast.AST, own_names: Collection[str]) -> ast.AST:
    """Rewrites the named arguments of `dict`, `.update`, `int` and `sum`, unless the name is the player's."""
    match node:
        case ast.Call(ast.Name(name)) if name in own_names:
            pass
        case ast.Call(ast.Name("dict"), arguments, [_, *_] as named):
            return _at(node, _dictionary(arguments, named))
        case ast.Call(ast.Attribute(_, "update") as method, arguments, [_, *_] as named):
            return _at(node, ast.Call(method, [_dictionary(arguments, named)], []))
        case ast.Call(ast.Name("int"), [first], [ast.keyword("base", second)]) | ast.Call(
            ast.Name("sum"), [first], [ast.keyword("start", second)]
        ):
            return _at(node, ast.Call(node.func, [first, second], []))
    return node


def _dictionary(arguments: list[ast.expr], named: list[ast.keyword]) -> ast.Dict:
    keys: list[ast.expr | None] = [ast.Constant(each.arg) if each.arg else None for each in named]
    values = [each.value for each in named]
    if arguments:
        return ast.Dict([None, *keys], [ast.Call(ast.Name("dict"), arguments, []), *values])
    return ast.Dict(keys, values)


def _at[N: ast.AST](place: ast.AST, node: N) -> N:
    return ast.fix_missing_locations(ast.copy_location(node, place))
