"""Checks the calls in a typed protocol's expressions: of built-in functions, of helpers and of methods."""

import ast
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Final

from engine.language.library import ARGUMENTS, CHANGES, FIND_SIGNER, FUNCTIONS, MAKE_SIGNATURE, QUERIES, TYPES
from engine.language.parse import advice
from engine.language.parse.desugar.templates import Builtin
from engine.language.parse.expressions import (
    ExpressionChecker,
    Scope,
    Words,
    at,
    by_position,
    has_star,
    refuse_name,
)
from engine.language.parse.outline import Outline
from engine.language.parse.syntax import Invoke, IsInstance, Vocabulary, refuse, refuse_unknown
from engine.language.parse.views import root_of
from engine.language.setup import START, TIMER

_OPTIONS: Final = {
    "enumerate": ("start",), "max": ("key", "default"), "min": ("key", "default"), "sorted": ("key", "reverse"),
}  # fmt: skip


class CallChecker(ExpressionChecker):
    """Checks calls, and inlines a helper's body at each call of it. Its methods raise `CodeError`."""

    def _call(self, call: ast.Call, name: str, scope: Scope) -> ast.expr:
        if isinstance(call.func, Builtin):
            return self._builtin(call, name, scope)
        if name in ("send", "print", *self._words.outputs, *self._words.commands):
            refuse(call, f"{name}() has no result: call it on a line of its own")
        if self._is_value(name, scope):
            refuse(call, f"“{name}” is a value, not a function: remove the brackets, or rename the variable")
        if helper := self._outline.helpers.get(name):
            return self._invoke(call, helper, scope)
        if name in self._words.messages:
            refuse(call, f"a message is not a function: write send(TO, {name}, values…)")
        if name == "isinstance":
            if len(call.args) != 2 or call.keywords:
                refuse(call, "give isinstance a value and a type, as in isinstance(x, int)")
            return IsInstance(self._value(call.args[0], scope), list(self._types(call.args[1], scope)))
        if self._words.can_sign and name in ("seal", "sealer"):
            return self._signing(call, name, scope)
        if name not in FUNCTIONS:
            self._refuse_other_reply(call, name)
            if name in (START, TIMER):
                refuse(call, f"“on {name}()” cannot be called: move its lines into a def, and call that")
            known = (*self._outline.helpers, *self._words.outputs, *self._words.commands, "send")
            refuse_name(
                call,
                "function",
                name,
                (*known, "isinstance", *filter(str.isidentifier, FUNCTIONS)),
                "define it with def",
                listed=known,
            )
        return self._builtin(call, name, scope)

    def _builtin(self, call: ast.Call, name: str, scope: Scope) -> ast.expr:
        options = []
        for each in call.keywords:
            if name == "dict":
                refuse(call, 'dict takes no named arguments here: write {"key": value}')
            if each.arg not in _OPTIONS.get(name, ()):
                refuse(call, f"give the arguments of {name} without names")
            checked = self._key(each.value, scope) if each.arg == "key" else self._value(each.value, scope)
            options.append(ast.keyword(each.arg, checked))
        match name, call.args:
            case "next", [ast.Call(ast.Name("iter"), [items], []), *default] if not default[1:]:
                arguments = [by_position(self._value(items, scope)), *self._values(default, scope)]
            case "next", [first, *default] if default[1:] or not isinstance(first, ast.GeneratorExp):
                refuse(call, "write next(iter(items)), or next(x for x in items if …)")
            case "next", _:
                arguments = self._values(call.args, scope)
            case "max" | "min", [_, _, *_] if not has_star(call.args):  # Sets among them must stay sets.
                arguments = [ast.Tuple(self._values(call.args, scope))]
            case _:
                arguments = self._items(call.args, scope)
        return ast.Call(ast.Name(name), arguments, options)

    def _is_value(self, name: str, scope: Scope) -> bool:
        return name in (*scope.bound, *scope.locals, *self._names) and name != "count"

    def _signing(self, call: ast.Call, name: str, scope: Scope) -> ast.expr:
        """Checks a call of `seal` or `sealer`.

        `seal` gets `me` as its signer, so no signature can be forged.
        """
        if name == "sealer":
            return ast.Call(
                ast.Name(FIND_SIGNER),
                self._arguments(call, "sealer(seal, value)", ("seal", "value"), scope),
                [],
            )
        me = self._value(at(call, ast.Name("me")), replace(scope, bound=frozenset(), locals=set()))
        return ast.Call(
            ast.Name(MAKE_SIGNATURE), [me, *self._arguments(call, "seal(value)", ("value",), scope)], []
        )

    def _types(self, node: ast.expr, scope: Scope) -> Iterator[str]:
        """The names in the second argument of `isinstance`."""
        match node:
            case ast.Name(name) if name in TYPES and name not in (*scope.bound, *scope.locals):
                yield name
            case ast.Name(name) if name in self._outline.constants:
                inner = self._deeper(node, self._inside(node, name, scope))
                yield from self._types(self._outline.constants[name], inner)
            case ast.Tuple() | ast.BinOp(op=ast.BitOr()):
                for part in node.elts if isinstance(node, ast.Tuple) else (node.left, node.right):
                    yield from self._types(part, self._deeper(part, scope))
            case _:
                refuse(node, f"isinstance can test for {', '.join(TYPES)}: for None, write x is None")

    def _key(self, node: ast.expr, scope: Scope) -> ast.expr:
        name = "item "
        result: ast.expr = at(node, ast.Call(node, [at(node, ast.Name(name))], []))
        if isinstance(node, ast.Lambda):
            if len(node.args.args) != 1:
                refuse(node, "give this lambda one parameter, as in: lambda pair: pair[0]")
            name, result = node.args.args[0].arg, node.body
        body = self._value(result, replace(scope, bound=scope.bound | {name}))
        return ast.Lambda(ast.arguments([], [ast.arg(f"{name}'")], None, [], [], None, []), body)

    def _arguments(
        self, call: ast.Call, form: str, names: Sequence[str], scope: Scope, defaults: Sequence[ast.expr] = ()
    ) -> list[ast.expr]:
        """Checks a call's arguments, and returns them in the order of the parameters `names`.

        `form` shows the right call in an error message, and `defaults` are checked already. If the call has a
        `*`, the first result is starred, and stands for all before the first named argument.
        """
        first = self._items(call.args, scope)
        named = {str(each.arg): self._value(each.value, scope) for each in call.keywords}
        given, count = dict(zip(reversed(names), reversed(defaults), strict=False)) | named, len(first)
        if has_star(first):
            count = next((index for index, name in enumerate(names) if name in named), len(names))
            optional = [given[name] for name in names[:count] if name in given]
            parts = [ast.Tuple(first), ast.Tuple(optional), ast.Constant(count)]
            first = [ast.Starred(ast.Call(ast.Name(ARGUMENTS), parts, []))]
        rest = names[count:]
        if count > len(names) or not named.keys() <= set(rest) <= given.keys():
            refuse(call, f"the arguments do not fit: write {form}")
        return [*first, *map(given.__getitem__, rest)]

    def _invoke(self, call: ast.Call, helper: ast.FunctionDef, scope: Scope) -> Invoke:
        given, inner = helper.args, self._inside(call, helper.name, scope)
        for node, remedy in advice.about_definition(helper):
            refuse(node, remedy)
        if "self" in (names := [each.arg for each in given.args]):
            refuse(helper, "remove “self”: a helper function can use the process's variables by their names")
        message = "a default must be a plain value, such as None: compute the rest in the function"
        for each in given.defaults:
            if isinstance(each, ast.List | ast.Set | ast.Dict | ast.Call):
                refuse(each, message)
        defaults = [self._plain_value(each, inner, self._words.variables, message) for each in given.defaults]
        arguments = self._arguments(call, f"{helper.name}({', '.join(names)})", names, scope, defaults)
        inner.locals.update(names)
        body = self._function(helper.body, inner)
        keys, own = list(map(inner.key, names)), sorted(map(inner.key, inner.locals))
        if not has_star(arguments):
            return Invoke(keys, arguments, body, own)
        packed = inner.key("*")  # The helper gets one tuple, and begins by unpacking it.
        unpacking = at(call, ast.Assign([ast.Tuple([ast.Name(key) for key in keys])], ast.Name(packed)))
        return Invoke([packed], [ast.Tuple(arguments)], [unpacking, *body], [packed, *own])

    def _method(self, call: ast.Call, owner: ast.expr, name: str, scope: Scope) -> ast.expr:
        if name == "fromkeys" and getattr(owner, "id", "") == "dict":
            return self._from_keys(call, scope)
        if name in advice.METHODS:
            refuse(call, f"there is no .{name} here: {advice.METHODS[name]}")
        kind = getattr(owner, "id", "")
        if kind in TYPES and kind not in (*scope.bound, *scope.locals, *self._names):
            refuse(call, f"a method cannot be called on “{kind}” here: write first.{name[:60]}(…)")
        checked = self._value(owner, scope)
        if name not in QUERIES | CHANGES:
            refuse_unknown(call, "method", name, QUERIES | CHANGES)
        if call.keywords:
            if name == "sort":
                refuse(call, "here, .sort with names needs a variable and its own line: write items.sort(…)")
            remedy = 'write .update({"key": value})' if name == "update" else "leave out the names"
            refuse(call, f".{name} takes no named arguments here: {remedy}")
        if name in CHANGES:
            self._check_changeable(owner, scope)
        has_key = name in ("get", "pop", "setdefault")  # `sharing` must know which argument that is.
        arguments = self._values(call.args, scope) if has_key else self._items(call.args, scope)
        return ast.Call(ast.Attribute(checked, name), arguments, [])

    def _from_keys(self, call: ast.Call, scope: Scope) -> ast.expr:
        """Rewrites `dict.fromkeys` as a comprehension. All keys get the same value, which is computed once."""
        if call.keywords or has_star(call.args) or len(call.args) not in (1, 2):
            refuse(call, "the arguments do not fit: write dict.fromkeys(keys, value)")
        keys, value, *_ = self._values([*call.args, at(call, ast.Constant(None))], scope)
        given = ast.comprehension(ast.Name("value '"), ast.Tuple([value]), [], 0)
        each = ast.comprehension(ast.Name("key '"), keys, [], 0)
        return ast.DictComp(ast.Name("key '"), ast.Name("value '"), [given, each])

    def _check_changeable(self, node: ast.expr, scope: Scope) -> None:
        """Refuses a change to a constant, or to a name that the level gives."""
        name = root_of(node)
        if name and name not in (*scope.bound, *scope.locals, *self._words.variables):
            refuse(node, f"“{name}” cannot be changed: put a .copy() of it in a variable of your own")


