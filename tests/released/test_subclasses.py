"""A subclass of a session can override its public methods."""

from dataclasses import replace

import pytest

from levels.board_model import Move
from levels.format.campaign import shipped
from levels.session import moves
from levels.session.level_session import LevelSession, Refused
from levels.stage.snapshot import Snapshot
from tui.screenshots import studio


class Strict(LevelSession):
    """Counts drafts and forbids undo."""

    drafted = 0
    title = "No undo"

    def set(self, place: int, label: str) -> None:
        super().set(place, label)
        self.drafted += 1

    def refusal(self, move: Move) -> str | None:
        return "Not in this course." if move == "undo" else super().refusal(move)

    def hint(self) -> str:
        return "Ask your tutor."

    @property
    def scene(self) -> Snapshot:
        return replace(super().scene, chapter="Week 3")


@pytest.fixture
def session() -> Strict:
    session = Strict(shipped().level("last-word"))
    session.bet(0)
    return session


def test_records_and_moves_go_through_overrides(session: Strict) -> None:
    session.move({"move": "set", "place": 0, "label": ""})
    session.play(moves.Draft(0))
    assert session.drafted == 2
    assert session.play(moves.Hint()).hints == ("Ask your tutor.",)


def test_an_added_refusal_is_enforced(session: Strict) -> None:
    session.set(0, "")
    for undo in (session.undo, lambda: session.move({"move": "undo"}), lambda: session.play(moves.Undo())):
        with pytest.raises(Refused, match="Not in this course"):
            undo()
    assert "undo" not in session.board.moves


def test_the_board_shows_overrides(session: Strict) -> None:
    assert (session.board.header.title, session.board.header.chapter) == ("No undo", "Week 3")
    assert session.board is session.board


async def test_keys_go_through_overrides(session: Strict) -> None:
    async with studio() as app:
        await app.board(session)
        for key in ("space", "u"):
            await app.pilot.press(key)
            await app.settled()
            assert (session.drafted, len(session.drafts)) == (1, 1)


def test_released_attributes_can_be_assigned(session: Strict) -> None:
    session.set(0, "")
    history = session.position.history
    history.now, session.eyes.viewer = history.nodes[0], 1
    assert (history.now.number, session.step.position.viewer) == (0, 1)
