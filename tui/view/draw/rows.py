"""A panel with a list of rows, such as an outbox or a list of alternatives."""

from bisect import bisect_right
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cache, cached_property
from typing import overload

from engine.util.cached import cache_by_identity
from tui.view.draw.body import Body, RenderContext, Row, TextTable
from tui.view.draw.cells import cell_len
from tui.view.draw.glyphs import Glyphs, spell
from tui.view.draw.lines import (
    Drawing,
    InkLine,
    Line,
    Place,
    Span,
    Spot,
    all_prose,
    crop,
    fill,
    fit,
    restyle,
    stack,
    tone_of,
    width_of_sentences,
    wrap,
    wrap_tinted,
)

MAX_EAGER_ROWS = 300
"""The maximum number of rows to draw at once. Longer lists are drawn on demand."""


@dataclass(frozen=True, slots=True)
class Rows(Body):
    columns: tuple[str, ...]
    rows: tuple[Row, ...]
    above: tuple[Line, ...] = ()
    below: tuple[Line, ...] = ()
    meter: tuple[int, int] | None = None
    """The values of a progress bar under the list, as (done, total)."""

    def draw(self, room: RenderContext) -> Drawing:
        return layout(self, room.width, room.height, room.cursor, room.glyphs, lit=room.lit)

    def text(self) -> Sequence[str | TextTable]:
        rows = []
        for row in self.rows:
            cells = list(row.cells)
            if row.lie:
                cells.append("a lie")
            if row.chosen:
                cells.append("(chosen)")
            rows.append(cells)
        lines: list[str | TextTable] = [line.text for line in self.above]
        lines += [TextTable(rows, self.columns), *(line.text for line in self.below)]
        return [*lines, f"{self.meter[0]} of {self.meter[1]}"] if self.meter else lines

    def choices(self) -> Mapping[Place, Row]:
        return {(index, 0): row for index, row in enumerate(self.rows) if selectable(row)}

    def natural_width(self, glyphs: Glyphs) -> int:
        """The width of the list, since it cannot be wrapped like the lines around it."""
        return max(width_of_sentences(self.above, self.below), unwrapped_width(self, glyphs))


def unwrapped_width(body: Rows, glyphs: Glyphs) -> int:
    """The width at which no cell has to wrap."""
    facts = list_metrics(body, glyphs)
    widths = facts.widths
    # Always reserve space for the lie marker, so that a lie doesn't shift the neighbouring panel.
    lie = 2 if facts.spins or facts.lies else 0
    return facts.gutter + max(
        facts.heads, sum(widths) + max(0, len(widths) - 1) + lie + (facts.answers + 2 if facts.answers else 0)
    )


