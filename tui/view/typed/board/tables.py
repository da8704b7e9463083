"""Fits variables into a table with a row for each process. What is too wide goes on in another band below."""

from bisect import bisect_left
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property, lru_cache
from itertools import pairwise, zip_longest
from typing import Final, NamedTuple

from tui.view.draw.cells import cell_len
from tui.view.draw.code_lines import wrapped_line
from tui.view.draw.glyphs import Glyphs
from tui.view.draw.lines import Drawing, InkLine, Span, Spot, crop, fill, width_of
from tui.view.typed.board.columns import REMOVED, Column, DrawnVariable
from tui.view.typed.board.frame import Frame, Process, StateCell, is_deed, target
from tui.view.typed.board.survey import Shape, is_collection

_FACE: Final = len("›(o_o) ")
_MIN_FOR_FACES: Final = 56
_MAX_ALIGNED_TITLE: Final = 8


class _Placed(NamedTuple):
    """A column in a band. Its cells are indented to line up under its key."""

    heading: InkLine
    column: Column
    indent: int
    width: int
    variable: str = ""


class _Band(NamedTuple):
    processes: list[Process]
    columns: list[_Placed]
    is_first: bool


def _placed(drawn: DrawnVariable, column: Column, has_title: bool, margin: int = 0) -> _Placed:
    """Give a column its heading, indent and width.

    The heading of a band's first column also covers the `margin`, into which a long title can reach.
    """
    key, indent = (f" {column.key[0]}".rstrip(), column.key[1]), 0
    heading: InkLine = (" ", "plain"), key
    title = drawn.variable.title + (f" (+{drawn.more})" if drawn.more and has_title else "")
    if column.key == REMOVED:
        heading = (" " * (margin + 1), "plain"), (f"{key[0]} {title}", key[1])
    elif has_title:
        if drawn.variable.counts and column.key[0][:1].isalpha():
            title += ":"
        is_narrow = key[0] and column.width < cell_len(title + key[0]) + 2 and drawn.shape is not Shape.VOTES
        overhangs = margin and cell_len(title) > _MAX_ALIGNED_TITLE
        indent = max(0, cell_len(title) + (-1 - margin if overhangs else 1)) if is_narrow else 1
        gap = margin + (indent + 1 - cell_len(title) if is_narrow else 2)
        style = "gold" if is_deed(drawn.variable.name) else "muted"
        heading = (" " * gap, style), (title, "plain under" if drawn.variable.is_on_disk else style), key
    return _Placed(
        heading, column, indent, max(width_of(heading) - margin, indent + column.width), drawn.variable.name
    )


@lru_cache(maxsize=64)
def _side_by_side(drawn: DrawnVariable) -> list[_Placed]:
    """A variable's columns in one band. Neighbours with the same key, such as `REMOVED`, share a heading."""
    placed = [_placed(drawn, drawn.columns[0], has_title=True)]
    for left, column in pairwise(drawn.columns):
        own = _placed(drawn, column, has_title=False)
        placed.append(own._replace(heading=(), width=column.width) if column.key == left.key else own)
    return placed


def _width(columns: list[_Placed]) -> int:
    return sum(each.width for each in columns)


def narrowed(drawn: DrawnVariable, count: int) -> DrawnVariable:
    """Reduce a variable to its `count` most important columns.

    If the processes differ in any column, at least one such column is kept.
    """
    ranked = sorted(range(len(drawn.columns)), key=lambda at: (drawn.columns[at].weight, at), reverse=True)
    differing = next((at for at in ranked if drawn.columns[at].variety > 1), None)
    if differing is not None and differing not in ranked[:count]:
        ranked.insert(0, differing)
    kept = [drawn.columns[at] for at in sorted(ranked[:count])]
    return replace(drawn, columns=kept, more=drawn.more + len(drawn.columns) - len(kept))


def _face(process: Process) -> Span:
    if process.status == "traitor":
        return "(-_o)", "lie bold"
    if process.is_down or process.is_victim:
        return "(x_x)" if process.is_down else "(O_O)", "lie bold"
    return "(o_o)", "muted"


