"""Draws the network: the Map, on which messages travel along their links, and the list of those messages."""

from collections.abc import Callable, Iterator
from functools import lru_cache
from itertools import count, product
from math import cos, sin, tau
from typing import Any, Final

from engine.language.readable import shortened
from engine.language.setup import Payload
from levels.explain.facts import contains
from tui.view.draw.body import RenderContext
from tui.view.draw.cells import cell_len
from tui.view.draw.code_lines import wrapped_line
from tui.view.draw.glyphs import Glyphs
from tui.view.draw.lines import Drawing, InkLine, Spot, width_of
from tui.view.draw.sketch import Sketch, between
from tui.view.typed.board.columns import block
from tui.view.typed.board.frame import Flight, Frame, Process
from tui.view.typed.board.survey import Survey

MIN_HEIGHT: Final = 5
_KIND_TONES: Final = ("retreat", "attack", "loyal", "network")
_MAX_DOTTED: Final = 6
"""The most links that are drawn for a fully connected network. With more, only those in use are shown."""
_TRACK: Final = 7
_MIN_MESSAGE: Final = 20


# Places the processes of a map on a grid, so that every link joins two neighbours and no two cross.

Point = tuple[int, int]

_MAX_TRIES: Final = 5_000
_GRIDS: Final = ((2, 2), (3, 2), (3, 3), (4, 3), (5, 3), (4, 4))
"""The sizes of grid to try, as columns and rows, the smallest first."""


@lru_cache(maxsize=8)
def grid_places(processes: tuple[int, ...], links: tuple[tuple[int, int], ...]) -> dict[int, Point] | None:
    """The column and row of each process; None if a short search finds no such drawing."""
    near = {each: {sum(link) - each for link in links if each in link} for each in processes}
    order = list[int]()
    while rest := [each for each in processes if each not in order]:
        order.append(max(rest, key=lambda each: (len(near[each].intersection(order)), len(near[each]))))
    for columns, rows in (each for each in _GRIDS if each[0] * each[1] >= len(processes)):
        cells = list(product(range(columns), range(rows)))
        if found := next(_drawings(order, near, cells, {}, frozenset(), count()), None):
            return found
    return None


def _drawings(
    order: list[int],
    near: dict[int, set[int]],
    cells: list[Point],
    placed: dict[int, Point],
    middles: frozenset[Point],
    tries: Iterator[int],
) -> Iterator[dict[int, Point]]:
    """Yield the ways to place the remaining processes, by backtracking, until the tries run out.

    Two links between neighbouring cells cross exactly if they have the same midpoint.
    """
    if len(placed) == len(order):
        yield placed
        return
    if next(tries) > _MAX_TRIES:
        return
    process = order[len(placed)]
    ends = [placed[each] for each in near[process] if each in placed]
    free = [(x, y) for x, y in cells if all(abs(x - a) <= 1 >= abs(y - b) for a, b in ends)]
    for x, y in sorted(free, key=lambda cell: sum(cell[0] != a and cell[1] != b for a, b in ends)):
        own = {(x + a, y + b) for a, b in ends}
        if (x, y) not in placed.values() and middles.isdisjoint(own):
            yield from _drawings(order, near, cells, {**placed, process: (x, y)}, middles | own, tries)


def tone_of_flight(survey: Survey, flight: Flight) -> str:
    if flight.is_lost or survey.names[flight.sender] in survey.traitors:
        return "lie"
    return _KIND_TONES[survey.kinds.index(flight.letter.kind) % len(_KIND_TONES)]


