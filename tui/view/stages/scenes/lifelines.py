"""Draws the lifelines of a sequence chart, for both `orders` and `schedule`."""

from collections.abc import Sequence
from dataclasses import dataclass, field

from tui.view.stages.scenes.sketch import Sketch


@dataclass
class Lifelines:
    """A vertical line for each process. A chart draws them from the top, and updates them after each event.

    Attributes:
        lanes: the column of each line.
        crashed: the lanes whose process is down. They are left blank.
        delayed: the tone of each delayed message, by its receiver's lane and its number. Such a message
            runs down beside that lane as a dotted line.
    """

    sketch: Sketch
    lanes: Sequence[int]
    crashed: set[int] = field(default_factory=set)
    delayed: dict[tuple[int, int], str] = field(default_factory=dict)

    def draw(self, top: int, height: int) -> None:
        sketch = self.sketch
        for y in range(top, top + height):
            for lane, x in enumerate(self.lanes):
                sketch.put(x, y, " " if lane in self.crashed else sketch.glyphs.wall, "line")
            for (lane, _), tone in self.delayed.items():
                sketch.put(self.lanes[lane] + 1, y, sketch.glyphs.wire_draft, tone)