@dataclass(frozen=True)
class VariableTable:
    """Draws variables as a table, with a row for each process.

    The main table (State) lists every process, with its status. The other (Votes) has only those with cells.
    `reserved` has the width to keep free for each variable, by role and title, so that it can grow in place.
    """

    frame: Frame
    width: int
    glyphs: Glyphs
    is_main: bool = True
    is_spaced: bool = False
    reserved: Mapping[tuple[str, str], int] = field(default_factory=dict)
    has_faces: bool = True
    has_empty_rows: bool = True
    """Whether a band after the first also lists the processes that have nothing in it."""

    @property
    def _lead(self) -> int:
        """The width of what comes before a name: the cursor, and a face if the table is not narrow."""
        return self.is_main * (_FACE if self.has_faces and self.width >= _MIN_FOR_FACES else 1)

    @cached_property
    def margin(self) -> int:
        """The width of a row's label."""
        processes = self.frame.processes
        statuses = (len(self._status(each)) for each in processes)
        name = max(cell_len(each.name) for each in processes)
        return self._lead + name + max(statuses, default=0) * self.is_main

    def height(self, variables: Sequence[DrawnVariable]) -> int:
        gap = 1 + self.is_spaced
        return sum(bool(each.columns) + 1 + gap * (len(each.processes) - 1) for each in self._bands(variables))

    def _bands(self, variables: Sequence[DrawnVariable]) -> Iterator[_Band]:
        for role in dict.fromkeys(each.role for each in self.frame.processes):
            processes = [each for each in self.frame.processes if each.role == role]
            for at, columns in enumerate(
                self._packed([each for each in variables if each.variable.role == role])
            ):
                is_first = self.is_main and not at
                own = [p for p in processes if is_first or any(self._needs_row(p, e) for e in columns)]
                yield from [_Band(own, columns, is_first)] if own else ()

    def _needs_row(self, process: Process, placed: _Placed) -> bool:
        if process.number not in placed.column.cells:
            return False
        values = process.values[placed.variable], process.before[placed.variable]
        return self.has_empty_rows or any(each or not is_collection(each) for each in values)

    def _packed(self, variables: list[DrawnVariable]) -> list[list[_Placed]]:
        """Pack the variables' columns into bands, which are drawn one below the other.

        Each variable goes into the first band with room. Only one that is wider than a band is split.
        """
        bands, room = [list[_Placed]()], self.width - self.margin
        for drawn in variables:
            own = _side_by_side(drawn)
            spare = min(room, self.reserved.get((drawn.variable.role, drawn.variable.title), 0)) - _width(own)
            own = own + ([_Placed((), Column(("", "plain"), {}), 0, spare)] if spare > 0 else [])
            band = next((each for each in bands if not each or _width(each) + _width(own) <= room), None)
            if band is None:
                bands += [[]] if _width(own) <= room else []
                band = bands[-1]
            for placed in own:
                if band and _width(band) + placed.width > room:
                    bands.append(band := [])
                band.append(placed if band else _placed(drawn, placed.column, True, self.margin))
        return bands

    def reserving(self, variables: Sequence[DrawnVariable]) -> VariableTable:
        widths = {(e.variable.role, e.variable.title): _width(_side_by_side(e)) for e in variables}
        return replace(self, reserved=widths)

    def draw(self, variables: Sequence[DrawnVariable]) -> Drawing:
        lines, spots, margin = list[InkLine](), list[Spot](), self.margin
        for processes, columns, is_first in self._bands(variables):
            if columns:
                headings = (fill(e.heading, e.width + margin * (e is columns[0])) for e in columns)
                lines.append(tuple(span for each in headings for span in each))
            for at, process in enumerate(processes):
                if self.is_spaced and at > 0:
                    lines.append(())
                if is_first:
                    spots.append(Spot((process.number, 0), len(lines), 0, margin))
                line = list(fill(self._label(process, is_first), margin))
                for _, column, indent, width, variable in columns if process.status != "traitor" else []:
                    if variable:
                        spots.append(
                            target(StateCell(process.number, variable), len(lines), width_of(line), width)
                        )
                    line += fill(((" " * indent, "plain"), *column.cells.get(process.number, ())), width)
                lines.append((*line, ("  traitor" if process.status == "traitor" else "", "lie")))
        return Drawing([crop(_trimmed(each), self.width, self.glyphs) for each in lines], spots)

    def _status(self, process: Process) -> str:
        """The status that follows a process's name: a word, or just a symbol in a table without faces.

        A traitor has none here, since its status takes the place of its cells.
        """
        if process.status in ("", "traitor"):
            return ""
        symbol = {"dead": self.glyphs.dagger, "crashed": self.glyphs.cross}.get(
            process.status, self.glyphs.wire_draft
        )
        return f" {process.status}" if self._lead == _FACE else symbol

    def _label(self, process: Process, is_first: bool) -> InkLine:
        is_selected = process.number == self.frame.selected
        name = process.name, "gold bold" if is_selected else "plain bold" if is_first else "muted"
        if not is_first:
            return (" " * self._lead, "plain"), name
        cursor = self.glyphs.cursor if is_selected else " "
        face = (_face(process), (" ", "plain")) if self._lead == _FACE else ()
        return (cursor, "gold bold"), *face, name, (self._status(process), "lie")


def _trimmed(line: InkLine) -> InkLine:
    """Remove a line's trailing blank spans, and its empty ones, which take time to paint."""
    spans = [each for each in line if each[0]]
    while spans and spans[-1][0].isspace():
        spans.pop()
    return tuple(spans)


# Decides which variables the panels State and Votes have room for.

_FIRST_SHARE: Final = 50
"""The width that each variable is offered at first, before any leftover room is shared out."""
_SHORT: Final = 14
_CROPS: Final = (48, 32, 20)
"""The widths to which the cells of a variable are cut, before it is left out."""
_MARKS: Final = len("*[ ✓]≠")


