"""A plain text panel."""

from collections.abc import Sequence
from dataclasses import dataclass

from tui.view.draw.body import Body, RenderContext
from tui.view.draw.cells import cell_len
from tui.view.draw.drawing import Drawing, Line
from tui.view.draw.glyphs import Glyphs
from tui.view.draw.lines import all_prose


@dataclass(frozen=True, slots=True)
class Prose(Body):
    lines: tuple[Line, ...]

    def draw(self, room: RenderContext) -> Drawing:
        return Drawing(all_prose(self.lines, room.width, room.glyphs))

    def text(self) -> Sequence[str]:
        return [line.text for line in self.lines]

    def natural_width(self, glyphs: Glyphs) -> int:
        """The width of the longest line, but at most 36, since text wraps well."""
        return min(36, max((cell_len(line.text) for line in self.lines), default=10))
