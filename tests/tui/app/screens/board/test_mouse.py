"""A level won without a single key."""

from pathlib import Path

import pytest

from levels.format.campaign import shipped
from tests.tui.app.screens.player import Player, PlayScreen, player
from tui.app.screens.campaign.level_list import Road


async def click_through_cases(you: Player) -> None:
    """Click the right targets of each case, and submit them from the footer."""
    task = you.session.playing.model
    while you.session.status == "playing":
        now = you.session.run.now
        for target in () if now.solved else task.case(now).answer:
            # The first click on a check box may only select it.
            for _ in range(2):
                if target not in task.marks(now, you.session.drafts):
                    await you.click("scene", at=(target, 0))
        await you.click_key("enter")
        assert not you.session.run.now.missed
        assert you.session.run.now != now


@pytest.mark.soak
async def test_an_optional_level_is_opened_with_the_mouse_alone(tmp_path: Path) -> None:
    async with player(tmp_path) as you:
        road = you.screen.query_one(Road)
        # A click on a folded chapter opens it.
        line = next(y for y, stop in enumerate(road._stops) if stop.chapter and stop.chapter.number == 3)
        await you.pilot.click(Road, offset=(8, line))
        # So does one on the label of its optional levels, which selects the first.
        await you.pilot.click(Road, offset=(8, road.line_of("seventh-general") + 1))
        assert road.card.id == "ask-them-twice"
        for _ in range(2):
            # The first click points at the level, the second opens it.
            await you.pilot.click(Road, offset=(8, road.line_of("one-bridge-burns")))
        await you.settled()
        assert isinstance(you.screen, PlayScreen)
        assert you.session.level.id == "one-bridge-burns"


@pytest.mark.soak
async def test_a_level_is_won_with_the_mouse_alone(tmp_path: Path) -> None:
    async with player(tmp_path, start="retreat-to-be-safe") as traitor:
        await traitor.click("scene", at=((0, 0, 0, 0), 1))
        letter = max(traitor.panel.choices)

        # A click on a letter changes it.
        await traitor.click("scene", at=letter)
        assert "RETREAT›" in traitor.shown()
        await traitor.resize(100, 24)
        await traitor.click_key("u")
        assert "RETREAT›" not in traitor.shown()
        await traitor.click("scene", at=letter)
        await traitor.click_key("enter")
        assert traitor.session.status == "between"
        while traitor.session.status == "between":
            await traitor.click_key("enter")
        await click_through_cases(traitor)
        assert traitor.is_over
        assert traitor.stars == 3
        await traitor.click_key("enter")
        assert traitor.session.level.id == "three-worlds"


@pytest.mark.soak
@pytest.mark.usefixtures("ring")
async def test_a_claim_is_made_and_argued_with_the_mouse_alone(tmp_path: Path) -> None:
    homework = shipped().level("three-all").as_homework()  # Elsewhere a claim is free, and needs no dialog.
    async with player(tmp_path, level=homework) as traitor:
        await traitor.click_key("enter")
        await traitor.click_key("enter")
        for key in ("esc", "enter"):
            await traitor.click_key("i")
            keys = traitor.screen.query_one(".keys")
            await traitor.pilot.click(keys, offset=(str(keys.content).index(f"{key} "), 1))
            await traitor.settled()
            assert (traitor.session.step.position.claimant is not None) == (key == "enter")
        await click_through_cases(traitor)
        assert (traitor.session.status, traitor.session.step.position.argued) == ("between", True)
