"""The view of the judge "slots": two towers with a dead radio, and the landing slots that they assign."""

from dataclasses import dataclass, replace

from engine.protocols.middleware.landing_slots import LandingSlots
from engine.util.grammar import quantity
from levels.generals.judges import Outcome
from levels.generals.judges.oracle import plan_of
from levels.generals.judges.slots import DeadRadio, Hour, Slots
from tui.view.draw.body import Body, Prose
from tui.view.draw.lines import Line
from tui.view.draw.sketch import Sketch, columns
from tui.view.generals.judges import JudgeView
from tui.view.generals.plans import props
from tui.view.generals.plans.draft import Draft
from tui.view.generals.plans.knobs import PlanView

FREE, CLASH = ".", "!"


@dataclass(frozen=True, kw_only=True)
class Airport(PlanView):
    """For each hour: the planes that call each tower, who assigned each slot, and the planes left circling.

    `owners` has the initial of each slot's tower, if the plan divides them. `failed` is an index of `hours`.
    """

    hours: tuple[tuple[tuple[int, ...], str, int], ...]
    owners: str = ""
    failed: int | None = None

    def paint_cost(self, sheet: Sketch) -> None:
        sheet.write(
            sheet.width - len(self.cost) - 1,
            sheet.height - 1,
            self.cost if sheet.width >= 78 else "",
            self.cost_style,
        )

    def min_height(self, width: int) -> int:
        return 6 + 2 * len(self.hours) + len(self.dials)

    def paint(self, sheet: Sketch) -> None:
        glyphs, middle, least = sheet.glyphs, sheet.width // 2, self.min_height(sheet.width)
        gap = int(sheet.height >= least + len(self.hours))
        top, edge = props.stage(sheet, least + gap * len(self.hours)), sheet.width // 8
        props.trail(sheet, (edge, top), (sheet.width - edge, top), "~", "line")
        sheet.centre(middle, top, " × radio dead ", "lie")
        sheet.put(0, top + 4, glyphs.ridge * sheet.width, "line")
        for x, name, style in ((edge, "North", "retreat"), (sheet.width - edge, "South", "attack")):
            sheet.cutout(x, top, (*props.TOWER, name), style)
        sheet.centre(middle, top + 2, "-o- " * max((hour[2] for hour in self.hours), default=0), "gold")
        sheet.centre(middle, top + 5, "landing slots", "muted")
        y = top + 6
        for number, ((north, south), slots, circling) in enumerate(self.hours):
            calls = f"{'or else ' if number else ''}{north} planes call North, {south} call South"
            if circling:
                calls += f": {circling} circling"
            sheet.centre(middle, y, calls, "lie bold" if number == self.failed else "muted")
            for index, x in enumerate(columns(sheet.width, len(slots))):
                by = slots[index] if index < self.progress * len(slots) else FREE
                owner = {"N": "North", "S": "South"}.get(self.owners[index : index + 1], f"{index + 1:^5}")
                text = {CLASH: "CRASH", FREE: owner}.get(by, f"-={by}=-")
                style = {CLASH: "lie bold", FREE: "muted", "N": "retreat"}.get(by, "attack")
                sheet.centre(x, y + 1, f"|{text if sheet.width >= 8 * len(slots) else by}|", style)
            y += 2 + gap
        props.controls(sheet, y, self.dials)


def build(draft: Draft) -> Airport:
    keys, details = draft.setting.scenario, draft.details(DeadRadio)
    try:
        machines = [
            plan_of(replace(draft.setting, scenario={**keys, **world})).machine
            for world in draft.task.terms.worlds or ({},)
        ]
    except ValueError:
        machines = []
    towers = [machine for machine in machines if isinstance(machine, LandingSlots)]
    hours = tuple((each.planes, FREE * each.slots, 0) for each in towers)
    if details:
        hours = tuple((hour.planes, slot_symbols(hour), hour.circling) for hour in details.hours)
    north, south = towers[0].lists if towers and towers[0].rule == "own" else ((), ())
    owners, failed = "N" * len(north) + "S" * len(south), details.failed if details else None
    return Airport(hours=hours, owners=owners, failed=failed, **draft.fields("comes"))


def facts(judge: Slots) -> list[str]:
    hours = [world["planes"] for world in judge.task.worlds if "planes" in world]
    return [f"In one hour, {north} planes may call North and {south} South." for north, south in hours]


def space(judge: Slots) -> tuple[int, int]:
    return (38, 4 + len(judge.task.worlds))


def result(details: DeadRadio, outcome: Outcome) -> Body:
    lines = []
    for index, hour in enumerate(details.hours):
        shared = quantity(slot_symbols(hour).count(CLASH), "slot")
        text = f"With {' and '.join(map(str, hour.planes))} planes: {shared} shared, {hour.circling} circling."
        lines.append(Line(text, "lie" if index == details.failed else "plain"))
    return Prose(tuple(lines))


def slot_symbols(hour: Hour) -> str:
    """For each slot, the initial of the tower that assigned it, `FREE` or `CLASH`."""
    return "".join(CLASH if towers[1:] else towers[0][0] if towers else FREE for towers in hour.slots)


VIEW = JudgeView(result=result, space=space, build=build, facts=facts)
