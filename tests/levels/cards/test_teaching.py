"""What the player is told about a failure, and the edits that hints suggest."""

from random import Random

import pytest

from levels.cards.edits import edits, next_edit
from levels.cards.explain.diagnosis import explain
from tests.levels.cards.examples import nights, random_orders
from tests.soak import soak, times_scale

PAYMASTER = nights("paymaster")
each_night = pytest.mark.parametrize("night", PAYMASTER, ids=lambda night: night.title)


@pytest.mark.parametrize(
    ("at", "design", "cause", "card"),
    [
        (0, "one retry", "An hourglass runs out only once for each time it is turned", None),
        (0, "a repeat is paid again", "The city captured DONE 1, so Anna sent PAY 1 again", "pay"),
        (0, "check after paying", "only after he had paid again", "flagged"),
        (1, "one flag for all", "The clerk remembered paying, but that was rider 1", "flagged"),
        (1, "forget after answering", "and forgot about it", "forget"),
        (2, "only the last number", "An old PAY 1 arrived when the last number was already 2", "compare"),
        (2, "only older numbers", "lets an equal number through", "compare"),
        (2, "any receipt will do", "Anna mistook DONE 1 for the answer about rider 2", "cross"),
        (2, "cross off, then check", "her check compared DONE 1 with rider 2", "stale"),
        (3, "pay, then write", "fainted while the ledger had no record of it", "write"),
        (3, "write, but never look", "no line looked for it there", "pay"),
        (4, "stamp, then pay", "as paid, and fainted before the rider had his coin", "mark"),
        (5, "answer, then file", "a faint destroyed the draft", "done"),
    ],
)
def test_a_failure_names_its_cause_and_marks_its_line(at, design, cause, card):
    night, orders = PAYMASTER[at], PAYMASTER[at].wrong[design]
    told = explain(night, night.verdict(orders).attack)
    assert cause in told.cause
    assert (None if told.line is None else orders[told.block][told.line].card) == card


@pytest.mark.soak
@each_night
def test_random_failures_have_a_cause_that_speaks_only_of_riders_who_exist(night):
    rng = Random(night.title)
    beyond = len(night.setups[0].constants["RIDERS"]) + 1
    for orders in (*night.wrong.values(), *(random_orders(night, rng) for _ in range(60))):
        if attack := night.verdict(orders).attack:
            told = explain(night, attack)
            assert told.cause, (told.consequence, orders)
            assert f"rider {beyond}" not in f"{told.consequence} {told.cause}".lower()


@pytest.mark.parametrize("count", [4, soak(times_scale(15))])
@each_night
@pytest.mark.usefixtures("shared_answers")
def test_following_the_suggested_edits_wins(night, count):
    rng = Random(count)
    for orders in (random_orders(night, rng) for _ in range(count)):
        for _ in range(30):
            if not (edit := next_edit(night, orders, lambda each: night.verdict(each).holds)):
                break
            assert edit in edits(night, orders)
            orders = edit.applied_to(orders)
        assert night.verdict(orders).holds


def test_a_suggestion_leaves_alone_a_block_that_differs_but_works():
    night = PAYMASTER[0]
    start, timer, *_ = night.headings
    orders = night.wrong["one retry"] | {start: night.solution[start][::-1]}
    assert next_edit(night, orders, lambda each: night.verdict(each).holds).block == timer
