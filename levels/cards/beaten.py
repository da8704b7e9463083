"""Attacks that the player's orders beat, to watch while the enemy searches for one that works.

Each is the attack that would break these orders if one of their lines were missing, or had another setting.
"""

from collections.abc import Iterator
from dataclasses import replace
from typing import Final, NamedTuple

from engine.checker.liveness.fault_free import play
from engine.checker.search.verdicts import verdict
from engine.checker.world.path import moves_along, path_of
from engine.checker.world.trace import Trace
from engine.checker.world.transitions import World
from engine.language.parse.syntax import CodeError
from engine.language.setup import HandlerId, Handlers, Line
from engine.oracle.question import SearchLimits
from levels.format.orders.night import Night

_STATES: Final = 300
"""The limit of the search for one attack. It is an illustration, and must not slow down the verdict."""


class Beaten(NamedTuple):
    """A run that the orders survive, thanks to the line at `place` in a `block`."""

    trace: Trace
    block: HandlerId
    place: int


def beaten_attacks(night: Night, orders: Handlers, limits: SearchLimits) -> Iterator[Beaten | None]:
    """An item for each way to weaken a line; None if that opens no short attack, or no new one."""
    quick, shown = replace(limits, states=_STATES, on_progress=None, helpers=0), set[Line]()
    for block, place, weaker in _weakenings(night, orders):
        lines = *orders[block][:place], *filter(None, [weaker]), *orders[block][place + 1 :]
        attack = verdict(night.setups, orders | {block: lines}, quick).attack
        trace = _repeated(attack, orders) if attack and attack.fault_count else None
        if trace is None or trace.failure or orders[block][place] in shown:
            yield None
        else:
            shown.add(orders[block][place])
            yield Beaten(trace, block, place)


def _weakenings(night: Night, orders: Handlers) -> Iterator[tuple[HandlerId, int, Line | None]]:
    """A line with settings gets the one before its own, and any other is left out."""
    for block in night.open:
        for place, line in enumerate(orders[block]):
            yield block, place, line._replace(setting=line.setting - 1) if line.setting else None


def _repeated(attack: Trace, orders: Handlers) -> Trace | None:
    """None unless all of the attack's tricks can be made against these orders too."""
    world = World(attack.world.setup, orders)
    try:
        trace = play(world, moves_along(world, path_of(attack)))
    except CodeError:
        return None
    return trace if trace.fault_count >= attack.fault_count else None