def layout(
    body: Rows, width: int, height: int, cursor: Place | None, glyphs: Glyphs, *, lit: bool = True
) -> Drawing:
    """Draw the list. The cursor's row is highlighted only if the panel has the focus (`lit`)."""
    facts = list_metrics(body, glyphs)
    spins, gutter = facts.spins, facts.gutter
    lie, widths, gap = measure(facts, width - gutter, glyphs)
    used = sum(widths) + gap * max(0, len(widths) - 1)
    beside = facts.answers <= width - gutter - used - 2

    def draw(index: int) -> DrawnRow:
        row = body.rows[index]
        here = cursor is not None and cursor[0] == index and selectable(row)
        drawn, parts = _row(row, width, gutter, widths, gap, spins, here and lit, beside, glyphs)
        if row.lie:
            drawn[0] = (*drawn[0], (lie, "lie"))
        if here:
            marker: Span = (glyphs.cursor + " " * (gutter - 1), "gold bold" if lit else "muted")
            drawn[0] = (marker, *drawn[0][1:])
            if lit:
                drawn = [restyle(fill(line, width), "chosen") for line in drawn]
        spots: list[Spot] = []
        if selectable(row):
            spots = [Spot((index, 0), offset, 0, width) for offset in range(len(drawn))]
            spots += [replace(part, at=(index, 0)) for part in parts]
        return [crop(line, width, glyphs) for line in drawn], spots

    head: list[InkLine] = []
    if any(body.columns):
        cells: list[Span] = [(" " * gutter, "plain")]
        for index, name in enumerate(body.columns[: len(widths)]):
            inset = " " if index in spins else ""
            text = fit(inset + spell(name, glyphs), widths[index], glyphs)
            cells.append((text + " " * (widths[index] - cell_len(text) + gap), "muted"))
        head.append(crop(_trim(tuple(cells)), width, glyphs))
    above = [crop(line, width, glyphs) for line in all_prose(body.above, width, glyphs)]
    below = [crop(line, width, glyphs) for line in all_prose(body.below, width, glyphs)]
    meter = [crop(_meter(body.meter, width, glyphs), width, glyphs)] if body.meter else []
    if len(body.rows) > MAX_EAGER_ROWS and not facts.answers:
        starts = first_lines(body, facts, width - gutter, widths, glyphs)
        # There is never room for an empty line between the parts of a long list.
        table = LongTable(len(above) + len(head), starts, draw)
        return LongDrawing([*above, *head], table, [*below, *meter], width)
    lines: list[InkLine] = head
    marks: list[tuple[int, Spot]] = []
    for index in range(len(body.rows)):
        drawn, spots = draw(index)
        marks += [(len(lines), spot) for spot in spots]
        lines += drawn
    stacked, parts_at = stack([above, lines, below, meter], height)
    spots_at = tuple(
        Spot(spot.at, parts_at[1] + start + spot.y, spot.x, spot.width, spot.sets) for start, spot in marks
    )
    return Drawing(stacked, spots_at, width)


def _row(
    row: Row,
    width: int,
    gutter: int,
    widths: list[int],
    gap: int,
    spins: frozenset[int],
    here: bool,
    beside: bool,
    glyphs: Glyphs,
) -> tuple[list[InkLine], list[Spot]]:
    """The lines of a row, wrapped by column, and its clickable options, whose `at` the caller fills in."""
    tone = "muted" if row.state == "waiting" else "plain"
    if is_heading(row):
        parts_ = wrap_tinted(cell(row, 0, glyphs), width - gutter, tone)
        return [((" " * gutter, "plain"), *part) for part in parts_] or [()], []
    columns: list[list[InkLine]] = []
    for index, size in enumerate(widths):
        text = cell(row, index, glyphs)
        if index in spins:
            columns.append([_value(row, index, text, size, here, glyphs)])
        elif index == row.shows or (row.sets and index == 0):
            bold = " bold" if row.chosen or index == row.shows else ""
            columns.append(wrap_tinted(text, size, tone_of(text, tone) + bold) or [()])
        else:
            columns.append(wrap_tinted(text, size, tone_of(text, tone)) or [()])
    lines: list[InkLine] = []
    for at in range(max((len(column) for column in columns), default=1)):
        spans: list[Span] = [(" " * gutter, "plain")]
        for index, column in enumerate(columns):
            spans += fill(column[at] if at < len(column) else (), widths[index] + gap)
        lines.append(_trim(tuple(spans)))
    parts: list[Spot] = []
    if has_inline_options(row):
        used = sum(widths) + gap * max(0, len(widths) - 1)
        lines, parts = _answers(row, lines, width, gutter, used, beside, glyphs)
    return lines, parts


def _value(row: Row, index: int, text: str, size: int, here: bool, glyphs: Glyphs) -> InkLine:
    """Draw an editable value, with arrows if the cursor is on it."""
    open_here = index == row.shows and row.state == "open" and len(row.options) > 1
    left, right = (glyphs.spin_left, glyphs.spin_right) if open_here and here else (" ", " ")
    text = fit(text, size - 2, glyphs)
    tone = tone_of(text, "muted" if row.state == "waiting" or text == "silence" else "plain")
    return (
        (left, "gold bold"),
        (text, f"{tone} bold" if index == row.shows else tone),
        (right, "gold bold"),
    )


