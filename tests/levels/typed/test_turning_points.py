"""A stall leads from the missing output to its cause, and a long run shows the steps that matter."""

import re

import pytest

from levels.explain.highlights import highlights
from levels.explain.narrator import Narrator
from levels.typed.hints import hints_to_take
from levels.typed.rulings import rule
from tests.engine.checker.live.protocols_helpers import FIGURE_8, stored_story
from tests.levels.typed.asking import assert_tells
from tests.levels.typed.samples import page_for
from tests.levels.typed.sentences import assert_is_true
from tests.levels.typed.turning_points_helpers import (
    CASES,
    ruling_of,
)
from tests.soak import soak_except
from tui.view.typed.report import as_object, paragraphs
from tui.view.typed.results import narrator_of

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("case", soak_except(CASES, "gives up", "cleared", "silent", "stop", "loop"))
def test_the_bug_is_a_few_questions_away(case):
    told = narrator_of(ruling_of(case))
    assert_tells(told, CASES[case][2])
    assert_is_true(told)


def test_a_stall_is_about_the_price_in_its_headline():
    told = narrator_of(ruling_of("gives up"))
    waiting, origin = re.fullmatch(r"(\w+) never announces the price in (\w+)\.", told.consequence).groups()
    assert re.match(rf"announce\({origin}, \d+\) is called by {origin}, but not by {waiting}\.", told.cause)
    assert_tells(told, f"{origin}'s NEWS.* is lost")
    assert told.story.names.index(waiting) in highlights(told).victims
    assert len(highlights(told).victims) >= 8


def test_the_text_has_the_steps_that_matter_and_json_has_all():
    ruling = ruling_of("gives up")
    told, data = narrator_of(ruling), as_object("nine-towns", ruling)
    printed, listed = (
        [int(found[1]) for each in lines if (found := re.match(r" *(\d+)\. ", each))]
        for lines in (paragraphs(ruling), data["simplest"])
    )
    assert listed == list(range(1, len(told.story.steps) + 1))
    assert printed == [each for each in listed if not any(a <= each <= b for a, b in data["left_out"])]
    assert data["turning_point"] in printed
    assert len(printed) <= 40 < len(listed)


def test_figure_8_tells_where_the_confirmed_entry_is_overwritten_and_gets_its_hint_first():
    page = page_for("chronicle")
    told = Narrator(page, stored_story(FIGURE_8))
    number = int(re.search(r"removes it in step (\d+)", told.cause)[1])
    assert "goes back" not in told.cause, "a leader is meant to step back through a follower's log"
    assert told.decisive.number == number
    old, new = told.story.changes(told.story.steps[number - 1])["log"]
    assert highlights(told).entry in set(old) - set(new)
    assert_tells(told, r"reply\(12, .*\(1, 12, fox\).* term = 3")
    assert_is_true(told)
    assert "made in an earlier term" in page.file.hint[hints_to_take(page, 4, None, 0) - 1].text


def test_none_is_called_none():
    told = narrator_of(rule(page_for("town-crier"), "herald, on start():\n    announce(None)\n"))
    assert "announces “None”" in told.consequence