@dataclass(frozen=True)
class Fit:
    """A choice of the variables and columns to show, with the tables that draw them.

    If `votes` is None, the votes are shown in State.
    """

    state: VariableTable
    votes: VariableTable | None
    names: Sequence[str]
    """The names of all variables in source order, which breaks ties between variables of the same rank."""
    shown: tuple[DrawnVariable, ...] = ()
    left_out: tuple[str, ...] = ()
    is_whole: bool = True

    @property
    def in_state(self) -> list[DrawnVariable]:
        """The variables in State, in display order. Short texts come first, since they keep their width."""

        def order(each: DrawnVariable) -> tuple[int, ...]:
            is_short = each.shape is Shape.TEXT and each.columns[0].width <= _SHORT
            place = each.variable.rank, self.names.index(each.variable.name)
            return not is_short, each.shape is Shape.VOTES, each.shape is Shape.TEXT, *place

        return sorted(
            (each for each in self.shown if not (self.votes and each.shape is Shape.VOTES)), key=order
        )

    @property
    def in_votes(self) -> list[DrawnVariable]:
        return [each for each in self.shown if self.votes and each.shape is Shape.VOTES]

    @cached_property
    def height(self) -> int:
        votes = self.votes.height(self.in_votes) if self.votes else 0
        return self.state.height(self.in_state) + votes + bool(votes)

    def showing(self, drawn: DrawnVariable) -> Fit:
        shown = {id(each.variable): each for each in (*self.shown, drawn)}
        return replace(self, shown=tuple(shown.values()))


def fitted(empty: Fit, variables: Sequence[DrawnVariable], height: int) -> Fit:
    """Fill the layout `empty` with as much of the variables as fits in `height` lines.

    Earlier variables have priority, but empty ones only get the room that is left.
    """
    room = max(_SHORT, empty.state.width - empty.state.margin - 1)
    if (fit := replace(empty, shown=tuple(_continued(each, room) for each in variables))).height <= height:
        return fit
    variables = [_continued(_abbreviated(each, room), room) for each in variables]
    fit, left_out = empty, list[DrawnVariable]()
    for drawn in (filled := [each for each in variables if not each.is_empty]):
        tries = map(fit.showing, _smaller(drawn, empty))
        found = next((each for each in tries if each.height <= height), None)
        fit, left_out = (found, left_out) if found else (fit, [*left_out, drawn])
    for drawn in (each for each in filled if each not in left_out):
        fit = _widened(fit, drawn, height)
    for drawn in (each for each in variables if each.is_empty):
        fit = fit.showing(drawn) if fit.showing(drawn).height <= height else fit
    names = dict.fromkeys(each.variable.name for each in left_out)
    return replace(fit, left_out=tuple(names), is_whole=False)


def _widened(fit: Fit, drawn: DrawnVariable, height: int) -> Fit:
    """A copy of `fit` that shows as many columns of the variable `drawn` as fit in `height` lines."""
    has = next(len(each.columns) for each in fit.shown if each.variable == drawn.variable)
    counts = range(has, len(drawn.columns) + 1)
    fitting = bisect_left(counts, True, key=lambda each: fit.showing(narrowed(drawn, each)).height > height)
    return fit.showing(narrowed(drawn, counts[fitting - 1])) if fitting else fit


def _smaller(drawn: DrawnVariable, fit: Fit) -> Iterator[DrawnVariable]:
    """Yield ever narrower versions of a variable, from about `_FIRST_SHARE` wide to one cropped column."""
    widest = max(each.width for each in drawn.columns)
    for count in range(min(len(drawn.columns), max(2, _FIRST_SHARE // max(1, widest))), 0, -1):
        yield (one := narrowed(drawn, count))
    [column] = one.columns
    for width in (each for each in _CROPS if each < column.width):
        if column.abbreviated:
            yield _abbreviated(one, width)
            continue
        cells = {process: crop(cell, width, fit.state.glyphs) for process, cell in column.cells.items()}
        if (cropped := replace(column, cells=cells)).variety == column.variety:
            yield replace(one, columns=[cropped])


def _abbreviated(drawn: DrawnVariable, width: int) -> DrawnVariable:
    """Abbreviate the values in each of a variable's columns that is wider than `width`."""
    columns = [
        each.abbreviated(width - _MARKS) if each.abbreviated and each.width > width else each
        for each in drawn.columns
    ]
    return replace(drawn, columns=columns)


def _continued(drawn: DrawnVariable, room: int) -> DrawnVariable:
    """Split each of a variable's columns that is wider than `room` into several that continue each other."""
    columns = list[Column]()
    for column in drawn.columns:
        if column.width <= room:
            columns.append(column)
            continue
        parts = zip_longest(*(wrapped_line(each, room, 1) for each in column.cells.values()), fillvalue=())
        for at, lines in enumerate(parts):
            cells = {process: each for process, each in zip(column.cells, lines, strict=True) if each}
            columns.append(Column(("continued", "muted") if at else column.key, cells, column.weight - at))
    return replace(drawn, columns=columns)
