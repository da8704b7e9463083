"""Searches rounds in which the loyal only collect messages and pass them on, and count them at dawn.

The order of the messages then makes no difference, and each lie adds the same items to the same variables,
whatever else happens. So the search adds up the effects of lies, and never enumerates the steps of a run.
"""

import ast
from collections.abc import Iterable, Iterator, Sequence
from functools import cache
from itertools import product
from typing import Any, Final, NamedTuple

from engine.checker.liveness.fault_free import fault_free_move, play
from engine.checker.search.asynchronous.card_search import LimitError
from engine.checker.search.giving_up import TOO_MANY_LIES, is_exhausted
from engine.checker.search.reductions import take_turns
from engine.checker.world.state import Move, State
from engine.checker.world.trace import Trace, numbered_move
from engine.checker.world.transitions import World
from engine.language.parse.syntax import Code
from engine.language.run.machine import Variables
from engine.language.setup import ANY, DAWN
from engine.oracle.question import SearchLimits

_BUDGETS: Final = (2, 4, 8, ANY)
"""The most lies in each pass. Most wrong protocols fail in an early one."""
_TOO_LONG: Final = "a run has too many steps to follow"

Tally = tuple[tuple[tuple[int, object], ...], ...]
"""For each process, the items that it gains, as sorted pairs of a variable's index and an item."""


class _Lie(NamedTuple):
    round: int
    envelope: int


_Lies = tuple[_Lie, ...]


def only_tallies(world: World) -> bool:
    """Whether `TallySearch` covers every run of this world."""
    faults, ignores = world.faults, any(role.ignores for role in world.setup.roles.values())
    if faults.duplicates or not faults.repeats or faults.captures != 0 or faults.crashes or ignores:
        return False
    return take_turns(world) and _collections(world) is not None


def _collections(world: World) -> frozenset[str] | None:
    """The variables that messages change. None unless each is only used as in `urn = sorted(urn + …)`."""
    codes = [
        world.setup.cards[card][setting]
        for block, lines in world.handlers.bodies
        if block.event in world.setup.messages
        for card, setting in lines
    ]
    variables = {name for role in world.setup.roles.values() for name in role.variables}
    added = [name for code in codes for name in _additions(code)]
    names = [node for code in codes for node in code.nodes if isinstance(node, ast.Name)]
    assigned = [each.id for each in names if each.id in variables and isinstance(each.ctx, ast.Store)]
    is_plain = sorted(assigned) == sorted(added) and sum(each.id in added for each in names) == 2 * len(added)
    return frozenset(added) if is_plain else None


def _additions(code: Code) -> Iterator[str]:
    for node in code.nodes:
        match node:
            case ast.Assign(
                [ast.Name(name)], ast.Call(ast.Name("sorted"), [ast.BinOp(ast.Name(old), ast.Add())])
            ) if old == name:
                yield name


