"""The scenes that `board_of` gave in 0.7.0 are still there, although the screen shows the frame."""

import pytest

from strategikon import LevelSession, board_of, shipped
from tests.campaign.test_your_own_lies import at_stage
from tui.view.scenes.hills.gate import Gate
from tui.view.scenes.ring.scene import Ring

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")


def test_the_two_armies_keep_their_gate():
    board = board_of(LevelSession(shipped().level("one-last-letter")))
    assert isinstance(board.scene, Gate)
    assert [row.place for row in board.scene.rows] == [0]
    assert board.framed.scene.HAS_OVERVIEW


def test_an_overview_keeps_its_picture_and_its_sections():
    scene = board_of(at_stage("your-own-lies", 0)).scene
    assert isinstance(scene.picture, Ring)
    messages, votes, outcome = scene.sections
    assert (messages.title, votes.title[:5], outcome.title[:7]) == ("Messages", "Votes", "Outcome")
    assert any("→" in line for line in messages.parts[0].text())
