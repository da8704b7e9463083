"""The column beside an army's map: the knobs, the total and the evidence."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final

from levels.phrases import shown, upper
from tui.view.draw.cells import cell_len
from tui.view.draw.lines import wrap
from tui.view.stages.scenes.knobs import Dial
from tui.view.stages.scenes.plans import props
from tui.view.stages.scenes.plans.report import WIDTH, Block
from tui.view.stages.scenes.sketch import Sketch

MIN_MAP: Final = 44
"""The width that the map needs if the column of knobs and evidence is to stand beside it."""


@dataclass(frozen=True)
class Column:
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
