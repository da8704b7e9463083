"""An attack as a sequence diagram. What the generals know after each round stays hidden until it is picked."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from engine.model.orders import Order
from engine.util.grammar import join_names, with_verb
from levels.generals.arguments.rounds import AttackCase, AttackStep
from levels.phrases import initial, shown
from tui.view.draw.body import RenderContext
from tui.view.draw.lines import Drawing
from tui.view.draw.sketch import columns
from tui.view.generals.arguments import CaseView
from tui.view.generals.bands.chart_rows import Sheet, person

_WIDE = 16
"""The width of a lane that has room for whole phrases."""


@dataclass(frozen=True)
class RoundsView(CaseView[AttackCase]):
    @property
    def _lines(self) -> int:
        """The lines below the names: the plans, and each step's heading, votes, letters and result."""
        return 1 + sum(3 + bool(step.votes) for step in self.case.steps)

    @property
    def _revealed(self) -> range:
        """The steps whose results are shown. A pick that is too late reveals only the step before it."""
        if self.verdict != "wrong":
            return range(len(self.case.steps) * (self.verdict == "right"))
        picked = max(self.marks)
        return range(picked - 1, picked) if picked > max(self.case.answer) else range(picked + 1)

    def draw(self, room: RenderContext) -> Drawing:
        sheet = Sheet(replace(room, height=max(room.height, self._lines + 1)))
        case = self.case
        lanes, column = columns(sheet.width, len(case.names)), sheet.width // len(case.names)
        cast = [
            person(name, "lie" if p in case.traitors else plan)
            for p, (name, plan) in enumerate(zip(case.names, case.plans, strict=True))
        ]
        y = sheet.people(cast, lanes, column, sheet.height - self._lines)
        spare = (sheet.height - y - self._lines) // len(case.steps)
        gap = int(spare >= 3)
        for p, x in enumerate(lanes):
            plan = "traitor" if p in case.traitors else _phrase("plans", (case.plans[p],), column)
            sheet.in_lane(x, y, plan, "lie" if p in case.traitors else "plain", column)
        y += 1
        for index, step in enumerate(case.steps):
            y += spare > 0
            for line in range(y + 1, y + 2 + 2 * gap + bool(step.votes)):
                for p, x in enumerate(lanes):
                    sheet.stamp(x, line, "│" if step.after[p] else "", "line")
            self._heading(sheet, index, y)
            y += 1 + gap
            for p, (order, votes) in enumerate(step.votes):
                text = _phrase(
                    f"sees {votes}" if column >= _WIDE else str(votes), (order,), column, always=True
                )
                sheet.in_lane(lanes[p], y, text if step.after[p] else "", "plain", column)
            y += bool(step.votes)
            _letters(sheet, step, lanes, y)
            y += 1 + gap
            self._results(sheet, index, lanes, y)
            y += 1
        return sheet.drawing()

    def _heading(self, sheet: Sheet, index: int, y: int) -> None:
        sheet.heading(y, " " * 13, "line")
        self.target(sheet, 8, y, index)
        sheet.clip(15, y, f" {self.case.steps[index].event} ", "muted", sheet.width - 15)

    def _results(self, sheet: Sheet, index: int, lanes: Sequence[int], y: int) -> None:
        step, column = self.case.steps[index], sheet.width // len(lanes)
        for p, (x, orders) in enumerate(zip(lanes, step.after, strict=True)):
            text, style = "?", "muted"
            if index in self._revealed:
                text = _phrase("holds" if step.votes else "knows", orders, column)
                style = "loyal bold" if step.united else "plain"
            if p in step.acting and len(acting := f"{text} (acts)") < column:
                text = acting
            sheet.in_lane(x, y, text if orders else "", style, column)
        if index in self._revealed and step.united:
            sheet.put(0, y, sheet.glyphs.check, "loyal bold")

    def facts(self) -> list[str]:
        case = self.case
        plans = [
            f"{name} is a traitor." if p in case.traitors else f"{name} plans {shown(case.plans[p])}."
            for p, name in enumerate(case.names)
        ]
        return [*plans, *(fact for index in range(len(case.steps)) for fact in self._facts(index))]

    def _facts(self, index: int) -> Iterator[str]:
        step, names, when = self.case.steps[index], self.case.names, self.case.targets[index]
        yield f"In {when}, {step.event}."
        for p, (order, votes) in enumerate(step.votes):
            if step.after[p]:
                told = f"; the king tells him {shown(step.letters[p])}" if step.letters[p] else ""
                yield f"{names[p]} sees {votes} votes for {shown(order)}{told}."
        if step.acting:
            yield f"{with_verb([names[p] for p in step.acting], 'acts', 'act')} at the end of {when}."
        for orders in sorted(set(filter(None, step.after))) if index in self._revealed else ():
            who = [name for name, own in zip(names, step.after, strict=True) if own == orders]
            verb = with_verb(who, *(("holds", "hold") if step.votes else ("knows", "know")))
            yield f"After {when}, {verb} {join_names([shown(order) for order in orders])}."


def _phrase(verb: str, orders: Sequence[Order], width: int, always: bool = False) -> str:
    """A verb with the orders. In a narrow lane the verb is dropped, or with `always` the order is shortened."""
    what = shown(orders[0]) if len(orders) == 1 else "both"
    if len(verb) + len(what) + 2 < width:
        return f"{verb} {what}"
    return f"{verb} {initial(orders[0])}" if always else what


def _letters(sheet: Sheet, step: AttackStep, lanes: Sequence[int], y: int) -> None:
    """Draw the letters that arrive from the king or from the general who crashes, or else everybody's."""
    if step.sender is None:
        alive = [x for x, orders in zip(lanes, step.after, strict=True) if orders]
        sheet.stamp(alive[0], y, "─" * (alive[-1] - alive[0]), "network")
        for x in alive:
            sheet.stamp(
                x - (x > alive[0]),
                y,
                f"{'→' if x > alive[0] else ''}●{'←' if x < alive[-1] else ''}",
                "network",
            )
        return
    start, column = lanes[step.sender], sheet.width // len(lanes)
    letters = [(x, said) for x, said in zip(lanes, step.letters, strict=True) if said]
    for x, _ in letters:
        sheet.stamp(min(start, x), y, "─" * abs(x - start), "network")
    for x, said in letters:
        text = sheet.glyphs.square
        if step.votes:
            text = f" {shown(said) if column > 11 else initial(said)} "
        x -= len(text) // 2
        sheet.stamp(x - 1 if x > start else x + len(text), y, "→" if x > start else "←", "network")
        sheet.clip(x, y, text, "network bold", column)
    sheet.in_lane(
        start, y, " king " if step.votes else " crash ", "lie bold" if step.faulty else "gold bold", column
    )
