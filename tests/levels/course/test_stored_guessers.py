"""The shipped weeks' figures for guessing are computed in advance. `python -m tools.guessing` updates them."""

import pytest

from levels.certification.certificate import Limits
from levels.course.guessers import guessers, key_of, stored_guessers
from levels.course.pack import open_pack
from levels.course.shipped_weeks import weeks
from tests.soak import larger_except

LEVELS = {level.id: level for week in weeks() for level in open_pack(week).levels}
QUICK = ("one-last-letter", "hung-vote", "ink-and-pencil")
OTHERS = [id for id in LEVELS if id not in QUICK]


def test_exactly_the_levels_of_the_weeks_are_stored():
    assert list(stored_guessers()) == list(map(key_of, LEVELS.values()))


@pytest.mark.parametrize("id", [*QUICK, *larger_except(OTHERS, "third-round", "payday", "the-voting-urn")])
@pytest.mark.slow
@pytest.mark.usefixtures("shared_verdicts")
def test_the_stored_guessers_are_those_of_a_new_simulation(id):
    assert stored_guessers()[key_of(LEVELS[id])] == list(guessers(LEVELS[id], Limits()))
