"""The chain of evenings, in the picture of the judge "letters". Marking a box changes its action."""

from dataclasses import dataclass

from engine.util.grammar import join_names, plural
from levels.generals.arguments.evenings import WrongEvening, changed
from levels.generals.judges.letters import MARCH, STAY
from tui.view.draw.sketch import Sketch
from tui.view.generals.arguments import CaseView, Sketched
from tui.view.generals.judges.letters import Evenings, evenings_of
from tui.view.generals.plans.draft import Dial


@dataclass(frozen=True)
class RepairView(Sketched, CaseView[WrongEvening]):
    ANIMATED = True

    @property
    def _tested(self) -> tuple[str, ...]:
        """The rule whose evenings are shown. A change counts only once it is submitted."""
        return self.case.rule if self.verdict == "open" else changed(self.case.rule, self.marks)

    def paint(self, sketch: Sketch) -> None:
        case = self.case
        boxes = enumerate(zip(case.targets, changed(case.rule, self.marks), strict=True))
        Evenings(
            dials=tuple(Dial(box, text, does, (MARCH, STAY), "", True) for box, (text, does) in boxes),
            names=case.names,
            evenings=evenings_of(case.judge, case.judge.wrong(self._tested)),
            tested=self._tested,
            progress=self.progress,
            holds=None,
            why="",
            cost="",
            headline="",
            covers=(),
        ).paint(sketch)

    def facts(self) -> list[str]:
        judge, rule = self.case.judge, self._tested
        wrong = judge.wrong(rule)
        lines = []
        for index, world in enumerate(judge.worlds):
            lines.append(f"Evening {index + 1}, {world.title}: {'WRONG' if index in wrong else 'right'}.")
        for box, text in enumerate(self.case.targets):
            numbers = [str(index + 1) for index in judge.evenings_of(box)]
            lines.append(f"{text}: {rule[box]} ({plural(len(numbers), 'evening')} {join_names(numbers)}).")
        return lines
