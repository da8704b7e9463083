"""The tower's night, and below it the other night that the watcher cannot tell from it."""

from dataclasses import dataclass

from levels.generals.arguments.timeouts import CRASH, Timeout
from levels.generals.judges.watch import HOURS
from tui.view.draw.sketch import Sketch
from tui.view.generals.arguments import CaseView, Sketched
from tui.view.generals.arguments.sketches import axis, bar, column, hour_targets, moments, submitted
from tui.view.generals.exhibits import valley
from tui.view.generals.exhibits.valley import HillCamp


@dataclass(frozen=True)
class TowerView(Sketched, CaseView[Timeout]):
    ANIMATED = True

    def paint(self, sketch: Sketch) -> None:
        wait, played, y = self.case.wait, submitted(self), sketch.height - 3
        crashed, tower = CRASH in self.marks, HillCamp("You", "working", sprite=valley.TOWER)
        if crashed:
            tower = HillCamp("You", "crashed", sprite=valley.RUIN)
        valley.paint(sketch, y - 1, (HillCamp("The watcher", self._watcher()), tower), city=None)
        axis(sketch, y, "tonight")
        hour_targets(self, sketch, "crash")
        sketch.centre(
            column(sketch, wait or HOURS), y - 1, "gives up" if wait else "never gives up", "gold bold"
        )
        moments(sketch, y, wait, None)
        if played is not None:
            self._night(sketch, y, None if crashed else played + 1)
        if self.verdict == "right":
            axis(sketch, y + 1, "if slow" if crashed else "if dead")
            self._night(sketch, y + 1, HOURS + 1 if crashed else None)

    def _watcher(self) -> str:
        if submitted(self) is None or self.progress < 1:
            return "waiting"
        if self.verdict == "wrong" and submitted(self) != CRASH:
            return "has his answer"
        return "gave up" if self.case.wait else "still waiting"

    def _night(self, sketch: Sketch, y: int, arrival: int | None) -> None:
        """Draw the silence that the watcher hears, and the answer if there is one."""
        wait = self.case.wait
        silence = min(wait or HOURS, arrival or HOURS)
        bar(sketch, y, 0, silence * self.progress, "retreat")
        if self.progress < 1:
            return
        if column(sketch, silence) - column(sketch, 0) > 12:
            sketch.centre(column(sketch, silence / 2), y, " silence ", "retreat")
        moments(sketch, y, wait, arrival)

    def facts(self) -> list[str]:
        wait = self.case.wait
        return [f"The watcher waits until hour {wait}." if wait else "The watcher waits all night."]
