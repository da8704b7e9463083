"""A long explanation is cut in its middle, and offers only links that it shows."""

import re
from itertools import takewhile
from pathlib import Path

import pytest

from levels.explain.why.questions import Answer, Finding, Question, SentencePart
from levels.typed.rulings import rule, tidied
from tests.levels.typed import samples
from tests.soak import soak
from tui.view.typed.report import first_link, opening_of, report
from tui.view.typed.why import hanging_indent

pytestmark = pytest.mark.slow

FOLDER = Path(__file__).with_name("long")


def opening(level):
    ruling = rule(
        samples.page_for(level), tidied((FOLDER / f"{level}.txt").read_text("utf-8")), full_proof=False
    )
    return list(takewhile(lambda each: isinstance(each, str), report(ruling, why=())))


def test_the_last_step_stays_and_the_middle_goes():
    link = (SentencePart("it", Question()),)
    answer = Answer("", (Finding(()), *(Finding(link, step) for step in range(1, 9)), Finding(link)), 8)
    assert opening_of(answer, [1, 9, *[1] * 8], 4, True) == [0, 2, 7, 8]
    assert first_link(answer, [0, 2, 7, 8]) == 2
    assert opening_of(answer, [1] * 10, 4, False) == [0, 1, 2, 3]


def test_the_details_of_the_turning_point_come_first_and_a_heading_is_never_left_alone():
    steps_and_depths = [(0, 0), (0, 0), (1, 0), (2, 0), (3, 1), (1, 1), (9, 0)]
    answer = Answer("", tuple(Finding((), step, depth=depth) for step, depth in steps_and_depths), 2)
    assert opening_of(answer, [1] * 7, 6, True) == [0, 1, 2, 3, 4, 6]
    assert opening_of(answer, [1] * 7, 4, False) == [0, 1, 2]


def test_a_step_of_three_digits_has_a_hanging_indent():
    assert (
        hanging_indent("100. Ash begins.") == hanging_indent(" 99. Ash begins.") != hanging_indent("Ash fails.")
    )


@pytest.mark.parametrize(
    ("level", "first", "told"),
    [
        ("council", r"calls retreat\(\)", "They differ"),
        ("archive", "In step 12", "input password [#9], as it was in step 3"),
        ("archive", "In step 12", "It has just counted that sender: acks = {S1}"),
        soak("head-count", "In step", ") again, and calls post("),
        soak("ticket-office", "In step", "In step 256 [#"),
        soak("five-scribes", r"sends VOTE\(theirs=\d\) to S\d", "and also sends VOTE"),
    ],
)
def test_an_opening_reaches_the_failure_and_its_first_link_leads_there(level, first, told):
    *findings, offer = opening(level)
    link = re.search(r"\[#\d+\]", offer)[0]
    assert re.search(first, next(each for each in findings if link in each))
    assert told in " ".join(findings)
