"""Tries to prove that a typed protocol in rounds meets its goals, whatever the number of lies.

What a process sends in a round arrives in the next, so each process is explored alone, and only the results are
combined. A process that relays every lie can send any number of messages, so equal messages are not counted,
and each may arrive any number of times. A failure may therefore be one that no real run has.
"""

import ast
from collections.abc import Callable, Iterator, Sequence
from functools import cache
from itertools import product
from typing import Final

from engine.checker.search.asynchronous.card_search import LimitError
from engine.checker.search.giving_up import is_exhausted
from engine.checker.world.state import Move, State
from engine.checker.world.transitions import World
from engine.language.parse.expressions import has_effect
from engine.language.parse.syntax import Invoke
from engine.language.setup import DAWN, Payload, Setup, level_variables
from engine.language.values import brief

_STEPS_PER_STATE: Final = 16
"""How many cached steps count as one state in the limits."""
_REPEATS: Final = 40
"""How many copies of one lie may each lead to a new state before the states are taken to be infinite."""

_Numbers = frozenset[int]
"""Envelopes, or states of one process."""
_Node = tuple[int, _Numbers]
"""A state of a process within a round, and the messages that it has sent so far."""
_NONE: Final[_Numbers] = frozenset()


class Proof:
    """An attempt to prove a protocol for one choice of traitors.

    Inputs matter only to a process's first state, so they all share its work.

    Attributes:
        messages: all that loyal processes have sent to each other.
    """

    def __init__(self, world: World, spend: Callable[[int], None]) -> None:
        self.world, self.messages, self._spend = world, set[Payload](), spend
        start = world.initial()
        self._loyal = [p for p in range(len(start.locals)) if p not in (*world.traitors, *start.down)]
        self._lies = cache(self._useful_lies)
        self._bags = [bag_places(world.setup, role) for role in world.machine.role_ids]
        self._step, self._sorted, self._lied = cache(self._step_of), cache(self._sort), cache(self._lied_to)
        self._reached, self._ends = cache(self._reached_by), cache(self._ends_of)

    def holds(self, world: World) -> bool:
        """Whether the goals are proved for this world's inputs. False does not mean that a real run fails.

        `world` has the same traitors, and `self.world` as its `whole`. Raises `LimitError`.
        """
        start = world.initial()
        while start.agenda:
            start = world.after(start, Move("event"))
        self.messages.update(world.envelope(each).payload for each in start.in_flight)

        def onward(states: Sequence[_Numbers], in_flight: _Numbers, round_: int) -> bool:
            """Whether all runs from the start of this round meet the goals.

            Once it is fixed what each process sends, each can be in any of its states.
            """
            self._spend(1)
            if len(in_flight) > world.setup.capacity:
                raise LimitError
            if round_ > world.setup.rounds:
                afters = (dict(zip(self._loyal, each, strict=True)) for each in product(*states))
                ends = (tuple(each.get(p, own) for p, own in enumerate(start.locals)) for each in afters)
                dawns = (State(each, down=start.down) for each in ends)
                return not any(world.violation(each) or world.unmet(each) for each in dawns)
            own = zip(self._loyal, states, strict=True)
            groups = (self._ends(p, starts, self._for(p, in_flight), round_).items() for p, starts in own)
            return all(
                onward([ends for _, ends in choice], _NONE.union(*(sent for sent, _ in choice)), round_ + 1)
                for choice in product(*groups)
            )

        return onward([frozenset([start.locals[p]]) for p in self._loyal], frozenset(start.in_flight), 1)

    def _for(self, process: int, messages: _Numbers) -> _Numbers:
        return frozenset(each for each in messages if self.world.envelope(each).receiver == process)

    def _useful_lies(self, process: int, round_: int) -> list[int]:
        """The lies to a process, without those that its code drops before it looks at any variable."""
        world, start = self.world, self.world.initial()
        machine, first, useful = world.machine, world.values_of(start.locals[process]), []
        for lie in sorted(self._for(process, frozenset(world.lies(start)))):
            sender, _, message = world.envelope(lie)
            given = {**machine.fields_of(sender, message), "round": round_}
            places = machine.idle_places(process, first, message.kind, given)
            if places is None or len(places) > 1:  # One is always that of the error.
                useful.append(lie)
        return useful

    def _step_of(self, process: int, node: _Node, event: int | str, round_: int) -> _Node:
        """The node after a process handles an event. What it sends in the last round never arrives."""
        world, (local, sent) = self.world, node
        if is_exhausted(world):
            raise LimitError
        after, more, _, _ = world.effects((process, local, event, round_), None)
        self._spend(1)
        if after != local:
            after = self._sorted(process, after)
        if not more or round_ == world.setup.rounds:
            return after, sent
        self.messages.update(world.envelope(each).payload for each in more)
        return after, sent.union(more)

    def _sort(self, process: int, local: int) -> int:
        values = list(self.world.values_of(local))
        for at in self._bags[process]:
            if isinstance(values[at], tuple):
                values[at] = tuple(sorted(values[at], key=brief))
        return self.world.number_of(tuple(values))

    def _lied_to(self, process: int, node: _Node, round_: int) -> frozenset[_Node]:
        return frozenset([self._step_of(process, node, lie, round_) for lie in self._lies(process, round_)])

    def _give_up_if_endless(self, process: int, local: int, round_: int) -> None:
        for lie in self._lies(process, round_):
            path = [local]
            while (after := self._step(process, (path[-1], _NONE), lie, round_)[0]) not in path:
                path.append(after)
                if len(path) > _REPEATS:
                    raise LimitError

    def _reached_by(self, process: int, starts: _Numbers, read: _Numbers, round_: int) -> set[_Node]:
        """The nodes that the messages in `read` lead to: in any order, repeated, and mixed with lies."""
        found = set[_Node]() if read else {(local, _NONE) for local in starts}
        for last in sorted(read):
            before = self._reached(process, starts, read - {last}, round_)
            found.update([self._step(process, node, last, round_) for node in before])
        self._give_up_if_endless(process, min(local for local, _ in found), round_)
        new = found
        while new:
            self._spend(len(new) // _STEPS_PER_STATE)
            again = {self._step(process, node, message, round_) for node in new for message in read}
            new = again.union(*[self._lied(process, node, round_) for node in new]) - found
            found |= new
        return found

    def _ends_of(
        self, process: int, starts: _Numbers, inbox: _Numbers, round_: int
    ) -> dict[_Numbers, _Numbers]:
        """How a process can end a round, by the messages that it has sent. The last round ends with dawn."""
        ends: dict[_Numbers, set[int]] = {}
        for node in self._reached(process, starts, inbox, round_):
            local, sent = node
            if round_ == self.world.setup.rounds:
                local = self.world.visible_part(process, self._step(process, node, DAWN, round_)[0])
            ends.setdefault(sent, set()).add(local)
        return {sent: frozenset(own) for sent, own in ends.items()}


# Finds the lists whose order a typed protocol never reads. Keeping them sorted merges many states.


def bag_places(setup: Setup, role_id: str) -> tuple[int, ...]:
    """The places of the player's variables that are only appended to, counted and searched."""
    role = setup.roles[role_id]
    codes = [*role.variables.values(), *(code for own in setup.cards.values() for code in own)]
    nodes = [node for code in codes for node in code.nodes]
    # Of `True` and `1`, a set keeps whichever comes first, and some code can tell which.
    can_tell = any(code.tells_true_from_one for code in codes)
    harmless = {each for node in nodes if not (can_tell and _makes_set(node)) for each in _unordered(node)}
    ordered = {each.id for each in nodes if isinstance(each, ast.Name) and each not in harmless}
    ordered.update(level_variables(role))  # Goals can read these.
    return tuple(at for at, name in enumerate(role.variables) if name not in ordered)


def _makes_set(node: ast.AST) -> bool:
    return isinstance(node, ast.Call) and isinstance(node.func, ast.Name) and node.func.id == "set"


def _unordered(node: ast.AST) -> Iterator[ast.AST]:
    """The operands of a node whose order of items makes no difference to it."""
    match node:
        case ast.Call(ast.Attribute(items, "append" | "count")) | ast.AugAssign(items, ast.Add()):
            yield items
        case ast.Compare(_, [ast.In() | ast.NotIn()], [items]):
            yield items
        case ast.Call(ast.Name("len" | "set" | "sum"), [ast.ListComp() | ast.GeneratorExp() as items]):
            if not any(isinstance(each, Invoke) or has_effect(each) for each in ast.walk(items)):
                yield from (each.iter for each in items.generators)
        case ast.Call(ast.Name("len" | "set" | "sum"), [items]):
            yield items
