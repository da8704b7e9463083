"""`pack` does not understate what an independent guesser earns in plain mode with the same budget."""

from random import Random

import pytest

from levels.certification.certificate import Limits
from levels.course.guessers import FAILURES, SLOW_FAILURES, guessed, guessers
from tests.levels.course.honest_marks_helpers import desk as desk
from tests.levels.course.honest_marks_helpers import graded, opened, week
from tests.levels.course.plain_guesser import PlainGuesser
from tests.paths import BOTH_PATHS
from tests.soak import soak_except

pytestmark = pytest.mark.slow


def pack_of(id):
    return week(id, format=9)


@pytest.mark.parametrize("id", soak_except(BOTH_PATHS, "borrowed-seals"))
@pytest.mark.usefixtures("shared_verdicts")
def test_pack_does_not_understate_guessing(id, capsys, record_property):
    pack = pack_of(id)
    level = pack.level(id)
    PlainGuesser(Random(0), SLOW_FAILURES if level.slow else FAILURES).play(opened(pack, id))
    earned = graded(capsys)["points"]
    record_property("earned", earned)
    # The figure is the best of these marks, so the first that is high enough settles it.
    assert any(each.points(pack, level) >= earned - 0.005 for each in guessers(level, Limits()))


def test_the_figure_is_the_best_of_the_guessers_marks():
    pack = pack_of("your-own-lies")
    level = pack.level("your-own-lies")
    marks = [each.points(pack, level) for each in guessers(level, Limits())]
    assert min(marks) < max(marks) == guessed(pack, level, Limits()).points == 10
