"""Runs a typed protocol in the war room's cluster, from its start or from a recorded attack."""

from functools import partial
from typing import Final

from engine.checker.live.clock import ProtocolClock
from engine.checker.live.machine import LiveProtocol, NewRequest
from engine.checker.world.goals import JAM
from engine.model.actions import Expiry
from engine.model.cluster.moment import Moment, TimedPoke
from engine.util.fast_replace import replace
from levels.format.poke_text import parse_poke
from levels.game import moves
from levels.game.move_rules import Refused
from levels.game.position import Position
from levels.game.session import Session
from levels.war_room.cluster import MARK, ClusterGame, Prepared, moment_in
from levels.war_room.session import TITLE

TAKE_OVER: Final = "take over"
READ: Final = "read"
"""Two more pokes. A read is followed by a process."""


def _own_poke(clock: ProtocolClock, moment: Moment, label: str) -> tuple[Moment, str] | None:
    kind, _, rest = label.partition(" ")
    if kind != READ:
        return (moment, label) if label == TAKE_OVER else None
    names, read = clock.protocol.names, NewRequest(is_read=True)
    try:
        asking = parse_poke(f"request {rest}", names)
    except ValueError:
        raise Refused(f"Name the server to read at, as in: {READ} {names[0]}") from None
    if asking.target in moment.now.crashed:
        raise Refused(f"{names[asking.target]} has crashed. Restart it first.")
    if (asking.target, read) not in moment.now.timers:
        raise Refused("No client can read there.")
    asked = replace(moment, pokes=(TimedPoke(moment.time, asking),))
    return clock.fire(asked, Expiry(asking.target, read)), f"{READ} {names[asking.target]}"


def open_protocol(clock: ProtocolClock, title: str, time: int = 0) -> Session:
    """The player controls any traitors. A recorded attack has been played up to `time`."""
    traitors = ", ".join(map(clock.model.name, clock.model.faults.traitors))
    prepared = Prepared(clock, LiveProtocol.id, title, traitors, (JAM,), partial(_own_poke, clock))
    session = Session(position=ClusterGame(prepared).start(TITLE))
    for move in from_the_start(time):
        session.play(move)
    return session


def from_the_start(time: int) -> list[moves.Move]:
    """The moves from the first moment to a later one."""
    return [moves.RunTo(time) for _ in range(0, time, MARK)]


def moments_so_far(position: Position) -> list[Moment]:
    """Those of the history's entries on the way to a position."""
    return [moment_in(each) for each in reversed(position.node.ancestors())]
