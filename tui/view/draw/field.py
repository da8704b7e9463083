"""The map: the city, the camps around it, and the messengers of this round."""

from collections.abc import Sequence
from dataclasses import dataclass
from math import cos, pi, sin
from typing import ClassVar, Literal

from engine.util.grammar import without_article
from tui.view.draw.body import Body, RenderContext
from tui.view.draw.cells import cell_len
from tui.view.draw.glyphs import Glyphs, spell
from tui.view.draw.lines import Canvas, Drawing, InkLine, Line, Span, all_prose, fit, tone_of, width_of
from tui.view.draw.messages import OPEN, dagger_legend, message_lines

# The camps and roads that a map shows.


@dataclass(frozen=True, slots=True)
class Camp:
    """A general's camp. `mine` marks the player's, and `order` ("" if unknown) is final if `decided`."""

    name: str
    kind: Literal["loyal", "traitor", "unknown", "crashed"]
    mine: bool = False
    order: str = ""
    decided: bool = False

    def sign(self, glyphs: Glyphs) -> tuple[str, str]:
        """The symbol for `kind`, and its tone."""
        return {
            "loyal": (glyphs.bullet if self.decided else glyphs.hollow, "loyal"),
            "traitor": (glyphs.dagger, "lie"),
            "unknown": ("?", "muted"),
            "crashed": (glyphs.cross, "muted"),
        }[self.kind]


@dataclass(frozen=True, slots=True)
class FieldRoad:
    """A message between two camp indices. `order` is ATTACK, RETREAT, "notes" (several) or "" (hidden)."""

    sender: int
    receiver: int
    order: str = ""
    state: Literal["draft", "gate", "sent", "captured", "silent"] = "sent"
    lie: bool = False


# The map.

MAX_ROADS = 12
"""The maximum number of roads to draw. Beyond that, only the player's roads are shown."""

MIN_HEIGHT = 11


@dataclass(frozen=True, slots=True)
class Field(Body):
    """The map. `camps[0]` is in the north."""

    MIN_WIDTH: ClassVar[int] = 28

    camps: tuple[Camp, ...]
    roads: tuple[FieldRoad, ...]
    below: tuple[Line, ...] = ()

    def draw(self, room: RenderContext) -> Drawing:
        width, height, glyphs = room.width, room.height, room.glyphs
        roads = _visible_roads(self.roads, self.camps)
        below = all_prose(self.below, width, glyphs)
        if len(roads) < len(self.roads):
            words = f"{len(self.roads)} messengers are on the roads"
            words += "; only yours are drawn." if roads else "."
            below += all_prose([Line(words, "muted")], width, glyphs)
        below += _legend(self.camps, roads, width, glyphs, full=height - len(below) >= 10)
        canvas = Canvas(width, max(5, height - len(below)))
        if len(self.camps) == 2:
            draw_hills(canvas, self.camps, roads, glyphs)
        else:
            draw_ring(canvas, self.camps, roads, glyphs)
        return Drawing([*canvas.lines(), *below])

    def text(self) -> Sequence[str]:
        lines = []
        for camp in self.camps:
            words: list[str] = [camp.kind] if camp.kind != "unknown" else []
            if camp.mine:
                words.append("you")
            if camp.order:
                words.append(camp.order if camp.decided else f"leans to {camp.order}")
            lines.append(f"{camp.name}: {', '.join(words)}" if words else camp.name)
        names = [camp.name for camp in self.camps]
        roads = ((road.sender, road.receiver, road.order, road.state, road.lie) for road in self.roads)
        return [*lines, *message_lines(roads, names), *(line.text for line in self.below)]

    def natural_width(self, glyphs: Glyphs) -> int:
        return 36

    def natural_height(self, room: RenderContext) -> int:
        return MIN_HEIGHT


def _visible_roads(roads: Sequence[FieldRoad], camps: Sequence[Camp]) -> tuple[FieldRoad, ...]:
    """The roads to draw: all of them, or only those of the player's camps if there are too many."""
    if len(roads) <= MAX_ROADS:
        return tuple(roads)
    drafts = tuple(road for road in roads if road.state in OPEN)
    if 0 < len(drafts) <= MAX_ROADS:
        return drafts
    mine = tuple(road for road in roads if camps[road.sender].mine)
    if 0 < len(mine) <= MAX_ROADS:
        return mine
    return tuple(road for road in roads if camps[road.receiver].mine)[:MAX_ROADS]


