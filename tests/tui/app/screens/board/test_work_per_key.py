"""A key press previews the run once, and builds no panel that is closed."""

from unittest.mock import patch

import pytest

from levels.stage import preview
from tests.tui.app.screens.player import player
from tui.view.generals.panels import votes
from tui.view.stage import messages, outcome


@pytest.mark.parametrize("id", ["one-last-letter", "third-round"])
async def test_a_changed_letter_is_previewed_once_and_builds_no_closed_panel(tmp_path, id):
    async with player(tmp_path, (80, 24)) as you:
        you.app.select_level(id)
        await you.settled()
        with (
            patch.object(preview, "preview_run", wraps=preview.preview_run) as previews,
            patch.object(messages, "_body", wraps=messages._body) as queues,
            patch.object(outcome, "_body", wraps=outcome._body) as outcomes,
            patch.object(votes, "_table", wraps=votes._table) as tables,
        ):
            await you.press("space")
            assert you.session.step.position.drafts
            assert [each.call_count for each in (previews, queues, outcomes, tables)] == [1, 0, 0, 0]
            bodies = {panel.id: panel.body for panel in you.screen.board.panels * 2}
            assert bodies["messages"].text()
            assert (queues.call_count, outcomes.call_count) == (1, 1)
