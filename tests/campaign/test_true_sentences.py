"""What the levels of both paths say about a run is true of it, and helps without giving the answer away."""

import re

import pytest

from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of
from tests.campaign.seeded_runs import diagnosis_of, seeded_runs, sentence_of
from tests.paths import WITH_CARDS
from tests.soak import larger


@pytest.mark.slow
@pytest.mark.parametrize(
    ("id", "tries"), [*((id, 8) for id in WITH_CARDS), *larger(*((id, 100) for id in WITH_CARDS))]
)
def test_every_failed_attack_is_explained_and_no_lost_letter_is_taken_for_a_read_one(id, tries):
    for night, trace in seeded_runs(shipped().level(id), tries):
        said, (at, step) = sentence_of(night, trace), diagnosis_of(night, trace)
        assert said, (night.title, [each.label for each in trace.moves])
        assert "a mistake in it" not in said
        if step and step["captured"] and "step." in (when := night.diagnoses[at].when.source):
            assert "captured" in when, (night.title, said)


@pytest.mark.parametrize("id", WITH_CARDS)
def test_a_failure_does_not_say_which_line_is_missing(id):
    for diagnosis in shipped().level(id).data["diagnosis"]:
        assert not re.search(r"(?i)\bno (line|card)\b", diagnosis["says"])


@pytest.mark.parametrize("id", WITH_CARDS)
def test_a_check_always_has_the_same_words(id):
    texts = {card.text for night in nights_of(shipped().level(id)) for card in night.cards.values()}
    assert not [each for each in texts if re.search(r"(?i)unless|wait until|else stop", each)]
