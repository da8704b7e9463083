"""Checks the statements of a typed protocol, and rewrites them into the few forms that the compiler knows."""

import ast
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace
from difflib import get_close_matches
from functools import partial
from typing import Any, Final

from engine.language.library import CHANGES
from engine.language.parse.calls import CallChecker
from engine.language.parse.desugar.templates import Atomic
from engine.language.parse.expressions import (
    Scope,
    at,
    check_stars,
    has_effect,
    refuse_construct,
    simpler_statements,
)
from engine.language.parse.outline import Handler
from engine.language.parse.syntax import Action, Print, Walrus, refuse
from engine.language.parse.views import (
    Extend,
    as_set,
    check_conditions,
    root_of,
    view_name,
    written,
)

_ADDED: Final = "added item"


class Checker(CallChecker):
    """Checks a role's handlers and first values. Its methods raise `CodeError`."""

    def handler(self, handler: Handler, given: Collection[str]) -> list[ast.stmt]:
        return self._function(handler.body, Scope(given, locals=set(handler.fields)))

    def first_value(self, node: ast.expr) -> ast.expr:
        message = "give a plain first value here, and compute the rest under “on start():”"
        return self._plain_value(node, Scope(), (), message)

    def _function(self, body: Sequence[ast.stmt], scope: Scope) -> list[ast.stmt]:
        checked = self._body(body, scope)
        for name, node in scope.unread.items():
            close = get_close_matches(name[:60], sorted(self._words.variables), 1, 0.75)
            remedy = f"did you mean “{close[0]}”?" if close else f"use it, or {self._declare}"
            self._warn(node, f"“{name}” is set here but never read: {remedy}")
        return checked

    def _body(self, nodes: Iterable[ast.stmt], scope: Scope) -> list[ast.stmt]:
        simple = (part for each in nodes for part in self._split(each))
        return [at(each, self._statement(each, self._deeper(each, scope))) for each in simple]

    def _split(self, node: ast.stmt) -> Iterator[ast.stmt]:
        """Yields the simpler statements that a statement stands for, or else the statement itself."""
        if parts := simpler_statements(node, self._commands):
            yield from (each for part in parts for each in self._split(part))
            return
        match node:
            case ast.Return(ast.Call(ast.Name(name)) as call) if name in self._commands:
                yield from (at(node, ast.Expr(call)), at(node, ast.Return()))
            case ast.Delete(targets):
                yield from (_in_place_of(node, _deletion(each)) for each in targets)
            case ast.Expr(ast.Call(ast.Attribute(items, "sort"), [], [_, *_] as options)) if _is_plain(items):
                result = ast.Call(ast.Name("sorted"), [items], options)
                yield _in_place_of(node, ast.Assign([ast.Subscript(items, ast.Slice(), ast.Store())], result))
            case ast.Expr(ast.Call(ast.Attribute(items, "extend"), [added], [])) | ast.AugAssign(
                items, ast.Add(), added
            ) if isinstance(added, ast.GeneratorExp) and _is_plain(items) and root_of(items) in _names([added]):
                # The generator sees each item that it has added.
                append = ast.Call(ast.Attribute(items, "append"), [ast.Name(_ADDED, ast.Load())], [])
                loop = ast.For(ast.Name(_ADDED, ast.Store()), added, [ast.Expr(append)], [])
                yield _in_place_of(node, loop)
            case ast.Expr(ast.IfExp(test, then, otherwise)):
                yield at(node, ast.If(test, [at(node, ast.Expr(then))], [at(node, ast.Expr(otherwise))]))
            case _:
                yield node

    @property
    def _commands(self) -> tuple[str, ...]:
        return "send", "print", *self._words.outputs, *self._words.commands

    def _statement(self, node: ast.stmt, scope: Scope) -> ast.stmt:
        match node:
            case ast.If(test, body, orelse):
                return ast.If(self._condition(test, scope), self._body(body, scope), self._body(orelse, scope))
            case ast.For(orelse=[_, *_]) | ast.While(orelse=[_, *_]):
                refuse(node, "a loop cannot have an “else” here: align that with its “if”, or use a flag")
            case ast.For(target, items, body):
                for name in sorted(_names([target]).intersection(self._words.variables) - scope.locals):
                    refuse(
                        node, f"this loop would overwrite the variable “{name}”: use another name after “for”"
                    )
                items = self._value(items, scope)
                return ast.For(self._target(target, scope), items, self._loop_body(body, body, scope), [])
            case ast.While(test, body):
                return ast.While(self._condition(test, scope), self._loop_body(body, [node], scope), [])
            case ast.Break() | ast.Continue():
                return node if scope.in_loop else refuse(node, "this is not inside a loop: write return")
            case ast.Return(value):
                return ast.Return(value and self._value(value, scope))
            case ast.Assert(test):
                return ast.Assert(self._condition(test, scope))
            case ast.Assign(targets, value):
                return self._assignment(targets, value, scope)
            case ast.AnnAssign(target, _, ast.expr() as value):
                return self._assignment([target], value, scope)
            case ast.AugAssign(target, op, value):
                self._value(target, scope)
                place: Any = self._target(target, scope)
                operator = Extend() if isinstance(op, ast.Add) else self._operator(op, node)
                if isinstance(op, ast.Sub | ast.BitAnd | ast.BitXor) and view_name(value) == "items":
                    value = as_set(value)
                return ast.AugAssign(place, operator, self._value(value, scope))
            case ast.Expr(value):
                return self._effect(value, scope)
            case ast.Global(names) | ast.Nonlocal(names):
                for name in (each for each in names if each not in (*self._names, *self._outline.constants)):
                    refuse(node, f"“{name}” is not a variable of the process: {self._declare}")
                return ast.Pass()
            case ast.Pass():
                return node
        return refuse_construct(node, node)

    def _expression(self, node: ast.AST, scope: Scope) -> ast.expr:
        if not isinstance(node, ast.NamedExpr):
            return super()._expression(node, scope)
        if node.target.id in scope.bound:
            refuse(node, f"“{node.target.id}” is the variable of a comprehension: use another name before :=")
        value = self._stored(node.value, scope)
        return Walrus(self._target(node.target, scope), value)

    def _stored(self, value: ast.expr, scope: Scope) -> ast.expr:
        if isinstance(value, ast.GeneratorExp):
            refuse(value, "a generator cannot be stored here: write a list, with [ and ]")
        return self._value(value, scope)

    def _condition(self, node: ast.expr, scope: Scope) -> ast.expr:
        check_conditions(node)
        return self._value(node, scope)

    def _loop_body(self, body: list[ast.stmt], repeated: Iterable[ast.AST], scope: Scope) -> list[ast.stmt]:
        """Checks a loop's body.

        All that `repeated` reads counts as used, since the next iteration may read what this one assigns.
        """
        checked = self._body(body, replace(scope, in_loop=True))
        _mark_read(repeated, scope)
        return checked

    def _assignment(self, targets: list[ast.expr], value: ast.expr, scope: Scope) -> ast.stmt:
        checked, first = self._stored(value, scope), targets[0]
        if isinstance(first, ast.Name) and first.id not in ("_", *scope.locals, *self._names):
            scope.unread[first.id] = first
        if (view := view_name(value)) and root_of(first) in set(self._words.variables) - scope.locals:
            difference = f"after this event, the variable holds a copy of {written(view)}, unlike in Python"
            self._warn(first, f"{difference}: put list(…) or set(…) around it")
        return ast.Assign([self._target(each, scope) for each in targets], checked)

    def _target(self, node: ast.expr, scope: Scope) -> ast.expr:
        match node:
            case ast.Name(name) if name in scope.locals or name not in self._words.variables:
                words = self._words
                taken = (*self._names, *scope.given, *self._outline.constants, *words.outputs, *words.messages)
                if name in taken and name not in scope.locals:
                    refuse(node, f"“{name}” cannot be changed: use a variable of your own")
                scope.locals.add(name)
                return ast.Name(scope.key(name))
            case ast.Name(name):
                return ast.Name(name)
            case ast.Tuple(parts) | ast.List(parts):
                check_stars(node, parts)
                return ast.Tuple([self._part_of_target(each, self._deeper(each, scope)) for each in parts])
        checked = self._value(node, scope)
        if not isinstance(node, ast.Subscript):
            refuse(node, "assign to a variable, or to an item such as votes[sender]")
        self._check_changeable(node.value, scope)
        return checked

    def _part_of_target(self, node: ast.expr, scope: Scope) -> ast.expr:
        if isinstance(node, ast.Starred):
            return ast.Starred(self._target(node.value, scope))
        return self._target(node, scope)

    def _effect(self, node: ast.expr, scope: Scope) -> ast.stmt:
        """Checks an expression that is a whole statement, such as a `send` or an output."""
        words = self._words
        match node:
            case ast.Call(ast.Name("send")):
                return self._send(node, scope)
            case ast.Call(ast.Name(name)) if name in words.outputs:
                fields = words.outputs[name].fields
                return Action(name, self._arguments(node, f"{name}({', '.join(fields)})", fields, scope))
            case ast.Call(ast.Name("start_timer" | "cancel_timer" as name)) if words.timer_values:
                return self._timer(node, name, scope)
            case ast.Call(ast.Name(name), arguments, keywords) if name in words.commands:
                if arguments or keywords:
                    why = ": a timer has no length or name" if name != "stop" else ""
                    refuse(node, f"write {name}() with empty brackets{why}")
                return ast.Expr(node)
            case ast.Call(ast.Name("print"), arguments):
                return self._print(node, arguments, scope)
            case ast.GeneratorExp():
                refuse(node, "nothing reads this generator, so it never runs: write a for loop")
            case ast.Constant():
                return ast.Pass()
            case Atomic():
                return ast.Expr(self._value(node, scope))
            case ast.Name(name) if name in (*self._commands, *self._outline.helpers):
                refuse(node, f"to call it, add brackets: {name}()")
        value = self._value(node, scope)
        if not has_effect(value):
            if any(map(has_effect, ast.walk(value))):
                refuse(node, "this line only uses a call for its effect: write it with for or if")
            remedy = (
                "to assign, write = instead of =="
                if isinstance(node, ast.Compare)
                else "assign its value with ="
            )
            refuse(node, f"this line has no effect: {remedy}")
        return ast.Expr(value)

    def _timer(self, call: ast.Call, command: str, scope: Scope) -> Action:
        """Checks a call of `start_timer` or `cancel_timer` in a service.

        The result's arguments are the timer's name and its length. Each is None if it is not given.
        """
        names = [each for each in self._words.timer_values if command == "start_timer" or each == "name"]
        given = dict(zip(names, call.args, strict=False)) | {str(e.arg): e.value for e in call.keywords}
        length = given.get("length")
        is_word = isinstance(length, ast.Constant) and isinstance(length.value, str)
        if len(given) < len(call.args) + len(call.keywords) or given.keys() - names or is_word:
            heading = f"“{self._words.role}, on timer(name):”"
            naming = "" if "name" in names else f". To give timers names, write the heading {heading}"
            refuse(call, f"write {command}({', '.join(names)}), or leave the brackets empty{naming}")
        values = (given.get(each, at(call, ast.Constant(None))) for each in ("name", "length"))
        return Action(command, [self._value(each, scope) for each in values])

    def _print(self, call: ast.Call, arguments: Sequence[ast.expr], scope: Scope) -> ast.stmt:
        """Turns a `print` into a statement that evaluates its arguments only if they may have side effects.

        Nothing else matters to a search. The rest is checked when its output is shown.
        """
        calls = [each.func for each in ast.walk(call) if isinstance(each, ast.Call)]
        changes = CHANGES & {getattr(each, "attr", "") for each in calls}
        assigns = any(isinstance(each, ast.NamedExpr) for each in ast.walk(call))
        if changes or assigns or _names(calls) & self._outline.helpers.keys():
            statement: ast.stmt = ast.Expr(ast.Tuple(self._items(arguments, scope)))
        else:
            _mark_read(arguments, scope)
            statement = ast.Pass()
        vars(statement)["print"] = Print(call, partial(self._checked_later, scope))
        return statement

    def _checked_later(self, scope: Scope, node: ast.expr) -> ast.expr:
        return type(self)(self._outline, self._words)._value(node, scope)

    def _send(self, call: ast.Call, scope: Scope) -> Action:
        messages, role = self._words.messages, self._words.role
        if len(call.args) < 2 or _written_name(call.args[0]) in messages:
            refuse(call, "name the receiver first, and then the message, as in send(sender, HELLO, value)")
        to, kind, *values = call.args
        if _written_name(kind) in self._words.names and values and _written_name(values[0]) in messages:
            refuse(call, "put several receivers in a list, as in send([Anna, Bruno], HELLO)")
        message = at(call, ast.Call(kind, values, call.keywords))
        if isinstance(kind, ast.Call) and _written_name(kind.func).isupper() and not values + call.keywords:
            message, kind = kind, kind.func
        name, known = _written_name(kind), (*scope.locals, *scope.given, *self._names, *self._outline.constants)
        is_computed = not name or (isinstance(kind, ast.Name) and name in known)
        if isinstance(kind, ast.Tuple | ast.List | ast.Dict) or not (is_computed or name.isupper()):
            example = name.upper() if name.isidentifier() else "HELLO"
            refuse(
                call, f"a message needs a name in CAPITALS before its values, as in send(TO, {example}, value)"
            )
        if is_computed:
            arguments = self._items((kind, *values, *call.keywords), scope)
        elif name not in messages:
            heading = f"“{role}, on {name}({', '.join('abcdefgh'[: len(message.args)])}):”"
            close = get_close_matches(name[:60], sorted(messages), 1, 0.7)
            remedy = f"write {close[0]}, or add a heading" if close else "add a heading for its receiver,"
            refuse(call, f"nobody reads the message {name}: {remedy} such as {heading}")
        else:
            form = f"send(TO, {', '.join((name, *messages[name]))}), to match its heading"
            arguments = [ast.Constant(name), *self._arguments(message, form, messages[name], scope)]
        return Action("send", [self._value(to, scope), *arguments])


