"""Decides whether a protocol of cards meets its goals in every run. Typed protocols share its `Verdict`."""

import gc
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, replace
from itertools import chain
from typing import Final, Literal

from engine.checker.parse.syntax import CodeError
from engine.checker.search.asynchronous.card_search import AsynchronousSearch
from engine.checker.search.random_runs import random_attack
from engine.checker.search.rounds.tallies import TallySearch, only_tallies
from engine.checker.search.simplest_attack import SimplestSearch
from engine.checker.setup import Orders, Setup
from engine.checker.world.replay import lifted
from engine.checker.world.trace import Trace
from engine.checker.world.transitions import World
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits

STATE_FACTOR: Final = 5
"""The factor on a limit in states, since the checker's states are smaller and quicker than the oracle's."""

Result = Literal["proved", "tested", "fails"]
"""The verdict on one fault model.

"tested" means that the simulator found no failing run, and there is no proof.
"""


@dataclass(frozen=True)
class Verdict:
    """The result of checking a protocol.

    `holds` is None if the search was stopped, reached its limit, or met an `error` in the level's code.

    `grew` says what kept a search from ending, if that is known. The rest is for typed protocols.

    Attributes:
        undecided: the numbers of the fault models that are only tested, if a harder one fails; or of the one in
            which the search was stopped.
        saturated: the outputs that were counted to their limit.
        results: one for each fault model, up to the first that fails.
        simulated: the number of steps that the simulator has taken.
        never_ran: of a win that is only tested, the lines of the protocol that no simulated run has reached.
    """

    holds: bool | None
    states: int
    attack: Trace | None = None
    error: CodeError | None = None
    grew: str = ""
    undecided: tuple[int, ...] = ()
    saturated: tuple[str, ...] = ()
    results: tuple[Result, ...] = ()
    simulated: int = 0
    never_ran: tuple[int, ...] = ()


@contextmanager
def gc_paused() -> Iterator[None]:
    """Pause the garbage collector.

    A search makes many tuples and no garbage, so collections would waste about half of its time.
    """
    enabled = gc.isenabled()
    gc.disable()
    try:
        yield
    finally:
        if enabled:
            gc.enable()


@gc_paused()
def verdict(setups: Sequence[Setup], orders: Orders, limits: SearchLimits = DEFAULT_LIMITS) -> Verdict:
    """Judge a protocol of cards in all these setups. The attack is the first that is found, in this order:

    1. Each narrow enemy looks for a simple run.
    2. Each whole enemy tries every run, or every one within its bounds.
    3. Those with bounds try long random runs beyond them.
    """
    searches = _Searches(orders, replace(limits, states=limits.states * STATE_FACTOR))
    attacks = chain(
        (searches.attack(World(setup, orders, narrow)) for setup in setups for narrow in setup.narrow),
        map(searches.any_attack, setups),
        (
            random_attack(World(setup, orders), limits)
            for setup in setups
            if setup.searched and not searches.stopped
        ),
    )
    try:
        attack = next(filter(None, attacks), None)
    except CodeError as error:
        return Verdict(None, searches.states, error=error)
    if attack:
        return Verdict(False, searches.states, attack)
    return Verdict(None if searches.stopped or limits.stopped else True, searches.states, grew=searches.grew)


class _Searches:
    """Adds up the searches for one verdict. They share its limits."""

    def __init__(self, orders: Orders, limits: SearchLimits) -> None:
        self._orders, self._limits = orders, limits
        self.states, self.stopped, self.grew = 0, False, ""

    def attack(self, world: World) -> Trace | None:
        """An attack by the narrow part of a world's enemy, if it has one."""
        kind = AsynchronousSearch if world.narrow.enemy.asynchronous else SimplestSearch
        search = (TallySearch if only_tallies(world.narrow) else kind)(world.narrow, self._limits, self.states)
        try:
            found = search.run()
        finally:
            self.states += search.visited
        self.stopped, self.grew = self.stopped or search.stopped, self.grew or search.grew
        return lifted(found, world) if found and world.focus else found

    def any_attack(self, setup: Setup) -> Trace | None:
        """Search a setup for any attack within its bounds.

        Ignored messages leave the network. If a process could read them later after all, it searches again.
        """
        found = self.attack(world := World(setup, self._orders, setup.searched))
        if not found and setup.whole and world.narrow.stopped_ignoring:
            return self.any_attack(setup.keeping_ignored)
        return found
