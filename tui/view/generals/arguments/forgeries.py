"""The letter that the traitor starts from and, after an answer, what his trick makes of it."""

from dataclasses import dataclass

from engine.model.signatures.chain import TODAY, Chain
from levels.generals.arguments.forgeries import Forgery
from levels.phrases import shown
from tui.view.draw.sketch import Sketch, columns
from tui.view.generals.arguments import CaseView, Sketched
from tui.view.generals.arguments.sketches import HEIGHT, WIDTH, letter

_HEIGHT, _WIDTH = HEIGHT + 6, 66


@dataclass(frozen=True)
class ForgeryView(Sketched, CaseView[Forgery]):
    def paint(self, sketch: Sketch) -> None:
        case, g, middle = self.case, sketch.glyphs, sketch.width // 2
        top, width = (sketch.height - _HEIGHT) // 2, min(_WIDTH, sketch.width)
        left, right = (middle + side * (width - WIDTH) // 2 for side in (-1, 1))
        sketch.centre(middle, top, case.trick, "gold bold")
        sketch.centre(left, top + 2, "he starts from", "muted")
        sketch.centre(right, top + 2, f"{case.names[case.receiver]} gets", "muted")
        sketch.centre(middle, top + 5, g.rule * (width - 2 * WIDTH - 6) + ">", "lie")
        letter(sketch, left, top + 3, *self._parts(case.source, f"{g.bullet} "))
        if self.verdict == "open":
            letter(sketch, right, top + 3, "", "?", "")
        elif case.broken:
            letter(sketch, right, top + 3, *self._parts(case.letter, f"{g.cross} broken: "), "lie bold")
            sketch.sprite(right, top + HEIGHT + 1, ("╲╱╲╱╲╱╲╱",), "lie bold")
        else:
            letter(sketch, right, top + 3, *self._parts(case.letter, f"{g.bullet} "))
        for index, x in enumerate(columns(width, len(case.targets))):
            self.target(sketch, middle - width // 2 + x, top + _HEIGHT - 1, index)

    def _parts(self, chain: Chain, mark: str = "") -> tuple[str, str, str]:
        date = "today" if chain.day == TODAY else f"{TODAY - chain.day} days ago"
        return date, shown(chain.order), f"{mark}{self.case.names[chain.signers[0]]}'s seal"

    def facts(self) -> list[str]:
        case = self.case
        facts = [f"He starts from: {', '.join(self._parts(case.source))}.", f"{case.trick}."]
        result = ", ".join(self._parts(case.letter)) + (", broken" if case.broken else "")
        return facts if self.verdict == "open" else [*facts, f"{case.names[case.receiver]} gets: {result}."]