def _answers(
    row: Row, lines: list[InkLine], width: int, gutter: int, used: int, beside: bool, glyphs: Glyphs
) -> tuple[list[InkLine], list[Spot]]:
    """Add all options of a row, beside its cells or under them. The current one is in brackets."""
    words = [spell(option, glyphs) for option in row.options]
    needed = answers_width(row, glyphs)
    if not beside and needed > width - gutter - 2:
        at = row.options.index(row.value) if row.value in row.options else -1
        text = f"{glyphs.spin_left}{spell(row.value, glyphs) or glyphs.dash}{glyphs.spin_right}"
        count = f"  {at + 1} of {len(words)}" if at >= 0 else f"  of {len(words)}"
        one: InkLine = ((" " * (gutter + 2), "plain"), (text, tone_of(row.value) + " bold"), (count, "muted"))
        return [*lines, one], []
    if beside:
        start = gutter + used + 2
        spans = list(fill(lines[0], start))
        y = 0
    else:
        start = gutter + 2
        spans = [(" " * start, "plain")]
        y = len(lines)
    parts: list[Spot] = []
    x = start
    for option, word in zip(row.options, words, strict=True):
        selected = option == row.value
        left, right = ("[", "]") if selected else (" ", " ")
        spans += [
            (left, "gold"),
            (word, tone_of(word, "plain" if selected else "muted") + (" bold" if selected else "")),
            (right, "gold"),
            (" ", "plain"),
        ]
        parts.append(Spot((0, 0), y, x, cell_len(word) + 2, option))
        x += cell_len(word) + 3
    drawn = _trim(tuple(spans))
    return ([drawn, *lines[1:]] if beside else [*lines, drawn]), parts


def _trim(line: InkLine) -> InkLine:
    spans = list(line)
    while spans and not spans[-1][0].strip() and len(spans) > 1:
        spans.pop()
    if spans:
        text, style = spans[-1]
        spans[-1] = (text.rstrip() if text.strip() else text, style)
    return tuple(spans)


def _meter(meter: tuple[int, int], width: int, glyphs: Glyphs) -> InkLine:
    done, total = meter
    words = f" {done} of {total}"
    room = max(4, width - cell_len(words) - 2)
    filled = max(0, min(room, round(room * done / total) if total else 0))
    return (
        ("[", "line"),
        (glyphs.full * filled, "gold"),
        (glyphs.empty * (room - filled), "line"),
        ("]", "line"),
        (words, "plain"),
    )


# A drawing of thousands of rows, which are drawn on demand.

DrawnRow = tuple[list[InkLine], list[Spot]]
"""A row's lines and spots. A spot's `y` is relative to the row."""


@dataclass(frozen=True)
class LongTable:
    """The rows of a drawing.

    `first` is the line on which they begin. `starts` holds each row's offset from it, then the total height.
    """

    first: int
    starts: Sequence[int]
    draw: Callable[[int], DrawnRow]

    def row_on(self, line: int) -> int:
        return bisect_right(self.starts, line - self.first) - 1

    def spots(self, row: int) -> list[Spot]:
        """The spots of a row, positioned in the whole drawing."""
        start = self.first + self.starts[row]
        return [Spot(spot.at, start + spot.y, spot.x, spot.width, spot.sets) for spot in self.draw(row)[1]]


class _Lines(Sequence[InkLine]):
    def __init__(self, above: Sequence[InkLine], table: LongTable, below: Sequence[InkLine]) -> None:
        self._above, self._table, self._below = above, table, below
        self._end = table.first + table.starts[-1]

    def __len__(self) -> int:
        return self._end + len(self._below)

    @overload
    def __getitem__(self, at: int) -> InkLine: ...
    @overload
    def __getitem__(self, at: slice) -> list[InkLine]: ...

    def __getitem__(self, at: int | slice) -> InkLine | list[InkLine]:
        if isinstance(at, slice):
            return [self[each] for each in range(*at.indices(len(self)))]
        line = at if at >= 0 else at + len(self)
        if line < self._table.first:
            return self._above[line]
        if line >= self._end:
            return self._below[line - self._end]
        row = self._table.row_on(line)
        return self._table.draw(row)[0][line - self._table.first - self._table.starts[row]]


