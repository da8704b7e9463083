"""In the app, every undo that is offered changes the screen, and undoing every move returns to the start."""

from random import Random

import pytest

from tests.campaign.plain_player import STAGES, opened
from tests.campaign.test_undo import seen
from tests.soak import soak_except, times_scale
from tests.tui.stories.player import Player, keys, player
from tui.screens.card_menu import BlockMenu
from tui.screens.dialogs import Notice
from tui.screens.lie_dialog import LieDialog
from tui.screens.menu import Menu
from tui.screens.play import PlayScreen

pytestmark = pytest.mark.usefixtures("unpainted", "shared_answers")

KEYS = keys("enter*4 space*5 up down*3 left right*2 x c z k a r s")
SAMPLE = (("the-pedlar", 1), ("seven-tents", 1), ("reliable", 2), ("twenty-envoys", 1), ("figure-eight", 1))


def screen_text(someone: Player) -> str:
    """The screen without the footer."""
    return someone.shown().rpartition("\n")[0]


async def moves_and_undos(someone: Player, random: Random) -> None:
    session, pressed, count = someone.match, [], 0
    start = seen(session)
    for key in random.choices(KEYS, k=random.choice((4, 10))):
        node = session.step.position.node
        await someone.strike(key)
        while isinstance(someone.screen, Menu | BlockMenu | Notice | LieDialog):
            await someone.press("enter")
        pressed.append(key)
        count += session.step.position.node is not node
        if someone.screen._predicting:
            await someone.settled()
            await someone.predict()
        if session.status != "playing":
            break
    if session.status not in ("playing", "lost"):
        return
    await someone.settled()
    while "undo" in someone.screen.board.moves:
        before, board, rejected = screen_text(someone), seen(session), session.step.position.rejected
        await someone.press("u")
        await someone.predict()
        count -= 1
        assert screen_text(someone) != before, pressed
        assert seen(session) != board or rejected, pressed
        assert count >= 0, pressed
    if session.may_go_back and not any(each.sealed for each in session.step.position.node.ancestors()):
        assert seen(session) == start, pressed


@pytest.mark.soak
@pytest.mark.parametrize("stage", soak_except(STAGES, *SAMPLE), ids="{0[0]}-{0[1]}".format)
async def test_every_undo_undoes_something(stage, tmp_path):
    async with player(tmp_path) as someone:
        for seed in range(times_scale(1)):
            await someone.app.push_screen(PlayScreen(opened(*stage)))
            await someone.settled()
            await moves_and_undos(someone, Random(f"{stage} {seed}"))
            await someone.app.pop_screen()


@pytest.mark.sample(every=2)
@pytest.mark.parametrize("stage", [("the-fourth-general", 1), ("by-hand", 1)])
async def test_undoing_a_selection_is_reported(stage, tmp_path):
    async with player(tmp_path) as someone:
        await someone.app.push_screen(PlayScreen(opened(*stage)))
        await someone.press("space space")
        title = someone.match.step.position.node.title
        await someone.press("u")
        assert someone.says(f"Undone: {title}.")


async def test_letting_several_letters_through_is_undone_and_redone_in_one_step(tmp_path):
    async with player(tmp_path) as someone:
        await someone.app.push_screen(PlayScreen(opened("the-last-word", 3)))
        start = someone.match.step.position.node
        await someone.press("enter")
        sent = someone.match.step.position.node
        assert sent.dispatched
        await someone.press("u")
        assert someone.match.step.position.node is start
        await someone.press("U")
        assert someone.match.step.position.node is sent


@pytest.mark.soak
async def test_the_last_hint_follows_the_three_hints_of_the_level_file(tmp_path):
    async with player(tmp_path) as someone:
        await someone.app.push_screen(PlayScreen(opened("another-round", 2)))
        await someone.press("h y h h")
        assert someone.says("Hint 3 of 4")
        await someone.press("h")
        assert someone.says("Hint 4 of 4")
