"""Choosing two tents in turn, with the keyboard alone at 80x24."""

from pathlib import Path

from levels.format.load import loads
from tests.levels.samples import TWO_SEATS
from tests.tui.screens.player import player
from tui.view.game_board import board_of


async def test_player_takes_two_tents_and_wins(tmp_path: Path) -> None:
    async with player(tmp_path, level=loads(TWO_SEATS, "two-liars.toml")) as traitors:
        await traitors.begin()
        assert traitors.sentence == "You control 2 traitors. Choose their tents, one at a time."
        await traitors.press("3")
        assert traitors.panel.cursor == (3, 0)
        await traitors.press("enter")
        assert traitors.sentence == "You are L3: choose the next tent."
        # He thinks better of it: each tent is taken back by itself.
        await traitors.press("u 6 enter")
        assert board_of(traitors.match).header.seat == "you: L6, traitor"
        await traitors.press("0 enter")
        assert board_of(traitors.match).header.seat == "you: C and L6, traitors"
        assert traitors.says("traitor traitor")

        await traitors.press("r 2 r enter")
        assert {choice.owner for choice in traitors.match.batch} == {"traitor:6"}
        await traitors.press("r enter")
        assert traitors.is_over
        assert traitors.stars == 3
