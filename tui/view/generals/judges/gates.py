"""The view of the judge "gates": couriers for hire, and the gates that each passes."""

from dataclasses import dataclass

from engine.util.grammar import join_names, quantity, upper
from levels.generals.judges import Outcome
from levels.generals.judges.gates import Blockade, Forecast, Gates, ResidualRisk
from tui.view.board.letter_keys import choice_row
from tui.view.draw.body import Body, Prose
from tui.view.draw.lines import Line, fit
from tui.view.draw.rows import Rows
from tui.view.draw.sketch import Sketch, columns
from tui.view.generals.judges import JudgeView
from tui.view.generals.plans import props
from tui.view.generals.plans.draft import Draft
from tui.view.generals.plans.knobs import PlanView


@dataclass(frozen=True, kw_only=True)
class Couriers(PlanView):
    """`routes` lists the gates that each courier passes, and `closed` the gates that the enemy shuts."""

    routes: tuple[tuple[str, ...], ...]
    closed: tuple[str, ...]

    def min_height(self, width: int) -> int:
        return len(self.dials) + 5

    def paint(self, sheet: Sketch) -> None:
        glyphs, wide = sheet.glyphs, sheet.width >= 60
        gap = 2 if sheet.height >= 2 * len(self.dials) + 5 else 1
        top = max(1, props.stage(sheet, gap * len(self.dials) + 4))  # The total is on the first line.
        left, right = (24, sheet.width - 4) if wide else (7, sheet.width - 1)
        names = sorted({gate for route in self.routes for gate in route})
        xs = {gate: left + x for gate, x in zip(names, columns(right - left, len(names)), strict=True)}
        if wide:
            sheet.write(1, top + 3, "hire", "muted")
            sheet.centre(right + 1, top + 3, "goal", "muted")
        for gate, x in xs.items():
            shut = gate in self.closed
            sheet.centre(x, top, gate if wide else gate[:4], "lie" if shut else "plain")
            sheet.cutout(
                x,
                top + 1,
                ("█▄█▄█", "█XXX█", "shut") if shut else ("█▄█▄█", "█▀ ▀█"),
                "lie" if shut else "network",
            )
        for dial, route in zip(self.dials, self.routes, strict=True):
            y = top + 4 + gap * dial.place
            style = "gold" if dial.selected(sheet) else "plain" if dial.on else "muted"
            dial.draw(sheet, 2, y, glyphs.check if dial.on else " ")
            offer = f"{dial.title}  {dial.price}" if wide else dial.price.partition(" ")[0]
            sheet.write(5, y, fit(offer, left - 6 + (not wide), glyphs), style)
            sheet.put(
                left,
                y,
                (glyphs.rule if dial.on else glyphs.lane_ahead) * (right - left),
                style if dial.on else "line",
            )
            sheet.put(right + 1, y, glyphs.tent * 2, "muted")
            for gate in route:
                shut = gate in self.closed
                sheet.cutout(xs[gate], y, ("│X│" if shut else "│▪│",), "lie" if shut else style)
            if dial.on:
                end = min((xs[gate] - 3 for gate in route if gate in self.closed), default=right - 2)
                sheet.write(
                    left + round((end - left) * self.progress * (self.holds is not None)),
                    y,
                    "i→",
                    "attack bold",
                )


def build(draft: Draft) -> Couriers | None:
    """The roads, if each knob hires one courier."""
    knobs = draft.task.knobs
    if not all(knob.tick and len(knob.add.get("riders", ())) == 1 for knob in knobs):
        return None
    fields = draft.fields()
    if fields["headline"] and (gates := draft.setting.enemy.get("gates")):
        fields["headline"] = f"A courier always gets through, even with {quantity(gates, 'gate')} shut."
    routes = tuple(tuple(knob.add["riders"][0]) for knob in knobs)
    closed = blockade.gates if (blockade := draft.details(Blockade)) else ()
    hired = {dial.title: route for dial, route in zip(draft.dials, routes, strict=True) if dial.on}
    if fields["cause"] and closed:
        stops = (
            f"{gate} stops {join_names([name for name, route in hired.items() if gate in route])}"
            for gate in closed
        )
        fields["cause"] = f"No copy gets through: {'; '.join(stops)}."
    elif fields["cause"] and not hired:
        fields["cause"] = "You hired no courier, so nobody carries the letter."
    return Couriers(routes=routes, closed=closed, **fields)


def knobs(judge: Gates, labels: tuple[str, ...], open_: bool) -> Body | None:
    """A table of couriers and the gates that each passes, if every knob hires one courier."""
    riders = [knob.add.get("riders", ()) for knob in judge.knobs()]
    if not all(knob.tick and len(those) == 1 for knob, those in zip(judge.knobs(), riders, strict=True)):
        return None
    gates = sorted({gate for those in riders for gate in those[0]})
    rows = []
    for place, (knob, (passed,), label) in enumerate(zip(judge.knobs(), riders, labels, strict=True)):
        cost = sum(judge.task.price.get(good, 0) * count for good, count in knob.buy.items())
        noun = "gate" if len(passed) == 1 else "gates"
        marks = ("x" if gate in passed else "." for gate in gates)
        cells = (knob.title, "[x]" if label == "yes" else "[ ]", str(cost), *marks)
        why = f"{upper(knob.title)} rides through the {noun} {join_names(passed)}."
        rows.append(choice_row(cells, place, label, knob.labels, why, open_))
    return Rows(("", "", judge.task.unit, *gates), tuple(rows))


def result(details: Blockade | ResidualRisk | Forecast, outcome: Outcome) -> Body | None:
    if not isinstance(details, ResidualRisk) or not details.fails:
        return None
    premise = f"If each gate is closed one evening in {round(1 / details.closed)}"
    risk = Line(f"{premise}, this plan fails one evening in {round(1 / details.fails)}.")
    return Prose((risk,))


VIEW = JudgeView(knobs=knobs, result=result, build=build)