class _Spots(Sequence[Spot]):
    def __init__(self, table: LongTable) -> None:
        self._table = table

    @cached_property
    def _all(self) -> list[Spot]:
        return list(iter(self))

    def __iter__(self) -> Iterator[Spot]:
        return (spot for row in range(len(self._table.starts) - 1) for spot in self._table.spots(row))

    def __len__(self) -> int:
        return len(self._all)

    @overload
    def __getitem__(self, at: int) -> Spot: ...
    @overload
    def __getitem__(self, at: slice) -> list[Spot]: ...

    def __getitem__(self, at: int | slice) -> Spot | list[Spot]:
        return self._all[at]


class LongDrawing(Drawing):
    """A drawing whose rows are drawn on demand, between the lines `above` and `below`."""

    __slots__ = ("_table",)

    _table: LongTable

    def __init__(
        self, above: Sequence[InkLine], table: LongTable, below: Sequence[InkLine], width: int
    ) -> None:
        super().__init__(_Lines(above, table, below), _Spots(table), width)
        object.__setattr__(self, "_table", table)

    def spots_of(self, place: Place | None) -> list[Spot]:
        table = self._table
        return table.spots(place[0]) if place is not None and place[0] < len(table.starts) - 1 else []

    def spots_on(self, y: int) -> list[Spot]:
        table = self._table
        if not table.first <= y < table.first + table.starts[-1]:
            return []
        return [spot for spot in table.spots(table.row_on(y)) if spot.y == y]

    @property
    def first_spot(self) -> int:
        return next(iter(self.spots)).y


# Computes the column widths and row offsets of a list.

GUTTER = 2

MIN_WIDTH = 6
"""The minimum width of a column. Longer cells are wrapped."""


@dataclass(frozen=True, slots=True)
class ListMetrics:
    """The measurements that determine a list's column widths.

    Attributes:
        spins: the columns with editable values.
        gutter: the width reserved for the cursor.
        lies: whether any row is a lie.
        answers: the width of the longest inline list of options.
        heads: the width of the widest heading.
        widths, words: for each column, its unwrapped width and that of its longest word.
    """

    spins: frozenset[int]
    gutter: int
    lies: bool
    answers: int
    heads: int
    widths: tuple[int, ...]
    words: tuple[int, ...]


def list_metrics(body: "Rows", glyphs: Glyphs) -> ListMetrics:
    """Measure a list. Cached, because each key press needs the result many times."""
    known = _facts_cache(body)
    if glyphs.name not in known:
        known[glyphs.name] = _compute_facts(body, glyphs)
    return known[glyphs.name]


@cache_by_identity(objects=12)
def _facts_cache(body: "Rows") -> dict[str, ListMetrics]:
    return {}


def _compute_facts(body: "Rows", glyphs: Glyphs) -> ListMetrics:
    spins = _editable_columns(body)
    count = max([len(body.columns), *(max(len(row.cells), row.shows + 1) for row in body.rows)], default=0)
    headings = [row for row in body.rows if is_heading(row)]
    rows = [row for row in body.rows if not is_heading(row)] if headings else body.rows
    widths, words = [], []
    for index in range(count):
        # Thousands of rows have far fewer distinct cells.
        distinct = {
            (row.cells[index : index + 1], row.value if index == row.shows else "", row.sets, row.chosen): row
            for row in rows
        }
        texts = {cell(row, index, glyphs) for row in distinct.values()}
        names = [spell(name, glyphs) for name in body.columns[index : index + 1]]
        wide = [*texts, *names, *(cell(row, 0, glyphs) for row in headings if count == 1)]
        size = max(map(cell_len, wide), default=0)
        widths.append(size + 2 if index in spins else size)
        single = {word for text in texts for word in text.split()}
        words.append(max(map(cell_len, [*single, *(name.replace(" ", "_") for name in names)]), default=0))
    return ListMetrics(
        spins=spins,
        gutter=GUTTER if any(selectable(row) for row in body.rows) else 0,
        lies=any(row.lie for row in body.rows),
        answers=max((answers_width(row, glyphs) for row in body.rows if has_inline_options(row)), default=0),
        heads=max((cell_len(cell(row, 0, glyphs)) for row in headings), default=0),
        widths=tuple(widths),
        words=tuple(words),
    )


