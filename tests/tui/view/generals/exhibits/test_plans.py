"""The scenes for plans show every parameter, and only what the player may know."""

import re

import pytest

from levels.format import campaign
from levels.game.moves import Dispatch, Draft
from levels.game.session import LevelSession
from tests.soak import soak
from tests.tui.view.generals.exhibits.look import boards, picture
from tests.tui.view.generals.exhibits.plan_causes_helpers import ROLLOUT, drafted
from tui.view.draw.body import RenderContext
from tui.view.draw.glyphs import ASCII
from tui.view.game_board import board_of
from tui.view.generals.plans.knobs import PlanView

pytestmark = pytest.mark.slow


def play(level: str, *moves: Draft | Dispatch) -> str:
    session = drafted(level, {})
    for move in moves:
        session.play(move)
    assert board_of(session).scene is not None
    return picture(board_of(session).scene)


@pytest.mark.parametrize(
    "level",
    [
        "whom-do-you-bribe",
        "the-long-road",
        "cowards-not-liars",
        "live-with-it",
        "two-towers",
        "the-last-hand",
        "already-chosen",
        "one-bad-day",
        soak(ROLLOUT),
        soak("the-stolen-seal"),
    ],
)
def test_every_parameter_is_visible_and_clickable(level: str) -> None:
    scenes = [board.scene for _, board in boards(level) if isinstance(board.scene.exhibit, PlanView)]
    assert scenes[-1].narration.headline
    for scene in scenes:
        for width, height in ((80, 15), (40, 15), (78, 26), (80, 12), (3, 1)):
            assert {
                spot.at for spot in scene.draw(RenderContext(width, height)).spots if spot.node is None
            } == set(scene.choices())
            assert picture(scene.frame(scene, 3), width, height, glyphs=ASCII).isascii()
        assert all(picture(scene, cursor=at).count("‹") == 1 for at in scene.choices())
        assert scene.frame(scene, scene.ticks(scene) - 1) == scene


def test_a_refused_map_shows_the_cut_road_and_when_the_order_arrives() -> None:
    ring = Draft(2, "yes")
    refused = play("never-changing", ring, Dispatch())
    assert "× cut" in refused
    assert re.search(r"hour 6:.*\n.*L1   too late", refused)
    assert refused.count("too late") == 2
    assert play("never-changing", Dispatch()).count("cut off") == 3


def test_army_grows_with_its_size_parameter() -> None:
    assert "L7" not in play("the-price")
    assert "L7" in play("the-price", Draft(0, "8"))


@pytest.mark.parametrize(
    ("level", "move", "verdict"),
    [
        ("live-with-it", Draft(0, "yes"), "shut"),
        (ROLLOUT, Draft(0, "2"), "the army splits"),
        ("one-bad-day", Draft(0, "a crash"), "BROKEN"),
        ("already-chosen", Draft(0, "RETREAT"), "now RETREAT"),
        ("spot-the-mutant", Draft(0, "line 1"), "votes ATTACK"),
    ],
)
def test_the_counterexample_shows_only_after_submitting(level: str, move: Draft, verdict: str) -> None:
    assert verdict not in play(level, move)
    assert verdict in play(level, move, Dispatch())


def test_other_camps_appear_once_they_have_broken_a_plan() -> None:
    together = [Draft(place, "4") for place in range(4)]
    assert "L5" not in play(ROLLOUT, Dispatch(), *together)
    assert "L5" in play(ROLLOUT, *together, Dispatch(), Draft(0, "5"))


def test_the_reason_for_a_refusal_is_only_in_the_story() -> None:
    session = LevelSession(campaign.shipped().level("whom-do-you-bribe"))
    board = board_of(session.play(Dispatch()))
    scene = board.scene
    assert scene.status(session.feedback) == "Nobody lies, and everybody obeys."
    assert "Nobody lies" not in picture(scene.detail_pane(scene.start()))
    assert "Nobody lies" not in str([panel.body.text() for panel in board.panels])


def test_the_city_falls_at_the_end_of_the_film() -> None:
    won = next(board.scene for _, board in boards("the-price") if board.scene.narration.headline)
    assert "(^)" not in picture(won.frame(won, 3))
    assert "(^)" in picture(won)


def test_a_remote_call_ends_with_the_amount_paid() -> None:
    headline = next(
        board.scene.narration.headline for _, board in boards("reliable") if board.scene.narration.headline
    )
    assert headline == "The clerk ordered 10 gold, and the bank paid out 20."
