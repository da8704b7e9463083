"""The menus of cards and of crashes, as the player sees them."""

import pytest

from engine.checker.setup import Block
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of
from tests.levels.cards.test_whole_enemy import LEVELS
from tests.tui.screens.player import player
from tui.screens.cards._editing import _dealt
from tui.screens.cards.menus import CardMenu, Gap, card_keys

pytestmark = pytest.mark.usefixtures("shared_answers")


async def test_one_key_adds_a_card_and_w_puts_it_above_the_selected_line(tmp_path):
    async with player(tmp_path, start="paymaster") as you:
        await you.press("a w")
        shown = you.shown()
        assert shown.index("+ 1 (your new line") < shown.rindex("2 Send PAY")
        assert "Answer DONE" not in you.screen.options
        await you.press("2")
        night, orders = you.screen.board.scene.night, you.match.run.now.orders
        assert night.text(orders[Block("client", "start")][0]) == "Turn the hourglass"

        chosen = []
        gap = Gap("A long block", [f"Line {n}" for n in range(1, 16)], 15, True)
        you.app.push_screen(CardMenu("Cards", gap, [f"Card {n}" for n in range(1, 21)], 6), chosen.append)
        await you.settled()
        assert all(map(you.says, ("6 more: press tab", "A long block", "Line 15", "+16 (your new")))
        assert you.screen.query_one(".dialog").region.y == 1, "the goal stays in view"
        await you.press("right")
        assert you.says("The new line cannot move down")
        await you.press("tab")
        assert you.says("· Card 16")
        await you.press("g")
        assert chosen == [15]


async def test_a_card_has_one_key_in_every_block_and_the_cursor_stays_where_it_was(tmp_path):
    async with player(tmp_path, start="the-urn") as you:
        start, dawn = you.panel.cursor, Block("lieutenant", "dawn")
        await you.press("enter enter")
        assert you.panel.cursor == start, "although the run blames another block"
        await you.press("right down down")
        line = you.panel.cursor
        assert you.says("+ add a line")
        await you.press("A 1 6")
        assert [each.card for each in you.match.run.now.orders[dawn]] == ["unanimous", "obey"]
        await you.press("left enter u")
        assert (you.panel.cursor, len(you.match.run.now.orders[dawn])) == (line, 1)


async def test_a_card_that_two_roles_share_has_one_key_which_works_even_when_hidden(tmp_path):
    async with player(tmp_path, start="march-at-dawn") as you:
        await you.press("a")
        assert you.says("2 Decide to march")
        await you.press("escape right a")
        assert all(
            map(you.says, ("› · Decide to march", "· Send a NOTE", "╰─ enter add", "that fits this block"))
        )
        assert not you.says("● Send an ORDER")
        await you.press("5")
        cards = [each.card for each in you.match.run.now.orders[Block("partner", "ORDER")]]
        assert cards == ["join", "note", "note"]


async def test_a_card_keeps_its_key_when_others_are_retired(tmp_path):
    async with player(tmp_path, start="chain-of-seals") as you:
        await you.press("a")
        assert all(map(you.says, ("2 Copy it out", "3 If it lacks my seal")))
        await you.press("escape")
        you.skip_stage()
        you.skip_stage()
        await you.press("a")
        assert all(map(you.says, ("· If it lacks my seal", "· If under", "╰─ enter add")))
        await you.press("8")
        assert all(each.startswith("If under") for each in you.screen.options)


@pytest.mark.sample(every=4)
@pytest.mark.parametrize("id", LEVELS)
def test_every_card_of_the_campaign_has_a_key_of_its_own(id):
    twins = _dealt(nights := nights_of(shipped().level(id)))
    hand = list(dict.fromkeys(twins.values()))
    for lines in (night.offered(block) for night in nights for block in night.open):
        cards = dict.fromkeys(line.card for line in lines)
        assert len(set(card_keys([twins[each] for each in cards], hand)) - {" "}) == len(cards)


async def test_the_menu_of_crashes_starts_on_a_moment_that_keeps_an_earlier_move(tmp_path):
    async with player(tmp_path, start="dead-or-slow") as you:
        you.skip_stage()
        you.skip_stage()
        await you.press("enter down k enter up k")
        assert ["cancels another move" in each for each in you.screen.options] == [True, False]
        await you.press("0")
        assert you.says("This move cancels “Make Claudius choke")
        await you.press("u")
        assert you.match.run.now.trace.tricks == 1
        await you.press("k enter enter")
        assert you.match.status == "between"


async def test_escape_alone_never_leaves_the_level(tmp_path):
    async with player(tmp_path, start="the-urn") as you:
        screen = you.screen
        await you.press("a escape*5")
        assert you.screen is screen
        await you.press("escape enter")
        assert screen not in you.app.screen_stack


@pytest.mark.soak
async def test_the_menu_of_crashes_shows_the_moment_in_the_block(tmp_path):
    async with player(tmp_path, start="paymaster") as you:
        for _ in range(3):
            you.skip_stage()
        await you.press("enter k")
        assert you.says("When does the clerk faint?")
        assert you.screen.options[-1] == "After “Answer DONE”"
        await you.press("end")
        rows = you.shown().partition("When does")[2].splitlines()
        assert "Answer DONE" in rows[["faints here" in row for row in rows].index(True) - 1]