def measure(facts: ListMetrics, room: int, glyphs: Glyphs) -> tuple[str, list[int], int]:
    """Return the longest lie marker that fits, the column widths and the column gap."""
    if not facts.lies:
        return "", *_widths(facts, room)
    for lie in ("  (a lie)", " (lie)", " lie"):
        widths, gap = _widths(facts, room - cell_len(lie))
        if widths == list(facts.widths):
            break
    return lie, widths, gap


def _widths(facts: ListMetrics, room: int) -> tuple[list[int], int]:
    """Return the column widths and the gap, shrunk to fit `room` if possible."""
    widths = list(facts.widths)
    inner = max(0, len(widths) - 1)
    gap = next((gap for gap in (3, 2, 1) if sum(widths) + gap * inner <= room), 1)
    for minimums in (facts.words, [min(MIN_WIDTH, size) for size in widths]):
        while sum(widths) + gap * inner > room:
            shrinkable = [
                at for at in range(len(widths)) if at not in facts.spins and widths[at] > minimums[at]
            ]
            if not shrinkable:
                break
            widths[max(shrinkable, key=lambda index: widths[index])] -= 1
    return widths, gap


def first_lines(
    body: "Rows", facts: ListMetrics, room: int, widths: Sequence[int], glyphs: Glyphs
) -> Sequence[int]:
    """Return the first line of each row, followed by the total height, without drawing the rows."""
    if facts.heads <= room and all(
        index in facts.spins or size >= facts.widths[index] for index, size in enumerate(widths)
    ):
        return range(len(body.rows) + 1)
    known = _starts_cache(body)
    key = (room, *widths)
    if key not in known:
        starts = [0]
        height = cache(lambda text, size: len(wrap(text, size)))
        # Editable values are truncated rather than wrapped.
        tall = [at for at, size in enumerate(widths) if at not in facts.spins and size < facts.widths[at]]
        for row in body.rows:
            if is_heading(row):
                lines = len(wrap(cell(row, 0, glyphs), room))
            else:
                lines = max((height(cell(row, at, glyphs), widths[at]) for at in tall), default=1)
            starts.append(starts[-1] + max(1, lines))
        known[key] = starts
    return known[key]


@cache_by_identity(objects=4)
def _starts_cache(body: "Rows") -> dict[tuple[int, ...], Sequence[int]]:
    return {}


def _editable_columns(body: "Rows") -> frozenset[int]:
    return frozenset(
        row.shows
        for row in body.rows
        if row.state == "open" and row.shows >= 0 and len(row.options) > 1 and not row.sets
    )


def cell(row: Row, index: int, glyphs: Glyphs) -> str:
    text = row.cells[index] if index < len(row.cells) else ""
    if index == row.shows and not text:
        text = row.value
    if index == 0 and row.sets:
        text = f"({glyphs.bullet if row.chosen else ' '}) {text}"
    return spell(text, glyphs)


def is_heading(row: Row) -> bool:
    """Whether a row is a heading for the rows below it, which may be wider than the first column."""
    return len(row.cells) == 1 and row.shows < 0 and not selectable(row)


def selectable(row: Row) -> bool:
    return row.place is not None or bool(row.why)


def has_inline_options(row: Row) -> bool:
    """Whether a row lists its options inline, because it has no value column."""
    return bool(row.options) and row.shows < 0 and not row.sets and row.place is not None


def answers_width(row: Row, glyphs: Glyphs) -> int:
    return sum(cell_len(spell(option, glyphs)) + 3 for option in row.options) - 1
