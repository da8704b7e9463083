"""`{outcome}` in a result text describes the run, wherever the text is shown."""

import pytest

from levels.format.load import load
from levels.format.placeholders import fill_outcome
from levels.game.moves import Dispatch, Draft
from levels.game.session import LevelSession
from tui.view.hall.show import Show
from tui.view.results.ending import ending

LEVEL = """
format = 1
id = "two-letters"
title = "Two letters"
source = "Gray 1978"
idea = "The last letter is never answered."
theorem = "Two Generals"
scenario = { protocol = "acknowledgements", depth = 1, order = "attack", captures = 1 }
player = { role = "city" }
bet = { question = "Can you?", options = ["yes", "no"], answer = "yes" }
goal = { break = "agreement", measure = "captures", done = "Look! {outcome}" }
text = { before = "Split them.", won = "{outcome} Good.", lost = "{outcome} Bad." }
"""


@pytest.fixture
def level(tmp_path):
    file = tmp_path / "two-letters.toml"
    file.write_text(LEVEL)
    return load(file)


@pytest.mark.parametrize("why", ["the payment stands", "The payment stands."])
def test_the_outcome_is_a_sentence_and_other_braces_stay(why):
    assert fill_outcome("{outcome} {undo} {A, R}", why) == "The payment stands. {undo} {A, R}"


@pytest.mark.parametrize(
    ("label", "text"),
    [
        ("capture", "Belisarius marches, Narses stays. Good."),
        ("let through", "Belisarius and Narses march. Bad."),
    ],
)
def test_the_result_and_the_debrief_describe_the_run(level, label, text):
    session = LevelSession(level)
    session.bet(0)
    session.play(Draft(0, label))
    end = ending(session.play(Dispatch()))
    assert end.paragraphs[-1] == session.debrief.text == text
    if end.won:
        assert end.headline == session.debrief.headline == "Look! Belisarius marches, Narses stays."


def test_a_lecture_describes_the_winning_run(level):
    show = Show(level)
    show.compute_pages()
    assert "Belisarius marches, Narses stays. Good." in [
        line for page in show._build_pages() for line in page.lines
    ]
