"""The end of a long chain of receipts, in words."""

from dataclasses import dataclass

from levels.generals.arguments.chains import LongChain
from tui.view.draw.sketch import Sketch
from tui.view.generals.arguments import CaseView, Sketched


@dataclass(frozen=True)
class ChainView(Sketched, CaseView[LongChain]):
    def paint(self, sketch: Sketch) -> None:
        """Nothing, since `tui.view.generals.tasks.cases_bands` draws the chain in bands."""

    def facts(self) -> list[str]:
        needs = zip(self.case.names, self.case.needs, strict=True)
        senders = f"{self.case.names[0]} sends the odd letters."
        return [senders, *(f"{name} marches if he gets {what}." for name, what in needs)]
