"""Decides whether the text on a blank page needs a copy before another text replaces it."""

from levels.typed.rulings import tidied


def is_stored_whole(text: str) -> bool:
    """Whether a saved game, which stores a text `tidied`, would lose nothing but trailing spaces."""
    return tidied(text).split("\n") == [line.rstrip() for line in text.split("\n")]


def drops_edits(original: str, edited: str, new: str) -> bool:
    """Whether a new text lacks a line that was written since the original."""
    written = {each.strip() for each in edited.split("\n")} - {each.strip() for each in original.split("\n")}
    return not written <= {"", *(each.strip() for each in new.split("\n"))}
