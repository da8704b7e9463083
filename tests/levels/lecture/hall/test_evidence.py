"""The audience sees what it needs before it votes, even in the smallest terminal."""

import pytest

from levels.format.load import loads
from tests.levels.lecture.hall.evidence_helpers import GENERAL, drawn
from tests.levels.lecture.hall.show_helpers import slides
from tui.view.hall.show import Show

pytestmark = pytest.mark.usefixtures("shared_answers")


def until_the_vote(scenario):
    show = Show(loads(GENERAL + scenario))
    seen = ""
    while show.page.ballot is None:
        assert show.forward()
        seen += " " + drawn(show.page)
    return seen


@pytest.mark.soak
@pytest.mark.parametrize(
    ("level", "stage", "expected"),
    [
        ("the-order", 0, "from C “ATTACK” round 2 from L2 “C told me ATTACK” Obey a loyal commander"),
        ("by-hand", 0, "from C “ATTACK” round 2 from L1 “C told me ATTACK” round 2 from L3 “C told me ATTACK”"),
        ("hold-the-line", 2, "from C “RETREAT” round 2 from L2 “C told me ATTACK”"),
        ("hold-the-line", 3, "L6 says A A R R"),
        ("late-letter", 1, "from L2 RETREAT sealed by C, L1 and L2"),
        ("already-chosen", 1, "Scribe 3: promises; voted RETREAT in ballot 2. Scribe 4: no answer."),
        ("spot-the-mutant", 0, "If they hear of several votes, the highest ballot counts."),
    ],
)
def test_a_vote_shows_the_letters_of_its_stage(level, stage, expected):
    (vote,) = [page for page in slides(level) if page.vote == str(stage)]
    assert expected in drawn(vote)


def test_a_board_without_an_inbox_shows_only_the_players_letters():
    seen = until_the_vote('protocol = "signed-messages"\ngenerals = 3\ndepth = 1')
    assert "C to L1 “RETREAT” sealed by C" in seen
    assert "L2 to L1 “RETREAT” sealed by C and L2" in seen
    assert "to L2" not in seen


def test_a_long_inbox_is_spread_over_pages():
    seen = until_the_vote('protocol = "oral-messages"\ngenerals = 7\ndepth = 2')
    assert seen.count(" from ") == 1 + 5 + 5 * 4
