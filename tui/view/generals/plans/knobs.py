"""Shared code for plan scenes: the controls (knobs), the verdict and the animation."""

from abc import abstractmethod
from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import ClassVar, Final

from engine.util.grammar import upper
from levels.format.plan_tables import TICK
from tui.view.draw.body import Body, Prose, RenderContext, Row
from tui.view.draw.exhibit import Exhibit
from tui.view.draw.lines import Drawing, Line, Place
from tui.view.draw.sketch import Sketch
from tui.view.generals.plans.draft import Dial

TICKS: Final = 12


@dataclass(frozen=True, kw_only=True)
class PlanView(Exhibit):
    """The view of one kind of plan. `progress` runs from 0 to 1 during its animation.

    `why` is the judge's reason, if the player may know it. `headline`, `cause` and `story` go to the `Scene`.
    """

    LISTS_ANSWERS: ClassVar[bool] = False
    """Whether it lists the answers if its plan is a single question. Enter then submits the selected one."""

    dials: tuple[Dial, ...]
    holds: bool | None
    why: str
    cost: str
    headline: str
    covers: tuple[str, ...]
    progress: float = 1.0
    cause: str = ""
    story: str = ""
    over_budget: bool = False

    @property
    def cost_style(self) -> str:
        return "lie bold" if self.over_budget else "gold"

    @property
    def is_question(self) -> bool:
        if not self.LISTS_ANSWERS or len(self.dials) != 1:
            return False
        return self.dials[0].options != TICK and not self.dials[0].value.isdecimal()

    @abstractmethod
    def paint(self, sheet: Sketch) -> None:
        """Draw the picture with all its knobs."""

    def paint_cost(self, sheet: Sketch) -> None:
        """Draw the running total in the top right corner. Override it to put the total elsewhere."""
        sheet.write(sheet.width - len(self.cost) - 1, 0, self.cost, self.cost_style)

    def min_height(self, width: int) -> int:
        return 12

    def choices(self) -> Mapping[Place, Row]:
        if not self.is_question:
            return {(dial.place, 0): dial.row for dial in self.dials}
        dial = self.dials[0]
        return {
            (0, index): replace(dial.row, sets=option, chosen=option == dial.value, at_once=True)
            for index, option in enumerate(dial.options)
        }

    def draw(self, room: RenderContext) -> Drawing:
        sheet = Sketch(room, max(room.height, self.min_height(room.width)))
        self.paint(sheet)
        self.paint_cost(sheet)
        return sheet.drawing()

    def ticks(self, before: Exhibit | None) -> int:
        return TICKS

    def frame(self, before: Exhibit | None, tick: int) -> Exhibit:
        return replace(self, progress=min(1.0, tick / (TICKS - 1)))

    def caption(self, dial: Dial) -> str:
        """What the picture cannot say about a knob. Its bare title is not repeated below the picture."""
        return dial.text or upper(dial.title)

    def detail_pane(self, cursor: Place | None) -> Body:
        """The caption of the selected knob, and the verdict of a draft if the player may know it."""
        dial = self.dials[cursor[0] if cursor else 0]
        if cursor and self.is_question and dial.options[cursor[1]] != dial.value:
            selected = replace(dial, value=dial.options[cursor[1]])
            return replace(self, dials=(selected,), why="", cost="").detail_pane(cursor)
        lines = [Line(caption)] if (caption := self.caption(dial)) not in ("", upper(dial.title)) else []
        if self.why and not (self.cause or self.headline):
            lines.append(Line(self.why, "loyal" if self.holds else "lie"))
        return Prose(tuple(lines))
