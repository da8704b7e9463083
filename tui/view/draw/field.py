"""The map: the city, the camps around it, and the messengers of this round."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import ClassVar

from tui.view.draw.body import Body, RenderContext
from tui.view.draw.camps import Camp, Road
from tui.view.draw.canvas import Canvas
from tui.view.draw.drawing import Drawing, Line
from tui.view.draw.glyphs import Glyphs
from tui.view.draw.hills import draw_hills
from tui.view.draw.lines import InkLine, Span, all_prose, width_of
from tui.view.draw.messages import OPEN, dagger_legend, message_lines
from tui.view.draw.ring import draw_ring

MAX_ROADS = 12
"""The maximum number of roads to draw. Beyond that, only the player's roads are shown."""

MIN_HEIGHT = 11


@dataclass(frozen=True, slots=True)
class Field(Body):
    """The map. `camps[0]` is in the north."""

    MIN_WIDTH: ClassVar[int] = 28

    camps: tuple[Camp, ...]
    roads: tuple[Road, ...]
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


def _visible_roads(roads: Sequence[Road], camps: Sequence[Camp]) -> tuple[Road, ...]:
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
    camps: Sequence[Camp], roads: Sequence[Road], width: int, glyphs: Glyphs, full: bool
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
