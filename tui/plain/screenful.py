"""Chooses what fits on one screen, from all that a move has printed."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, replace
from enum import IntEnum, auto
from itertools import accumulate, groupby
from typing import Final

REST: Final = "rest"
"""The command that prints the next screenful."""

_MIN_PART: Final = 3
"""The fewest lines that are worth showing of a block that does not fit."""

Height = Callable[[Iterable[str]], int]


class Rank(IntEnum):
    """The order in which texts get room on the screen."""

    PROMPT = auto()
    VERDICT = auto()
    REPLY = auto()
    CHOICES = auto()
    STORY = auto()
    MORE_CHOICES = auto()
    BOARD = auto()
    DETAILS = auto()


@dataclass(frozen=True)
class Block:
    """Lines that belong together. `name` says what they are, if they are left out."""

    rank: Rank
    lines: tuple[str, ...]
    name: str = ""


def screenful(blocks: Sequence[Block], rows: int, height: Height) -> tuple[list[str], list[Block]]:
    """The lines to print, in their original order, and the blocks that are left.

    If any are left, one of the `rows` stays free for a note. A line that is taller than the screen is printed
    whole when its turn comes, since it may be a code to copy.
    """
    every = [line for block in blocks for line in block.lines]
    if height(every) <= rows:
        return every, []
    room, shown = rows - 1, [0] * len(blocks)
    for _, same in groupby(sorted(enumerate(blocks), key=lambda e: e[1].rank), lambda e: e[1].rank):
        may_cut = True
        for at, block in same:
            count = sum(total <= room for total in accumulate(height([line]) for line in block.lines))
            is_whole = count == len(block.lines)
            if is_whole or (count >= _MIN_PART and (may_cut or height(block.lines) > rows - _MIN_PART)):
                shown[at], room = count, room - height(block.lines[:count])
            if not is_whole:
                break
            may_cut &= not any(block.lines)
    texts = [at for at, block in enumerate(blocks) if block.rank > Rank.PROMPT and any(block.lines)]
    if texts and not any(shown[at] for at in texts):
        shown[min(texts, key=lambda at: blocks[at].rank)] = 1
    pairs = list(zip(blocks, shown, strict=True))
    left = [replace(block, lines=block.lines[count:]) for block, count in pairs]
    return [line for block, count in pairs for line in block.lines[:count]], [e for e in left if any(e.lines)]


def note(left: Sequence[Block], command: str, width: int) -> str:
    """One line that says what is left, and how to get it."""
    count = sum(len(block.lines) for block in left)
    text = f"{command} for {count:,} more line{'s' if count > 1 else ''}"
    names = list(dict.fromkeys(e.name for e in sorted(left, key=lambda block: block.rank) if e.name))
    for shown in range(len(names), 0, -1):
        if len(full := f"{text}: {'; '.join(names[:shown])}{'; …' if names[shown:] else '.'}") <= width:
            return full
    return f"{text}."
