"""The player can attack `scribes`, which `three-scribes` has replaced, and win its duel."""

import pytest

from engine.checker.liveness.fault_free import play
from engine.checker.world.state import Move
from engine.checker.world.transitions import World
from levels.cards.explain.diagnosis import steps_of
from levels.cards.task import OrdersState, StandingOrders
from levels.cards.tricks import Trick, tricks
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of

NIGHTS = nights_of(shipped().level("scribes"))
PAXOS, RETRY, DUEL = NIGHTS[5:]


def test_a_later_capture_survives_an_earlier_one():
    trace = play(World(NIGHTS[2].setups[0], NIGHTS[2].solution))
    for at in (8, 6):
        trace = Trick(at, Move("capture")).applied_to(trace)
    lost = [(each.fields["event"], each.fields["who"]) for each in steps_of(trace) if each.fields["captured"]]
    assert lost == [("WRITE", "S1"), ("WRITE", "S3")]


def test_the_old_write_splits_the_army_without_a_move_to_release_it():
    trace = play(World(PAXOS.setups[0], PAXOS.wrong["a write makes no promise"]))
    for kind, event, rank, scribe in (
        ("hold", "WRITE", 1, "S1"),
        ("capture", "WRITE", 1, "S2"),
        ("capture", "WRITE", 1, "S3"),
        ("capture", "ASK", 2, "S1"),
        ("capture", "WRITE", 2, "S2"),
    ):
        steps = [each.fields for each in steps_of(trace)]
        at = next(s["at"] for s in steps if (s["event"], s.get("rank"), s["who"]) == (event, rank, scribe))
        trace = Trick(at, Move(kind)).applied_to(trace)
    assert trace.failure.goal == "split"


def test_the_duel_is_won_by_holding_two_writes_of_each_ballot():
    task, trace = StandingOrders(DUEL, RETRY.solution), play(World(DUEL.setups[0], DUEL.solution))
    now = OrdersState("attacking", DUEL.solution, trace)
    for rank in (1, 1, 2, 2, 3, 3):
        assert now.phase == "attacking"
        steps = [each.fields for each in steps_of(now.trace)]
        at = next(each["at"] for each in steps if (each["event"], each.get("rank")) == ("WRITE", rank))
        [hold] = [each for each in tricks(now.trace) if (each.at, each.move.kind) == (at, "hold")]
        now = task.apply(now, task.actions(now).index(hold))
    assert now.phase == "won"
    assert {move.kind for move in now.trace.moves} == {"event", "deliver", "wake", "hold", "release"}


@pytest.mark.soak
def test_the_duel_cannot_be_won_by_giving_up():
    task = StandingOrders(DUEL, RETRY.solution)
    attacking = task.apply(task.initial(), 0)
    again = task.apply(task.apply(attacking, 1), 0)
    assert (again.phase, again.trace.moves) == ("attacking", attacking.trace.moves)
