"""`scribes` accepts Paxos in its usual forms, accepts nothing weaker, and ends with the duel."""

from itertools import product
from random import Random

import pytest

from engine.standing_orders.search import verdict
from engine.standing_orders.setup import Block, Line
from engine.standing_orders.state import Move
from engine.standing_orders.trace import play
from engine.standing_orders.world import World
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of
from levels.standing_orders.explain import explain, steps_of
from levels.standing_orders.tricks import Trick, tricks
from levels.standing_orders.verdicts import verdicts_of
from levels.tasks.orders import OrdersState, StandingOrders
from tests.levels.standing_orders.examples import random_orders
from tests.soak import soak

NIGHTS = nights_of(shipped().level("scribes"))
IN_TURN, AT_ONCE, PAXOS, RETRY, DUEL = NIGHTS[3:]
ASK, WRITE = Block("scribe", "ASK"), Block("scribe", "WRITE")
NOTE, REPORT, STORE, ANSWER, REFUSE = (
    Line("note"),
    Line("report"),
    Line("write"),
    Line("answer"),
    Line("junior", 2),
)


@pytest.mark.soak
@pytest.mark.parametrize(
    "change",
    [
        {ASK: (REFUSE, NOTE, REPORT)},
        {ASK: (REPORT, NOTE)},
        {WRITE: (Line("older"), REFUSE, STORE, ANSWER)},
        {WRITE: (NOTE, REFUSE, STORE, ANSWER)},
        {WRITE: (REFUSE, STORE, ANSWER, NOTE)},
    ],
)
def test_other_correct_acceptors_win(change):
    assert PAXOS.verdict(PAXOS.solution | change).holds


@pytest.mark.soak
def test_orders_that_win_night_6_also_win_the_two_nights_before():
    others = [*IN_TURN.setups, *AT_ONCE.setups]
    rng = Random(5)
    accepted = {each for each in (random_orders(PAXOS, rng) for _ in range(160)) if PAXOS.verdict(each).holds}
    assert len(accepted) > 3
    assert all(verdict([setup], orders).holds for orders in accepted for setup in others)


@pytest.mark.sample(every=4)
@pytest.mark.parametrize(
    ("at", "count"),
    [(0, 15), (1, 15), (2, 15), soak(6, 40), soak(1, 300), soak(3, 100), soak(4, 40), soak(5, 40)],
)
def test_every_failure_has_a_cause(at, count):
    night, rng = NIGHTS[at], Random(at + count)
    attacks = [attack for _ in range(count) if (attack := night.verdict(random_orders(night, rng)).attack)]
    assert attacks
    for attack in attacks:
        assert 0 < len(explain(night, attack).cause) <= 150, attack.world.orders


@pytest.mark.parametrize(
    "wrong", ["follow the rival", "write again with the old rank", "write again without asking"]
)
def test_a_general_who_does_not_ask_again_loses(wrong):
    assert verdicts_of(RETRY)(RETRY.wrong[wrong]).holds is False


@pytest.mark.soak
@pytest.mark.parametrize("length", [1, 2])
def test_a_retry_wins_only_if_it_asks_with_a_rank_of_its_own(length):
    refused, retry = Block("general", "REFUSED"), Line("retry", 1)
    for lines in product(RETRY.offered(refused), repeat=length):
        acts = next((line for line in lines if line.card != "insist"), None)
        right = acts == retry and Line("leave") not in lines
        assert verdicts_of(RETRY)(RETRY.solution | {refused: lines}).holds is right, lines


@pytest.mark.soak
def test_a_promise_for_an_old_ballot_splits_the_army_unless_it_is_ignored():
    attack = verdicts_of(RETRY)(RETRY.wrong["count an old promise"]).attack
    assert attack.failure.goal == "split"
    assert "promise for rank 1 as one for rank 3" in explain(RETRY, attack).cause
    assert verdicts_of(RETRY)(RETRY.solution).holds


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


def test_the_duel_cannot_be_won_by_giving_up():
    task = StandingOrders(DUEL, RETRY.solution)
    attacking = task.apply(task.initial(), 0)
    again = task.apply(task.apply(attacking, 1), 0)
    assert (again.phase, again.trace.moves) == ("attacking", attacking.trace.moves)