def _in_place_of(old: ast.stmt, new: ast.stmt) -> ast.stmt:
    return ast.fix_missing_locations(at(old, new))


def _deletion(target: ast.expr) -> ast.stmt:
    match target:
        case ast.Subscript(_, ast.Slice(step=None)):
            return ast.Assign([target], ast.List([], ast.Load()))
        case ast.Subscript(owner, index) if not isinstance(index, ast.Slice):
            return ast.Expr(ast.Call(ast.Attribute(owner, "pop"), [index], []))
    return refuse(target, "here, del removes only an item, or a slice without a step: assign a new value")


def _is_plain(place: ast.expr) -> bool:
    """Whether an expression is a variable or an item of one, and can safely be evaluated twice."""
    return bool(root_of(place)) and not any(isinstance(each, ast.Call) for each in ast.walk(place))


def _written_name(node: ast.expr) -> str:
    """A name, with or without quotes; "" for any other expression."""
    return str(node.value) if isinstance(node, ast.Constant) else getattr(node, "id", "")


def _names(nodes: Iterable[ast.AST], context: type = ast.expr_context) -> set[str]:
    names = (each for node in nodes for each in ast.walk(node) if isinstance(each, ast.Name))
    return {each.id for each in names if isinstance(getattr(each, "ctx", ast.Load()), context)}


def _mark_read(nodes: Iterable[ast.AST], scope: Scope) -> None:
    for name in _names(nodes, ast.Load):
        scope.unread.pop(name, None)