# Checks a level's own expressions, such as its goals, in the language of typed protocols.


class LevelChecker(CallChecker):
    """Checks an expression in a level file.

    Unlike a protocol, it may read attributes, but it changes nothing, and cannot tell `True` from `1`.
    """

    def __init__(self, words: Vocabulary) -> None:
        super().__init__(Outline(), Words("", words.names, (), {}, {}, ()))
        self._attributes = words.attributes

    def expression(self, node: ast.expr) -> ast.expr:
        return self._value(node, Scope())

    def _function(self, body: Sequence[ast.stmt], scope: Scope) -> list[ast.stmt]:
        raise AssertionError("a level's code has no helper functions")

    def _expression(self, node: ast.AST, scope: Scope) -> ast.expr:
        match node:
            case ast.Attribute(owner, name) if self._attributes:
                if name not in self._attributes:
                    refuse_unknown(node, "attribute", name, self._attributes)
                return ast.Attribute(self._value(owner, scope), name)
            case ast.Attribute(_, name):
                names = ", ".join(sorted(self._names)[:20]) or "plain values"
                refuse(node, f"only a goal can read .{name[:60]}: here, use {names}")
            case ast.Name(name) if name not in (*scope.bound, *self._names):
                refuse_unknown(node, "name", name, (*self._names, *scope.bound))
            case ast.Call(ast.Attribute(_, name)) if name in CHANGES:
                refuse(node, f"a level's code cannot change a value with .{name}: compute a new one")
            case ast.Call(ast.Name("next"), [items, default], []) if not _calls(items, "iter"):
                # It also takes a list.
                return ast.Call(ast.Name("next"), self._values([items, default], scope), [])
            case ast.Subscript(items, index) if _calls(items, "tuple"):  # Even of a dictionary.
                return ast.Subscript(self._value(items, scope), self._value(index, scope))
        checked = super()._expression(node, scope)
        if _calls(checked, "str") or (isinstance(checked, IsInstance) and "bool" in checked.types):
            refuse(node, "a level's code cannot tell True from 1, as str and bool would: use the value itself")
        return checked


def _calls(node: ast.expr, function: str) -> bool:
    return isinstance(node, ast.Call) and getattr(node.func, "id", "") == function
