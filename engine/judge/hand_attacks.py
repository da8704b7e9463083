"""Lets the simulator search on from a position. If it finds nothing, that proves nothing."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import islice
from sys import maxsize
from typing import Final

from engine.checker.by_hand.decisions import Decision
from engine.checker.by_hand.lines import shortest_win
from engine.checker.by_hand.position import AttackPosition
from engine.checker.by_hand.rules import follow
from engine.checker.replay.paths import path_of_acts
from engine.checker.world.acts import Act
from engine.checker.world.path import RunPath
from engine.simulator.compiled import compiled_attacker

_FAILURES: Final = 6
"""The most failing runs that one search asks the simulator for."""
_MAX_STEPS: Final = 150
"""The length of the longest failing run that is used. Nobody would play a longer one by hand."""
_HEAL: Final = Decision("heal")


def searched_wins(now: AttackPosition, is_cancelled: Callable[[], bool] = bool) -> list[AttackPosition]:
    """The winning positions that the simulator reaches from this one. Raises `SimulatorUnavailableError`."""
    return list(simulated_wins(now, is_cancelled))


def simulated_wins(
    now: AttackPosition,
    is_cancelled: Callable[[], bool] = bool,
    max_steps: int = maxsize,
    workers: int | None = None,
) -> Iterator[AttackPosition]:
    """Lazily yield the winning positions that the simulator reaches within about `max_steps`."""
    world, heal, seen = now.world, [_HEAL] if now.apart else [], set[tuple[Act, ...]]()
    opening, in_flight = path_of_acts(world, now.run.acts), list(map(world.envelope, now.in_flight))

    def should_stop() -> bool:
        return is_cancelled() or attacker.steps >= max_steps

    with compiled_attacker(now.setup, world.handlers, should_stop, size=workers) as attacker:
        for path in islice(attacker.continuations(now.setup, opening, in_flight), _FAILURES):
            if len(path) <= _MAX_STEPS and (line := tuple(_acts(now, path))) not in seen:
                seen.add(line)
                if not is_cancelled() and (win := shortest_win(now, [*heal, *line])):
                    yield win


def _acts(now: AttackPosition, path: RunPath) -> Iterator[Act]:
    for process, event, crash, *_ in path:
        yield Act(process, event if isinstance(event, str) else now.world.envelope_number(event), crash)


def known_wins(now: AttackPosition, lines: Iterable[Sequence[Decision]]) -> list[AttackPosition]:
    """The winning positions that are reached by playing any tail of a known attack from here."""
    rests = rests_of(now, lines)
    return list(filter(None, (shortest_win(now, each) for each in rests if follow(now, each).is_broken)))


def rests_of(now: AttackPosition, lines: Iterable[Sequence[Decision]]) -> Iterator[list[Decision]]:
    """Each tail of these attacks, also after healing the cut if there is one."""
    starts = [[], [_HEAL]] if now.cut_off else [[]]
    return ([*start, *line[at:]] for line in lines for at in range(len(line)) for start in starts)
