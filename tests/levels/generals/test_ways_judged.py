"""Answers that are judged against every message that a traitor can send."""

import pytest

from levels.format.campaign import shipped
from levels.game.session import LevelSession
from tests.tui.view.generals.panels.reading import cells, panel
from tui.view.board.model import Board
from tui.view.game_board import board_of

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shared_answers")]

NOTHING = "nothing"
VOID = "stop accepting L1's seal"
SHOWN = "show L1 every letter that carries his seal"


def second_stage() -> LevelSession:
    session = LevelSession(shipped().level("the-stolen-seal"))
    session.dispatch()
    session.set(0, "retreat")
    session.dispatch()
    session.next_stage()
    return session


def comes(board: Board) -> str:
    return " ".join(map(str, panel(board, "comes").body.text()))


@pytest.mark.parametrize(
    ("answer", "why"),
    [
        (
            NOTHING,
            "The loyal generals disagree in 87 of 1,024 cases: C tells L3 RETREAT in L1's name. L1 attacks",
        ),
        (
            VOID,
            "The loyal generals disagree in 112 of 1,024 cases: "
            "C tells L1 RETREAT. L1 retreats, L2 and L3 attack.",
        ),
    ],
)
def test_a_refusal_names_the_letter_that_breaks_it(answer: str, why: str) -> None:
    session = second_stage()
    session.set(0, answer)
    assert "1,024" not in comes(board_of(session))
    session.dispatch()
    assert session.status == "playing"
    assert session.feedback.startswith(f"Not yet. {why}")


def test_the_right_answer_wins() -> None:
    session = second_stage()
    assert cells(board_of(session), "plan") == [(NOTHING,), (VOID,), (SHOWN,)]
    session.set(0, SHOWN)
    session.dispatch()
    assert session.status == "won"
    assert "The loyal generals agree in all 1,024 cases." in comes(board_of(session))
    assert sum(star.earned for star in session.stars) == 3
