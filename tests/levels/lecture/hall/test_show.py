"""Presenting a level in a lecture hall: votes, the engine's results, and saved state."""

import pytest

from levels.format.load import loads
from levels.lecture.hall.ballot import audience_predictions
from tests.levels.lecture.hall.show_helpers import PACK, WITH_VOTE, WITHOUT_VOTE, shown, slides
from tests.levels.samples import LEVEL
from tui.view.hall.pages import HallSlide
from tui.view.hall.show import NothingToVoteOn, Show

pytestmark = pytest.mark.usefixtures("shared_answers")


def answers(pages: list[HallSlide]) -> list[tuple[str, str]]:
    return [(f"{page.big} {page.of} {page.deed}", page.head) for page in pages if page.kind == "answer"]


def test_the_engine_gives_a_result_for_every_group() -> None:
    """As in the level, each group is shown the world in which its decision fails."""
    pages = shown("three-tents", "70 10", "12 30 10 28", "61 19")[1]
    assert answers(pages) == [
        ("70 of 80 of you decided correctly", "ATTACK"),
        ("10 of 80 of you stayed behind", "RETREAT"),
        ("61 of 80 of you marched alone", "ATTACK"),
        ("19 of 80 of you disobeyed a loyal commander", "RETREAT"),
        ("28 of 80 of you got it right", "“neither”"),
    ]
    assert pages[[page.big for page in pages].index("61")].lines == (
        "C is the traitor.",
        "L1 attacks, L2 retreats.",
    )


def test_groups_with_the_same_outcome_share_a_page() -> None:
    pages = shown("crashed-or-slow", "10 20 30 5", "", "0 10 50 5")[1]
    told = answers(pages)
    assert told[0] == ("60 of 65 of you gave up on a working tower", "1 hour, 3 hours or 6 hours")
    assert told[2][0].strip() == "Impossible"
    assert told[3] == ("50 of 65 of you were right", "5 hours")


def test_without_counts_the_page_addresses_each_choice() -> None:
    pages = slides("three-tents")
    assert ("  marched alone", "Those who chose ATTACK") in answers(pages)


@pytest.mark.parametrize(
    ("level", "question", "options"),
    [
        ("last-word", "Which letter do you capture?", 3),
        ("seven-tents", "Your six messages should say ATTACK. How many say RETREAT instead?", 7),
        ("the-order", "What do you decide?", 2),
        ("the-fourth-general", "Which general will you play?", 4),
    ],
)
def test_a_level_without_a_question_of_its_own(level: str, question: str, options: int) -> None:
    """The question is made from the player's first choice."""
    show = Show(PACK.level(level))
    while not show.page.vote.isdigit():
        show.compute_pages()
        show.refresh_pages()
        assert show.forward()
    assert show.page.ballot is not None
    assert (show.page.ballot.question, len(show.page.ballot.options)) == (question, options)


def test_a_wrong_count_can_be_retyped_and_the_position_is_saved() -> None:
    show = Show(PACK.level("three-tents"))
    while show.page.vote != "0":
        show.forward()
    for digit in "16":
        show.type(digit)
    show.forward()
    show.back()
    for digit in "61":
        show.type(digit)
    assert show.counts == (61, None)
    show.erase()
    assert show.counts == (6, None)
    show.type("1")
    again = Show(PACK.level("three-tents"), show.saved_state)
    assert again.is_waiting or again.page == show.page
    while again.is_waiting:
        again.compute_pages()
        again.refresh_pages()
    assert (again.page, again.counts) == (show.page, (61, None))
    again.jump(-1)
    assert Show(PACK.level("three-tents"), again.saved_state).saved_state == again.saved_state == "0 0=61,"
    again.reset()
    assert (again.place, again.saved_state) == (0, "")


@pytest.mark.parametrize("kept", ["x", "999", "3 bet=1", "3 0=a,b what=1,2", "-1 0=١,2"])
def test_arbitrary_saved_state_is_tolerated(kept: str) -> None:
    assert shown("three-tents", kept=kept)[1][-1].kind == "end"


def test_levels_unsuitable_for_voting_are_refused() -> None:
    for id in WITHOUT_VOTE:
        with pytest.raises(NothingToVoteOn, match="no bet and no single decision"):
            Show(PACK.level(id))
    options = '[{ says = "a", picks = ["attack"] }, { says = "b", picks = ["L9"] }]'
    written = f'[hall]\nquestion = "Who?"\noptions = {options}\n'
    with pytest.raises(NothingToVoteOn, match="“L9”"):
        Show(loads(LEVEL.replace("[bet]", f"{written}\n[bet]")))


QUICK = ("third-round", "twenty-envoys", "buried-alive", "one-last-letter")
"""A traitor with words, an architect, a scheduler and the city."""


@pytest.mark.parametrize(
    "level", [*QUICK, *(pytest.param(id, marks=pytest.mark.soak) for id in WITH_VOTE if id not in QUICK)]
)
def test_every_level_is_shown_to_its_end(level: str) -> None:
    """Every presentation includes a result from the engine."""
    pages = slides(level)
    assert any(page.kind == "answer" or page.head == "This is how it is done" for page in pages)
    assert all(page.big or page.deed or page.lines or page.table or page.ballot for page in pages)


def test_a_prediction_that_has_moved_to_another_stage_is_asked_once() -> None:
    assert len(audience_predictions(PACK.level("four-computers"), has_ballot=True)) == 1
