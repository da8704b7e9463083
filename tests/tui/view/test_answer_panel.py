"""The answer panel keeps its cursor in view, and its links can be clicked where they are drawn."""

import pytest

from levels.explain.why.questions import Answer, Finding, Question, SentencePart
from tui.view.draw.glyphs import UNICODE
from tui.view.draw.lines import plain, width_of
from tui.view.typed.board.frame import Link
from tui.view.typed.why import OpenAnswer, open_answer, outcome


def finding(number):
    parts = (
        SentencePart(f"Fact {number} rests on "),
        SentencePart(f"the value of v{number}", Question()),
        SentencePart("."),
    )
    return Finding(parts if number % 3 else parts[:1], step=number, line=10 + number, depth=number % 2)


LONG = Answer("Why?", tuple(map(finding, range(1, 25))), step=7)


@pytest.mark.parametrize("width", [24, 78])
def test_each_link_comes_into_view_where_its_spots_are(width):
    reading = OpenAnswer.of(LONG, 1)
    for at, link in enumerate(LONG.links):
        drawing = open_answer(reading, width, 6, UNICODE)
        assert len(drawing.lines) == 6
        assert max(map(width_of, drawing.lines)) <= width
        spots = [each for each in drawing.spots if each.subject == Link(at)]
        assert " ".join(plain(drawing.lines[e.y])[e.x : e.x + e.width] for e in spots) == link.text
        reading = reading.at_next_link(1)
    assert reading.link == 0


def test_a_finding_without_links_can_be_read_and_moves_the_board():
    reading = OpenAnswer.of(LONG, 1).at_finding(99)
    assert (reading.question, reading.step, reading.line) == (None, 24, 34)
    assert "› Fact 24" in plain(open_answer(reading, 78, 6, UNICODE).lines[-2])
    assert reading.at_next_link(-1).step == 23


def test_the_outcome_says_how_to_see_what_does_not_fit():
    lines = outcome([("It broke.", "lie")], LONG.findings, "w", 78, 7, UNICODE).lines
    assert (len(lines), plain(lines[-1])) == (7, "… 19 more lines: w shows all")