class NetworkMap:
    """Draws the processes, their links and the messages in flight.

    If a failure is about an `entry`, the processes that hold it are filled in.
    """

    def __init__(self, survey: Survey, frame: Frame, entry: Any, glyphs: Glyphs) -> None:
        self._survey, self._frame, self._entry, self._glyphs = survey, frame, entry, glyphs
        self._processes = {each.number: each for each in frame.processes}
        self._grid = grid_places(tuple(self._processes), survey.links) if survey.has_map else None
        self._node = max(cell_len(each.name) for each in frame.processes) + 2

    @property
    def min_width(self) -> int:
        across = 1 + max(x for x, _ in self._grid.values()) if self._grid else 3 + len(self._processes) // 6
        return across * (self._node + 1) - 1

    def draw(self, width: int, height: int) -> Drawing:
        sketch = Sketch(RenderContext(width, glyphs=self._glyphs), height)
        has_timers = not self._grid and height > MIN_HEIGHT
        points = self._points(width, height - has_timers)
        for number, (x, y) in points.items():
            self._paint_node(sketch, self._processes[number], x, y, has_timers)
        paths = {
            link: list(self._path(sketch, *(points[each] for each in link))) for link in self._survey.links
        }
        for (one, other), path in paths.items():
            is_drawn = self._survey.has_map or len(paths) <= _MAX_DOTTED
            if is_drawn and self._processes[one].side == self._processes[other].side:
                for x, y, symbol in path:
                    sketch.put(x, y, symbol, "line")
        paths |= {(other, one): path[::-1] for (one, other), path in paths.items()}
        travelling = [(each, paths[each[:2]]) for each in self._frame.flights if paths.get(each[:2])]
        for flight, path in travelling:
            for x, y, symbol in path[: round(flight.progress * (len(path) - 1))]:
                sketch.put(x, y, symbol, tone_of_flight(self._survey, flight))
        for flight, path in travelling:
            x, y, _ = path[round(flight.progress * (len(path) - 1))]
            symbol = self._glyphs.cross if flight.is_lost else self._glyphs.bullet
            sketch.put(x, y, symbol, f"{tone_of_flight(self._survey, flight)} bold")
            if flight.serial is not None:
                sketch.spots.append(Spot((-1, 0), y, x - 1, 3, node=flight.serial))
        return sketch.drawing()

    def _points(self, width: int, height: int) -> dict[int, Point]:
        """The centre of each name: on the grid, or else on a ring."""
        count, across = len(self._processes), min(width - self._node, 5 * height)
        if self._grid:
            columns, rows = (max(1, *axis) for axis in zip(*self._grid.values(), strict=True))
            dx, dy = across // columns, max(1, min(4, (height - 1) // rows))
            left, top = (width - dx * columns) // 2, (height - 1 - dy * rows) // 2
            return {each: (left + dx * x, top + dy * y) for each, (x, y) in self._grid.items()}
        angles = [tau * (seat - (count % 2 == 0) / 2) / count for seat in range(count)]
        xs = _spread([sin(each) for each in angles], across)
        ys = _spread([-cos(each) for each in angles], height - 1)
        return {
            each: ((width - across) // 2 + x, y) for each, x, y in zip(self._processes, xs, ys, strict=True)
        }

    def _paint_node(self, sketch: Sketch, process: Process, x: int, y: int, has_timer: bool) -> None:
        tone = (
            "lie"
            if process.status == "traitor"
            else "gold"
            if process.number == self._frame.selected
            else "muted"
        )
        line = block(process.name, tone)
        if process.is_down:
            symbol = self._glyphs.dagger if process.status == "dead" else self._glyphs.cross
            line = ((f"{symbol}{process.name}{symbol}", "lie"),)
        elif self._entry is not None and process.status != "traitor":
            has_it = contains(tuple(process.values.values()), self._entry)
            line = block(process.name, "loyal") if has_it else ((f"({process.name})", "plain"),)
        size = width_of(line)
        sketch.spans(x - size // 2, y, line)
        sketch.spots.append(Spot((process.number, 0), y, x - size // 2, size))
        if has_timer and process.timer is not None:
            full, glyphs = round(process.timer * size), self._glyphs
            sketch.spans(
                x - size // 2, y + 1, ((glyphs.full * full, "plain"), (glyphs.empty * (size - full), "line"))
            )

    def _path(self, sketch: Sketch, start: Point, end: Point) -> Iterator[tuple[int, int, str]]:
        """The free cells of a link, each with its symbol."""
        glyphs, dx, dy = self._glyphs, end[0] - start[0], end[1] - start[1]
        symbol, steps = glyphs.road, max(abs(dx) // 2, abs(dy), 1)
        if self._grid:
            slope = glyphs.falling if dx * dy > 0 else glyphs.rising
            symbol, steps = slope if dx and dy else glyphs.wall if dy else glyphs.rule, abs(dy or dx) or 1
        for x, y in (between(start, end, at / steps) for at in range(1, steps)):
            if sketch.at(x, y) == " ":
                yield x, y, symbol


def _spread(values: list[float], size: int) -> list[int]:
    """Scale values to whole numbers from 0 to `size`."""
    low, span = min(values), max(values) - min(values)
    return [round(round((each - low) / span, 6) * size) if span > 1e-6 else size // 2 for each in values]


def message_list(
    survey: Survey, frame: Frame, text_of: Callable[[Payload], str], width: int, height: int, glyphs: Glyphs
) -> Drawing:
    """Draw a row for each message in flight, with a dot that moves from its sender to its receiver.

    Long messages wrap if there is room. Any lines left over show the latest that have arrived or been lost.
    """
    size, rows = max(map(cell_len, survey.names)), list[InkLine]()
    flights = frame.flights if len(frame.flights) <= height else frame.flights[: max(0, height - 1)]
    for flight in flights:
        tone, at = tone_of_flight(survey, flight), round(flight.progress * (_TRACK - 1))
        head = glyphs.cross if flight.is_lost else glyphs.bullet
        sender, receiver = (survey.names[each].ljust(size) for each in flight[:2])
        track = (glyphs.rule * at + head, f"{tone} bold"), (glyphs.dot * (_TRACK - 1 - at), "line")
        rows.append(
            ((f"{sender} ", "plain"), *track, (f" {receiver} ", "plain"), (text_of(flight.letter), tone))
        )
    lines, spots = list[InkLine](), list[Spot]()
    for at, (flight, row) in enumerate(zip(flights, rows, strict=True)):
        spots.append(Spot((-1, 0), len(lines), 0, width, node=flight.serial))
        spare = height - len(lines) - len(frame.flights[at + 1 :])
        whole = list(wrapped_line(row, width, size + 1)) if width < width_of(row) <= spare * width else []
        lines += whole if 0 < len(whole) <= spare else [_cut(row, width)]
    if more := len(frame.flights) - len(flights):
        lines.append(((f"and {more} more", "muted"),))
    lines = lines or [(("No message is on its way.", "muted"),)]
    for flight in frame.arrived[: max(0, height - len(lines))]:
        sender, receiver = (survey.names[each].ljust(size) for each in flight[:2])
        fate = glyphs.rule * (_TRACK - 1) + (glyphs.cross if flight.is_lost else glyphs.right)
        row = (f"{sender} {fate} {receiver} ", "muted"), (text_of(flight.letter), "muted")
        lines.append(_cut(row, width))
    return Drawing(lines, spots)


def _cut(row: InkLine, width: int) -> InkLine:
    """Abbreviates the message at the end of a row."""
    text, style = row[-1]
    return *row[:-1], (shortened(text, max(_MIN_MESSAGE, width - width_of(row[:-1]))), style)
