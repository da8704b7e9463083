"""The drawings of cards that the board in columns has replaced still work."""

import pytest

from engine.checker.setup import Block
from levels.format.campaign import shipped
from tests.tui.screens.player import player
from tui.view.panels.body import RenderContext
from tui.view.panels.lines import plain
from tui.view.scenes.orders.listing import Listing, place_of
from tui.view.scenes.orders.run import Run

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")


def test_the_blamed_block_stays_open_while_the_cursor_is_in_another():
    night = shipped().level("three-scribes").stages[4].task.night
    listing = Listing(night, night.solution, editable=True, blamed=(Block("general", "REPORT"), 1))
    blocks = [each for each in night.open if each.role == "general"]
    for block in blocks:
        lines = listing.collapsed(blocks, RenderContext(39, 14, cursor=place_of(night, block, 0))).lines
        assert any("!2 Keep it." in plain(line) for line in lines)


def test_the_chart_still_has_a_row_for_every_step():
    from tui.view.scenes.orders.diagram import chart_of, rows_of

    night = shipped().level("paymaster").stages[1].task.night
    run = Run(night, night.verdict(next(iter(night.wrong.values()))).attack)
    assert {step for row in rows_of(run) for step in row.steps} == set(range(len(run.trace.moves)))
    assert "PAY 1" in "".join(
        map(plain, chart_of(run, None, overview=False).draw(RenderContext(48, 200)).lines)
    )


async def test_the_menu_of_cards_still_opens_and_answers(tmp_path):
    from tui.screens.cards.menus import CardMenu, Gap

    async with player(tmp_path) as you:
        chosen, gap = [], Gap("A long block", [f"Line {n}" for n in range(1, 16)], 15, True)
        you.app.push_screen(CardMenu("Cards", gap, [f"Card {n}" for n in range(1, 21)], 6), chosen.append)
        await you.settled()
        assert all(map(you.says, ("6 more: press tab", "A long block", "Line 15", "+16 (your new")))
        await you.press("tab g")
        assert chosen == [15]
