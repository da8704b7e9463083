"""A typed protocol becomes a friend's puzzle, whose par can be reached with the keys."""

import json
from pathlib import Path

import pytest

from levels.cards.puzzle import NoPuzzleError
from levels.format.campaign import shipped
from levels.format.io.toml_text import toml_text
from levels.format.load import loads
from levels.game.fooled import open_sent
from levels.typed.puzzle import typed_puzzle_file
from tests.levels.typed.samples import NAMES, text_of
from tests.released.data import DATA
from tests.soak import larger, soak_except
from tests.tui.app.screens.friend_helpers import line_in
from tests.tui.app.screens.orders_keys import attack
from tests.tui.app.screens.plain_helpers import typed
from tests.tui.app.screens.player import player

WRONG = [each for each in NAMES if "-wrong-" in each and not each.startswith(("road", "oral"))]
WRONG += ["road-wrong-waits-for-all", "road-wrong-promise-in-memory"]
FURTHER = [each for each in WRONG if each.startswith("archive")][3:]
"""Their pars take up to two minutes to find, and are reached with the same keys as the first three."""
PLAYED = [each for each in WRONG if each not in FURTHER]


@pytest.mark.parametrize("name", [*soak_except(PLAYED, "first-page-wrong-no-memory"), *larger(*FURTHER)])
@pytest.mark.usefixtures("first_failure")
async def test_the_par_is_reached_with_the_keys(name: str, tmp_path: Path) -> None:
    try:
        file = typed_puzzle_file(shipped().level(name.partition("-wrong")[0]), text_of(name), "a test", "Test")
    except NoPuzzleError as error:
        why = str(error)
    else:
        async with player(tmp_path, level=loads(toml_text(file))) as you:
            await you.press("enter")
            task = you.session.step.position.turns.model
            await attack(you)
            tricks, par = you.session.run.now.trace.fault_count, task.night.par
            assert tricks == par.tricks if par.proven else tricks <= par.tricks
            assert you.says("Your attack works")
        return
    assert any(
        each in why for each in ("fails even if", "a puzzle may take", "an input that the enemy made up")
    )


async def test_a_dare_is_sent_and_won_with_the_keys(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    async with player(tmp_path / "ada", start="first-page") as ada:
        await ada.press("escape f2")
        assert ada.footer["f"] == "share"
        await ada.press("f")
        assert not list(Path().glob("*.txt"))
        await ada.press("s")
        assert ada.app.clipboard in Path("protocol-for-a-friend.txt").read_text()
    async with player(tmp_path / "bob", level=open_sent("protocol-for-a-friend.txt", None)) as bob:
        assert bob.says("comes from a friend")
        await bob.press("enter")
        assert bob.screen.page.file.page.goal in bob.shown().splitlines()[0]
        for kind in ("in flight", "earlier"):
            for _ in range(20):
                if bob.screen.selected.kind != kind:
                    await bob.press("down")
            await bob.press("enter S" if kind == "in flight" else "enter")
        assert bob.says("is paid twice")
        await bob.press("enter")
        assert bob.says("You broke it")


def test_both_friends_play_in_plain_mode(tmp_path: Path) -> None:
    line = line_in(typed(tmp_path, "first-page", lines="run\ndare\nquit\n"), "BREAKIT")
    told = typed(tmp_path / "bob", line, lines="repeat Anna Bank PAY\ntalk\nrepeat Anna Bank PAY\nquit\n")
    for text in ("on PAY(shop, amount):", "comes from a friend", "no such message", "2 moves"):
        assert text in " ".join(told.split())
    assert "Anna runs this first" not in told


def test_a_code_of_an_earlier_release_is_played_as_before(tmp_path: Path) -> None:
    codes = DATA["7be87469"] / "pages/codes.json"
    line = json.loads(codes.read_text("utf-8"))["first-page"][0]
    told = typed(tmp_path / "bob", line, lines="story\nattack\nlive\ncapture 2\nquit\n")
    for text in ("on PAY(shop, amount):", "BILLS = ", "cannot run in the live", "attack works with 1 trick"):
        assert text in " ".join(told.split())
    assert "Anna runs this first" not in told
