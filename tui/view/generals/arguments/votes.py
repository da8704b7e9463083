"""The traitors' plan: the source of an order above the loyal tents, and the letters that each tent counts."""

from dataclasses import dataclass

from engine.model.orders import ORDERS, Ballot
from engine.util.grammar import join_names, plural
from levels.generals.arguments.votes import VotesCase
from levels.phrases import initial, shown
from tui.view.draw.body import RenderContext
from tui.view.draw.lines import Drawing
from tui.view.draw.sketch import LARGE_TENT, TENT, Sketch, columns
from tui.view.generals.arguments import CaseView
from tui.view.generals.exhibits.camps import Label
from tui.view.generals.exhibits.siege import Siege

_COLUMN = 26
"""The greatest width of a tent's column."""


@dataclass(frozen=True)
class PlannedVotes(CaseView[VotesCase]):
    """After a right answer, the picture shows the real letters instead of the planned ones."""

    def draw(self, room: RenderContext) -> Drawing:
        case, lines = self.case, len(self.case.real[0].votes) + 5
        sketch = Siege(room, max(room.height, lines))
        middle, spare = sketch.width // 2, sketch.height - lines
        tent = LARGE_TENT if spare > 7 else TENT if spare > 2 else ()
        road = min(4, spare - 2 * len(tent))
        top = (spare - 2 * len(tent) - road) // 2
        source = case.about[-1]
        lies = source in case.traitors
        sketch.sprite(middle, top, tent, "lie" if lies else "loyal")
        top += len(tent)
        title = f"{case.names[source]}, {'traitor' if lies else 'loyal'}"
        sketch.label(middle, top, title, "lie bold" if lies else "plain bold")
        sketch.label(middle, top + 1, self._caption(), "muted")
        width = min(_COLUMN, sketch.width // len(case.tents))
        span = width * len(case.tents)
        for process, x in zip(case.tents, columns(span, len(case.tents)), strict=True):
            x += (sketch.width - span) // 2
            self._camp(sketch, process, (x, top + 2 + road), tent, width)
            if road:
                sketch.road(middle + (x - middle) // road, top + 2, x, top + 1 + road)
        if sketch.height > 18 or len(case.tents) < 4:
            sketch.scenery()
        return sketch.drawing()

    def _camp(
        self, sketch: Sketch, process: int, at: tuple[int, int], tent: tuple[str, ...], width: int
    ) -> None:
        case, (x, y), ballot = self.case, at, self._ballot(process)
        sketch.sprite(x, y, tent, ballot.result)
        y += len(tent)
        sketch.label(x, y, Label(case.names[process]).within(width), "plain bold")
        for line, (writer, order) in enumerate(case.letters(process, self._real)):
            name, index = case.names[writer], case.index(process, line)
            label = Label(
                f"{shown(order):7} from {name:2}",
                f"{name:>2}: {shown(order):7}",
                shortest=f"{name:>2}: {initial(order)}",
            )
            self._letter(sketch, (x, y + 1 + line), index, label.within(width - 2), writer)
        y += len(ballot.votes) + 1
        count = f"{ballot.attacks} : {len(ballot.votes) - ballot.attacks}{' tie' if ballot.tie else ''}"
        sketch.label(x, y, count, "muted")
        result = Label(self._result(ballot), shown(ballot.result)).within(width - 2)
        sketch.label(x, y + 1, result, f"{ballot.result} bold{' chosen' if process == case.victim else ''}")

    def _letter(self, sketch: Sketch, at: tuple[int, int], index: int, text: str, writer: int) -> None:
        """Once an answer is in, its letter is highlighted together with the one that it has to repeat."""
        case, lit = self.case, set(self.marks) if self.verdict != "open" else set()
        writers = {case.letter(each)[0] for each in lit}
        lit |= {case.index(each, 0) for each in writers if each in case.tents}
        style = "lie" if writer in case.traitors else "plain"
        if self.rows:
            sketch.choice(*at, text, (index, 0), style)
        else:
            sketch.label(*at, text, style)
        if self.verdict == "open" and index in self.marks:
            sketch.stamp(max(0, at[0] - len(text) // 2 - 2), at[1], "x", "gold bold")
        elif index in lit and sketch.room.cursor != (index, 0):
            sketch.stamp(at[0] - len(text) // 2 - 1, at[1], sketch.glyphs.right, "gold bold")

    @property
    def _real(self) -> bool:
        return self.verdict == "right"

    def _ballot(self, tent: int) -> Ballot:
        return (self.case.real if self._real else self.case.planned)[self.case.tents.index(tent)]

    def _result(self, ballot: Ballot) -> str:
        if self.case.about[1:]:
            return f"counts as {shown(ballot.result)}"
        return f"{ballot.result}s" if self._real else f"would {ballot.result}"

    def _caption(self) -> str:
        case = self.case
        others = [case.names[p] for p in case.traitors if p != case.about[-1]]
        first, rest = ("note", "reports") if case.about[1:] else ("order", "notes")
        kind = "Other traitor" if case.about[-1] in case.traitors else "Traitor"
        who = f" {plural(len(others), kind)}: {', '.join(others)} (not shown)." if others else ""
        return f"Tents count his {first} and {rest} about it.{who}"

    def facts(self) -> list[str]:
        case, source = self.case, self.case.names[self.case.about[-1]]
        lines = [
            f"Traitors: {join_names([case.names[p] for p in case.traitors])}.",
            f"Each tent counts {source}'s own letter, and what the others say that {source} told them.",
        ]
        for tent in case.tents:
            (_, top), *rest = case.letters(tent, self._real)
            writers = {order: ", ".join(case.names[p] for p, said in rest if said == order) for order in ORDERS}
            others = "; ".join(f"{shown(order)} from {names}" for order, names in writers.items() if names)
            heading = f"{case.names[tent]} ({self._result(self._ballot(tent))})"
            lines += [f"{heading}: top letter {shown(top)} from {source}.", f"  Then {others}."]
        return lines
