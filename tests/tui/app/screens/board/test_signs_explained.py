"""Each symbol and term is explained once, when the player first sees it."""

from pathlib import Path

import pytest

from levels.format.campaign import SCRIPTED_LESSON
from tests.earlier_levels import earlier_pack
from tests.soak import soak, soak_except
from tests.tui.app.screens.plain_helpers import typed
from tests.tui.app.screens.player import Player, player
from tui.view.board.glossary import SYMBOLS, WORDS

pytestmark = pytest.mark.slow

MEANINGS = {(sign.name, sign.means) for sign in SYMBOLS} | {(word.name, word.means) for word in WORDS}
MEANINGS |= {("A", "ATTACK"), ("R", "RETREAT")}
WIDE = (118, 24)
"""A size at which the border of a page has room for long explanations."""


def explained(somebody: Player) -> list[tuple[str, str]]:
    """What stands explained in the frames of the board."""
    shown = somebody.shown()
    return [(name, means) for name, means in MEANINGS if f"{name}  {means} " in shown]


@pytest.mark.soak
async def test_each_symbol_is_explained_only_on_first_sight(tmp_path: Path) -> None:
    told, options = [], {"pack": earlier_pack("last-word"), "lesson": ()}  # It has the most symbols.

    async def look_around(newcomer: Player, *moves: str) -> None:
        # Each page is drawn before the next key. One that is skipped quickly may or may not explain a symbol.
        for key in (*["shift+tab"] * (len(newcomer.board.drawer.pages) + 1), *moves):
            await newcomer.press(key)
            told.extend(explained(newcomer))

    async with player(tmp_path, WIDE, **options) as newcomer:
        await newcomer.play("last-word")
        await newcomer.press("enter")
        await look_around(newcomer, "enter")
    async with player(tmp_path, WIDE, **options) as newcomer:
        await newcomer.press("enter")
        await look_around(newcomer, "u", "u")
    assert ("common knowledge", "both know that both know, and so on") in told
    assert len(set(told)) == len(told) == 8


async def test_new_symbol_is_explained_immediately(tmp_path: Path, ring: None) -> None:
    async with player(tmp_path, WIDE, start="seven-tents") as traitor:
        await traitor.press("tab tab")
        before = explained(traitor)
        await traitor.press("r")
        assert explained(traitor) == [("R", "RETREAT")] != before


@pytest.mark.parametrize("size", [soak(WIDE), (60, 20)])
@pytest.mark.parametrize("id", soak_except((*SCRIPTED_LESSON, "who-lied", "seven-tents"), "seven-tents"))
@pytest.mark.usefixtures("ring")
async def test_explanation_fits_in_the_drawer(id: str, size: tuple[int, int], tmp_path: Path) -> None:
    async with player(tmp_path, size, start=id) as newcomer:
        await newcomer.begin()
        # Among bands, tab skips the pages that only repeat the board.
        key = "tab" if newcomer.board.stage.scene.exhibit else "shift+tab"
        for _ in range(len(newcomer.board.drawer.pages) + 1):
            await newcomer.press(key)
            if explained(newcomer):
                break
        assert len(explained(newcomer)) == 1
        assert newcomer.board.laid == newcomer.board.arranged(newcomer.board.size)


@pytest.mark.usefixtures("retired_levels_start")
def test_plain_mode_explains_each_symbol_once(tmp_path: Path) -> None:
    first = typed(tmp_path, "one-last-letter", lines="x\nc\n")
    assert first.count("dawn: when the armies must act\n") == 1
    again = typed(tmp_path, "the-last-word", lines="x\n")
    assert "March at dawn" in again
    assert "dawn: when" not in again


@pytest.mark.usefixtures("retired_levels_start")
def test_dawn_is_not_explained_as_a_deadline_where_it_starts_the_run(tmp_path: Path) -> None:
    shown = typed(tmp_path, "long-lunch", lines="")
    assert "At dawn, Nero" in shown
    assert "dawn: when" not in shown
