"""The diary of the commander's orders, beside the two letters that the player has marked."""

from dataclasses import dataclass

from levels.generals.arguments.stamps import Diary
from levels.phrases import shown
from tui.view.draw.sketch import Sketch
from tui.view.generals.arguments import CaseView, Sketched
from tui.view.generals.arguments.sketches import HEIGHT, WIDTH, letter

_DIARY = 32
"""The width of the diary."""
_MOMENT = 16


@dataclass(frozen=True)
class DiaryView(Sketched, CaseView[Diary]):
    def paint(self, sketch: Sketch) -> None:
        letters = self.case.letters
        gap = 2 if sketch.height > 2 * len(letters) + 1 else 1
        top = (sketch.height - gap * len(letters) - 1) // 2
        spare = sketch.width - _DIARY - 2 * (WIDTH + 1)
        x = _DIARY // 2 + spare // 3 if spare >= 0 else sketch.width // 2
        sketch.centre(x, top, "Caesar's orders, earliest first", "muted")
        for index, each in enumerate(letters):
            text = f"{each.moment!s:{_MOMENT}}  {shown(each.order):7}"
            self.target(sketch, x, top + gap * (index + 1), index, text)
        if spare >= 0:
            self._paint_pair(sketch, _DIARY + 2 * spare // 3 + WIDTH + 1, (sketch.height - HEIGHT - 3) // 2)

    def _paint_pair(self, sketch: Sketch, x: int, y: int) -> None:
        g, pair = sketch.glyphs, self.case.pair(self.marks)
        titles = ("the RETREAT you keep", "the ATTACK you spoil")
        for side, title, each in zip((-1, 1), titles, pair, strict=True):
            centre = x + side * (WIDTH // 2 + 1) - (side > 0)
            sketch.centre(centre, y, title, "muted")
            if each:
                letter(sketch, centre, y + 1, f"stamp: {each.stamp}", shown(each.order), f"{g.bullet} C's seal")
            else:
                letter(sketch, centre, y + 1, "", "mark one", "")
        if self.verdict == "right":
            sketch.centre(x, y + HEIGHT + 2, "Both accepted: Caesar attacks alone", "loyal bold")
        elif self.verdict == "wrong":
            sketch.centre(x, y + HEIGHT + 2, f"{g.cross} The attack goes ahead", "lie bold")

    def facts(self) -> list[str]:
        return [
            f"{each.moment}: {shown(each.order)}"
            + (f", stamped “{each.stamp}”" if at in self.marks else "")
            + "."
            for at, each in enumerate(self.case.letters)
        ]
