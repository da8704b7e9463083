"""Runs a player's standing orders in the war room's cluster."""

from dataclasses import replace

from engine.checker.live.cards import LiveOrders
from engine.checker.world.goals import JAM
from engine.checker.world.trace import Trace
from engine.language.setup import Orders
from engine.model.cluster.clock import Clock, without_limits
from engine.model.owner import Owner
from levels.cards.explain.diagnosis import explain
from levels.format.orders.night import Night
from levels.game.position import Position
from levels.game.session import Session
from levels.war_room.cluster import ClusterGame, Prepared
from levels.war_room.session import TITLE


def known_attack(position: Position) -> Trace | None:
    """The last run tonight in which the player has seen the orders on the board fail."""
    now = position.run.now
    states = (now, *(each.run.now for each in reversed(position.tree.entries())))
    # A night that is won by an attack shows that attack.
    traces = (each.trace for each in states if each is now or each.phase == now.phase == "writing")
    return next((each for each in traces if each and each.failure and each.world.orders == now.orders), None)


def open_cluster(night: Night, orders: Orders, attack: Trace | None = None) -> Session:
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
    model = without_limits(LiveOrders(setup, orders, night.consequences, broken).model())
    clock = Clock(model, player=[Owner.of("traitor", each) for each in model.faults.traitors])
    title, part = f"Your orders for night {night.number}", ", ".join(setup.enemy.traitors)
    return Session(position=ClusterGame(Prepared(clock, LiveOrders.id, title, part, (JAM,))).start(TITLE))
