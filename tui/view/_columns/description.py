"""What a board in columns shows. It is plain data, without game rules or knowledge of the engines.

A column is an index into `World.cast`. A colour has one meaning: ATTACK and RETREAT have their own, "lie" is
the enemy's doing, "gold" is the player's, and "network" marks orders and those who follow them.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Final, Literal, NamedTuple

from tui.view.panels.body import RenderContext
from tui.view.panels.drawing import Drawing
from tui.view.panels.lines import Place

SELECT_ONLY: Final = "select only"
"""As `Spot.sets`: a click moves the cursor there, and changes nothing."""
DIGITS: Final = "1234567890"
"""The keys of the options in a tray."""
FEW_OPTIONS: Final = 3
"""A thing with more options than this shows them in the tray."""
NOTHING: Final = "(nothing)"
"""The only line of an empty block of Orders."""
LOYAL: Final = "network"
"""The tone of a loyal character's clothes."""

EVIDENCE, HELPFUL, DETAIL, CAPTION = range(4)
"""The ranks of rows. Evidence is never left out, and a caption is not even counted when it is."""

Fate = Literal[
    "read", "waits", "lost", "held", "late", "copy", "forged", "overheard", "ignored", "unsent", "blank"
]
"""What becomes of a letter. A "blank" is the place for one that the player has yet to write."""


class Cell(NamedTuple):
    """A text in a column. With a cursor position `at`, the player can change it. Lines are a list.

    A row of cells that do not all fit shows their `brief` texts, where they have any.
    """

    text: str
    style: str = "plain"
    at: Place | None = None
    brief: str = ""


UNKNOWN: Final = Cell("?", "muted bold")


class Figure(NamedTuple):
    """The head of a column. `notes` say what he holds.

    Scenery gets no letters, and may be left out. A spy gets none either, but reads those that pass him.
    """

    name: str
    sprite: str
    tone: str = LOYAL
    notes: tuple[str, ...] = ()
    is_down: bool = False
    is_scenery: bool = False
    control: Cell | None = None
    is_spy: bool = False


class Letter(NamedTuple):
    """The part of a row that is under one receiver.

    Attributes:
        deed: what he does on reading it, if that matters to the goal.
        is_open: whether the player can change it. Otherwise `at` only selects it.
    """

    column: int
    text: str
    fate: Fate = "read"
    deed: str = ""
    at: Place | None = None
    is_open: bool = False


class Message(NamedTuple):
    """A row of Messages: letters of one `kind` from the column `sender`.

    Without a sender, its only letter is an event, such as a timeout. Without letters, `kind` is a caption,
    which is centred if it has no sender either.

    Attributes:
        remark: what is unusual about these letters, such as a seal.
        at: the cursor position that changes the whole row.
        sent, arrives: the moments between which it is in the queue, for the animation.
    """

    sender: int | None
    kind: str
    letters: tuple[Letter, ...] = ()
    remark: str = ""
    tone: str = "muted"
    rank: int = EVIDENCE
    at: Place | None = None
    sent: int = 0
    arrives: int = 1

    @property
    def stops(self) -> dict[int, Place]:
        """Column -> the cursor position there."""
        whole = {self.sender: self.at} if self.at and self.sender is not None else {}
        return whole | {each.column: each.at for each in self.letters if each.at}


class TableRow(NamedTuple):
    """Cells by column. The `label` stands at their left, or else above them.

    `items` are a list that belongs to no column, and is written across them.
    """

    cells: Mapping[int, Cell]
    label: str = ""
    items: tuple[Cell, ...] = ()


class Table(NamedTuple):
    """A band below Messages. A `result` stays hidden while the run is animated, with its `verdict`."""

    title: str
    rows: tuple[TableRow, ...]
    is_result: bool = True
    verdict: str = ""


class Roof(NamedTuple):
    """A tent above some columns."""

    columns: range
    title: str


@dataclass(frozen=True)
class World:
    """One run. Several stand side by side, each under its `caption`.

    Attributes:
        note: follows the title of Messages.
        more: the command that leads to the rows that are left out, if there is one.
        is_scrolling: whether to show the rows around the cursor, instead of those of the best rank.
        cast_before: gives the cast as it is before a row's letters arrive, for the animation.
    """

    cast: tuple[Figure, ...]
    messages: tuple[Message, ...]
    tables: tuple[Table, ...]
    caption: str = ""
    note: str = ""
    more: str = ""
    is_scrolling: bool = False
    roofs: tuple[Roof, ...] = ()
    cast_before: Callable[[Message], Sequence[Figure]] | None = field(default=None, compare=False)


class OrderLine(NamedTuple):
    """A line of Orders. `mark` is one character at its left, such as "!" for the line that is to blame."""

    text: str
    style: str = "plain"
    at: Place | None = None
    mark: str = " "


class OrderBlock(NamedTuple):
    """A heading with its lines. Where room is short, blocks are folded, those of the worst `rank` first."""

    heading: str
    lines: tuple[OrderLine, ...]
    style: str = LOYAL
    rank: int = HELPFUL


class Option(NamedTuple):
    """An option that lies face up. `key` chooses it; a number has none, since it is typed."""

    key: str
    text: str
    is_chosen: bool = False


class Tray(NamedTuple):
    """The options of the selected thing. `tools` are (command, label), and stand in the title."""

    title: str
    options: tuple[Option, ...]
    tools: tuple[tuple[str, str], ...] = ()
    note: str = ""


@dataclass(frozen=True)
class Columns:
    """Everything that one board shows.

    Attributes:
        side: where Orders and the tray go. "spare" is the right if there is room, or if the player asks.
        code: draws a typed protocol in place of `orders`.
        playhead: during the animation, how far it has got, from 0 to 1.
    """

    worlds: tuple[World, ...]
    orders: tuple[OrderBlock, ...] = ()
    tray: Tray | None = None
    side: Literal["right", "below", "spare"] = "right"
    code: Callable[[RenderContext], Drawing] | None = None
    playhead: float | None = None


def outcome_table(cells: Mapping[int, Cell]) -> Table:
    return Table("Outcome", (TableRow(cells),))


def digit_for(index: int) -> str:
    return DIGITS[index : index + 1]