class TallySearch:
    """Finds a failing run with the fewest lies. `earlier` is as in `SimplestSearch`."""

    def __init__(self, world: World, limits: SearchLimits, earlier: int) -> None:
        self._world, self._limits, self._earlier = world, limits, earlier
        self._collections = _collections(world) or frozenset()
        self._nothing: Tally = ((),) * world.machine.processes
        self._effect, self._decision = cache(self._effect_of), cache(self._decision_of)
        self._most_lies = 0
        """The most lies that any result tried so far needs."""
        self.visited, self.stopped, self.grew = 0, False, ""

    def run(self) -> Trace | None:
        world = self._world
        if (fault_free := play(world)).failure:
            return fault_free
        if fault_free.ending == "cut":
            self.stopped, self.grew = True, _TOO_LONG
            return None
        bells = [
            state
            for state, move in zip(fault_free.states, fault_free.moves, strict=False)
            if move.kind == "bell"
        ]
        self._last = bells[-1]
        lies = [
            _Lie(state.round, numbered_move(world, state, move).subject)
            for state in bells
            for move in world.other_moves(state)
            if move.kind == "lie"
        ]
        try:
            for budget in sorted({min(each, world.faults.lies) for each in _BUDGETS}):
                if failing := self._fewest([each for each in lies if any(self._effect(*each))], budget):
                    return self._failing_run(failing)
        except LimitError, TypeError:  # The second if the items of a variable cannot be sorted.
            self.stopped = True
            return None
        if self._most_lies >= ANY:
            self.stopped, self.grew = True, TOO_MANY_LIES
        return self._jam(fault_free, lies)

    def _jam(self, fault_free: Trace, lies: Sequence[_Lie]) -> Trace | None:
        """A run in which lies overfill the network, which holds at most two rounds' messages; or None.

        The search is left undecided if the messages may not fit, but do in the one run that is tried.
        """
        world, rounds = self._world, range(1, self._world.setup.rounds + 1)
        sent = [max(len(each.in_flight) for each in fault_free.states if each.round == at) for at in rounds]
        for round_, message in lies:
            messages = [message]
            for at in rounds[round_ - 1 : -1]:
                messages = [answer for each in messages for answer in self._reaction(at, each)[1]]
                sent[at] += len(messages)
        if max(map(sum, zip(sent, [*sent[1:], 0], strict=True))) <= world.setup.capacity:
            return None
        return self._failing_run(lies)

    def _failing_run(self, lies: Sequence[_Lie]) -> Trace | None:
        """The run with these lies, if it fails.

        If it does not, as when it is cut off before dawn, the search is left undecided.
        """
        run = self._run_with(lies)
        if run.failure:
            return run
        self.stopped = True
        return None

    def _fewest(self, lies: Sequence[_Lie], budget: int) -> _Lies:
        """The fewest lies within the budget that leave a goal unmet; empty if none do.

        A lie that changes only its receiver is tried for that process alone, and only its decisions are
        combined.
        """
        world, best, processes = self._world, tuple[_Lie, ...](), range(self._world.machine.processes)
        reach = {(p, lie.envelope) for lie in lies for p in processes if self._effect(*lie)[p]}
        spreading = {envelope for p, envelope in reach if p != world.envelope(envelope).receiver}
        local = [each for each in lies if each.envelope not in spreading]
        own = [self._sums((each for each in local if (p, each.envelope) in reach), budget) for p in processes]

        @cache
        def decisions(process: int, items: tuple[tuple[int, object], ...], most: int) -> dict[int, _Lies]:
            found: dict[int, _Lies] = {}
            for tally, told in (each for each in own[process] if len(each[1]) <= most):
                found.setdefault(self._decision(process, tuple(sorted(items + tally[process]))), told)
            return found

        for tally, told in self._sums((each for each in lies if each.envelope in spreading), budget):
            if len(told) > budget:
                break
            left = (min(budget - len(told), len(own[p][-1][1])) for p in processes)
            for ends in product(
                *(each.items() for each in map(decisions, processes, tally, left, strict=False))
            ):
                self._spend()
                every = told + tuple(lie for _, more in ends for lie in more)
                self._most_lies = max(self._most_lies, len(every))
                if len(every) <= budget and world.unmet(State(tuple(end for end, _ in ends))):
                    best, budget = every, len(every) - 1
        return best

    def _sums(self, lies: Iterable[_Lie], budget: int) -> list[tuple[Tally, _Lies]]:
        """Each effect that some of these lies have together, with the fewest that do. The fewest come first."""
        chances: dict[int, list[_Lie]] = {}
        for lie in lies:
            chances.setdefault(lie.envelope, []).append(lie)
        found: dict[Tally, _Lies] = {self._nothing: ()}
        for same in chances.values():
            for (tally, told), lie in product([each for each in found.items() if len(each[1]) < budget], same):
                self._spend()
                more = _sum(tally, self._effect(*lie))
                if more not in found or len(told) + 1 < len(found[more]):
                    found[more] = (*told, lie)
        self._most_lies = max(self._most_lies, *map(len, found.values()))
        return sorted(found.items(), key=lambda each: len(each[1]))

    def _spend(self) -> None:
        self.visited += 1
        if self._limits.should_stop(self._earlier + self.visited) or is_exhausted(self._world):
            raise LimitError

    def _reaction(self, round_: int, envelope: int) -> tuple[Variables, tuple[int, ...]]:
        """What a message makes of empty collections, and the messages that it causes."""
        world, process = self._world, self._world.envelope(envelope).receiver
        values = zip(self._names(process), world.values_of(self._last.locals[process]), strict=True)
        empty = tuple(() if name in self._collections else value for name, value in values)
        after, sent, _, _ = world.effects((process, world.number_of(empty), envelope, round_), None)
        return world.values_of(after), sent

    def _names(self, process: int) -> Iterable[str]:
        return self._world.setup.roles[self._world.machine.role_ids[process]].variables

    def _effect_of(self, round_: int, envelope: int) -> Tally:
        """The items that a message adds, together with all the messages that it causes."""
        process, (values, sent) = self._world.envelope(envelope).receiver, self._reaction(round_, envelope)
        places = (at for at, name in enumerate(self._names(process)) if name in self._collections)
        items = tuple((at, item) for at in places for item in values[at])
        tally = (*self._nothing[:process], items, *self._nothing[process + 1 :])
        for answer in sent if round_ < self._world.setup.rounds else ():
            tally = _sum(tally, self._effect(round_ + 1, answer))
        return tally

    def _decision_of(self, process: int, items: tuple[tuple[int, Any], ...]) -> int:
        """What the goals see of a process after dawn, if lies have added these items."""
        world = self._world
        if process in world.traitors:
            return self._last.locals[process]
        self._spend()
        values = list(world.values_of(self._last.locals[process]))
        for place in {at for at, _ in items}:
            values[place] = tuple(sorted([*values[place], *(item for at, item in items if at == place)]))
        lines = world.machine.run_handler(process, tuple(values), DAWN, {"round": world.setup.rounds})
        return world.visible_part(process, world.number_of(lines[-1].variables if lines else tuple(values)))

    def _run_with(self, lies: Sequence[_Lie]) -> Trace:
        """The run in which each of these lies comes at the start of its round."""
        world, waiting, moves = self._world, sorted(lies, reverse=True), list[Move]()
        state = world.initial()
        while waiting and (move := fault_free_move(world, state)):
            if not state.agenda and waiting[-1].round == state.round:
                move = Move("lie", world.lies(state).index(waiting.pop().envelope))
                if move not in world.moves(state):
                    continue
            moves.append(move)
            state = world.after(state, move)
        return play(world, moves)


def _sum(one: Tally, other: Tally) -> Tally:
    return tuple(tuple(sorted(a + b)) if b else a for a, b in zip(one, other, strict=True))
