"""The cursor positions of lines of orders, and what a listing marks in them."""

from dataclasses import dataclass
from typing import Final, NamedTuple

from engine.language.setup import HandlerId, Handlers
from levels.format.orders.night import MAX_LINES, Night
from tui.view.draw.lines import Place

WRITING: Final = 0
"""The column of a cursor that is in the orders."""


def place_of(night: Night, block: HandlerId, line: int) -> Place:
    """The cursor position of a line."""
    return list(night.headings).index(block) * (MAX_LINES + 1) + line, WRITING


def line_at(night: Night, place: Place) -> tuple[HandlerId, int]:
    block, line = divmod(place[0], MAX_LINES + 1)
    return list(night.headings)[block], line


class BlockProgress(NamedTuple):
    """How many lines of a block have run. The last may have `stopped` it, and is highlighted if `lit`."""

    block: HandlerId
    lines: int
    stopped: bool = False
    lit: bool = False
    crashed: bool = False


@dataclass(frozen=True)
class Listing:
    """Blocks of orders (handlers), with what is marked in them.

    `blamed` is the decisive block, with its line if that is known.
    """

    night: Night
    orders: Handlers
    editable: bool = False
    progress: BlockProgress | None = None
    blamed: tuple[HandlerId, int | None] | None = None
