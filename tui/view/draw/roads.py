"""A panel with the camps around the city, and the roads between them."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import ClassVar

from tui.view.draw.body import Body, RenderContext
from tui.view.draw.camps import Camp, Road
from tui.view.draw.canvas import Canvas
from tui.view.draw.drawing import Drawing
from tui.view.draw.field import MIN_HEIGHT
from tui.view.draw.glyphs import Glyphs
from tui.view.draw.ring import draw_ring


@dataclass(frozen=True, slots=True)
class Roads(Body):
    MIN_WIDTH: ClassVar[int] = 28

    camps: tuple[str, ...]
    roads: tuple[tuple[int, int], ...]

    def draw(self, room: RenderContext) -> Drawing:
        canvas = Canvas(room.width, max(5, room.height))
        camps = tuple(Camp(name, "loyal") for name in self.camps)
        draw_ring(canvas, camps, tuple(Road(*road) for road in self.roads), room.glyphs)
        return Drawing(canvas.lines())

    def text(self) -> Sequence[str]:
        return [", ".join(f"{self.camps[a]}-{self.camps[b]}" for a, b in self.roads)]

    def natural_width(self, glyphs: Glyphs) -> int:
        return 36

    def natural_height(self, room: RenderContext) -> int:
        return MIN_HEIGHT
