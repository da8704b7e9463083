"""Decides whether a protocol of cards meets its goals in every run. Typed protocols share its `Verdict`."""

import gc
from collections.abc import Callable, Iterator, Sequence
from contextlib import closing, contextmanager
from dataclasses import dataclass, field, replace
from functools import partial
from typing import Final, NamedTuple

from engine.checker.liveness.fault_free import play
from engine.checker.search.asynchronous.card_search import AsynchronousSearch
from engine.checker.search.helpers import Helpers
from engine.checker.search.random_runs import random_attack
from engine.checker.search.rounds.tallies import TallySearch, only_tallies
from engine.checker.search.simplest_attack import SimplestSearch
from engine.checker.search.symmetry import is_mirror_image
from engine.checker.world.trace import Trace, numbered_move, possible_moves
from engine.checker.world.transitions import World
from engine.language.parse.syntax import CodeError
from engine.language.setup import Handlers, Narrow, Setup
from engine.oracle.question import DEFAULT_LIMITS, Result, SearchLimits

# How far the simulator's runs have got.


class Reach(NamedTuple):
    """The most steps, clients, crashes and deaths in any one run. They may be from different runs."""

    steps: int = 0
    clients: int = 0
    crashes: int = 0
    deaths: int = 0

    def joined(self, other: Reach) -> Reach:
        return Reach(*map(max, self, other, strict=False))


# The verdict.

STATE_FACTOR: Final = 5
"""The factor on a limit in states, since the checker's states are smaller and quicker than the oracle's."""

_WORTH_HELP: Final = 1_000
"""After this many states without an attack, the other searches are likely to be worth starting helpers."""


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
        reach: how far the simulator's runs have got, if that is known.
        needed_sizes: of a win, the numbers in the protocol's code with which it fails if they are small.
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
    reach: Reach | None = None
    needed_sizes: tuple[int, ...] = field(default=(), kw_only=True)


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
def verdict(setups: Sequence[Setup], handlers: Handlers, limits: SearchLimits = DEFAULT_LIMITS) -> Verdict:
    """Judge a protocol of cards in all these setups. The attack is the first that is found, in this order:

    1. Each narrow adversary looks for a simple run.
    2. Each whole adversary tries every run, or every one within its bounds, unless it mirrors an earlier one.
    3. Those with bounds try long random runs beyond them.
    """
    searches = _Searches(setups, handlers, replace(limits, states=limits.states * STATE_FACTOR))
    try:
        attack = searches.first_attack()
    except CodeError as error:
        return Verdict(None, searches.states, error=error)
    if attack:
        return Verdict(False, searches.states, attack)
    return Verdict(None if searches.stopped or limits.stopped else True, searches.states, grew=searches.grew)


@gc_paused()
def _search_alone(setups: Sequence[Setup], handlers: Handlers, states: int, job: int) -> int | None:
    """In a helper: the states of a search that finds nothing; None if it finds an attack, or is cut short."""
    searches = _Searches(setups, handlers, SearchLimits(states))
    return None if searches.jobs[job]() or searches.stopped else searches.states


def _largest(setups: Sequence[Setup]) -> int:
    """The index of the setup that is likely to have the most states: its loyal have the most variables."""
    loyal = ([e.roles[role] for name, role in e.cast.items() if name not in e.faults.traitors] for e in setups)
    sizes = [sum(len(role.variables) for role in roles) for roles in loyal]
    return sizes.index(max(sizes))


class _Searches:
    """Adds up the searches for one verdict. They share its limits."""

    def __init__(self, setups: Sequence[Setup], handlers: Handlers, limits: SearchLimits) -> None:
        self._setups, self._handlers, self._limits = setups, handlers, limits
        self.states, self.stopped, self.grew = 0, False, ""
        self.jobs: list[Callable[[], Trace | None]] = [
            *(partial(self._narrow_attack, setup, narrow) for setup in setups for narrow in setup.narrow),
            *(partial(self._unless_mirrored, at) for at in range(len(setups))),
            *(partial(self._random_attack, setup) for setup in setups if setup.searched),
        ]

    def first_attack(self) -> Trace | None:
        """The attack of the first job that finds one. Helpers change only how soon it is found."""
        for at, job in enumerate(self.jobs):
            is_long = self.states > _WORTH_HELP and self.jobs[at + 1 :] and not self.stopped
            if is_long and self._limits.helpers > 1:
                return self._with_help(range(at, len(self.jobs)))
            if attack := job():
                return attack
        return None

    def _with_help(self, jobs: Sequence[int]) -> Trace | None:
        """A job in which a helper finds something is repeated here, since a run belongs to its process."""
        limits = self._limits
        work = partial(_search_alone, self._setups, self._handlers, limits.states)
        # The longest search goes first, or else the other helpers would finish long before it.
        longest = sum(len(each.narrow) for each in self._setups) + _largest(self._setups)
        with closing(Helpers(work, sorted(jobs, key=lambda each: each != longest), limits.helpers)) as helpers:
            for at in jobs:
                # Only a multiple of 16 is reported as progress.
                states = helpers.answer(at, lambda: self.stopped or limits.should_stop(self.states // 16 * 16))
                if states is not None and self.states + states <= limits.states:
                    self.states += states
                    continue
                helpers.close()
                if attack := self.jobs[at]():
                    return attack
        return None

    def _narrow_attack(self, setup: Setup, narrow: Narrow) -> Trace | None:
        return self.attack(World(setup, self._handlers, narrow))

    def _unless_mirrored(self, at: int) -> Trace | None:
        """An attack in the mirror image of an earlier setup would have been found there."""
        setup = self._setups[at]
        is_mirrored = any(is_mirror_image(each, setup, self._handlers) for each in self._setups[:at])
        return None if is_mirrored else self.any_attack(setup)

    def _random_attack(self, setup: Setup) -> Trace | None:
        return None if self.stopped else random_attack(World(setup, self._handlers), self._limits)

    def attack(self, world: World) -> Trace | None:
        """An attack by the narrow part of a world's adversary, if it has one."""
        kind = AsynchronousSearch if world.narrow.faults.asynchronous else SimplestSearch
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
        found = self.attack(world := World(setup, self._handlers, setup.searched))
        if not found and setup.whole and world.narrow.stopped_ignoring:
            return self.any_attack(setup.keeping_ignored)
        return found


def lifted(attack: Trace, world: World) -> Trace:
    """Replays a counterexample from `world.narrow` in the whole `world`.

    It is returned unchanged if it fails only because of the narrow constants.
    """
    moves = tuple(
        possible_moves(
            world, map(partial(numbered_move, attack.world), attack.states, attack.moves, strict=False)
        )
    )
    again = play(world, moves)
    if not again.failure or not attack.failure or again.failure.goal != attack.failure.goal:
        return attack
    if attack.ending == "violation" and len(again.moves) > len(moves):
        return attack  # The whole world's goal allows more, and is broken only later.
    return replace(attack, world=world, moves=moves, states=again.states[: len(moves) + 1])
