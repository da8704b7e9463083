"""Draws a cluster: a ring of processes on each side of the partition, their messages, and a table."""

from collections.abc import Iterator
from dataclasses import dataclass
from itertools import accumulate, pairwise
from math import sin, tau
from typing import Final, NamedTuple

from engine.model.events import Message
from tui.app.look.block_letters import block_letters
from tui.view.draw.body import RenderContext
from tui.view.draw.cells import cell_len
from tui.view.draw.lines import Drawing, InkLine, Line, Spot, crop, plain
from tui.view.draw.sketch import COMPUTER, LARGE_COMPUTER, Point, Sketch, between
from tui.view.war_room.details import SMALL_RING, Details, Look

_BAR: Final = 5
_NODE_WIDTH: Final = 14


class Node(NamedTuple):
    """A process. `timer` is the part of its next timer that is left; None if none is running."""

    name: str
    look: Look
    timer: float | None
    row: InkLine


class ClusterFlight(NamedTuple):
    serial: int
    sender: int
    receiver: int
    progress: float
    text: str
    style: str
    lost: bool


@dataclass(frozen=True)
class ClusterPicture:
    """A cluster at one moment. The cursor position of a process is (its number, 0).

    A click on a message reports its serial number as the `node` of its spot.

    Attributes:
        writes: the client's latest writes, oldest first.
        large: whether the names are in block letters, where those fit.
        roads: the pairs of processes that can write to each other, if not all can.
    """

    nodes: tuple[Node, ...]
    groups: tuple[tuple[int, ...], ...]
    flights: tuple[ClusterFlight, ...]
    legend: str
    writes: tuple[Line, ...] = ()
    large: bool = False
    roads: tuple[tuple[int, int], ...] = ()

    @classmethod
    def of(cls, details: Details) -> ClusterPicture:
        moment = details.moment
        nodes = tuple(_node(details, p) for p in range(len(moment.sides)))
        flights = tuple(_flight(details, message) for message in moment.now.wire)
        return cls(nodes, moment.groups, flights, details.legend(), roads=details.roads())

    def sentences(self) -> Iterator[str]:
        """The picture in words, without the messages and the bars."""
        if len(self.groups) > 1:
            sides = (" ".join(self.nodes[p].name for p in group) for group in self.groups)
            yield f"The network is cut: {' | '.join(sides)}."
        if self.legend:
            yield self.legend
        for name, (role, note, _), _, row in self.nodes:
            who = ", ".join(filter(None, (name, role, note)))
            yield ": ".join(filter(None, (who, " ".join(plain(row).strip("■∙").split()))))
        yield from (f"Client: {each.text}" for each in self.writes)

    def whole_drawing(self, room: RenderContext) -> Drawing:
        sketch = Sketch(room, room.height)
        self.paint(sketch)
        return sketch.drawing()

    def paint(self, sketch: Sketch) -> None:
        edges = self._edges(sketch.width)
        sides = list(zip(self.groups, edges, edges[1:], strict=False))
        # A side that is too narrow for a ring becomes a column.
        columns = [g for g, left, right in sides if _reach(left, right) < 7 and 2 * len(g) <= sketch.height]
        levels = max([len(self.nodes) // 2 + 1, *map(len, columns)])
        table = len(self.nodes) + 1 if self.legend else 0
        client = int(bool(self.writes))
        table *= sketch.height - client - table >= 2 * levels
        height = sketch.height - client - table
        names = self._block_names(sketch, height // levels) if self.large else []
        # The client's line comes out of the gaps between the levels, so that a write shrinks no process.
        size = len(names[0]) if names else max(2, min(4, (height + client + 1) // levels - 1))
        if height < 2 * levels and len(self.nodes) > SMALL_RING:
            size = 1
        width = _NODE_WIDTH + max((len(rows[0]) for rows in names), default=0)
        points: dict[int, Point] = {}
        for group, left, right in sides:
            area = len(group), left, right, height - size
            points.update(zip(group, _column(*area) if group in columns else _ring(*area, width), strict=True))
        for x in edges[1:-1]:
            sketch.cutout(x, 0, [sketch.glyphs.wire_draft] * height, "lie")
        for process, point in points.items():
            if names:
                beside = _paint_letters(sketch, process, point, names[process], self.nodes[process].look.tone)
                self._paint_node(sketch, process, beside, 2)
            else:
                self._paint_node(sketch, process, point, size)
        centres = {process: (x, y + size // 2) for process, (x, y) in points.items()}
        for one, other in self.roads:
            _paint_road(sketch, centres[one], centres[other])
        for flight in self.flights:
            _paint_flight(sketch, flight, centres, edges[1:-1], size, width)
        if table:
            self._paint_table(sketch, height)
        if client:
            self._paint_client(sketch)

    def _block_names(self, sketch: Sketch, height: int) -> list[list[str]]:
        """The names in block letters of one size, or [] if they do not fit. A ring has two on each level."""
        sides = zip(self.groups, pairwise(self._edges(sketch.width)), strict=True)
        width = min(
            right - left if len(group) < 3 else (right - left - 4) // 2 for group, (left, right) in sides
        )
        ascii = sketch.glyphs.name == "ascii"
        names = [block_letters(node.name, width - _NODE_WIDTH, height, ascii) for node in self.nodes]
        return names if all(rows and len(rows) == len(names[0]) for rows in names) else []

    def _edges(self, width: int) -> list[int]:
        """The left edge of each side, and the right edge of the last. One or two processes need one column."""
        large = 5 if 2 * width // 7 >= _NODE_WIDTH else 4
        weights = [0, *accumulate(2 if len(group) < 3 else large for group in self.groups)]
        return [width * weight // weights[-1] for weight in weights]

    def _paint_node(self, sketch: Sketch, process: int, point: Point, size: int) -> None:
        """One line has the name, and two have all texts. Further lines make room for the computer."""
        (name, (role, note, tone), timer, _), (x, y) = self.nodes[process], point
        shape = LARGE_COMPUTER if size > 3 else COMPUTER if size > 2 else ()
        sketch.sprite(x, y, shape, tone)
        y += len(shape)
        sketch.choice(x, y, f"{name} {role}".strip(), (process, 0), f"{tone} bold")
        if size == 1:
            return
        bar = _BAR * (timer is not None)
        left = x - (cell_len(note) + bar + bool(note and bar)) // 2
        sketch.write(left, y + 1, note, "muted")
        if timer is not None:
            full, glyphs = round(timer * _BAR), sketch.glyphs
            spans = (glyphs.full * full, "lie" if full < 2 else "plain"), (glyphs.empty * (_BAR - full), "line")
            sketch.spans(left + cell_len(note) + bool(note), y + 1, spans)
        sketch.spots += [Spot((process, 0), line, x - 4, 9) for line in (*range(y - len(shape), y), y + 1)]

    def _paint_client(self, sketch: Sketch) -> None:
        """The newest writes that fit on the last line."""
        writes, x, y = list(self.writes), len(" Client:  "), sketch.height - 1
        while writes[1:] and x + cell_len("   ".join(each.text for each in writes)) > sketch.width:
            del writes[0]
        sketch.write(1, y, "Client:" if len(writes) == len(self.writes) else "Client:…", "muted")
        for each in writes:
            sketch.write(x, y, each.text, each.tone)
            x += cell_len(each.text) + 3

    def _paint_table(self, sketch: Sketch, top: int) -> None:
        sketch.write(1, top, self.legend, "muted")
        width = max(cell_len(node.name) for node in self.nodes) + 2
        for y, node in enumerate(self.nodes, top + 1):
            sketch.write(1, y, node.name, node.look.tone)
            x = 1 + width
            for text, style in crop(node.row, sketch.width - x, sketch.glyphs):
                sketch.write(x, y, text, style)
                x += cell_len(text)


def _node(details: Details, process: int) -> Node:
    moment, look = details.moment, details.look(process)
    if process in moment.now.crashed:
        look = look._replace(role="crashed", tone="muted")
    elif process in moment.now.traitors:
        look = look._replace(role="traitor", tone="lie")
    spans = (span for (owner, _), span in moment.timers.items() if owner == process)
    span = min(spans, key=lambda each: each.end, default=None)
    timer = None if span is None else 1 - span.progress(moment.time)
    return Node(details.model.name(process), look, timer, details.row(process))


def _flight(details: Details, message: Message) -> ClusterFlight:
    moment, serial = details.moment, message.serial
    progress, (text, style) = moment.flights[serial].progress(moment.time), details.badge(message.payload)
    return ClusterFlight(serial, message.sender, message.receiver, progress, text, style, serial in moment.lost)


def _paint_letters(sketch: Sketch, process: int, point: Point, letters: list[str], tone: str) -> Point:
    """Draw a name in block letters. Returns the point for the texts, which go beside it."""
    (x, y), width = point, len(letters[0])
    left = x - (width + _NODE_WIDTH) // 2
    for line, row in enumerate(letters, y):
        sketch.put(left, line, row, tone)
        sketch.spots.append(Spot((process, 0), line, left, width))
    return left + width + _NODE_WIDTH // 2 + 1, y + (len(letters) - 2) // 2


def _reach(left: int, right: int, width: int = _NODE_WIDTH) -> int:
    """How far a process can be from the middle of its side."""
    return max(0, min(2 * width + 2, (right - left - width) // 2 - 2))


def _column(count: int, left: int, right: int, bottom: int) -> list[Point]:
    return [
        ((left + right) // 2, seat * bottom // (count - 1) if count > 1 else bottom // 2)
        for seat in range(count)
    ]


def _ring(count: int, left: int, right: int, bottom: int, width: int) -> list[Point]:
    """The top centre of each process, clockwise from the top. No two levels overlap."""
    middle, reach = (left + right) // 2, _reach(left, right, width)
    if count == 2 and bottom < 5 and reach > width:  # Too low for letters to pass between two levels.
        return [(middle + way * (right - left) // 4, bottom // 2) for way in (-1, 1)]
    points = []
    for seat in range(count):
        sine = sin(tau * seat / count)
        aside = 0 if abs(sine) < 0.01 else min(reach, max(width // 2 + 2, round(abs(sine) * reach)))
        y = min(seat, count - seat) * bottom // (count // 2) if count > 1 else bottom // 2
        points.append((middle + (aside if sine > 0 else -aside), y))
    return points


def _paint_road(sketch: Sketch, start: Point, end: Point) -> None:
    """A dotted line, which keeps clear of any text."""
    dots = max(abs(end[0] - start[0]) // 2, abs(end[1] - start[1]), 1)
    for x, y in (between(start, end, each / dots) for each in range(dots)):
        if all(sketch.at(x + dx, y) in (" ", sketch.glyphs.dot) for dx in (-1, 0, 1)):
            sketch.put(x, y, sketch.glyphs.dot, "line")


def _paint_flight(
    sketch: Sketch, flight: ClusterFlight, centres: dict[int, Point], walls: list[int], size: int, width: int
) -> None:
    """A message goes from the edge of its sender to the edge of its receiver. A lost one ends at the cut."""
    start, end = centres[flight.sender], centres[flight.receiver]
    margin = min(
        0.4, width / 2 / (abs(end[0] - start[0]) or 0.1), (size + 1) / 2 / (abs(end[1] - start[1]) or 0.1)
    )
    x, y = between(start, end, margin + (1 - 2 * margin) * flight.progress)
    crossed = [wall for wall in walls if min(start[0], x) <= wall <= max(start[0], x)]
    text, style = flight.text, flight.style
    if flight.lost and (crossed or not any(min(start[0], end[0]) < w < max(start[0], end[0]) for w in walls)):
        x, text, style = min(crossed or [x], key=lambda wall: abs(wall - start[0])), "×", "lie bold"
        y = between(start, end, (x - start[0]) / (end[0] - start[0]))[1] if crossed else y
    left, gap = x - len(text) // 2, int(len(text) > 1)
    background = " ", sketch.glyphs.wire_draft, sketch.glyphs.dot
    if all(sketch.at(left + dx, y) in background for dx in range(-gap, len(text) + gap)):
        sketch.stamp(left, y, text.replace("○", sketch.glyphs.hollow), style)
        sketch.spots.append(Spot((-1, 0), y, left - 1, len(text) + 2, node=flight.serial))
