"""Players who never read the screen: they repeat a habit, or press seeded random keys.

To see which of them win a level: `python -m tests.tui.blind LEVEL...`.
"""

import asyncio
import gc
from argparse import ArgumentParser
from collections.abc import Iterator
from itertools import cycle, islice
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from unittest.mock import patch

from textual._compositor import Compositor

from levels.format.campaign import shipped
from levels.game.session import LevelSession
from tests.tui.app.screens.player import keys, player
from tui.app.screens.board.play import PlayScreen

KEYS_PER_GAME = 36
HABITS = (
    "enter",
    "space enter",
    "space enter enter",
    "space space enter",
    "right enter",
    "down enter",
    "right space enter",
    "space right enter",
    "down space enter",
    "space down enter",
    "x enter",
    "x enter enter",
    "down x enter",
    "right x enter",
    "c x enter",
    "z enter",
    "down z enter",
    "k enter",
    "down k enter",
    "a enter",
    "r enter",
    "a enter r enter",
    "i enter enter",
    "i enter space enter",
    "i 1 enter",
    "i 2 enter",
)
RANDOM_KEYS = keys("enter*6 space*4 up down*2 left right*2 x c z k a r i 1 2 3")
"""The keys that footers offer, with the usual ones more likely. Hints are left out: they must be read."""
RANDOM_PLAYERS = 10


def blind_players() -> Iterator[tuple[str, list[str]]]:
    """Each player's name and keys."""
    for habit in HABITS:
        yield habit, list(islice(cycle(keys(habit)), KEYS_PER_GAME))
    for seed in range(RANDOM_PLAYERS):
        yield f"random keys {seed}", Random(seed).choices(RANDOM_KEYS, k=KEYS_PER_GAME)


async def winners(id: str, folder: Path, players=None) -> list[str]:
    """The names of the blind players who win a level. Each starts a new game in the same app."""
    found = []
    async with player(folder) as someone:
        app = someone.app
        for name, presses in players or blind_players():
            session = LevelSession(shipped().level(id))
            await app.push_screen(PlayScreen(session))
            await someone.settled()
            for key in presses:
                await someone.strike(key)
                if session.status == "won":
                    found.append(name)
                    break
            while any(isinstance(screen, PlayScreen) for screen in app.screen_stack):
                await app.pop_screen()
    return found


if __name__ == "__main__":
    gc.set_threshold(50_000)
    parser = ArgumentParser(description="Say which blind players win each level.")
    parser.add_argument("ids", metavar="ID", nargs="+")
    for id in parser.parse_args().ids:
        with TemporaryDirectory() as folder, patch.object(Compositor, "render_update", return_value=None):
            print(id, asyncio.run(winners(id, Path(folder))) or "is never won", flush=True)
