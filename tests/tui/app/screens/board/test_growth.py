"""The message cost panel follows the parameters."""

from pathlib import Path

from tests.tui.app.screens.player import player
from tui.view.draw.growth import Growth
from tui.view.game_board import board_of


async def test_changing_a_parameter_updates_the_panel(tmp_path: Path) -> None:
    async with player(tmp_path, start="the-price") as you:
        await you.begin()
        page = next(panel for panel in board_of(you.session).panels if isinstance(panel.body, Growth))
        for keys, size in (("", "7"), ("escape right", "8")):
            await you.press(keys)
            await you.open(page.id)
            assert size in [bar.name for chart in you.panel.panel.body.charts for bar in chart.bars if bar.here]
