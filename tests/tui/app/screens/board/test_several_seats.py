"""Choosing two tents in turn, with the keyboard alone at 80x24."""

from pathlib import Path

import pytest

from levels.format.load import loads
from tests.levels.samples import TWO_SEATS
from tests.tui.app.screens.player import player
from tui.view.game_board import board_of

pytestmark = pytest.mark.slow


async def test_player_takes_two_tents_and_wins(tmp_path: Path) -> None:
    async with player(tmp_path, level=loads(TWO_SEATS, "two-liars.toml")) as traitors:
        await traitors.begin()

        def seats():
            return [
                at[1] for at, row in traitors.panel.choices.items() if row.chosen and row.cells == ("Be him",)
            ]

        await traitors.hands.select(
            next(at for at, row in traitors.panel.choices.items() if row.cells == ("Be him",))
        )
        # Each new seat takes the place of the oldest.
        for tent, expected in (("3", None), ("6", [3, 6]), ("0", [0, 6])):
            await traitors.press(f"{tent} space")
            assert expected in (None, sorted(seats()))
        await traitors.press("u")
        assert sorted(seats()) == [3, 6]
        await traitors.press("0 space down 1 r 2 r down r enter")
        assert board_of(traitors.session).header.seat == "you: C and L6, traitors"
        assert traitors.session.run.over
