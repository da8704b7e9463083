"""Where the cursor starts in a round, which panels follow it, and what Escape closes."""

from pathlib import Path

import pytest

from levels.format.load import load
from levels.format.upgrade.archived_levels import FOLDER
from tests.tui.app.screens.player import CampaignScreen, PlayScreen, player

pytestmark = pytest.mark.slow


async def test_round_starts_on_the_first_recipient(tmp_path: Path) -> None:
    async with player(tmp_path, start="twenty-five-notes") as traitor:
        await traitor.press("4")
        first = traitor.session.batch[traitor.panel.place].subject
        await traitor.press("enter")
        await traitor.predict()
        assert (first.receiver, traitor.session.batch[traitor.panel.place].subject.receiver) == (4, 2)


@pytest.mark.soak
async def test_escape_closes_an_opened_panel_and_then_leaves(tmp_path: Path) -> None:
    async with player(tmp_path, start="shared-seals") as traitor:
        assert traitor.footer.get("esc") != "close"
        await traitor.press("t")
        assert traitor.chosen[0] == "timeline"
        assert traitor.footer["esc"] == "close"
        await traitor.press("escape")
        assert isinstance(traitor.screen, PlayScreen)
        assert traitor.chosen[0] == "scene"
        await traitor.press("enter")
        picks = traitor.session.run.picks
        assert picks
        await traitor.press("escape")
        assert isinstance(traitor.screen, CampaignScreen)
        await traitor.press(traitor.app.keyring.key("go-on"))
        assert traitor.session.run.picks == picks


async def test_tally_follows_the_table_cursor(tmp_path: Path) -> None:
    async with player(tmp_path) as scribe:
        # In its earlier form every majority is asked for.
        scribe.app.open_level(load(FOLDER / "columns-of-truth.3a1d86e1b90c8d4d.toml"))
        await scribe.begin()
        view = scribe.board.panel_view("hand")
        assert view is not None
        size = view.size
        seen = []
        for _ in range(3):
            assert view.panel is not None
            seen.append(tuple(view.lines))
            await scribe.press("right")
        assert len(set(seen)) == 3
        assert view.size == size


@pytest.mark.soak
async def test_undo_is_in_the_footer_only_when_available(tmp_path: Path) -> None:
    async with player(tmp_path, start="last-word") as city:
        await city.press("x enter")
        await city.onwards()
        assert "u" not in city.footer
        await city.press("enter")
        assert city.footer["u"] == "undo"
