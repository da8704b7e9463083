"""The chart of a run in a panel of a given size."""

from collections.abc import Sequence
from typing import Final

from engine.language.readable import shortened
from levels.explain.narrator import Narrator
from levels.explain.scenes import StoryStep
from tui.view.draw.code_lines import wrapped_line
from tui.view.draw.glyphs import Glyphs
from tui.view.draw.lines import width_of
from tui.view.typed.chart import MARGIN, SequenceChart, StepRow, has_large_cast

_FULL_NAMES: Final = 62
"""The least width at which a chart with many processes shows their whole names."""
_MAX_WRAPPED: Final = 80
"""The most characters of a label that takes several lines."""
_MIN_ROOM: Final = 12
"""The least width beside the lanes in which a label wraps. With less, it would take too many lines."""


class FittedChart(SequenceChart):
    def __init__(self, narrator: Narrator, glyphs: Glyphs, selected: StoryStep, width: int) -> None:
        self._room = width
        super().__init__(narrator, glyphs, selected, has_large_cast(narrator.story) and width >= _FULL_NAMES)

    def fitted_rows(self, folds: Sequence[range], height: int) -> list[StepRow]:
        """The rows around the selected step, with the names of a letter's values wherever there is room.

        To show them, the selected step's first label wraps. So do the others, while lines are left over.
        """
        named, bare = (list(self._rows(each, folds, height)) for each in (True, False))
        selected = next(each for each in named if each.scene is self._selected)
        rows, spare = list[StepRow](), height - len(named) - len(self._continued(selected)) + 1
        for long, short in zip(named, bare, strict=True):
            wrapped = self._continued(long)
            cost = 0 if long is selected else len(wrapped) - 1
            if cost <= max(0, spare) and width_of(wrapped[0].brief) <= self._room:
                rows += wrapped
                spare -= cost
            else:
                rows.append(short)
        return rows

    def _continued(self, row: StepRow) -> list[StepRow]:
        """Wrap a row's label onto further rows, if it is too wide."""
        left = MARGIN + self.width
        if width_of(row.brief) <= self._room or self._room - left < _MIN_ROOM or len(row.line) == 1:
            return [row]
        at = next(at for at in range(len(row.line)) if width_of(row.line[:at]) >= left)
        label = tuple((shortened(text, _MAX_WRAPPED), style) for text, style in row.brief[at:])
        first, *rest = wrapped_line(label, self._room - left, 1)
        lanes = self._lanes_with([], set(self._story.trace.states[row.scene.at].down))
        below = (StepRow(row.scene, ((" " * MARGIN, "plain"), *lanes, *each)) for each in rest)
        return [StepRow(row.scene, (*row.line[:at], *first)), *below]
