"""The map is drawn before the modules that only levels need are imported."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
BEGIN = """
import asyncio, sys
from levels.format import campaign as packs
from levels.store.home import Home
from tui.app.main import StrategikonApp
from tui.app.screens.campaign.screen import CampaignScreen

async def begin():
    app = StrategikonApp(home=Home.default(), pack=packs.shipped(), lesson=packs.FIRST_LESSON)
    async with app.run_test(size=(80, 24)) as pilot:
        await pilot.pause()
        await app.workers.wait_for_complete()
"""


NEEDED = {
    "levels.format.load",
    "levels.game.opening",
    "tui.app.screens.board.play",
    "tui.app.screens.board.briefing",
}
"""What the first level needs, and the map does not."""

HEAVY = NEEDED | {
    "click",
    "tui.view.board.model",
    "levels.format.level",
    "levels.game.session",
    "pydantic",
    "tui.app.widgets.panel",
}


def python(code: str, home: Path) -> None:
    """Runs a program in a process of its own."""
    done = subprocess.run(
        [sys.executable, "-c", code],
        cwd=ROOT,
        capture_output=True,
        text=True,
        timeout=60,
        env={**os.environ, "STRATEGIKON_HOME": str(home)},
        check=False,
    )
    assert done.returncode == 0, done.stderr


@pytest.mark.soak
def test_map_is_drawn_first_and_the_modules_for_levels_are_imported_afterwards(tmp_path: Path) -> None:
    code = f"""{BEGIN}
drawn = []
def looked(app):
    drawn.append("One last letter" in app.export_screenshot(simplify=True).replace("&#160;", " "))
    drawn.append(sorted({HEAVY} & set(sys.modules)))
    drawn.append([each for each in sys.modules if each.startswith("engine.")])
preload, StrategikonApp.preload = StrategikonApp.preload, looked
asyncio.run(begin())
few = ["engine.model", "engine.model.nicknames", "engine.model.versions", "engine.util", "engine.util.grammar"]
assert drawn == [True, [], few], drawn
StrategikonApp.preload = preload
asyncio.run(begin())
missing = {NEEDED} - set(sys.modules)
assert not missing, missing
"""
    python(code, tmp_path)
