"""A stage that the oracle cannot solve. This test must not share the oracle's answers with other tests."""

from engine.oracle.question import SearchLimits
from tests.levels.lecture.hall.evidence_helpers import words
from tests.levels.lecture.hall.show_helpers import PACK
from tests.levels.lecture.hall.truth_helpers import slides_of, text


def test_no_victory_text_follows_a_stage_that_was_not_solved() -> None:
    level = PACK.level("buried-alive")
    said = text(*slides_of(level, SearchLimits(states=0)))
    assert "No answer" in said
    assert words(level.text.won)[:40] not in said
