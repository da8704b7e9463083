"""The parts of an army's picture: its road map, and the column with the knobs, the total and the evidence."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import lru_cache
from heapq import heappop, heappush
from typing import Final

from engine.util.grammar import upper
from levels.phrases import shown
from tui.view.draw.cells import cell_len
from tui.view.draw.lines import wrap
from tui.view.draw.sketch import Point, Sketch
from tui.view.generals.plans import props
from tui.view.generals.plans.draft import Dial
from tui.view.generals.plans.report import WIDTH, Block

Path = tuple[Point, ...]
"""The cells of a road. The first and the last belong to its camps."""

CAPTION: Final = 10
"""The width of the texts beside a camp."""
_STEPS: Final = ((1, 0), (-1, 0), (0, 1), (0, -1))
_BEND, _CLOSE, _CROSSING, _MISLEADING, _OVERLAP = 5, 3, 8, 40, 200
"""What a path pays for a bend, a cramped cell, a crossing, a misleading cell, and a shared one."""
_CORNERS: Final = {(1, 1): "╭", (-1, 1): "╮", (1, -1): "╰", (-1, -1): "╯"}


def min_height(count: int) -> int:
    return 3 * max(1, (count - 1) // 2) + 3 - count % 2


def bypassed_camps(order: Sequence[int], roads: Iterable[Point]) -> tuple[int, ...]:
    """The camps at the top and the bottom whose roads would cross the road between their two neighbours."""
    count, known = len(order), {frozenset(road) for road in roads}
    poles = (0,) if count % 2 else (0, count // 2)
    return tuple(
        order[pole]
        for pole in poles
        if count > 5
        and {order[pole - 1], order[pole + 1]} in known
        and any({order[pole], order[(pole + step) % count]} in known for step in range(2, count - 1))
    )


class RoadMap:
    """A map on a sheet. `order` lists the camps clockwise. A road is never moved by those listed after it.

    A `bypassed` camp is level with its two neighbours, and the road between them leads around it.
    """

    def __init__(
        self,
        sheet: Sketch,
        order: Sequence[int],
        roads: Iterable[Point],
        size: Point,
        bypassed: Collection[int] = (),
    ) -> None:
        ring, poles = _ring(len(order), *size), [order.index(camp) for camp in bypassed]
        points = tuple((x, ring[at + 1][1] if at in poles else y) for at, (x, y) in enumerate(ring))
        fixed = {ends: path for pole in poles for ends, path in _roads_at(points, pole)}
        self._bypassed, self._top = bypassed, order[0]
        self.sheet, self.camps, self._middle = sheet, dict(zip(order, points, strict=True)), points[0][0]
        self.paths: dict[Point, Path] = {}
        laid: tuple[Path, ...] = ()
        for a, b in roads:
            ends = order.index(a), order.index(b)
            if (a, b) not in self.paths and (path := fixed.get(ends) or _route(points, *ends, laid)):
                laid += (path,)
                self.paths[a, b], self.paths[b, a] = path, path[::-1]

    def draw(self, start: int, end: int, style: str, *, dashed: bool = False, arrow: bool = False) -> None:
        """Draw a road. At a crossing, the vertical line is on top, so that it does not look like a junction."""
        g, path = self.sheet.glyphs, self.paths.get((start, end), ())
        dashes = {"─": g.lane_ahead, "│": g.wire_draft} if dashed else {}
        for at, symbol in _symbols(path):
            if symbol != "─" or self.sheet.at(*at) not in (g.wall, g.wire_draft):
                self.sheet.stamp(*at, dashes.get(symbol, symbol), style)
        if arrow and path:
            (x, y), (to_x, to_y) = path[-2:]
            self.sheet.put(x, y, (g.right, g.left, g.down, g.up)[_STEPS.index((to_x - x, to_y - y))], style)

    def along(self, start: int, end: int, part: float) -> Point | None:
        """The cell at the fraction `part` of a road; None if there is no such road."""
        cells = self.paths.get((start, end), ())[1:-1]
        return cells[round(part * (len(cells) - 1))] if cells else None

    def label(self, start: int, end: int, text: str, style: str) -> None:
        """Write on the middle stretch of a road."""
        if spot := self.label_spot(start, end):
            self.sheet.centre(*spot, text, style)

    def label_spot(self, start: int, end: int) -> Point | None:
        if not (middle := self.along(start, end, 0.5)):
            return None
        xs = [x for x, y in self.paths[start, end][1:-1] if y == middle[1]]
        return (min(xs) + max(xs) + 1) // 2, middle[1]

    def captions(self, camp: int, texts: Sequence[str]) -> Iterator[Point]:
        """Where each text starts: outside the ring, where no road runs. An empty one takes no space."""
        x, y = self.camps[camp]
        right = x + 4
        if camp in self._bypassed:
            # They share the line between the camp and the road around it.
            right = x - cell_len(" ".join(filter(None, texts))) // 2
            for text in texts:
                yield right, y - 1 if camp == self._top else y + 2
                right += cell_len(text) + 1 if text else 0
            return
        for index, text in enumerate(texts):
            left = x - 3 - cell_len(text)
            if x != self._middle:
                yield right if x > self._middle else left, y
                y += bool(text)
            else:
                yield right if index else left, y + bool(y)
                right += cell_len(text) + 1 if index and text else 0


def _ring(count: int, width: int, height: int) -> tuple[Point, ...]:
    """The centres of the tents, clockwise from the top. Each has its name on the next line."""
    side, middle = (count - 1) // 2, width // 2
    reach, slack = max(5, min(16, middle - CAPTION - 3)), height - min_height(count)
    first, last = 2 + slack // 3, height - 3 - (0 if count % 2 else 1 + slack // 3)
    ys = [first + (last - first) * index // (side - 1) for index in range(side)] if side > 1 else [last] * side
    south = () if count % 2 else ((middle, height - 2),)
    return (middle, 0), *((middle + reach, y) for y in ys), *south, *((middle - reach, y) for y in ys[::-1])


def _roads_at(camps: tuple[Point, ...], pole: int) -> Iterator[tuple[Point, Path]]:
    """The roads from a bypassed camp to its neighbours, and the one around it, each in both directions."""
    west, east = sorted(((pole - 1) % len(camps), pole + 1), key=camps.__getitem__)
    (left, y), (middle, _), (right, _) = camps[west], camps[pole], camps[east]
    turn, outwards = (y + 3, (y + 1, y + 2)) if pole else (y - 2, (y, y - 1))
    around = (
        *((left, line) for line in outwards),
        *((x, turn) for x in range(left, right + 1)),
        *((right, line) for line in outwards[::-1]),
    )
    for start, end, path in (
        (west, pole, tuple((x, y + 1) for x in range(left, middle))),
        (pole, east, tuple((x, y + 1) for x in range(middle + 1, right))),
        (west, east, around),
    ):
        yield (start, end), path
        yield (end, start), path[::-1]


@lru_cache(maxsize=256)
def _route(camps: tuple[Point, ...], start: int, end: int, others: tuple[Path, ...]) -> Path:
    """The cheapest path between two camps of a ring that has the `others` already; () if there is none."""
    tents = {
        (x + dx, y + dy): seat
        for seat, (x, y) in enumerate(camps)
        for dy, reach in ((0, 2), (1, 1))
        for dx in range(-reach, reach + 1)
    }
    (left, _), (right, _), bottom = min(camps), max(camps), max(y for _, y in camps) + len(camps) % 2
    top = camps[0][1] + 1
    ground = {(x, y) for x in range(left - 1, right + 2) for y in range(top, bottom + 1)} - tents.keys()
    used = {at: symbol for path in others for at, symbol in _symbols(path)}
    if (start - end) % len(camps) in (1, len(camps) - 1):
        # Roads between neighbours run along the edge, and the others keep clear of it.
        ground = {(x, y) for x, y in ground if x in (left, right) or y in (top, bottom)}
    else:
        used |= {(x, y): "│" for x, y in ground if x in (left, right)}

    def price(x: int, y: int, step: Point, onward: Point) -> int:
        cost = 1 + abs(step[1]) + _BEND * (step != onward)
        if (x, y) in used:
            cost += _CROSSING if step == onward and used[x, y] == "│─"[abs(step[1])] else _OVERLAP
        if step[1] or onward[1]:
            cost += _CLOSE * sum(used.get((x + dx, y), "─") != "─" for dx in (-2, 2))
            cost += _MISLEADING * any(
                at in tents or used.get(at, "─") != "─" for at in ((x - 1, y), (x + 1, y))
            )
        # A road that touches a third camp would seem to lead there.
        touched = {tents.get((x + dx, y)) for dx in (-2, -1, 1, 2)} | {tents.get((x, y + dy)) for dy in (-1, 1)}
        if touched != {None}:
            cost += _CLOSE if step == onward else 3 * _CLOSE
        return cost + _MISLEADING if touched - {None, start, end} else cost

    ports = (cell for cell, seat in tents.items() if seat == start)
    queue: list[tuple[int, Path, Point]] = sorted((0, (cell,), step) for cell in ports for step in _STEPS)
    done = set()
    while queue:
        cost, path, step = heappop(queue)
        cell = path[-1][0] + step[0], path[-1][1] + step[1]
        if tents.get(cell) == end and path[1:]:
            return *path, cell
        if cell in ground and (cell, step) not in done:
            done.add((cell, step))
            for onward in _STEPS:
                if onward != (-step[0], -step[1]):
                    heappush(queue, (cost + price(*cell, step, onward), (*path, cell), onward))
    return ()


def _symbols(path: Path) -> Iterator[tuple[Point, str]]:
    for before, (x, y), after in zip(path, path[1:], path[2:], strict=False):
        corner = _CORNERS.get((before[0] + after[0] - 2 * x, before[1] + after[1] - 2 * y))
        yield (x, y), corner or ("─" if before[1] == after[1] else "│")


# The column beside an army's map: the knobs, the total and the evidence.

MIN_MAP: Final = 44
"""The width that the map needs if the column of knobs and evidence is to stand beside it."""


@dataclass(frozen=True)
class KnobColumn:
    """The knobs that are not on the map.

    Attributes:
        listed: those that get a line each. The `sizes` among them set the number of generals.
        links: the checkboxes below the `heading`, each with the name of its link.
        legend: a line that explains the buttons on the map.
    """

    listed: tuple[Dial, ...]
    sizes: tuple[Dial, ...]
    links: tuple[tuple[Dial, str], ...]
    heading: str
    cost: str
    cost_style: str
    legend: str = ""

    @property
    def _title_width(self) -> int:
        return max((cell_len(dial.title) for dial in self.listed), default=0)

    @property
    def _prices(self) -> set[str]:
        return {dial.price for dial, _ in self.links}

    def place(self, width: int) -> tuple[int, int]:
        """The left edge, which is 0 if the column is below the map, and the lines for the knobs."""
        value = max((cell_len(option) for dial in self.listed for option in dial.options), default=0)
        beside = width >= MIN_MAP + WIDTH + 2 and self._title_width + value + 2 <= WIDTH
        left = width - WIDTH - 2 if beside else 0
        rows = -(-len(self.links) // self._link_grid(width - left)[0])
        single_lines = sum(1 for part in (rows, self.legend, self.cost) if part)
        return left, len(self.listed) + rows + single_lines

    def _link_grid(self, width: int) -> tuple[int, int]:
        """The number of links in a row, and the width of each."""
        size = max((len(name) + 4 for _, name in self.links), default=1)
        if len(self._prices) > 1:
            size += max(map(len, self._prices)) + 1
        return max(1, width // size), size

    def paint(self, sheet: Sketch, left: int, y: int) -> None:
        glyphs, listed = sheet.glyphs, self.listed
        if left:
            x = left + self._title_width + 1
            for down, dial in enumerate(listed, y):
                sheet.write(left, down, upper(dial.title), "plain" if dial.selected(sheet) else "muted")
                dial.draw(sheet, x + (cell_len(shown(dial.value)) + 2) // 2, down)
                extra = glyphs.square * int(dial.value) if dial in self.sizes and dial.value.isdecimal() else ""
                if len(extra := dial.price or extra) <= sheet.width - x - 5:
                    sheet.write(x + 5 + bool(dial.price), down, extra, "gold")
        else:
            props.controls(sheet, y, listed)
        y += len(listed)
        if self.links:
            prices = self._prices
            each = f", {min(prices)} each" if len(prices) == 1 and min(prices) else ""
            sheet.write(left, y, f"{self.heading}{each}:", "muted")
            across, size = self._link_grid(sheet.width - left)
            for index, (dial, name) in enumerate(self.links):
                text = (glyphs.check if dial.on else "") + name
                x, row = left + index % across * size, y + 1 + index // across
                dial.draw(sheet, x + (len(text) + 2) // 2, row, text, "loyal bold" if dial.on else "plain")
                if len(prices) > 1:
                    sheet.write(x + size - len(dial.price) - 1, row, dial.price, "muted")
            y = row + 1
        if self.legend:
            sheet.write(left, y, self.legend, "muted")
            y += 1
        sheet.write(left, y, self.cost, self.cost_style)


def paint_evidence(sheet: Sketch, evidence: Sequence[Block], left: int, lines: range) -> None:
    """Write the blocks that fit in these lines."""
    blocks, free = [], len(lines)
    for title, *rest in filter(None, evidence):
        rows = [(line, "gold") for line in wrap(title, WIDTH + 1)]
        rows += [(f" {line}", "plain") for text in rest for line in wrap(text, WIDTH)]
        if len(rows) <= free:
            blocks.append(rows)
            free -= len(rows)
    gap = [("", "plain")] if free >= len(blocks) - 1 else []
    for y, (line, style) in zip(lines, (row for rows in blocks for row in rows + gap), strict=False):
        sheet.write(left, y, line, style)
