"""The pictures of arguments. Each module has a subclass of `CaseView`, and is named after its argument."""

from abc import ABC, abstractmethod
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from random import Random
from typing import ClassVar, Literal

from levels.generals.arguments import Case, Marks
from tui.view.draw.body import Body, Prose, RenderContext, Row
from tui.view.draw.exhibit import Exhibit
from tui.view.draw.lines import Drawing, Place
from tui.view.draw.sketch import Sketch

TICKS = 12
"""The number of frames in the animation of a verdict."""


_MIN_HEIGHT = 11
_FIRST_TARGETS = 3


@dataclass(frozen=True)
class CaseView[CaseT: Case](Exhibit):
    """The picture of a case. The cursor position of a target is (its index, 0).

    Attributes:
        marks: the targets that the player has marked.
        verdict: "open" until these marks are submitted. Only then may the picture show how the case ends.
        rows: a row for each target; none once the case is solved.
        progress: if the view is `ANIMATED`, it runs from 0 to 1 after each submission.
    """

    ANIMATED: ClassVar[bool] = False

    case: CaseT
    marks: Marks
    verdict: Literal["open", "wrong", "right"]
    rows: tuple[Row, ...]
    progress: float = 1.0

    @abstractmethod
    def facts(self) -> Sequence[str]:
        """Everything that the picture shows, in sentences, for plain mode and screen readers."""

    def choices(self) -> Mapping[Place, Row]:
        return {(index, 0): row for index, row in enumerate(self.rows)}

    def detail_pane(self, cursor: Place | None) -> Body:
        """Empty, because the picture names each target."""
        return Prose(())

    def start(self) -> Place | None:
        """The last mark, or else one of the first targets that is not the answer.

        Taking the very first wrong one would give the answer away whenever that is the first target.
        """
        if not self.rows:
            return None
        wrong = [at for at in range(_FIRST_TARGETS) if at not in self.case.answer]
        if self.marks or not wrong or len(self.rows) < _FIRST_TARGETS:
            return max(self.marks, default=0), 0
        return Random(" ".join(self.facts())).choice(wrong), 0

    def ticks(self, before: Exhibit | None) -> int:
        return TICKS if self.ANIMATED and self.verdict != "open" else 0

    def frame(self, before: Exhibit | None, tick: int) -> Exhibit:
        return replace(self, progress=tick / (TICKS - 1))

    def target(self, sketch: Sketch, x: int, y: int, index: int, text: str = "") -> None:
        """Draw a target with its check box, centred on `x`. `text` replaces its name."""
        marked = index in self.marks
        style = {"open": "gold bold", "wrong": "lie bold", "right": "loyal bold"}[self.verdict]
        text = f"[{'x' if marked else ' '}] {text or self.case.targets[index]}"
        if self.rows:
            sketch.choice(x, y, text, (index, 0), style if marked else "plain")
        else:
            sketch.label(x, y, text, style if marked else "muted")


class Sketched(ABC):
    """A mixin for a `CaseView` that needs only a plain `Sketch` of the usual height."""

    @abstractmethod
    def paint(self, sketch: Sketch) -> None:
        """Draw the case, and each target with `target`."""

    def draw(self, room: RenderContext) -> Drawing:
        sketch = Sketch(room, max(_MIN_HEIGHT, room.height))
        self.paint(sketch)
        return sketch.drawing()
