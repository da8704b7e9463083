"""Reads a protocol's code: which handlers can meet a need, and which condition keeps a step from it."""

import ast
from collections.abc import Iterable, Iterator
from functools import lru_cache
from typing import Final, NamedTuple

from engine.standing_orders.parse.syntax import Action, Code, Invoke
from engine.standing_orders.setup import Block
from levels.page.explain._stall.missing import Need
from levels.page.explain.facts.steps import uses
from levels.page.explain.story import Scene, Story

START_TIMER: Final = "start_timer"
_COUNTING: Final = ("len", "all", "sum")


class Obstacle(NamedTuple):
    """The line of a condition or a loop, and the variables that it depends on. It may test their size."""

    line: int
    variables: tuple[str, ...]
    is_count: bool


def _handler(story: Story, process: int, event: str) -> Code | None:
    return next(iter(story.program.cards.get(str(Block(story.machine.role_ids[process], event)), ())), None)


def _nodes(code: Iterable[ast.AST]) -> Iterator[ast.AST]:
    return (node for each in code for node in ast.walk(each))


def _outputs(code: Iterable[ast.AST]) -> Iterator[str]:
    """The deeds and the kinds of message in some code. A kind that is computed could be any word in it."""
    nodes = list(_nodes(code))
    yield from (each.id for each in nodes if isinstance(each, ast.Name) and each.id == START_TIMER)
    for node in (each for each in nodes if isinstance(each, Action)):
        if node.name != "send":
            yield node.name
            continue
        kinds = node.arguments[1:2]
        words = kinds if all(isinstance(each, ast.Constant) for each in kinds) else nodes
        yield from (each.value for each in words if isinstance(each, ast.Constant) and type(each.value) is str)


@lru_cache(maxsize=256)
def _outputs_of(handler: Code) -> frozenset[str]:
    return frozenset(_outputs(handler.body))


def possible_outputs(story: Story, process: int, event: str, need: Need) -> frozenset[str]:
    """Those of a need's kinds for which a handler has a statement."""
    handler = _handler(story, process, event)
    return need.kinds & _outputs_of(handler) if handler else frozenset()


def only_answers(story: Story, process: int, event: str, need: Need) -> bool:
    """Whether a handler sends the needed messages to nobody but the sender of the one that it reads."""
    handler = _handler(story, process, event)
    actions = (each for each in handler.nodes if isinstance(each, Action)) if handler else ()
    to = [e.arguments[0] for e in actions if e.name == "send" and not need.kinds.isdisjoint(_outputs([e]))]
    return bool(to) and all(isinstance(each, ast.Name) and each.id == "sender" for each in to)


def could_meet(story: Story, need: Need, process: int, event: str, sender: int | None) -> bool:
    """Whether a handler has a statement for a need. An answer to somebody else does not count."""
    if process not in need.processes or not possible_outputs(story, process, event, need):
        return False
    return sender in need.receivers or not only_answers(story, process, event, need)


def variables_read(story: Story, process: int, event: str) -> frozenset[str]:
    handler = _handler(story, process, event)
    return handler.reads if handler else frozenset()


def obstacle(story: Story, step: Scene, need: Need) -> Obstacle | None:
    """The last branch that a step takes away from a statement for the need. A count comes first."""
    handler = _handler(story, step.process, step.event)
    if handler is None:
        return None
    ran, used = [each.line for each in step.lines], dict.fromkeys(name for _, name, _ in uses(story, step))
    nodes = {node.lineno: node for node in _branches_away(handler.body, need, ran, leads_there=False)}
    found = []
    for node in (nodes[each] for each in dict.fromkeys(reversed(ran)) if each in nodes):
        test = node.iter if isinstance(node, ast.For) else node.test
        names = _sources(test, handler)
        variables = tuple(name for name in used if name in names)
        is_count = not names.isdisjoint(_COUNTING) or isinstance(test, ast.Name | ast.UnaryOp)
        found.append(Obstacle(node.lineno, variables, is_count and bool(variables)))
    return max(found, key=lambda each: each.is_count, default=None)


def _branches_away(
    code: Iterable[ast.AST], need: Need, ran: list[int], leads_there: bool
) -> Iterator[ast.If | ast.For | ast.While]:
    """`leads_there` says whether such a statement follows this code, so that an early exit skips it."""

    def has_output(part: Iterable[ast.AST]) -> bool:
        return not need.kinds.isdisjoint(_outputs(part))

    statements = list(code)
    for at, node in enumerate(statements):
        is_followed = leads_there or has_output(statements[at + 1 :])
        if not isinstance(node, ast.If | ast.For | ast.While):
            for call in (each for each in ast.walk(node) if isinstance(each, Invoke)):
                yield from _branches_away(call.body, need, ran, leads_there=False)
            continue
        first = getattr(node.body[0], "lineno", 0)
        entries = ran.count(first) - (first == node.lineno)
        is_always = entries >= ran.count(node.lineno) or first == node.lineno  # In a loop, both may be taken.
        branches = (node.body, entries > 0), (node.orelse, entries <= 0 or not is_always)
        for branch, is_taken in branches:
            if (is_followed and any(map(_is_exit, branch))) if is_taken else has_output(branch):
                yield node
            if is_taken:
                yield from _branches_away(branch, need, ran, is_followed)


def _is_exit(node: ast.stmt) -> bool:
    match node:
        case ast.Return() | ast.Continue() | ast.Break() | ast.Expr(ast.Call(ast.Name("stop"))):
            return True
    return isinstance(node, Action) and node.name == "stop"


def _sources(expression: ast.AST, handler: Code) -> set[str]:
    """The names in an expression, and those from which its local variables are computed."""

    def names_in(*code: ast.AST) -> set[str]:
        return {each.id for each in _nodes(code) if isinstance(each, ast.Name)}

    names = names_in(expression)
    flows = [(names_in(*e.targets), e.value) for e in handler.nodes if isinstance(e, ast.Assign)]
    calls = (each for each in handler.nodes if isinstance(each, Invoke))
    flows += (({key}, value) for e in calls for key, value in zip(e.keys, e.arguments, strict=False))
    for targets, value in reversed(flows * 2):
        if any("." in each for each in names & targets):  # Only a local name has a dot.
            names |= names_in(value)
    return names
