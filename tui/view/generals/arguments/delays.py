"""The guild's times on a notice, and the slowest night that they allow."""

from dataclasses import dataclass
from itertools import accumulate, pairwise
from typing import Final

from levels.generals.arguments.delays import LEGS, NONE_SAFE, Contract
from tui.view.draw.sketch import Sketch
from tui.view.generals.arguments import CaseView, Sketched
from tui.view.generals.arguments.sketches import axis, bar, column, hour_targets, moments, submitted
from tui.view.generals.exhibits import valley
from tui.view.generals.exhibits.valley import HillCamp

_NOTICE_WIDTH: Final = 39
_TONES: Final = ("retreat", "plain", "retreat")


@dataclass(frozen=True)
class NoticeView(Sketched, CaseView[Contract]):
    ANIMATED = True

    def paint(self, sketch: Sketch) -> None:
        played = submitted(self)
        y = sketch.height - 3
        if sketch.width >= 2 * _NOTICE_WIDTH:
            valley.paint(
                sketch, y - 1, (HillCamp("You"), HillCamp("The tower", sprite=valley.TOWER)), city=None
            )
        self._notice(sketch, max(0, (y - 7) // 2))
        axis(sketch, y, "tonight")
        hour_targets(self, sketch, "none is safe")
        wait = next((target + 1 for target in self.marks - {NONE_SAFE}), None)
        night = () if played is None else self.case.slowest(played)
        self._legs(sketch, y, night)
        moments(sketch, y, wait, sum(night) if self.progress == 1 else None)
        if wait:
            sketch.centre(column(sketch, wait), y - 1, "you give up", "gold bold")

    def _notice(self, sketch: Sketch, top: int) -> None:
        x, inner = sketch.width // 2, _NOTICE_WIDTH
        sketch.centre(x, top, f"╭{' The guild says ':─^{inner}}╮", "gold")
        for leg, (name, terms) in enumerate(zip(LEGS, self.case.terms, strict=True)):
            exposed = leg == self.case.loose and submitted(self) is not None
            sketch.centre(x, top + 1 + leg, f"│{'':{inner}}│", "gold")
            sketch.centre(
                x, top + 1 + leg, f"{name + ':':<12}{terms:<25}", "lie bold" if exposed else "plain bold"
            )
        sketch.centre(x, top + 1 + len(LEGS), f"╰{'─' * inner}╯", "gold")

    def _legs(self, sketch: Sketch, y: int, night: tuple[int, ...]) -> None:
        now = sum(night) * self.progress
        for leg, (start, end) in enumerate(pairwise(accumulate(night, initial=0))):
            if now > start:
                tone = "lie" if leg == self.case.loose else _TONES[leg]
                bar(sketch, y, start, min(end, now), tone)
                sketch.stamp(column(sketch, start), y, "┼", "line")
                if column(sketch, 1) - column(sketch, 0) > 5:
                    sketch.centre(
                        column(sketch, (start + end) / 2), y + 1, ("there", "write", "back")[leg], tone
                    )

    def facts(self) -> list[str]:
        return [f"The {name}: {terms}." for name, terms in zip(LEGS, self.case.terms, strict=True)]
