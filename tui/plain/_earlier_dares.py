"""Lets a script play a dare with the commands of version 0.5.0, which edit the steps of a run."""

from contextlib import suppress
from typing import Final

from levels.cards.puzzle import NoPuzzleError
from levels.format.level import Level
from levels.format.load import loads
from levels.format.page.page import page_of
from levels.io.toml_text import toml_text
from levels.page.puzzle import typed_puzzle_file

NOTICE: Final = "This script has the commands of version 0.5.0. Playing it on that version's board."
_OPENINGS: Final = ("attack", "dispatch", "enter", "go", "hand", "seal")
"""An attack had to begin with one of these commands, and none of them is a command now."""


class EarlierDare(Exception):
    """Ends a dare, so that the script can start again on the `puzzle`."""

    def __init__(self, puzzle: Level) -> None:
        self.puzzle = puzzle


def switch_if_earlier(level: Level, typed: str) -> None:
    """Raise `EarlierDare` if this is a friend's dare, and only version 0.5.0 had the command."""
    page = page_of(level)
    is_homework = bool(level.dealer)
    if page.target and not page.target.table.fix and not is_homework and typed.lower() in _OPENINGS:
        with suppress(NoPuzzleError):  # That version could not have made this dare.
            file = typed_puzzle_file(level, page.file.page.starter, "a friend", level.title)
            raise EarlierDare(loads(toml_text(file | {"text": level.data["text"]})))
