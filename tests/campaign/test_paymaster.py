"""In each night of `pay-once` the obvious orders fail, and are told why."""

from dataclasses import replace
from itertools import permutations

import pytest

from engine.checker.liveness.typed_runs import board_run
from engine.checker.search.verdicts import verdict
from engine.checker.world.transitions import World
from engine.language.setup import HandlerId, Handlers, Line
from levels.cards.explain.diagnosis import explain
from levels.cards.tricks import tricks
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of

FAINT, AUDIT, DRAFT, CHEQUE = nights_of(shipped().level("pay-once"))
PAY, RESTART = HandlerId("server", "PAY"), HandlerId("server", "restart")


def test_the_first_run_pays_a_rider_twice():
    attack = FAINT.verdict(FAINT.opening(Handlers())).attack
    assert "nothing about it in the ledger" in explain(FAINT, attack).cause


@pytest.mark.parametrize(
    ("night", "design", "cause"),
    [
        (FAINT, "write, then pay", "with a clear conscience"),
        (FAINT, "finish the job on waking", "already had his coin"),
        (DRAFT, "no rollback", "filed both"),
        (DRAFT, "file it on waking", "a coin, but no number"),
        (DRAFT, "number first, and file it on waking", "a number, but no coin"),
        (DRAFT, "answer, then file", "only on the draft page"),
        (CHEQUE, "answer at once", "The cheque is in the post"),
        (CHEQUE, "record what was posted", "his number was in the ledger"),
        (CHEQUE, "a fresh serial", "more than one cheque"),
        (CHEQUE, "the date", "for another rider"),
    ],
)
def test_a_classic_mistake_is_refuted_for_its_own_reason(night, design, cause):
    assert cause in explain(night, night.verdict(night.wrong[design]).attack).cause


@pytest.mark.parametrize(
    ("night", "lines", "cause"),
    [
        (FAINT, [Line("pay"), Line("listed"), Line("write")], "before he looked in the ledger"),
        (FAINT, [Line("pay"), Line("write")], "without looking in the ledger"),
        (FAINT, [Line("listed"), Line("pay")], "No line writes the number"),
        (FAINT, [Line("listed"), Line("pay"), Line("pay"), Line("write")], "ran 2 “Pay” lines"),
        (DRAFT, [Line("listed"), Line("pay"), Line("write", 1)], "stays on the draft page"),
    ],
)
def test_the_faint_is_not_blamed_if_orders_pay_twice_without_one(night, lines, cause):
    orders = night.solution | {PAY: (*lines, Line("done")), RESTART: ()}
    assert cause in explain(night, night.verdict(orders).attack).cause
    no_faints = [replace(each, faults=replace(each.faults, crashes=0)) for each in night.setups]
    assert verdict(no_faints, orders).attack.failure.goal == "twice"


def test_the_auditor_is_fooled_only_by_a_faint_on_each_side_of_the_coin():
    calm, wins = board_run(World(AUDIT.setups[0], AUDIT.solution)), set()
    for first in tricks(calm):
        run = first.applied_to(calm)
        assert not run.failure
        later = (each for each in tricks(run) if each.at > first.at)
        wins |= {(first.move.crash, each.move.crash) for each in later if each.applied_to(run).failure}
    coin = AUDIT.solution[PAY].index(Line("pay"))
    assert wins == {(coin, coin + 1), (coin + 1, coin)}


@pytest.mark.parametrize("cards", list(permutations(("tear", "write", "pay", "commit"))), ids=" ".join)
def test_a_draft_may_also_be_torn_up_before_the_next_one(cards):
    lines = tuple(Line(each, int(each in ("write", "pay"))) for each in ("listed", *cards, "done"))
    holds = DRAFT.verdict(DRAFT.solution | {PAY: lines, RESTART: ()}).holds
    assert holds == (cards[::3] == ("tear", "commit"))


def test_orders_that_never_send_done_are_told_so():
    attack = CHEQUE.verdict(CHEQUE.solution | {HandlerId("server", "CASHED"): ()}).attack
    assert "CASHED 1 reaches the clerk, but nobody ever sends DONE 1" in explain(CHEQUE, attack).cause


@pytest.mark.parametrize("night", [FAINT, DRAFT])
def test_orders_that_never_pay_are_blamed_on_the_clerk(night):
    lines = tuple(each for each in night.solution[PAY] if each.card != "pay")
    found = explain(night, night.verdict(night.solution | {PAY: lines}).attack)
    assert "skipped the part with the money" in found.cause
    assert (found.block, lines[found.line].card) == (PAY, "done")
