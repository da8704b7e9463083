"""Draws the diff between a level's starter protocol and the player's fix."""

from collections.abc import Iterator
from difflib import SequenceMatcher

from levels.typed.rulings import without_comments
from tui.view.draw.glyphs import Glyphs
from tui.view.draw.lines import InkLine, crop


def changes(starter: str, fix: str, width: int, height: int, glyphs: Glyphs) -> list[InkLine]:
    """Draw the diff from `starter` to `fix`, without comments.

    If it does not fit, it loses its context first, and then its end.
    """
    old, new = ([line for line in without_comments(each).split("\n") if line] for each in (starter, fix))
    blocks = _blocks(old, new)
    diffs = [[e for each in blocks for e in _excerpt(each, context, glyphs.more)] for context in (2, 1, 0)]
    lines = next((each for each in diffs if len(each) < height), diffs[-1])
    if len(lines) >= height:
        lines[max(0, height - 2) :] = ["@"]
    styles = {"+": "loyal bold", "-": "lie"}
    spans = (
        (f"  {glyphs.more}" if e[0] == "@" else f"{e[0]} {e[1:]}", styles.get(e[0], "muted")) for e in lines
    )
    return [(("Your fix", "gold bold"),), *(crop((each,), width, glyphs) for each in spans)]


def _blocks(old: list[str], new: list[str]) -> list[list[str]]:
    """The lines of a whole diff, split at each heading of a handler."""
    blocks = [list[str]()]
    for tag, old_start, old_end, start, end in SequenceMatcher(None, old, new).get_opcodes():
        removed = (f"-{each}" for each in old[old_start:old_end] if tag != "equal")
        for line in (*removed, *(f"{' ' if tag == 'equal' else '+'}{each}" for each in new[start:end])):
            if line[1] != " ":
                blocks.append([])
            blocks[-1].append(line)
    return blocks


def _excerpt(block: list[str], context: int, gap: str) -> Iterator[str]:
    """A block's heading and its changes, if it has any. `gap` ends a line after which others are left out."""
    changed = [at for at, line in enumerate(block) if line[0] != " "]
    shown = [at for at in range(len(block)) if any(not at or abs(at - each) <= context for each in changed)]
    for at in shown:
        yield block[at] if at + 1 in shown or at == shown[-1] else f"{block[at]}  {gap}"
