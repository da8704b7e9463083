"""Every shipped level can be won in plain mode by typing its reference solution from the offered choices."""

import io
from typing import Any

import pytest

from levels.certification.reference_play import follow
from levels.format.campaign import shipped
from levels.game.move_rules import Refused
from levels.game.session import LevelSession
from tests.campaign.plain_player import orders_command
from tests.levels.typed.ids import ON_A_BOARD
from tests.soak import soak_except
from tests.tui.keyboard_input import Typed
from tui.plain import PlainGame
from tui.plain.options import NumberedMenu
from tui.view.game_board import board_of

pytestmark = pytest.mark.usefixtures("shared_answers")


class Typist(Typed):
    """Types a play, each move as the board that was printed last offers it."""

    def __init__(self, session: LevelSession, moves: list[dict[str, Any]]) -> None:
        super().__init__()
        self._session = session
        self._moves = [move for move in moves if move["move"] not in ("next", "end")]

    def readline(self, size: int = -1, /) -> str:
        """The next line; "" if the play should have ended."""
        if self._session.step.position.due_prediction:
            return "skip\n"
        return f"{self._line()}\n" if self._moves else ""

    def _line(self) -> object:
        move = self._moves.pop(0)
        match move["move"]:
            case "bet":
                return move["option"] + 1
            case "set" if self._session.level.has_nights:
                assert self._moves.pop(0)["move"] == "dispatch"
                return orders_command(self._session, move["label"])
            case "set":
                return self._number(move["place"], move["label"])
            case "dispatch":
                return board_of(self._session).act
            case "claim":
                if self._session.tables.claim.play or self._session.tables.claim.shown:
                    self._moves.insert(0, {"move": "confirm"})
                return "impossible"
            case "confirm":
                return "yes"
            case "argue":
                return move["number"]
        raise AssertionError(move)

    def _number(self, place: int, label: str) -> object:
        """The number of an answer. Where it is carried out at once, nothing more is typed for that."""
        offered = [
            (n, each) for n, found in NumberedMenu(board_of(self._session)).numbered.items() for each in found
        ]
        for number, option in offered:
            if option.place == place and label in option.among:
                return f"{number} {label}"
        found = [(n, option) for n, option in offered if (option.place, option.label) == (place, label)]
        if not found:
            # What happens without an answer needs none.
            choice = self._session.batch[place]
            assert choice.options[choice.honest].label == label
            return self._line()
        number, option = found[0]
        letters = any(letter.completes for letter in board_of(self._session).letters)
        if option.immediate or (letters and set(self._session.undecided) <= {place}):
            assert self._moves.pop(0)["move"] == "dispatch"
        return f"{number} {option.action}" if option.letter else number


@pytest.mark.parametrize(
    "id", soak_except(ON_A_BOARD, *(chapter.names[0] for chapter in shipped().chapters[:5]))
)
@pytest.mark.slow
def test_reference_solution_wins_the_level(id: str) -> None:
    level, moves = shipped().level(id), list[dict[str, Any]]()
    follow(LevelSession(level, record=moves.append))
    session, out = LevelSession(level), io.StringIO()
    typist = Typist(session, moves)
    assert PlainGame(typist, out, Refused).play(session) == "won", out.getvalue()[-3000:]
    assert out.getvalue().count("\nstar: ") == 3
