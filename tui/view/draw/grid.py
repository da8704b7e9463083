"""A panel with a table, such as votes or a law."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import zip_longest
from typing import Literal

from tui.view.draw.body import Body, RenderContext, Row, TextTable
from tui.view.draw.cells import cell_len
from tui.view.draw.glyphs import UNICODE, Glyphs, spell
from tui.view.draw.lines import (
    Drawing,
    InkLine,
    Line,
    Place,
    Span,
    Spot,
    all_prose,
    crop,
    fit,
    pad,
    stack,
    tint,
    tone_of,
    width_of_sentences,
    wrap,
    wrap_tinted,
)

_SUFFIX_MARKS = ("fixed", "changed", "wrong", "right")
"""The marks that are drawn after the text of a cell."""

MAX_PADDING = 2


@dataclass(frozen=True, slots=True)
class GridCell:
    """A cell of a table. `place`, `options`, `why`, `turns`, `value` and `keys` are those of `Row`.

    If `value` is "", it is the option that starts with the text. If `name` is "", the cell is named after its
    row and its column.

    `mark` is "own" for the general's own order, in brackets; "fixed" if other values are no longer possible;
    "changed" if the player changed it; "wrong" or "right" after a check; "blank" if it has to be filled in;
    "self" on the diagonal, where sender and receiver are the same; or "lie" if a traitor said it.
    """

    text: str
    place: int | None = None
    options: tuple[str, ...] = ()
    mark: Literal["", "own", "fixed", "changed", "wrong", "right", "blank", "self", "lie"] = ""
    why: str = ""
    turns: str = ""
    value: str = ""
    keys: tuple[tuple[str, str], ...] = ()
    name: str = ""


@dataclass(frozen=True, slots=True)
class GridRow:
    """A row of a table: its name, its cells, and a note after them ("4:3 ATTACK", "you")."""

    label: str
    cells: tuple[GridCell, ...]
    note: str = ""
    rule_above: bool = False


@dataclass(frozen=True, slots=True)
class Grid(Body):
    corner: str
    columns: tuple[str, ...]
    rows: tuple[GridRow, ...]
    above: tuple[Line, ...] = ()
    below: tuple[Line, ...] = ()

    def draw(self, room: RenderContext) -> Drawing:
        return layout(self, room.width, room.height, room.cursor, room.glyphs, lit=room.lit)

    def text(self) -> Sequence[str | TextTable]:
        rows = [[row.label, *map(_cell_text, row.cells), row.note] for row in self.rows]
        table = TextTable(rows, (self.corner, *self.columns))
        return [*(line.text for line in self.above), table, *(line.text for line in self.below)]

    def choices(self) -> Mapping[Place, Row]:
        return {
            (at, index): _choice(cell, cell.name or f"{row.label} {self._head(index)}".strip())
            for at, row in enumerate(self.rows)
            for index, cell in enumerate(row.cells)
            if selectable(cell)
        }

    def _head(self, column: int) -> str:
        return self.columns[column] if column < len(self.columns) else ""

    def natural_width(self, glyphs: Glyphs) -> int:
        """The width of the table, since it cannot be wrapped like the lines around it."""
        return max(width_of_sentences(self.above, self.below), unwrapped_width(self, glyphs))


def _choice(cell: GridCell, name: str) -> Row:
    """The `Row` of a cell. Its state is "open" if the cell is blank or wrong: the cursor starts there."""
    # Third-party cells may have no value and show only a prefix of the label.
    short = cell.text.lower()
    value = cell.value or next(
        (label for label in cell.options if short and label.lower().startswith(short)), cell.text
    )
    return Row(
        (name,),
        cell.place,
        value,
        options=cell.options,
        state="open" if cell.mark in ("blank", "wrong") else "settled",
        why=cell.why,
        keys=cell.keys,
        turns=cell.turns,
    )


def _cell_text(cell: GridCell) -> str:
    """Render a cell as plain text, with words instead of symbols."""
    match cell.mark:
        case "own":
            return f"({cell.text})"
        case "blank":
            return cell.text or "_"
        case "lie" | "wrong" | "fixed" | "changed":
            return f"{cell.text} {cell.mark}"
        case _:
            return cell.text


def selectable(cell: GridCell) -> bool:
    return cell.place is not None or bool(cell.why)


def unwrapped_width(body: Grid, glyphs: Glyphs) -> int:
    body = _transliterated(body, glyphs)
    labels = max([cell_len(body.corner), *(cell_len(row.label) for row in body.rows)], default=0)
    notes = max((cell_len(row.note) + 2 for row in body.rows if row.note), default=0)
    return labels + 1 + sum(_sizes(body)) + notes


def layout(
    body: Grid, width: int, height: int, cursor: Place | None, glyphs: Glyphs, *, lit: bool = True
) -> Drawing:
    """Draw the table. If it is too wide, the remaining columns continue below."""
    body = _transliterated(body, glyphs)
    sizes = _sizes(body)
    labels = max([cell_len(body.corner), *(cell_len(row.label) for row in body.rows)], default=0)
    labels = min(labels, max(2, width // 3, width - sum(sizes)))
    if labels and labels + sum(sizes) + 3 + max((cell_len(row.note) for row in body.rows), default=0) <= width:
        labels += 1
    notes = tuple(row.note for row in body.rows)
    if sum(sizes) + labels > width and len(sizes) > 1:
        table, spots = _folded(body, sizes, labels, width, cursor, glyphs, lit)
    else:
        wanted = max((cell_len(note) + 3 for note in notes), default=0)
        spare = width - labels - sum(sizes) - wanted
        padding = max(0, min(MAX_PADDING, spare // max(1, len(sizes))))
        sizes = [size + padding for size in sizes]
        table, spots = _table(body, range(len(sizes)), sizes, labels, notes, width, cursor, glyphs, lit)
    blocks = [all_prose(body.above, width, glyphs), table, all_prose(body.below, width, glyphs)]
    lines, starts = stack(blocks, height)
    lines = [crop(line, width, glyphs) for line in lines]
    return Drawing(lines, tuple(replace(spot, y=spot.y + starts[1]) for spot in spots))


def _transliterated(body: Grid, glyphs: Glyphs) -> Grid:
    if glyphs is UNICODE:
        return body
    return replace(
        body,
        corner=spell(body.corner, glyphs),
        columns=tuple(spell(name, glyphs) for name in body.columns),
        rows=tuple(
            replace(
                row,
                label=spell(row.label, glyphs),
                note=spell(row.note, glyphs),
                cells=tuple(replace(cell, text=spell(cell.text, glyphs)) for cell in row.cells),
            )
            for row in body.rows
        ),
    )


def _sizes(body: Grid) -> list[int]:
    """The minimum width of each column, with a mark on both sides of the text."""
    count = max([len(body.columns), *(len(row.cells) for row in body.rows)], default=0)
    sizes = []
    for index in range(count):
        text = max((cell_len(row.cells[index].text) for row in body.rows if index < len(row.cells)), default=0)
        head = cell_len(body._head(index))
        sizes.append(1 + max(head, max(1, text) + 1))
    return sizes


def _folded(
    body: Grid, sizes: list[int], labels: int, width: int, cursor: Place | None, glyphs: Glyphs, lit: bool
) -> tuple[list[InkLine], list[Spot]]:
    lines: list[InkLine] = []
    spots: list[Spot] = []
    first = 0
    while first < len(sizes):
        last = first + 1
        while last < len(sizes) and labels + sum(sizes[first : last + 1]) <= width:
            last += 1
        notes = tuple(row.note for row in body.rows) if last == len(sizes) else ("",) * len(body.rows)
        part, found = _table(body, range(first, last), sizes, labels, notes, width, cursor, glyphs, lit)
        spots += [replace(spot, y=spot.y + len(lines)) for spot in found]
        lines += part
        first = last
    return lines, spots


def _table(
    body: Grid,
    columns: range,
    sizes: list[int],
    labels: int,
    notes: tuple[str, ...],
    width: int,
    cursor: Place | None,
    glyphs: Glyphs,
    lit: bool,
) -> tuple[list[InkLine], list[Spot]]:
    lines: list[InkLine] = []
    spots: list[Spot] = []
    span = labels + sum(sizes[index] for index in columns)
    if body.corner or any(body.columns):
        head: list[Span] = [(pad(body.corner, labels, glyphs), "muted")]
        for index in columns:
            head.append((" " + pad(body._head(index), sizes[index] - 1, glyphs), "muted"))
        lines.append(tuple(head))
    for at, row in enumerate(body.rows):
        if row.rule_above:
            lines.append(((" " * labels + " " + glyphs.rule * max(1, span - labels - 1), "line"),))
        tone = "plain bold" if any(cell.place is not None for cell in row.cells) else "plain"
        line: list[Span] = [(pad(row.label, labels, glyphs), tone)]
        x, closes = labels, 0
        for index in columns:
            cell = row.cells[index] if index < len(row.cells) else None
            # A read-only cell shows the cursor only while the panel has the focus.
            here = (
                cursor == (at, index)
                and cell is not None
                and (cell.place is not None or (lit and bool(cell.why)))
            )
            if here and cell is not None and cell.mark in _SUFFIX_MARKS:
                closes = len(line) + 3
            line += _cell(cell, sizes[index], here, lit, glyphs)
            if cell is not None and selectable(cell):
                spots.append(Spot((at, index), len(lines), x, sizes[index]))
            x += sizes[index]
        if closes:
            line = _close_bracket(line, closes, lit)
        note = notes[at]
        room = width - span - 2
        if note and cell_len(note) <= room:
            line += [("  ", "plain"), *tint(note, "muted")]
            note = ""
        lines.append(tuple(line))
        if note:
            indent = " " * (labels + 1), "plain"
            lines += [(indent, *part) for part in wrap_tinted(note, width - labels - 1, "muted")]
    return lines, spots


def _close_bracket(line: list[Span], at: int, lit: bool) -> list[Span]:
    """Add the closing bracket after a marked cell, if the next cell leaves space."""
    bracket = ("]", "gold bold chosen" if lit else "muted")
    if at >= len(line):
        return [*line, bracket]
    text, style = line[at]
    if text.startswith(" "):
        return [*line[:at], bracket, *([(text[1:], style)] if text[1:] else []), *line[at + 1 :]]
    # The next cell starts with a bracket of its own, so this one goes before the mark.
    return [*line[: at - 1], bracket, *line[at:]]


def _cell(cell: GridCell | None, size: int, here: bool, lit: bool, glyphs: Glyphs) -> list[Span]:
    """The spans of a cell: a bracket or a space, the text, a mark, and spaces up to its size."""
    if cell is None:
        return [(" " * size, "plain")]
    text = cell.text
    tone = tone_of(text, "plain")
    left, right, side = " ", " ", "muted"
    match cell.mark:
        case "own":
            left, right = "(", ")"
        case "blank":
            text, tone = text or "_", tone if text else "gold"
        case "fixed" | "changed":
            right, side = "!", "gold"
        case "wrong":
            right, side = glyphs.cross, "lie bold"
        case "right":
            right, side = glyphs.check, "loyal bold"
        case "lie":
            tone = f"{tone_of(text, 'lie')} under"
        case "self":
            text, tone = text or glyphs.dot, "muted"
    if cell.place is not None and cell.mark not in ("own", "self"):
        tone += " bold"
    text = fit(text or " ", size - 2, glyphs)
    spans: list[Span] = [(left, side), (text, tone), (right, side)]
    if here:
        marked = cell.mark in _SUFFIX_MARKS
        modifier = " chosen" if lit else ""
        edge = ("gold bold" if lit else "muted") + modifier
        last = (right, side + modifier) if marked else ("]", edge)
        spans = [("[", edge), (text, tone + modifier), last]
    rest = size - cell_len(text) - 2
    if rest > 0:
        spans.append((" " * rest, "plain"))
    return spans


# A table of process states that stays readable in a narrow panel.


@dataclass(frozen=True, slots=True)
class StateTable(Grid):
    """`used` has the columns that apply to each row. If space is short, each role gets its own table.

    Plain text has the `sentences` instead, one for each row.
    """

    used: tuple[tuple[int, ...], ...] = ()
    sentences: tuple[str, ...] = ()

    def text(self) -> Sequence[str | TextTable]:
        return self.sentences or Grid.text(self)

    def draw(self, room: RenderContext) -> Drawing:
        if unwrapped_width(self, room.glyphs) <= room.width:
            return Grid.draw(self, room)
        tables: dict[tuple[int, ...], list[list[str]]] = {}
        for row, columns in zip(self.rows, self.used, strict=True):
            if columns:
                table = tables.setdefault(columns, [["", *(self.columns[c] for c in columns)]])
                cells = (row.cells[c].text for c in columns)
                table.append([f"{row.label} {row.note}".strip(), *cells])
        lines = [line for table in tables.values() for line in _compact(table, room)]
        return Drawing(lines + all_prose(self.below, room.width, room.glyphs))


def _compact(table: Sequence[Sequence[str]], context: RenderContext) -> Iterator[InkLine]:
    """A table with wrapped headings. The columns that do not fit continue in another table below."""
    names, *columns = ([spell(cell, context.glyphs) for cell in column] for column in zip(*table, strict=True))
    first = min(_width(names), context.width // 2)
    while columns:
        shown, widths = [names], [first]
        while columns and (not shown[1:] or sum(widths) + len(widths) + _width(columns[0]) <= context.width):
            widths.append(min(_width(columns[0]), context.width - first - 1))
            shown.append(columns.pop(0))
        gap = " " * min(2, (context.width - sum(widths)) // (len(widths) - 1))
        for at, row in enumerate(zip(*shown, strict=True)):
            for parts in zip_longest(*map(wrap, row, widths, strict=False), fillvalue=""):
                cells = (pad(part, width, context.glyphs) for part, width in zip(parts, widths, strict=True))
                yield tint(gap.join(cells), "plain" if at else "muted")


def _width(column: Sequence[str]) -> int:
    return max(map(cell_len, (*column[0].split(), *column[1:])))
