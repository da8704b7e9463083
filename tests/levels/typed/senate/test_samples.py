"""Each sample of `senate` gets the verdict in its name, and the `World` agrees with each failing run."""

import pytest

from levels.typed.rulings import rule, scores_if_won, tidied
from tests.levels.typed.protocols_helpers import assert_is_real
from tests.levels.typed.samples import page_for
from tests.levels.typed.senate.samples import NAMES, RIGHT, SOLUTIONS, text_of
from tests.levels.typed.sentences import assert_is_true
from tests.soak import larger, soak_except
from tui.view.typed.results import narrator_of

pytestmark = pytest.mark.slow

OTHERS = [name for name in NAMES if name.removesuffix("-right") not in SOLUTIONS]
"""The level's own solutions are attacked when it is certified."""
WRONG = soak_except([name for name in OTHERS if name not in RIGHT], "guarded-pbft-wrong-quorum-of-two")


@pytest.mark.parametrize("name", [*WRONG, *larger(*(name for name in OTHERS if name in RIGHT))])
@pytest.mark.usefixtures("first_failure")
def test_a_sample_gets_the_verdict_in_its_name(name):
    ruling = rule(page_for("senate"), tidied(text_of(name)), full_proof=False)
    assert ruling.verdict.holds is (name in RIGHT)
    if not ruling.verdict.holds:
        assert_is_real(ruling.verdict.attack)
        assert_is_true(narrator_of(ruling))


@pytest.mark.parametrize(
    ("design", "letters", "hours", "recovery"),
    [
        # A proposal, 3 * 3 prepares and 4 * 3 commits. After the timer: reports, and the three phases.
        ("pbft", 3 + 9 + 12, 3, 10 + 1 + 3),
        ("linear", 5 * 3, 5, 10 + 1 + 5),
        # A proposal, and 4 * 3 each of votes and decisions. A new leader first collects endorsements.
        ("two-step", 3 + 12 + 12, 2, 10 + 1 + 2 + 2),
    ],
)
def test_the_scores_are_those_counted_by_hand(design, letters, hours, recovery):
    scores = scores_if_won(page_for("senate"), tidied(text_of(f"{design}-right")))
    assert scores == {"letters": letters, "hours": hours, "recovery": recovery}


def test_a_protocol_that_does_not_survive_a_silent_leader_has_no_score_for_that():
    page = page_for("senate")
    assert scores_if_won(page, tidied(page.file.page.starter)) == {"letters": 3, "hours": 1}
