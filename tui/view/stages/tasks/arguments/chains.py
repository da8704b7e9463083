"""The valley, and below it the end of a long chain of receipts."""

from dataclasses import dataclass

from levels.tasks.arguments.chains import LongChain
from tui.view.stages.scenes.hills import valley
from tui.view.stages.scenes.hills.valley import Camp
from tui.view.stages.scenes.sketch import Sketch
from tui.view.stages.tasks.arguments import SketchedView


@dataclass(frozen=True)
class ChainView(SketchedView[LongChain]):
    ANIMATED = True

    def paint(self, sketch: Sketch) -> None:
        case, y = self.case, sketch.height - 2
        taken = None if self.verdict == "open" else min(self.marks)
        marches = (None, None) if taken is None else case.marches(taken)
        notes = (f"needs {each}" for each in case.needs)
        valley.paint(sketch, y - 1, tuple(map(Camp, case.names, notes, marches)), self.progress, "you")
        for at, x in sketch.spread(len(case.letters), 12).items():
            self.target(sketch, x, y, at, str(case.letters[at]))
            if taken is None or at < taken:
                sketch.centre(x, y + 1, "━━→" if case.letters[at] % 2 else "←━━", "loyal")
            else:
                sketch.centre(x, y + 1, *(("captured", "lie") if at == taken else ("never sent", "muted")))

    def facts(self) -> list[str]:
        needs = zip(self.case.names, self.case.needs, strict=True)
        senders = f"{self.case.names[0]} sends the odd letters."
        return [senders, *(f"{name} marches if he gets {what}." for name, what in needs)]


VIEW = ChainView
