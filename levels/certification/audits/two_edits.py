"""The audit `two-edits`: no orders within two edits of a solution may win, and fail against a larger enemy.

A win is the slowest verdict, so the larger enemy attacks first. Only orders that it breaks get a verdict.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from functools import partial
from typing import Any, Final

from engine.checker.liveness.fault_free import play
from engine.checker.search.asynchronous.card_search import STEPS_PER_STATE, AsynchronousSearch, LimitError
from engine.checker.search.asynchronous.safety import ALL, Safety
from engine.checker.search.asynchronous.steps import Steps
from engine.checker.search.random_runs import random_attack
from engine.checker.search.verdicts import verdict
from engine.checker.world.goals import JAM
from engine.checker.world.state import Move
from engine.checker.world.trace import Trace
from engine.checker.world.transitions import World
from engine.language.run.machine import CardMachine, Variables
from engine.language.setup import Handlers, Setup
from engine.model.events import Send
from engine.oracle.question import SearchLimits
from levels.cards.edits import edits
from levels.cards.tricks import possible_part
from levels.cards.winners.judge import Given, Trial, promote, sliced
from levels.cards.winners.listing import in_one_line
from levels.format.orders.night import Night

_LIMITS: Final = SearchLimits(states=1_000_000)
_WORK_FACTOR: Final = 10
_RUNS: Final = 12
"""Long random runs, shared between the situations of a night."""
_RECENT: Final = 8
"""How many failing runs are compared with new orders before any is replayed."""


def two_edit_problems(night: Night) -> Iterator[str]:
    near = (second for first in neighbours(night, night.solution) for second in neighbours(night, first))
    return problems_among(night, near)


def neighbours(night: Night, orders: Handlers) -> list[Handlers]:
    return [edit.applied_to(orders) for edit in edits(night, orders)]


def problems_among(night: Night, candidates: Iterable[Handlers]) -> Iterator[str]:
    """Report the first of the candidates that wins the night, but is not shown to survive the larger enemy."""
    enemy = _LargerEnemy(night)
    if enemy.exposes(night.solution) or not enemy.survivors:
        yield "the solution is not shown to survive a larger enemy"
        return
    for orders in dict.fromkeys(sliced(night.setups, each) for each in dict.fromkeys(candidates)):
        if enemy.exposes(orders):
            yield f"{in_one_line(night, orders)} wins, but is not shown to survive a larger enemy"
            return
    if not enemy.attacks:
        yield "the larger enemy breaks none of the orders near the solution, so this audit shows nothing"


class _LargerEnemy:
    """Attacks many similar orders, and first tries what it has learnt from the earlier ones."""

    def __init__(self, night: Night) -> None:
        self._night = replace(
            night, setups=tuple(replace(each, work_factor=_WORK_FACTOR) for each in night.setups)
        )
        self._setups = [_larger(setup) for setup in _situations(self._night)]
        self.attacks: list[Callable[[Handlers], bool]] = []
        self._undecided: list[Trial[Any]] = []
        self._failed: list[Trial[bool]] = []
        self.survivors: list[Trial[bool]] = []
        self._quick: SearchLimits | None = None
        self._thorough: SearchLimits | None = None
        # Otherwise the night's own search tries every run of its fault model, and only random runs are added.
        if self._setups[0].searched or self._setups[0].bounds:
            _, usual = _search(self._setups, night.solution, _LIMITS)
            self._quick, self._thorough = SearchLimits(states=10_000 + 2 * usual), _LIMITS

    def exposes(self, orders: Handlers) -> bool:
        """Whether the orders win the night, but are not shown to survive this enemy."""

        def replay(attack: Callable[[Handlers], bool]) -> bool:
            if (trial := Trial(self._night.open, orders, attack)).result:
                self._failed[:] = trial, *self._failed[:_RECENT]
            return trial.result

        def covers(trial: Trial[Any]) -> bool:
            return trial.covers(orders)

        if (
            promote(self._failed, covers)
            or promote(self.attacks, replay, stop=2)
            or promote(self.survivors, covers)
            or promote(self.attacks, replay, start=2)
            or promote(self._undecided, covers)
            or self._withstands(orders, self._quick)
        ):
            return False
        found = (trial := Trial(self._night.open, orders, self._night.verdict)).result
        if found.attack:
            self.attacks.insert(0, partial(_breaks, found.attack.world.setup, found.attack.moves))
        elif found.holds:
            return not self._withstands(orders, self._thorough)
        else:
            self._undecided.append(trial)
        return False

    def _withstands(self, orders: Handlers, limits: SearchLimits | None) -> bool:
        test = partial(_survives, self._setups, limits)
        if self._setups[0].bounds:
            trial = Trial(self._night.open, orders, test, _asynchronous_effects)
        else:
            trial = Trial(self._night.open, orders, test)
        if trial.result:
            self.survivors.insert(0, trial)
        return trial.result


def _larger(setup: Setup) -> Setup:
    """One more lie, early timeout and ballot than the night's search has, and a network with room for them."""
    first, role = next(iter(setup.cast.items()))
    bounds = {**setup.bounds, first: setup.bounds[role] + 1} if role in setup.bounds else setup.bounds
    setup = replace(setup, capacity=32, bounds=bounds)
    if not setup.searched:
        return setup
    enemy = setup.searched.faults
    enemy = replace(enemy, lies=enemy.lies + bool(enemy.lies), delays=enemy.delays + bool(enemy.delays))
    return replace(setup, searched=replace(setup.searched, faults=enemy))


