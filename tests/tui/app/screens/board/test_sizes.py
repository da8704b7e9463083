"""Resizing the terminal mid-game loses nothing, and the cursor stays at the gate."""

from pathlib import Path

import pytest

from tests.tui.app.screens.player import PlayScreen, SmallScreen, player
from tests.tui.app.screens.reference_keys import assert_selection_is_visible, win_stage
from tui.capture.screenshots import studio

SIZES = ((120, 36), (60, 20), (58, 18), (80, 24))


@pytest.mark.soak
@pytest.mark.usefixtures("ring")
async def test_selection_drafts_and_focus_survive_every_size(tmp_path: Path) -> None:
    async with player(tmp_path, start="three-all") as traitor:
        await traitor.begin()
        await traitor.press("5 a 6 s")
        standing = (traitor.chosen, dict(traitor.session.drafts))
        assert standing == (("scene", (6, 0), 5), {4: "attack", 5: "silence"})
        for width, height in SIZES:
            await traitor.resize(width, height)
            if width < 60:
                assert isinstance(traitor.screen, SmallScreen)
                # Keys that a player presses blindly do nothing under it.
                await traitor.press("a enter u i")
                assert isinstance(traitor.screen, SmallScreen)
                continue
            assert isinstance(traitor.screen, PlayScreen)
            assert (traitor.chosen, dict(traitor.session.drafts)) == standing
            assert traitor.panel.lit
            assert_selection_is_visible(traitor)
        await traitor.press("a")
        assert traitor.session.drafts == {4: "attack", 5: "attack"}

        # The same in a panel that a small terminal shows only while it has the keys.
        await traitor.press("tab down")
        where = traitor.chosen
        assert where[0] == "messages"
        for width, height in SIZES:
            await traitor.resize(width, height)
            assert isinstance(traitor.screen, SmallScreen) or traitor.chosen == where
        assert traitor.panel.lit
        assert "─ Messages" in traitor.shown()


@pytest.mark.soak
async def test_dialog_survives_a_resize(tmp_path: Path) -> None:
    async with player(tmp_path, start="the-fourth-general") as traitor:
        await traitor.press("?")
        for width, height in SIZES:
            await traitor.resize(width, height)
        await traitor.press("escape")
        await win_stage(traitor)
        assert traitor.session.status == "won"
        for width, height in SIZES:
            await traitor.resize(width, height)
        assert traitor.is_over
        assert traitor.stars == 3


@pytest.mark.soak
@pytest.mark.parametrize("keys", ["c", "p"], ids=["codex", "lecture"])
async def test_text_screen_survives_a_zero_width_terminal(keys: str) -> None:
    async with studio((80, 24)) as there:
        await there.pilot.press(*keys)
        await there.pilot.pause()
        before = there.app.screen
        for size in ((8, 5), (1, 1), (80, 24)):
            await there.pilot.resize_terminal(*size)
            await there.pilot.pause()
        assert there.app.screen is before
