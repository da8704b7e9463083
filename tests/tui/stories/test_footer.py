"""No key in the footer of a board is refused, wherever the cursor is."""

from pathlib import Path
from random import Random

import pytest

from tests.levels.page.ids import ON_A_BOARD
from tests.soak import soak_except
from tests.tui.stories.player import PlayScreen, player
from tui.input.keymap import LETTERS
from tui.widgets.status import StatusLine

LEVELS = soak_except((*ON_A_BOARD, "exam-7"), "three-tents")
SKIPPED = {"esc", "?", "F4", "ctrl+p", "d", "h", "v", "w", "i", "R", "[ ]", "F6", "t", "y", "tab", "arrows"}
SKIPPED |= {"↑↓←→", "↑↓", "←→"}
"""Keys that leave, open a dialog, start the oracle or only move."""


@pytest.mark.parametrize("level", LEVELS)
async def test_no_offered_key_is_refused(tmp_path: Path, level: str) -> None:
    random, refused = Random(level), set()
    async with player(tmp_path, start=level) as somebody:
        await somebody.begin()
        screen = somebody.screen
        for _ in range(25):
            screen.action_command(random.choice(["down", "down", "up", "next-panel", "previous-panel"]))
            board = screen.board
            # A crowded footer leaves some letters to the help, which lists all that are not silent.
            for id, hidden in LETTERS.items():
                if any(letter.key == hidden for letter in board.letters) and id in screen.inactive_commands():
                    await somebody.strike(hidden)
                    assert screen.board is board, f"{hidden} acts, but is not offered"
            offered = [key for key, _ in screen.footer_keys() if key not in SKIPPED]
            if not offered:
                continue
            key = random.choice(offered)
            await somebody.strike(key)
            if not isinstance(somebody.screen, PlayScreen):
                break
            await somebody.predict()
            if screen.result is not None:
                break
            status = screen.query_one(StatusLine)
            feedback = screen.match.feedback
            standing = (feedback, feedback and board.scene and board.scene.status(feedback))
            if screen.board is board and status._tone == "gold" and status.text not in standing:
                refused.add((key, status.text))
    assert not refused, refused


async def test_the_title_screen_has_a_key_for_the_codex(tmp_path):
    async with player(tmp_path) as you:
        assert you.says("c codex")
        assert you.says("q quit")
