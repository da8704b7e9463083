"""Orders that the player cannot edit line by line, such as those of a built-in protocol."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import zip_longest

from tui.view._frame.cells import Cells
from tui.view.panels.body import Body, RenderContext
from tui.view.panels.drawing import Drawing
from tui.view.panels.glyphs import spell
from tui.view.panels.lines import InkLine, fill, tint, wrap


@dataclass(frozen=True)
class FixedOrders(Body):
    """`blocks` has headings with their lines. They are left out if they do not fit, but never the `dials`."""

    blocks: tuple[tuple[str, tuple[str, ...]], ...]
    running: str = ""
    dials: Cells | None = None

    def with_dials(self, dials: Cells | None) -> "FixedOrders":
        return replace(self, dials=dials)

    def text(self) -> Sequence[str]:
        return [line for heading, lines in self.blocks for line in (f"{heading}:", *lines)]

    def draw(self, room: RenderContext) -> Drawing:
        dials = self.dials.draw(room) if self.dials else Drawing([])
        for fixed in self._layouts(room):
            if len(dials.lines) + len(fixed) <= room.height:
                return Drawing([*dials.lines, *fixed], dials.spots)
        return dials

    def _layouts(self, room: RenderContext) -> Iterator[list[InkLine]]:
        """The blocks below each other with gaps, without them, and side by side."""
        blocks = [self._block(*each, room) for each in self.blocks]
        yield [line for block in blocks for line in ((), *block)][0 if self.dials else 1 :]
        yield [line for block in blocks for line in block]
        if len(self.blocks) == 2:
            left = room.width * 2 // 5
            widths = left - 2, room.width - left
            halves = (self._block(*e, replace(room, width=w)) for e, w in zip(self.blocks, widths, strict=True))
            yield [(*fill(one, left), *other) for one, other in zip_longest(*halves, fillvalue=())]

    def _block(self, heading: str, texts: tuple[str, ...], room: RenderContext) -> list[InkLine]:
        rows = (row for number, text in enumerate(texts, 1) for row in self._rows(number, text, room))
        return [((spell(f"{heading}:", room.glyphs), "network bold"),), *rows]

    def _rows(self, number: int, text: str, room: RenderContext) -> list[InkLine]:
        mark, style = (room.glyphs.right, "gold bold") if text == self.running else (" ", "plain")
        first, *rest = wrap(spell(text, room.glyphs), room.width - 4)
        head = (f" {mark}", style), (f"{number} ", "muted")
        return [
            (*head, *tint(first, style, letters=False)),
            *(tint(f"    {e}", style, letters=False) for e in rest),
        ]
