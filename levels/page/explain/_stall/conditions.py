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
    """Whether a handler has a statement for a need. An answer to somebody else is none."""
    if process not in need.processes or not possible_outputs(story, process, event, need):
        return False
    return sender in need.receivers or not only_answers(story, process, event, need)


def variables_read(story: Story, process: int, event: str) -> frozenset[str]:
    handler = _handler(story, process, event)
    return handler.reads if handler else frozenset()


def obstacle(story: Story, step: Scene, need: Need) -> Obstacle | None:
    """The last branch that a step takes away from a statement that could meet the need."""
    handler = _handler(story, step.process, step.event)
    if handler is None:
        return None
    ran = [each.line for each in step.lines]
    found = {node.lineno: node for node in _branches_away(handler.body, need, ran, leads_there=False)}
    line = next((each for each in reversed(ran) if each in found), None)
    if line is None:
        return None
    node = found[line]
    test = node.iter if isinstance(node, ast.For) else node.test
    names = _sources(test, handler)
    is_count = "len" in names or isinstance(test, ast.Name | ast.UnaryOp)
    used = dict.fromkeys(name for _, name, _ in uses(story, step))
    return Obstacle(line, tuple(name for name in used if name in names), is_count)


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
        is_entered = ran.count(first) > (first == node.lineno)
        taken, other = (node.body, node.orelse) if is_entered else (node.orelse, node.body)
        exits = any(isinstance(each, ast.Return | ast.Continue | ast.Break) for each in taken)
        if has_output(other) or (exits and is_followed):
            yield node
        yield from _branches_away(taken, need, ran, is_followed)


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
