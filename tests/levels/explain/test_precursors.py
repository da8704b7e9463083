"""An explanation names the earlier step that set a failure up."""

from pathlib import Path

import pytest

from levels.typed.rulings import rule, tidied
from tests.levels.explain.truth_helpers import checked
from tests.levels.typed.samples import page_for, text_of
from tui.view.typed.results import narrator_of

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("first_failure")]


def summary(name, text):
    narrator = narrator_of(rule(page_for(name), tidied(text), full_proof=False))
    return [each.text for each in narrator.inquiry.summary.findings], checked(narrator)


def test_a_discarded_message_is_shown_with_its_values_and_is_not_called_missing():
    file = Path(__file__).with_name("head-count-equal-clocks.txt")
    texts, counts = summary("head-count", file.read_text(encoding="utf-8"))
    assert "Elm reads Ash's STATE(theirs={Ash: [0, 1], Elm: [0, 0], Oak: [0, 0]}), and discards it" in texts[0]
    assert "`clock(theirs) == clock(state)` is true" in texts[0]
    assert not [each for each in texts if "theirs = {Ash: [0, 0]" in each or "no other STATE" in each]
    assert counts["letter_discarded"]


def test_a_split_names_the_step_in_which_the_proposal_was_chosen():
    name = "road-right-retries-on-nack"
    wrong = text_of(name).replace("len(promises) >= 2 and proposal is None", "proposal is None")
    texts, counts = summary(name, wrong)
    assert [each for each in texts if each.startswith("proposal last changed in step") and "PROMISE" in each]
    assert counts["last_change"]
