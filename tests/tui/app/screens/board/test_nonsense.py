"""Key mashing: only legal moves change the match, and a key that does nothing explains why."""

from pathlib import Path
from typing import Any

import pytest

from levels.format import campaign
from levels.game.opening import replay
from levels.store.transcript import read_transcript
from tests.tui.app.screens.player import NAMES, CampaignScreen, Player, PlayScreen, player
from tui.app.input.keymap import LETTERS, scope_commands, shown
from tui.app.screens.dialogs import Argue
from tui.app.widgets.status import StatusLine

SIGNS = [chr(code) for code in range(33, 127)]
FUNCTION = [f"f{number}" for number in range(1, 13)]
OTHERS = ["space", "tab", "shift+tab", "up", "down", "left", "right", "home", "end", "pageup", "pagedown",
          "insert", "delete", "backspace", "é", "ß", "א", "ctrl+p", "ctrl+t", "alt+x"]  # fmt: skip
EVERY = [*SIGNS, *FUNCTION, *OTHERS]

OVER = {"?", "f1", "f4", "f5", "f6", "/", "h", "v", "d", "ctrl+p"}
"""Keys that open a window over any screen."""


@pytest.fixture(autouse=True)
def _elsewhere(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Some keys write a file into the current folder."""
    monkeypatch.chdir(tmp_path)


def moves(player: Player) -> list[dict[str, Any]]:
    """The moves that the game has written down for this play."""
    files = list((player.home.path / "transcripts").glob("*.jsonl"))
    return list(read_transcript(files[0]).moves) if files else []


def is_true_to_its_moves(player: Player) -> bool:
    """Whether the match is what its moves, every one of them legal, come to on a fresh board."""
    (file,) = (player.home.path / "transcripts").glob("*.jsonl")
    session = player.session
    again = replay(read_transcript(file), campaign.shipped().level(session.level.id))
    return (
        again.reason,
        again.session.status,
        again.session.drafts,
        again.session.run.picks,
        again.session.stage,
    ) == (
        "",
        session.status,
        session.drafts,
        session.run.picks,
        session.stage,
    )


async def lean(player: Player, but: str = "") -> None:
    """Presses every key of the keyboard, but those named; windows that open are closed again."""
    stack = len(player.app.screen_stack)
    legal = set(but.split())
    await player.strike(*(key for key in EVERY if key not in OVER | legal))
    for key in sorted(OVER - legal):
        await player.strike(key)
        if len(player.app.screen_stack) > stack:
            await player.strike("escape")
    await player.settled()
    assert len(player.app.screen_stack) == stack


@pytest.mark.soak
@pytest.mark.usefixtures("number_claims")
@pytest.mark.usefixtures("ring")
async def test_stray_keys_at_every_step_of_a_claim(tmp_path: Path) -> None:
    async with player(tmp_path) as traitor:
        road = traitor.screen.road
        await lean(traitor, but="a g l q w")
        assert isinstance(traitor.screen, CampaignScreen)
        assert moves(traitor) == []
        traitor.screen._move(road.ids.index("three-all") - road.cursor)
        await traitor.press("enter")
        await traitor.press("enter")  # Only a failed run opens the claim.

        # Arguing: of all the signs only digits, and a sign before them, can be an answer.
        await traitor.press("i")
        before = moves(traitor)
        await lean(traitor)
        assert isinstance(traitor.screen, Argue)
        assert traitor.session.status == "arguing"
        assert moves(traitor) == before
        await traitor.press("backspace*8 enter")
        assert isinstance(traitor.screen, Argue)
        assert "A whole number, please." in traitor.shown()
        await traitor.press("4 enter")

        # Between two stages.
        before = moves(traitor)
        await lean(traitor, but="space q Q")
        assert traitor.screen.result is not None
        assert traitor.session.status == "between"
        assert moves(traitor) == before
        await traitor.onwards()

        # Lost.
        await traitor.press("enter")
        assert traitor.session.status == "lost"
        before = moves(traitor)
        # The keys that edit a board go back to it.
        await lean(traitor, but=f"u R t T q [ f2 i h space up down left right {' '.join(LETTERS.values())}")
        assert traitor.is_over
        assert moves(traitor) == before
        await traitor.press("u 5 r 6 r 7 r enter")

        # Won.
        assert traitor.session.status == "won"
        before = moves(traitor)
        await lean(traitor, but="R t T q")
        await traitor.press("u")
        assert traitor.sentence == "You have won this level."
        assert traitor.session.status == "won"
        assert moves(traitor) == before
        assert is_true_to_its_moves(traitor)


async def every_key_in_play(player: Player, but: str) -> None:
    """Every key by itself: it makes a move, goes somewhere, opens a window, or says why it does nothing."""
    bound = {key for command in scope_commands("play") for key in command.keys}
    mute = []
    for key in EVERY:
        if key in but.split():
            continue
        assert isinstance(player.screen, PlayScreen)
        line = player.screen.query_one(StatusLine)
        known = NAMES.get(key, key) in bound
        line.show("")
        await player.strike(key)
        if isinstance(player.screen, PlayScreen):
            if not player.sentence:
                mute.append(key)
            assert known or key in ("home", "end", "0") or player.sentence.startswith(shown(key)), key
            continue
        assert known, key
        await player.press("escape")
    assert mute == []
    assert is_true_to_its_moves(player)


@pytest.mark.soak
@pytest.mark.usefixtures("ring")
async def test_every_key_works_or_explains_why_not_as_traitor(tmp_path: Path) -> None:
    async with player(tmp_path, start="another-round") as traitor:
        await every_key_in_play(traitor, but="q")


@pytest.mark.soak
async def test_every_key_works_or_explains_why_not_as_the_city(tmp_path: Path) -> None:
    async with player(tmp_path, start="last-word") as city:
        await city.press("x enter")
        await city.onwards()
        await every_key_in_play(city, but="q x")
        assert city.session.status == "playing"
