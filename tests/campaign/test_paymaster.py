"""The paymaster explains each failure, and holds orders that are written as code to the story too."""

from itertools import pairwise, permutations

import pytest

from engine.standing_orders.setup import Block, Line, Orders
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of
from levels.standing_orders.explain.diagnosis import explain
from levels.standing_orders.text.check import check
from levels.standing_orders.text.file import read_text

RIDERS, DRAWER, FAINT, SWORD = NIGHTS = nights_of(shipped().level("pay-once"))
PAY, RESTART = Block("server", "PAY"), Block("server", "restart")

NEVER_LISTENS = """
client, on start():
    crossed += (1, 2); current = 3
    send(Clerk, PAY, number=1); send(Clerk, PAY, number=2); start_timer()
client, on timer():
    send(Clerk, PAY, number=1); send(Clerk, PAY, number=2); start_timer()
server, on PAY(number):
    if number in listed: stop()
    draft_paid = (number,); draft_listed = {number}
    paid += draft_paid; listed |= draft_listed; marked |= draft_marked
    drafting = False; draft_paid = (); draft_listed = set(); draft_marked = set()"""


def test_the_clerk_must_acknowledge_each_payment(tmp_path):
    file = tmp_path / "orders.txt"
    file.write_text(f"night = 4{NEVER_LISTENS}\n", encoding="utf-8")
    assert check(shipped().level("pay-once"), read_text(str(file))).verdict.attack.failure.goal == "premature"


def test_the_first_run_pays_a_rider_twice():
    assert RIDERS.verdict(RIDERS.opening(Orders())).attack.failure.goal == "twice"


def test_no_night_takes_away_a_line_or_a_card():
    for before, night in pairwise(NIGHTS):
        assert not night.given
        assert set(before.hand) <= set(night.hand)


@pytest.mark.parametrize(
    ("night", "design", "cause"),
    [
        (RIDERS, "one retry", "captured PAY 1 again"),
        (RIDERS, "a repeat gets no answer", "said nothing"),
        (RIDERS, "remember paying", "But that was rider 1"),
        (RIDERS, "send, then cross off", "sent PAY 1 again, and only then"),
        (DRAWER, "only the last number", "the last number was already 2"),
        (DRAWER, "any receipt will do", "mistook DONE 1 for the answer about rider 2"),
        (FAINT, "pay, then write", "nothing about it in the ledger"),
        (SWORD, "finish the job on waking", "already had his coin"),
        (SWORD, "answer, then file", "only on a draft page"),
    ],
)
def test_a_classic_mistake_is_refuted_for_its_own_reason(night, design, cause):
    assert cause in explain(night, night.verdict(night.wrong[design]).attack).cause


def test_memory_that_is_rebuilt_from_the_ledger_wins_too():
    check_line = DRAWER.solution[PAY][0]
    lines = check_line, *map(Line, ("write", "pay", "last", "done"))
    assert FAINT.verdict(FAINT.solution | {PAY: lines, RESTART: (Line("recall"),)}).holds


@pytest.mark.sample(every=5)
@pytest.mark.parametrize("cards", list(permutations(("begin", "write", "pay", "commit"))), ids=" ".join)
def test_exactly_once_needs_the_number_and_the_coin_in_one_transaction(cards):
    lines = tuple(map(Line, ("listed", *cards, "done")))
    assert SWORD.verdict(SWORD.solution | {PAY: lines}).holds == (cards[::3] == ("begin", "commit"))


def test_the_story_states_the_timing_that_makes_one_remembered_number_enough():
    assert (RIDERS.faults.late, RIDERS.faults.order) == (0, "channel")
    assert "no letter is late" in RIDERS.story
