"""The scenes that `board_of` gave in 0.7.0 are still there, although the screen shows the frame."""

import pytest

from levels.certification.reference_play import follow
from strategikon import LevelSession, board_of, shipped
from tests.campaign.test_your_own_lies import at_stage
from tui.view.scenes.hills.gate import Gate
from tui.view.scenes.knobs import KnobScene
from tui.view.scenes.ring.scene import Ring
from tui.view.tasks.arguments import CaseScene

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")


def test_the_two_armies_keep_their_scenes():
    boards = []
    session = LevelSession(
        shipped().level("one-last-letter"), record=lambda _: boards.append(board_of(session))
    )
    follow(session)
    assert {type(each.scene) for each in boards} == {Gate, KnobScene, CaseScene}
    assert all(each.framed.scene.HAS_OVERVIEW for each in boards)


def test_an_overview_keeps_its_picture_and_its_sections():
    scene = board_of(at_stage("your-own-lies", 0)).scene
    assert isinstance(scene.picture, Ring)
    messages, votes, outcome = scene.sections
    assert (messages.title, votes.title[:5], outcome.title[:7]) == ("Messages", "Votes", "Outcome")
    assert any("→" in line for line in messages.parts[0].text())
