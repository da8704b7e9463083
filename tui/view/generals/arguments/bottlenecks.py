"""A row of villages with a tent for each general, and the roads between them with their spare capacity."""

from dataclasses import dataclass
from itertools import pairwise

from engine.util.grammar import quantity
from levels.generals.arguments.bottlenecks import MAX_TENTS, Valley
from tui.view.draw.sketch import TENT, Sketch, columns
from tui.view.generals.arguments import CaseView, Sketched
from tui.view.generals.plans import props

_BELOW = 7
"""The lines below the tents."""


@dataclass(frozen=True)
class ValleyView(Sketched, CaseView[Valley]):
    @property
    def _loads(self) -> tuple[int, ...]:
        """The recruit's letters on each road; () until a village is submitted."""
        camped = self.verdict != "open" and self.case.full not in self.marks
        return self.case.loads[min(self.marks)] if camped else ()

    def paint(self, sketch: Sketch) -> None:
        case, glyphs, xs = self.case, sketch.glyphs, columns(sketch.width, len(self.case.sizes))
        ground = props.stage(sketch, MAX_TENTS + _BELOW) + MAX_TENTS
        sketch.put(xs[0], ground + 2, glyphs.rule * (xs[-1] - xs[0]), "network")
        for village, (x, size) in enumerate(zip(xs, case.sizes, strict=True)):
            for tent in range(size):
                sketch.sprite(x, ground - 1 - tent, TENT, "plain")
            sketch.centre(x, ground, quantity(size, "general"), "muted")
            self.target(sketch, x, ground + 1, village)
            if village == case.full:
                sketch.centre(x, max(0, ground - 1 - size), "full", "lie bold")
            sketch.put(x, ground + 2, glyphs.bullet, "network")
        for (west, east), spare in zip(pairwise(xs), case.spare, strict=True):
            sketch.centre((west + east) // 2, ground + 3, f"room for {spare}", "gold")
        for road, load in enumerate(self._loads):
            x, lost = (xs[road] + xs[road + 1]) // 2, max(0, load - case.spare[road])
            arrow = glyphs.left if road < min(self.marks) else glyphs.right
            sketch.centre(x, ground + 2, arrow * load, "lie bold" if lost else "loyal bold")
            sketch.centre(x, ground + 4, quantity(load, "letter"), "lie bold" if lost else "loyal")
            sketch.centre(x, ground + 5, f"{glyphs.cross} {lost} lost" if lost else "", "lie bold")
        if self._loads:
            village = min(self.marks)
            sketch.centre(xs[village], max(0, ground - 1 - case.sizes[village]), "you", "gold bold")

    def facts(self) -> list[str]:
        case = self.case
        facts = []
        for at, (name, size) in enumerate(zip(case.targets, case.sizes, strict=True)):
            road = (
                f" The road to {case.targets[at + 1]} has room for {case.spare[at]}." if case.spare[at:] else ""
            )
            facts.append(f"{name} has {quantity(size, 'general')}.{road}")
        return facts
