"""`last-spring`: a forgery fails, a replay works, and the same checks on every letter save three generals."""

from itertools import permutations

import pytest

from levels.cards.explain.diagnosis import explain
from levels.cards.outcome_table import Toggle, tally
from levels.cards.task import StandingOrders
from levels.format.campaign import FOLDER
from levels.format.load import load
from levels.format.orders.stages import nights_of

pytestmark = pytest.mark.slow

FORGERY, REPLAY, DATES, ARCHIVE, CURE = nights_of(load(FOLDER / "05-seals" / "last-spring.toml"))
(COPY,), (ORDER, DAWN) = DATES.open, CURE.open
SEAL, DATE, KEEP = DATES.solution[COPY]


def attacks(night, orders):
    """The letters that the player can draft -> the task and its state."""
    task = StandingOrders(night, orders)
    found, waiting = {}, [task.initial()]
    while waiting:
        now = waiting.pop()
        boxes = tally(night, now.trace).table.boxes
        if (letters := tuple(each.text for each in boxes)) not in found:
            found[letters] = task, now
            toggles = (task.actions(now).index(Toggle(each.switch.envelope)) for each in boxes)
            waiting += (task.advance(now, each)[0] for each in toggles)
    return found


def wins(night, orders):
    return {letters for letters, (_, now) in attacks(night, orders).items() if now.trace.failure}


def test_the_forgery_is_not_called_a_successful_attack():
    assert wins(FORGERY, FORGERY.solution) == {("forged RETREAT",)}
    assert (FORGERY.attack_label, REPLAY.attack_label) == ("the seal gives you away", "")


def test_only_the_old_retreat_fools_numa():
    assert wins(REPLAY, REPLAY.solution) == {("old RETREAT",)}


def test_the_puzzle_needs_an_old_letter_and_a_second_change():
    found = wins(ARCHIVE, DATES.solution)
    assert next(iter(attacks(ARCHIVE, DATES.solution))) == ("RETREAT", "RETREAT")
    assert found
    assert all("RETREAT" not in each and {"old ATTACK", "old RETREAT"} & set(each) for each in found)


def test_every_failed_try_at_the_puzzle_is_told_why():
    for letters, (_, now) in attacks(ARCHIVE, DATES.solution).items():
        assert now.trace.failure or explain(ARCHIVE, now.trace).cause, letters


@pytest.mark.parametrize(("night", "block"), [(DATES, COPY), (CURE, ORDER)])
def test_the_lines_win_exactly_if_both_checks_come_before_keeping(night, block):
    for lines in permutations(night.solution[block]):
        is_checked = max(lines.index(SEAL), lines.index(DATE)) < lines.index(KEEP)
        assert night.verdict(night.solution | {block: lines}).holds == is_checked, lines


@pytest.mark.parametrize(
    ("choice", "cause"),
    [("obey the ORDER", "his own ORDER"), ("obey the COPY", "only swapped"), ("attack", ""), ("retreat", "")],
)
def test_a_choice_between_two_orders_holds_unless_it_depends_on_who_sent_them(choice, cause):
    line = type(KEEP)("choose", CURE.cards["choose"].settings.index(choice))
    verdict = CURE.verdict(CURE.solution | {DAWN: (line,)})
    assert cause in explain(CURE, verdict.attack).cause if cause else verdict.holds


def test_the_puzzle_stays_open_if_caesars_card_is_left_in():
    for at in range(1, 4):
        lines = [SEAL, DATE, KEEP]
        lines.insert(at, type(KEEP)("matches", 0))
        assert ("old ATTACK", "silence") in wins(ARCHIVE, DATES.solution | {COPY: tuple(lines)})
