"""The win's comparison with the records agrees with its stars."""

from levels.typed.rulings import rule
from tests.levels.typed.samples import page_for, text_of
from tui.view.typed.notes import score_line


def test_a_protocol_without_a_score_for_letters_does_not_match_every_record():
    name = "first-page-right-textbook"
    ruling = rule(page_for(name), text_of(name))
    assert ruling.records == {"hours"} < ruling.best.keys()
    assert score_line(ruling).startswith("Score: 2 hours. That matches the record. It never stops sending")
