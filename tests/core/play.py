"""`python -m tests.core.play HOME LEVEL` wins a level in the real app, and prints the modules that are loaded.

The usual helpers for winning import optional tasks, so this has its own.
"""

import asyncio
import sys
from pathlib import Path

from levels.certification.reference_play import _stage
from levels.format.campaign import shipped
from levels.player_data.home import Home
from levels.session import moves
from tui.app import StrategikonApp
from tui.screens.pages.blank_page import PageScreen


async def settle(pilot) -> None:
    await pilot.pause()
    await pilot.app.workers.wait_for_complete()
    await pilot.pause()


async def win_on_board(pilot) -> None:
    """Each stage is drawn before and after its reference solution is played."""
    match = pilot.app.screen.match
    while match.status != "won":
        if match.status == "between":
            match.play(moves.NextStage())
        else:
            _stage(match, match.tables.reference)
            assert match.status in ("between", "won")
        pilot.app.show_board(match)
        await settle(pilot)


async def win_on_page(pilot) -> None:
    """Run the starter text, which fails, and then the first reference."""
    match = next(each.match for each in pilot.app.screen_stack if isinstance(each, PageScreen))
    texts = list(match.playing.model.reference_texts())
    if "attack" in match.level.data:
        match.play(moves.Write(texts.pop(0)))
        pilot.app.show_screen(PageScreen(match))
        await settle(pilot)
    for key in ("enter", "f2", "enter"):
        await pilot.press(key)
        await settle(pilot)
    page = pilot.app.screen
    page.editor.text = texts[0]
    await pilot.press("f2")
    await settle(pilot)


async def main(home: Home, id: str) -> None:
    app = StrategikonApp(home=home, pack=shipped(), student="ada")
    app.animation_level = "none"
    async with app.run_test() as pilot:
        await settle(pilot)
        app.select_level(id)
        await settle(pilot)
        await (win_on_page if app.pack.level(id).is_page else win_on_board)(pilot)
    assert home.progress().won(id)


if __name__ == "__main__":
    asyncio.run(main(Home(Path(sys.argv[1])), sys.argv[2]))
    print(*sys.modules)