def _situations(night: Night) -> list[Setup]:
    """The setups with the first choice of traitors for each choice of their roles."""
    first: dict[tuple[str, ...], tuple[str, ...]] = {}
    for setup in night.setups:
        roles = (setup.cast[traitor] for traitor in setup.faults.traitors)
        first.setdefault((*roles, *setup.cast), setup.faults.traitors)
    return [setup for setup in night.setups if setup.faults.traitors in first.values()]


def _search(setups: Sequence[Setup], orders: Handlers, limits: SearchLimits) -> tuple[bool | None, int]:
    """Whether the orders hold (None if undecided), and the states that it took.

    With more ballots, only safety is searched. The random runs check progress.
    """
    if not setups[0].bounds:
        return (found := verdict(setups, orders, limits)).holds, found.states
    states = 0.0

    def spend(steps: float) -> None:
        nonlocal states
        if (states := states + steps / STEPS_PER_STATE) > limits.states:
            raise LimitError

    try:
        searches = (
            Safety(Steps(World(each, orders), each.bounds), spend, ALL | {"merging"}) for each in setups
        )
        return not any(search.violation() for search in searches), int(states)
    except LimitError:
        return None, int(states)


def _random_attack(world: World, runs: int) -> Trace | None:
    if world.faults.asynchronous:
        return AsynchronousSearch(world, _LIMITS, 0).long_attack(4, 100)
    return random_attack(world, _LIMITS, runs, 100)


def _survives(setups: Sequence[Setup], limits: SearchLimits | None, orders: Handlers) -> bool:
    """Without `limits`, there are only random runs."""
    if any(_random_attack(World(setup, orders), 1 + _RUNS // len(setups)) for setup in setups):
        return False
    return not limits or _search(setups, orders, limits)[0] is True


def _breaks(setup: Setup, moves: Sequence[Move], orders: Handlers) -> bool:
    world = World(setup, orders)
    failure = play(world, possible_part(world, moves)).failure
    return failure is not None and failure.goal != JAM


def _asynchronous_effects(
    machine: CardMachine, process: int, before: Variables, event: str, given: Given
) -> object:
    """What matters of a block's effects for safety, if messages can be lost, repeated and reordered.

    A crash for good is no more than losing the rest of the messages. One with a restart can come between any
    two lines, so then the result of each line matters.
    """
    lines = list(machine.run_handler(process, before, event, dict(given)))
    if machine.setup.faults.restarts or not machine.setup.faults.asynchronous:
        return lines
    commands = [command for line in lines for command in line.commands]
    sends = {command for command in commands if isinstance(command, Send)}
    others = [command for command in commands if command not in sends]
    return lines[-1].variables if lines else before, sends, others[-1:]
