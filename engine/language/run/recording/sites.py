"""The statements of a handler, and what each of them could do."""

import ast
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from enum import Flag, auto
from functools import cached_property
from typing import Literal

from engine.language.library import CHANGES
from engine.language.parse.sharing.nodes import CellCall, CellTarget, Let
from engine.language.parse.syntax import Action, Invoke, Walrus

Branch = Literal["body", "else", "turn", "helper"]

_CONDITIONAL = (ast.BoolOp, ast.IfExp, ast.GeneratorExp, ast.ListComp, ast.SetComp, ast.DictComp, ast.Lambda)


class Exit(Flag):
    """The ways to skip the statements that follow."""

    NONE = 0
    CONTINUE = auto()
    BREAK = auto()
    RETURN = auto()
    STOP = auto()


@dataclass(eq=False)
class Site:
    """A statement at one place in a handler's tree.

    A statement in a helper has a site for each call. A loop has a second site for its iterations ("turns").

    Attributes:
        branch: how it belongs to its `parent`.
        call: if that is "helper", the call in the parent that runs it.
    """

    node: ast.AST
    parent: Site | None = None
    branch: Branch = "body"
    call: Invoke | None = None
    children: list[Site] = field(default_factory=list, repr=False)

    @property
    def line(self) -> int:
        return getattr(self.node, "lineno", 0)

    @property
    def is_loop(self) -> bool:
        return isinstance(self.node, ast.For | ast.While) and self.branch != "turn"

    @property
    def test(self) -> ast.expr | None:
        """The statement's condition, if it has one."""
        return None if self.is_loop else getattr(self.node, "test", None)

    @cached_property
    def ancestry(self) -> tuple[Site, ...]:
        """The sites from the whole handler down to this one."""
        return (*(self.parent.ancestry if self.parent else ()), self)

    @cached_property
    def conditional_calls(self) -> set[ast.AST]:
        """The statement's calls of helpers that may be skipped or repeated, as in a comprehension."""
        nodes = (e for e in _own_nodes(self.node) if isinstance(e, _CONDITIONAL) or getattr(e, "ops", ())[1:])
        return {part for each in nodes for part in _own_nodes(each) if isinstance(part, Invoke)}

    def walk(self) -> Iterator[Site]:
        yield self
        for each in self.children:
            yield from each.walk()

    @cached_property
    def command(self) -> str:
        """The name of the output, `send`, `stop` or timer command that the statement calls; "" if none."""
        match self.node:
            case Action(name=name) | ast.Expr(
                ast.Call(ast.Name("stop" | "start_timer" | "cancel_timer" as name))
            ):
                return name
        return ""

    def may_send(self, kind: str) -> bool:
        match self.node:
            case Action(name="send", arguments=[_, ast.Constant(sent), *_]):
                return sent == kind
        return self.command == "send"

    @cached_property
    def exits(self) -> Exit:
        """The ways in which this statement can skip the statements after it."""
        own: dict[type, Exit] = {ast.Continue: Exit.CONTINUE, ast.Break: Exit.BREAK, ast.Return: Exit.RETURN}
        found = Exit.STOP if self.command == "stop" else own.get(type(self.node), Exit.NONE)
        for each in self.children:
            found |= each.beyond_parent(each.exits)
        return found

    def beyond_parent(self, exits: Exit) -> Exit:
        """Filters this statement's `exits` down to those that also skip what follows its parent."""
        if self.branch == "helper":
            return exits & Exit.STOP
        if self.branch == "turn":
            return exits & ~Exit.BREAK
        return exits & ~Exit.CONTINUE if self.parent and self.parent.branch == "turn" else exits

    @cached_property
    def changes(self) -> frozenset[str]:
        """The names that the statement may assign to or change, also through a local alias."""
        assigned, changed = set[str](), set[str]()
        for node in _own_nodes(self.node):
            match node:
                case ast.For(whole) if self.branch == "turn":
                    assigned.update(map(_root, _targets([whole])))
                case ast.Assign(targets):
                    for target in _targets(targets):
                        (changed if isinstance(target, ast.Subscript) else assigned).add(_root(target))
                case ast.AugAssign(target) | Walrus(target):
                    assigned.add(_root(target))
                case ast.Call(ast.Attribute(owner, method)) if method in CHANGES:
                    changed.add(_root(owner))
                case CellCall("change" | "set_item" | "update", _, [owner, *_]):
                    changed.add(_root(owner))
        for local, source in reversed(self.ancestry[0]._aliases):
            if local in changed:
                changed.add(source)
        return frozenset((assigned | changed) - {""})

    @cached_property
    def _aliases(self) -> list[tuple[str, str]]:
        """Each local name that is given a variable or an item of one, with that variable."""
        found = list[tuple[str, str]]()
        for node in (node for each in self.walk() for node in _own_nodes(each.node)):
            match node:
                case ast.Assign([target], value) | ast.For(target, value) | Walrus(target, value):
                    pairs = zip(
                        reversed(list(_targets([target]))), reversed(list(_targets([value]))), strict=False
                    )
                    found += (
                        (_root(name), _root(e)) for name, e in pairs if not isinstance(name, ast.Subscript)
                    )
                case Invoke(keys=keys, arguments=values) | Let(keys=keys, values=values):
                    found += zip(keys, map(_root, values), strict=True)
        return [each for each in found if is_local(each[0])]


def is_local(name: str) -> bool:
    """Whether a checked name is that of a local variable, or of a message's field."""
    return "." in name


def _own_nodes(node: ast.AST) -> Iterator[ast.AST]:
    """A statement and its expressions, without the statements inside it."""
    yield node
    for each in ast.iter_child_nodes(node):
        if not isinstance(each, ast.stmt):
            yield from _own_nodes(each)


def _targets(nodes: Iterable[ast.AST]) -> Iterator[ast.AST]:
    """The parts of targets such as `a, (b, c)`."""
    for node in nodes:
        match node:
            case ast.Tuple(parts) | CellTarget(then=ast.Tuple(parts)):
                yield from _targets(parts)
            case ast.List(parts, ast.Store()):
                yield from _targets(parts)
            case _:
                yield node


def _root(node: ast.AST) -> str:
    """The name that an expression or a target is, or is an item of; "" if there is none."""
    match node:
        case ast.Name(name) | CellTarget(call=CellCall("bind", (_, name))):
            return name
        case ast.Subscript(slice=ast.Slice(), ctx=ast.Load()):  # A copy.
            return ""
        case (
            ast.Subscript(inner)
            | ast.Starred(inner)
            | ast.Call(ast.Attribute(inner, "get" | "setdefault" | "values" | "items"))
            | Invoke(body=[*_, ast.Return(ast.expr() as inner)])
            | CellCall(_, _, [inner, *_])
            | CellTarget(then=ast.expr() as inner)
        ):
            return _root(inner)
    return ""
