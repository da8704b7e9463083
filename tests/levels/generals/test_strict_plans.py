"""A strict plan shows its outcome only after submission, and a rejection costs a star."""

from levels.game.session import LevelSession
from tests.earlier_levels import earlier_level
from tests.tui.view.generals.panels.reading import begun, panel, table
from tui.view.game_board import board_of


def planning() -> LevelSession:
    session = begun(LevelSession(earlier_level("by-hand")))
    session.set(0, "attack")
    session.dispatch()
    session.next_stage()
    return session


def test_no_panel_shows_the_outcome_before_submission() -> None:
    session = planning()
    before = table(board_of(session), "votes")
    session.set(0, "yes")
    session.set(1, "yes")
    assert table(board_of(session), "votes") == before
    assert panel(board_of(session), "votes").title == "Votes without your plan"
    session.dispatch()
    assert table(board_of(session), "votes") != before
    session.set(2, "yes")
    assert panel(board_of(session), "votes").title == "Votes after the last plan"


def test_a_rejected_plan_costs_the_second_star_and_the_right_one_wins() -> None:
    stars = []
    for refused in (False, True):
        session = planning()
        for place in (0, 1, 2):
            session.set(place, "yes")
            if refused and place == 1:
                session.dispatch()
        session.dispatch()
        assert session.over
        stars.append([star.earned for star in session.stars])
    assert [each[1] for each in stars] == [True, False]