def _legend(
    camps: Sequence[Camp], roads: Sequence[FieldRoad], width: int, glyphs: Glyphs, full: bool
) -> list[InkLine]:
    """One line that always explains the dagger and, if `full`, as many other symbols as fit."""
    kinds = {camp.kind: camp.sign(glyphs) for camp in reversed(camps)}
    line = dagger_legend("traitor" in kinds, any(road.lie for road in roads), glyphs)
    parts: list[tuple[Span, str]] = [(kinds[kind], kind) for kind in ("unknown", "crashed") if kind in kinds]
    if any(road.state == "captured" for road in roads):
        parts.append(((glyphs.cross, "network bold"), "taken"))
    if "loyal" in kinds and len(kinds) > 1:
        parts.append((kinds["loyal"], "loyal"))
    entries: list[InkLine] = [(sign, (f" {words}", "muted")) for sign, words in parts]
    if any(camp.mine for camp in camps):
        entries.append((("yours", "muted under"),))
    for entry in entries if full else ():
        longer = (*line, ("  ", "plain"), *entry) if line else entry
        if width_of(longer) <= width:
            line = longer
    return [line] if line else []


# Draws the map of the two generals: a hill on each side, and the city in the valley between them.


def draw_hills(canvas: Canvas, camps: Sequence[Camp], roads: Sequence[FieldRoad], glyphs: Glyphs) -> None:
    """Draw two hilltop camps, the city between them, and the road past its gate."""
    lanes = max(1, min(len(roads), 1 + (canvas.height - 8) // 2))
    spare = max(0, canvas.height - lanes - 10)
    names = canvas.height - lanes - 1 - spare // 2
    ground = names - 1
    large = canvas.height >= 11 and canvas.width >= 44
    hill = (canvas.width - len((glyphs.city_large if large else glyphs.city)[0])) // 2 - 3
    hill = max(7, min(25, hill))
    steep = hill < 14 or glyphs.name == "ascii"
    rise = max(1, min((hill - 5) // 2 if steep else (hill - 5) // 3, ground // 2, 5))
    shape = (
        glyphs.city_large if large else glyphs.city if ground >= 4 and canvas.width >= 30 else glyphs.city_small
    )
    middle = canvas.width // 2
    _stars(canvas, ground - 6, glyphs)
    canvas.put(0, ground, glyphs.rule * canvas.width, "line")
    left = middle - len(shape[0]) // 2
    for index, line in enumerate(shape):
        row = ground - len(shape) + 1 + index
        for offset, symbol in enumerate(line):
            if symbol != " " or index == len(shape) - 1:
                canvas.put(left + offset, row, symbol, "gold")
    for camp, start in ((camps[0], 0), (camps[1], canvas.width - hill)):
        _hill(canvas, start, ground, hill, rise, steep, camp, glyphs)
        _name(canvas, start, names, hill, camp, glyphs)
    for index, road in enumerate(roads[-lanes:]):
        _valley_road(canvas, names + 1 + index, road, hill, middle, glyphs)


def _stars(canvas: Canvas, rows: int, glyphs: Glyphs) -> None:
    if rows < 2:
        return
    for index in range(canvas.width * rows // 40):
        canvas.put((index * 37 + 11) % canvas.width, (index * index * 7 + index * 4) % rows, glyphs.dot, "line")


def _hill(
    canvas: Canvas, x: int, ground: int, width: int, rise: int, steep: bool, camp: Camp, glyphs: Glyphs
) -> None:
    unit = 1 if steep else 2
    for step in range(rise):
        row = ground - step
        left, right = x + step * unit, x + width - 1 - step * unit
        canvas.put(left, row, " " * (right - left + 1), "line")
        if steep:
            canvas.put(left, row, glyphs.rising, "line")
            canvas.put(right, row, glyphs.falling, "line")
        else:
            canvas.put(left, row, glyphs.slope_left, "line")
            canvas.put(right, row, glyphs.slope_right, "line")
            canvas.put(left, row - 1, glyphs.hill_left + glyphs.rule, "line")
            canvas.put(right - 1, row - 1, glyphs.rule + glyphs.hill_right, "line")
    top = ground - rise
    flat = width - 2 * rise if steep else width - 4 * (rise - 1) - 2
    start = x + (width - flat) // 2
    canvas.put(start, top, (glyphs.ridge if steep else glyphs.rule) * flat, "line")
    tone = "gold" if camp.mine else "muted"
    count = max(1, min(4, flat // 3))
    start = x + (width - (3 * count - 2)) // 2
    for index in range(count):
        canvas.put(start + 3 * index, top - (0 if steep else 1), glyphs.tent, tone)
    behind = top - (1 if steep else 2)
    if behind >= 0 and count >= 2:
        for index in range(count - 1):
            canvas.put(start + 3 * index + 1, behind, glyphs.tent, tone)


def _name(canvas: Canvas, x: int, y: int, width: int, camp: Camp, glyphs: Glyphs) -> None:
    symbol = camp.sign(glyphs)
    word = camp.order if tone_of(camp.order, "muted") != "muted" else ""
    full = cell_len(camp.name) + 2 + (cell_len(word) + 1 if word else 0)
    if full > canvas.width // 2 - 2:
        word = word[:1]
    name = fit(spell(camp.name, glyphs), max(3, canvas.width // 2 - 4 - len(word)), glyphs)
    parts = [
        symbol,
        (f" {name}" if canvas.width >= 36 else name, "plain bold" + (" under" if camp.mine else "")),
    ]
    if word:
        parts += [(" ", "plain"), (word, f"{tone_of(word)} bold")]
    size = sum(cell_len(text) for text, _ in parts)
    at = max(0, min(canvas.width - size, x + (width - size) // 2))
    for text, style in parts:
        canvas.put(at, y, text, style)
        at += cell_len(text)


def _valley_road(canvas: Canvas, y: int, road: FieldRoad, hill: int, middle: int, glyphs: Glyphs) -> None:
    first, last = hill // 2, canvas.width - 1 - hill // 2
    eastward = road.sender == 0
    tone = tone_of(road.order, "plain")
    taken = road.state in ("captured", *OPEN)
    for x in range(first, last + 1, 2):
        past = (x > middle) if eastward else (x < middle)
        if road.state == "silent" or (taken and past):
            canvas.put(x, y, glyphs.dot, "line")
        else:
            canvas.put(x, y, glyphs.road, tone)
    head = glyphs.right if eastward else glyphs.left
    if road.state == "captured":
        canvas.put(middle, y, glyphs.cross, "network bold")
    elif road.state in OPEN:
        canvas.put(middle, y, head, f"{tone} bold")
    elif road.state == "sent":
        canvas.put(last if eastward else first, y, head, f"{tone} bold")


@dataclass(frozen=True, slots=True)
class Roads(Body):
    """A panel with the camps around the city, and the roads between them."""

    MIN_WIDTH: ClassVar[int] = 28

    camps: tuple[str, ...]
    roads: tuple[tuple[int, int], ...]

    def draw(self, room: RenderContext) -> Drawing:
        canvas = Canvas(room.width, max(5, room.height))
        camps = tuple(Camp(name, "loyal") for name in self.camps)
        draw_ring(canvas, camps, tuple(FieldRoad(*road) for road in self.roads), room.glyphs)
        return Drawing(canvas.lines())

    def text(self) -> Sequence[str]:
        return [", ".join(f"{self.camps[a]}-{self.camps[b]}" for a, b in self.roads)]

    def natural_width(self, glyphs: Glyphs) -> int:
        return 36

    def natural_height(self, room: RenderContext) -> int:
        return MIN_HEIGHT


# Draws the map for three or more generals.


def draw_ring(canvas: Canvas, camps: Sequence[Camp], roads: Sequence[FieldRoad], glyphs: Glyphs) -> None:
    """Draw the city in the middle, and the camps clockwise on an ellipse, starting in the north."""
    tall = canvas.height
    tents = 1 if tall >= 2 * len(camps) * 0.75 + 5 and tall >= 10 else 0
    labels = [_label(camp, canvas.width, glyphs) for camp in camps]
    widest = max((width_of(label) for label in labels), default=4)
    middle_x = canvas.width / 2 - 0.5
    reach_x = max(4.0, min((canvas.width - widest) / 2 - 0.5, (tall - tents) * 1.9))
    top = tents
    middle_y = (top + tall - 1) / 2
    reach_y = (tall - 1 - top) / 2
    heights = [-cos(2 * pi * index / max(1, len(camps))) for index in range(len(camps))]
    # With few camps, the south would be empty, so the ellipse is stretched to the whole height.
    lowest = max(heights, default=1.0) if len(camps) > 1 else 1.0
    spots = []
    for index, height in enumerate(heights):
        angle = 2 * pi * index / max(1, len(camps))
        drawn = height if height <= 0 else height / lowest
        spots.append((middle_x + reach_x * sin(angle), middle_y + reach_y * drawn))
    centres = [(round(x), round(y)) for x, y in spots]
    gate = _city(canvas, round(middle_x), round(middle_y), reach_x, reach_y, widest, tents, glyphs)
    for camp, label, (x, y) in zip(camps, labels, centres, strict=True):
        size = width_of(label)
        at = max(0, min(canvas.width - size, x - size // 2))
        if tents:
            tone = "muted" if camp.kind == "crashed" else "gold" if camp.mine else "line"
            pitched = glyphs.tent * (1 if camp.kind == "crashed" else 2)
            canvas.put(at + (size - len(pitched)) // 2, y - 1, pitched, tone)
        for text, style in label:
            canvas.put(at, y, text, style)
            at += cell_len(text)
    ways = {(road.sender, road.receiver) for road in roads}
    # Lies are drawn first. Dots never cover other dots, so nothing hides them.
    for road in sorted(roads, key=lambda road: (not road.lie, road.state != "captured")):
        start, end = spots[road.sender], spots[road.receiver]
        if road.sender > road.receiver and (road.receiver, road.sender) in ways:
            # Offset the roads of two messengers who travel in opposite directions.
            start, end = (start[0], start[1] - 1), (end[0], end[1] - 1)
        _road(canvas, road, start, end, gate, glyphs)


def _label(camp: Camp, width: int, glyphs: Glyphs) -> list[tuple[str, str]]:
    symbol, tone = camp.sign(glyphs)
    room, full_name = max(3, width // 4), spell(camp.name, glyphs)
    name = fit(full_name if cell_len(full_name) <= room else without_article(full_name), room, glyphs)
    order = tone_of(camp.order, "muted")
    letter = "" if order == "muted" else camp.order[:1].upper()
    who = "lie" if camp.kind == "traitor" else "muted" if camp.kind == "crashed" else "plain"
    label = [(symbol, tone), (name, f"{who} bold" + (" under" if camp.mine else ""))]
    if letter:
        label += [(" ", "plain"), (letter, f"{order} bold")]
    return label


def _city(
    canvas: Canvas,
    x: int,
    y: int,
    reach_x: float,
    reach_y: float,
    widest: int,
    tents: int,
    glyphs: Glyphs,
) -> tuple[int, int]:
    """Draw the largest city that fits. Returns the position of its gate."""
    for shape in (glyphs.city_large, glyphs.city, glyphs.city_small):
        width, height = len(shape[0]), len(shape)
        if width * 2.4 <= 2 * reach_x - widest / 2 and height * 2.2 + tents <= 2 * reach_y + 1:
            break
    left, top = x - len(shape[0]) // 2, y - len(shape) // 2
    for index, line in enumerate(shape):
        for offset, symbol in enumerate(line):
            # The gate stays empty: no road may be drawn over it.
            if symbol != " ":
                canvas.put(left + offset, top + index, symbol, "gold")
            elif index == len(shape) - 1:
                canvas.put(left + offset, top + index, "\u00a0", "gold")
    return x, top + len(shape)


def _road(
    canvas: Canvas,
    road: FieldRoad,
    start: tuple[float, float],
    end: tuple[float, float],
    gate: tuple[int, int],
    glyphs: Glyphs,
) -> None:
    """Draw a road as dots in the colour of the order, with A or R at its end."""
    tone = tone_of(road.order, "muted")
    if road.state == "captured":
        end = (float(gate[0]), float(gate[1]))
        tone = tone_of(road.order, "network")
    if road.state == "silent":
        tone = "line"
    width, height = end[0] - start[0], end[1] - start[1]
    steps = max(2, round(max(abs(width) / 2, abs(height))))
    stride = 2 if road.state == "silent" else 1
    drawn: list[tuple[int, int]] = []
    for step in range(stride, steps, stride):
        x, y = round(start[0] + width * step / steps), round(start[1] + height * step / steps)
        if canvas.put_if_empty(x, y, glyphs.dot if road.state in OPEN else glyphs.road, tone):
            drawn.append((x, y))
    if road.state == "captured":
        canvas.put(*gate, glyphs.cross, "network bold")
        return
    if not drawn:
        return
    free = (" ", glyphs.dot, glyphs.road)
    clear = [(x, y) for x, y in drawn[-4:] if canvas.at(x - 1, y) in free and canvas.at(x + 1, y) in free]
    x, y = (clear or drawn)[-1]
    if road.state == "silent":
        canvas.put(x, y, glyphs.dash, "muted")
    elif road.lie:
        canvas.put(x, y, glyphs.dagger, "lie bold")
    elif tone in ("attack", "retreat"):
        canvas.put(x, y, road.order[:1].upper(), f"{tone} bold")
