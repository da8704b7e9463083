"""The Growth panel: bar charts that show how a number grows."""

from collections.abc import Sequence
from dataclasses import dataclass

from tui.view.draw.body import Body, RenderContext, TextTable
from tui.view.draw.glyphs import Glyphs
from tui.view.draw.lines import Drawing, InkLine, width_of

GAP = 3


@dataclass(frozen=True, slots=True)
class Bar:
    """A bar of a chart. `here` marks the current setting."""

    name: str
    count: int
    here: bool = False


@dataclass(frozen=True, slots=True)
class Chart:
    """A bar chart. `heads` are the headings of its two columns in plain text."""

    title: str
    heads: tuple[str, str]
    bars: tuple[Bar, ...]


@dataclass(frozen=True, slots=True)
class Growth(Body):
    charts: tuple[Chart, ...]

    MIN_WIDTH = 30

    def draw(self, room: RenderContext) -> Drawing:
        """Draw the charts side by side, as far as their minimum width allows."""
        columns = max(1, min(len(self.charts), (room.width + GAP) // (self.MIN_WIDTH + GAP)))
        width = (room.width - GAP * (columns - 1)) // columns
        stacks: list[list[InkLine]] = [[] for _ in range(columns)]
        for chart in self.charts:
            # Add each chart to the shortest column, preferring the left.
            stack = min(stacks, key=len)
            stack += [*([()] if stack else []), *_chart(chart, width, room.glyphs)]
        lines: list[InkLine] = []
        for row in range(max(map(len, stacks), default=0)):
            line: InkLine = ()
            for place, stack in enumerate(stacks):
                if row < len(stack) and stack[row]:
                    start = place * (width + GAP)
                    line += ((" " * (start - width_of(line)), "plain"), *stack[row])
            lines.append(line)
        return Drawing(lines)

    def text(self) -> Sequence[str | TextTable]:
        return [
            TextTable(
                [(bar.name + (" (now)" if bar.here else ""), f"{bar.count:,}") for bar in chart.bars],
                chart.heads,
            )
            for chart in self.charts
        ]


def _chart(chart: Chart, width: int, glyphs: Glyphs) -> list[InkLine]:
    names = max((len(bar.name) for bar in chart.bars), default=0)
    most = max((bar.count for bar in chart.bars), default=0)
    room = max(1, width - names - len(f"{most:,}") - 4)
    lines: list[InkLine] = [((chart.title[:width], "muted"),)]
    for bar in chart.bars:
        # Any count above zero gets at least one cell.
        cells = max(1, bar.count * room // most) if bar.count else 0
        mark = glyphs.cursor if bar.here else " "
        tone = "gold bold" if bar.here else "plain"
        lines.append(
            (
                (f"{mark} ", "gold bold"),
                (f"{bar.name:<{names}} ", tone),
                (glyphs.full * cells, "gold" if bar.here else "network"),
                (f" {bar.count:,}", tone),
            )
        )
    return lines
