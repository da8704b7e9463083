"""A row of villages, and the two armies that they form, with the letters of each round as bars."""

from dataclasses import dataclass

from engine.util.grammar import quantity
from levels.generals.arguments.sharding import Muster, Troop, armies, bill
from tui.view.draw.sketch import Sketch, columns
from tui.view.generals.arguments import CaseView, Sketched

_SIDES = (("North", "gold"), ("South", "network"))
_HEIGHT = 14
_TEXT = 25
"""The width of a round's name, factor and number of letters."""


@dataclass(frozen=True)
class MusterView(Sketched, CaseView[Muster]):
    @property
    def _armies(self) -> list[Troop]:
        return armies(self.case.villages, self.marks)

    @property
    def _account(self) -> str:
        total = "" if self.verdict == "open" else f"Total: {bill(self._armies):,} gold. "
        return f"{total}Budget: {self.case.budget:,} gold."

    def paint(self, sketch: Sketch) -> None:
        top = max(0, (sketch.height - _HEIGHT) // 2)
        for at, x in enumerate(columns(sketch.width, len(self.case.villages))):
            village = self.case.villages[at]
            sketch.label(x, top, sketch.glyphs.tent * village.generals, _SIDES[at not in self.marks][1])
            sketch.centre(x, top + 1, quantity(village.generals, "general"))
            sketch.centre(
                x, top + 2, quantity(village.traitors, "traitor"), "lie" if village.traitors else "muted"
            )
            self.target(sketch, x, top + 3, at)
        tone = {"open": "gold", "wrong": "lie bold", "right": "loyal bold"}[self.verdict]
        sketch.centre(sketch.width // 2, top + 5, self._account, tone)
        for side, army in enumerate(self._armies):
            self._army(sketch, 1 + side * (sketch.width // 2), top + 7, army, *_SIDES[side])

    def _army(self, sketch: Sketch, x: int, y: int, army: Troop, name: str, tone: str) -> None:
        """The factors of each round are always shown, and their products once the split is submitted."""
        sketch.write(x, y, f"{name}: {army if army.generals else 'nobody yet'}", f"{tone} bold")
        if self.verdict != "open" and not army.safe:
            sketch.write(x, y + 1, f"{sketch.glyphs.cross} needs {army.needed} generals", "lie bold")
            return
        room = sketch.width // 2 - _TEXT - 2
        longest = max(letters for each in self._armies for letters in each.letters)
        for at, letters in enumerate(army.letters):
            step = f"round {at + 1}: ×{letters // army.letters[at - 1]:>3}" if at else "orders"
            known = self.verdict != "open" or not at
            sketch.write(x, y + 1 + at, f"{step:<13} {f'{letters:,}' if known else '?':>10}")
            if self.verdict != "open":
                bar = sketch.glyphs.full * max(1, room * letters // longest)
                sketch.put(x + _TEXT, y + 1 + at, bar, "lie" if letters > self.case.budget else tone)

    def facts(self) -> list[str]:
        villages = zip(self.case.targets, self.case.villages, strict=True)
        return [*(f"{name} has {village}." for name, village in villages), self._account]
