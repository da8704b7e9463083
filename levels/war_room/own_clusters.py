"""Runs a player's own protocol in the war room's cluster, whether it is made of cards or typed."""

from dataclasses import replace
from functools import partial
from typing import Final

from engine.checker.live.cards import LiveCards
from engine.checker.live.clock import ProtocolClock
from engine.checker.live.machine import LiveProtocol, NewRequest
from engine.checker.world.goals import JAM
from engine.checker.world.trace import Trace
from engine.language.setup import Handlers
from engine.model.actions import Expiry
from engine.model.cluster.clock import ClusterClock, without_limits
from engine.model.cluster.moment import Moment, TimedPoke
from engine.model.configuration import Owner
from levels.cards.explain.diagnosis import explain
from levels.format.clock_table import parse_poke
from levels.format.orders.night import Night
from levels.game import moves
from levels.game.move_rules import Refused
from levels.game.position import Position
from levels.game.session import Session
from levels.war_room.cluster import MARK, ClusterGame, Prepared, moment_in
from levels.war_room.opening import TITLE

# Runs a player's standing orders in the war room's cluster.


def known_attack(position: Position) -> Trace | None:
    """The last run tonight in which the player has seen the orders on the board fail."""
    now = position.run.now
    states = (now, *(each.run.now for each in reversed(position.tree.entries())))
    # A night that is won by an attack shows that attack.
    traces = (each.trace for each in states if each is now or each.phase == now.phase == "writing")
    return next((each for each in traces if each and each.failure and each.world.handlers == now.orders), None)


def open_cluster(night: Night, orders: Handlers, attack: Trace | None = None) -> Session:
    """The cast is that of the night's first enemy, and the player controls its traitors.

    The cluster cannot replay a known `attack`, which may crash a process between two lines, copy a seal or
    need another cast. It only tells the player of it.
    """
    setup = night.setups[0]
    if night.attack_wins and night.earlier and night.earlier[0].cast == setup.cast:
        # Such a night's goal only marks the end of the attack, and is not what the orders promise.
        # With a new cast, though, the earlier goals are about another story.
        setup = replace(setup, goals=night.earlier[0].goals)
    # The cluster shows the processes under their own names, so its sentences must not have display names.
    night = replace(night, consequences={goal: tuple(says) for goal, says in night.consequences.items()})
    broken = explain(night, attack).consequence if attack else ""
    model = without_limits(LiveCards(setup, orders, night.consequences, broken).model())
    clock = ClusterClock(model, player=[Owner.of("traitor", each) for each in model.faults.traitors])
    title, part = f"Your orders for night {night.number}", ", ".join(setup.faults.traitors)
    return Session(position=ClusterGame(Prepared(clock, LiveCards.id, title, part, (JAM,))).start(TITLE))


# Runs a typed protocol in the war room's cluster, from its start or from a recorded attack.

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
