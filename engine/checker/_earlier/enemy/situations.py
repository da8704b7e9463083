"""Steers the simulator towards rare situations, as in Go-Explore (Ecoffet et al. 2021).

A situation is an abstract state, which keeps only how values compare: whose value is ahead, whose list is a
prefix of whose, which phase each is in. The archive keeps a short run to each, and resumes the least visited.
"""

from collections.abc import Hashable, Sequence
from functools import cache, partial
from random import Random
from typing import Any, Final

from engine.checker._earlier.enemy.run import Run
from engine.checker._origins import level_variables
from engine.checker.setup import Role
from engine.checker.world.transitions import World

CANDIDATES: Final = 4
STEPS_PER_VISIT: Final = 5
"""How many situations are drawn to choose the best, and how many steps of a run weigh as much as one visit."""


class Archive:
    def __init__(self, world: World, rng: Random) -> None:
        self._rng = rng
        self._runs: dict[Hashable, Run] = {}
        self._visits: dict[Hashable, int] = {}
        self._situations: list[Hashable] = []
        roles = dict(enumerate(world.machine.role_ids))
        self._peers = [
            [other for other in roles if other != at and roles[other] == own] for at, own in roles.items()
        ]
        lasting = [_lasting_places(world.setup.roles[each]) for each in roles.values()]
        self._mode = cache(partial(_mode_of, world))
        self._compared = cache(partial(_comparison, world, lasting))

    def __len__(self) -> int:
        return len(self._situations)

    def add(self, run: Run) -> None:
        """Note where a run is now."""
        situation = self._situation(run)
        known = self._runs.get(situation)
        if known is None:
            self._situations.append(situation)
        if known is None or len(run.acts) < len(known.acts):
            self._runs[situation] = run.fork()
        self._visits[situation] = self._visits.get(situation, 0) + 1

    def rare_run(self) -> Run:
        """A copy of a short run to a situation that has had few visits."""
        drawn = self._rng.choices(self._situations, k=CANDIDATES)
        best = min(drawn, key=lambda each: STEPS_PER_VISIT * self._visits[each] + len(self._runs[each].acts))
        self._visits[best] += 1
        return self._runs[best].fork()

    def _situation(self, run: Run) -> Hashable:
        """It is a set, because it does not matter which of two peers is which."""
        locals = run.state.locals
        return frozenset(
            (self._mode(process, own), frozenset(self._compared(process, own, locals[peer]) for peer in peers))
            for process, (own, peers) in enumerate(zip(locals, self._peers, strict=True))
        )


def _mode_of(world: World, process: int, local: int) -> Hashable:
    names = world.machine.names
    return tuple([_mode(value, names[process], names) for value in world.values_of(local)])


def _comparison(world: World, lasting: Sequence[list[int]], process: int, mine: int, theirs: int) -> Hashable:
    own, other = world.values_of(mine), world.values_of(theirs)
    return tuple([_relation(own[at], other[at]) for at in lasting[process]])


def _lasting_places(role: Role) -> list[int]:
    """The variables that are compared: those on disk, if there are any, since they matter for longest."""
    on_disk = role.kept - level_variables(role)
    return [at for at, name in enumerate(role.variables) if name in role.kept or not on_disk]


def _mode(value: Any, me: str, names: tuple[str, ...]) -> Hashable:
    """Strings and Booleans usually say which phase a process is in. Other values only count as set or not."""
    if value in names:
        return "me" if value == me else "another"
    if isinstance(value, frozenset):
        return min(len(value), 2)
    if isinstance(value, tuple) and len(value) <= 3 and len(set(map(type, value))) > 1:  # A record, not a list.
        return tuple(each for each in value if isinstance(each, str))
    return value if isinstance(value, str | bool) else value is None


def _relation(mine: Any, theirs: Any) -> Hashable:
    if mine == theirs:
        return "equal"
    if isinstance(mine, dict) and isinstance(theirs, dict):
        mine, theirs = tuple(mine.items()), tuple(theirs.items())
    try:
        if isinstance(mine, tuple) and isinstance(theirs, tuple):
            longer = (len(mine) > len(theirs)) - (len(mine) < len(theirs))
            shared = min(len(mine), len(theirs))
            if mine[:shared] == theirs[:shared]:
                return "prefix", longer
            return "diverged", longer, mine[-1] > theirs[-1]
        return "different" if isinstance(mine, str) else mine > theirs
    except TypeError:
        return "incomparable"
