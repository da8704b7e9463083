"""Undo, redo, timeline steps, preserved branches and live vote counts."""

from pathlib import Path

import pytest

from levels.war_room import Setting
from tests.earlier_levels import earlier_level
from tests.tui.app.screens.player import Player, PlayScreen, player
from tui.view.game_board import board_of

pytestmark = pytest.mark.slow


def branches(player: Player) -> list[tuple[str, int]]:
    """The steps of the timeline: what led there, on which branch."""
    return [(step.title.rpartition(": ")[2], step.branch) for step in player.body("timeline").steps]


@pytest.mark.soak
async def test_undo_and_redo_go_all_the_way_back_and_forward(tmp_path: Path) -> None:
    async with player(tmp_path, start="shared-seals") as traitor:
        await traitor.press("u")
        assert traitor.sentence == "There is nothing to undo."
        await traitor.press("r enter")
        there = board_of(traitor.session)
        await traitor.press("u*6")
        assert traitor.session.run.picks == ()
        assert traitor.session.drafts == {}
        await traitor.press("U*6")
        assert board_of(traitor.session) == there
        await traitor.press("U")
        assert traitor.sentence == "There is nothing to redo; u undoes. Is Caps Lock on?"


@pytest.mark.soak
async def test_the_timeline_keeps_an_old_branch(tmp_path: Path) -> None:
    """The earlier level has four letters, a timeline and then a stage without undo."""
    async with player(tmp_path, level=earlier_level("last-word")) as city:
        await city.begin()
        await city.press("down*2 x")  # The game goes forward to letter 3.
        assert city.session.run.picks == (0, 0)
        await city.press("[")
        assert city.session.run.picks == (0,)
        await city.press("f2 [")
        assert city.sentence == "This is the beginning."
        await city.press("] f3")
        assert city.session.run.picks == (0, 0)
        await city.press("]")
        assert city.sentence == "This is as far as you have played."

        # Another fate for letter 2: the evening is lost, and the old one is still there.
        await city.press("[ up x enter")
        assert city.is_over
        await city.press("u")
        assert branches(city) == [("the beginning", 0), ("let through", 0), ("let through", 1), ("capture", 0)]
        await city.press("t")
        assert [line for line in city.shown().splitlines() if "steps ○─●─○" in line]
        assert [line for line in city.shown().splitlines() if "    ╰─○" in line]

        # One click on its step, and play goes on there.
        old = next(step.node for step in city.body("timeline").steps if step.branch == 1)
        await city.click("timeline", node=old)
        assert city.session.run.picks == (0, 0)
        await city.press("escape end x enter")
        await city.onwards()
        assert city.session.stage == 1
        assert isinstance(city.screen, PlayScreen)
        assert branches(city) == [("the beginning", 0)]
        await city.press("down x [")
        assert city.sentence == "Moves cannot be undone in this stage."


@pytest.mark.soak
@pytest.mark.usefixtures("ring")
async def test_votes_update_live_after_the_second_hint(tmp_path: Path) -> None:
    async with player(tmp_path, start="three-all") as traitor:
        traitor.skip_stage()
        await traitor.press("3 enter")
        assert (traitor.body("goal").holds, "will retreat" in traitor.shown()) == (None, False)
        await traitor.press("h y h enter")
        assert traitor.shown().count("will retreat") == 6
        await traitor.press("5 a")
        assert traitor.shown().count("will attack") == 1
        assert traitor.body("goal").holds is False
        await traitor.press("6 a 7 space")
        assert traitor.body("goal").holds is True
        assert traitor.shown().count("will attack") == 3
        await traitor.press("u*3")
        assert traitor.shown().count("will retreat") == 6


async def test_the_war_room_forecasts_once_the_oracle_is_on(tmp_path: Path) -> None:
    army = {"protocol": "oral-messages", "generals": 4, "depth": 1, "order": "attack", "traitors": [3]}
    async with player(tmp_path, setting=Setting(army, {"traitor:3": "you"})) as traitor:
        await traitor.settled()
        assert not traitor.says("L1's ATTACK")
        await traitor.press("v")
        assert all(traitor.says(f"{voter}'s ATTACK ATTACK") for voter in ("L1", "L2", "L3")), traitor.shown()


@pytest.mark.usefixtures("ring")
async def test_old_branches_are_reachable_by_keyboard_in_the_timeline(tmp_path: Path) -> None:
    async with player(tmp_path, start="shared-seals") as traitor:
        await traitor.press("enter")
        first = traitor.session.run.picks
        await traitor.press("enter")
        second = traitor.session.run.picks
        await traitor.press("[ r enter")
        assert traitor.session.run.picks not in (first, second)
        await traitor.press("u u t")
        assert traitor.session.run.picks == first
        await traitor.press("right")
        assert traitor.session.run.picks == second
        assert traitor.chosen[0] == "timeline"
        await traitor.press("left left left")
        assert traitor.session.run.picks == ()


@pytest.mark.soak
async def test_the_log_is_searched_and_then_shown_in_full(tmp_path: Path) -> None:
    async with player(tmp_path, start="the-pedlar") as city:
        await city.press("enter")
        await city.press("/ reached enter")
        view = city.board.panel_view("chronicle")
        assert view is not None
        assert view.search == "reached"
        found = [line for line in city.shown().splitlines() if "passed the gate and reached" in line]
        assert len(found) == 8
        assert "wrote letter" not in city.shown()
        await city.press("f6 escape")
        assert view.search == ""
        assert "wrote letter 3" in city.shown()
