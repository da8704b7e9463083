"""A plan for two generals: a knob on each road says how many messengers take it."""

from collections.abc import Sequence
from dataclasses import dataclass
from fractions import Fraction
from typing import Final

from engine.model.orders import ATTACK
from engine.oracle.plans.gates import odds
from engine.oracle.two_generals.odds import Odds
from engine.util.grammar import amount, join_names, quantity, upper, with_verb
from levels.generals.judges.gates import EVENINGS, probability
from levels.generals.judges.oracle import enemy_of
from tui.view.draw.lines import Spot
from tui.view.draw.sketch import Sketch
from tui.view.generals.exhibits import valley
from tui.view.generals.exhibits.valley import HillCamp
from tui.view.generals.plans.draft import Dial, Draft
from tui.view.generals.plans.knobs import PlanView
from tui.view.generals.plans.props import controls

SENDERS: Final = {"copies": 0, "acks": 1}
_RIDE: Final = 0.4
"""The fraction of the animation that takes place before dawn."""
_MARKS_PER_LINE: Final = 50


@dataclass(frozen=True)
class Lane:
    """A road, and the fate of its messengers in the sample run."""

    dial: Dial
    title: str
    sender: int
    captured: int
    arrived: int
    closed: bool = False


@dataclass(frozen=True, kw_only=True)
class RoadsView(PlanView):
    """`risk` is the percentage of runs in which an army attacks alone, once it is known.

    `captures` is the most letters that the city can capture; 0 if they are lost by chance.
    """

    camps: tuple[HillCamp, ...]
    lanes: tuple[Lane, ...]
    by_chance: bool
    risk: float | None
    captures: int = 0

    def min_height(self, width: int) -> int:
        return 6 + len(self.dials) + 3 * self.by_chance

    def paint(self, sheet: Sketch) -> None:
        spare = sheet.height - self.min_height(sheet.width)
        gap = 2 if spare >= 3 + len(self.dials) else 1
        y = sheet.height - gap * len(self.dials) - 3 * self.by_chance
        left = self.captures - sum(lane.captured for lane in self.lanes if self.progress >= _RIDE)
        city = f" {quantity(left, 'capture')} left " if self.captures else ""
        valley.paint(sheet, y, self.camps, (self.progress - _RIDE) / (1 - _RIDE), city)
        lanes = {lane.dial: lane for lane in self.lanes}
        for dial in self.dials:
            y += gap
            if dial in lanes:
                self._draw_lane(sheet, y - 1, lanes[dial])
                sheet.spots.append(Spot((dial.place, 0), y - 1, 0, sheet.width))  # So that no arrow skips it.
            else:
                controls(sheet, y - 1, [dial])
        if self.by_chance:
            self._draw_evenings(sheet, y)

    def paint_cost(self, sheet: Sketch) -> None:
        sheet.centre(sheet.width // 2, 0, self.cost and f" {self.cost} ", self.cost_style)

    def _draw_lane(self, sheet: Sketch, y: int, lane: Lane) -> None:
        def column(x: int) -> int:
            return sheet.width - 1 - x if lane.sender else x

        start, end = 16, sheet.width - 3
        for x in range(start, end, 2):
            sheet.stamp(column(x), y, "∙", "line")
        sheet.stamp(column(end + 1), y, "→←"[lane.sender], "muted")
        sheet.centre(column(5), y, upper(lane.title), "plain", 9)
        lane.dial.draw(sheet, column(12), y)
        part, count = min(1, self.progress / _RIDE), int(lane.dial.value)
        gate = max(start, (sheet.width - lane.captured) // 2)
        for rider in range(min(count, end - start)):
            goal, look = start, ("i", "gold bold")
            if rider < lane.captured:
                goal, look = gate, ("×", "lie bold") if part == 1 else look
            elif rider < lane.captured + lane.arrived:
                goal, look = max(start, end - lane.captured - lane.arrived), ("i", "loyal bold")
            sheet.stamp(column(round(start + (goal - start) * part) + rider), y, *look)
        if part < 1 or sheet.width < 60:
            return
        if lane.captured:
            fate = " road closed " if lane.closed else " caught " if self.by_chance else " captured "
            sheet.centre(column(gate + lane.captured + 1 + len(fate) // 2), y, fate, "lie")
        if lane.arrived:
            sheet.centre(column(end - lane.arrived - 5), y, " arrived ", "loyal")

    def _draw_evenings(self, sheet: Sketch, y: int) -> None:
        """Draw a cross for each bad evening in a thousand, which also shows risks below one percent."""
        middle, most = sheet.width // 2, 2 * _MARKS_PER_LINE
        if self.risk is None:
            sheet.centre(middle, y + 1, "Risk of marching alone: not tested yet", "muted")
            return
        bad = round(10 * self.risk)
        count = f"about {amount(bad, 'evenings')}" if bad else "less than 1 evening"
        sheet.centre(middle, y, f"Risk of marching alone: {self.risk:.3g}%, or {count} in 1,000", "plain")
        more = f" and {bad - most + 15} more" if bad > most else ""
        marks = ("×" * (most - 15 if more else bad) + more)[: round(most * self.progress)]
        for down, start in enumerate((0, _MARKS_PER_LINE), 1):
            sheet.centre(middle, y + down, marks[start : start + _MARKS_PER_LINE], "lie bold")


def _likeliest_failure(chances: Odds, allowed: Fraction) -> tuple[bool, bool]:
    """Who attacks in a typical failure. If lone attacks are within the limit, neither does."""
    if chances.alone <= allowed and chances.neither:
        return False, False
    return chances.first > chances.second, chances.first <= chances.second


def _blocked(lanes: Sequence[Lane], risk: float) -> str:
    """Explain the risk of a plan with several roads by its likeliest bad evening."""
    closed = [lane.title for lane in lanes if lane.captured and lane.closed]
    caught = [lane.title for lane in lanes if lane.captured and not lane.closed]
    reasons = [f"{with_verb(closed, 'is', 'are')} closed"] if closed else []
    reasons += [f"everyone on {join_names(caught)} is caught"] if caught else []
    why = f", most often because {' and '.join(reasons)}" if reasons else ""
    return f"On {risk:.3g}% of evenings nobody gets through{why}."


def _alone(lanes: Sequence[Lane], camps: Sequence[HillCamp], chances: Odds | None) -> str:
    """Explain a failed plan of orders and receipts; "" if the lanes do not show its cause."""
    staying = [side for side, camp in enumerate(camps) if not camp.marches]
    lane = next((lane for lane in lanes if staying and lane.sender != staying[-1]), None)
    if lane is None or lane.arrived or (staying[1:] and not chances):
        return ""
    noun, stays, goes = ("order", "receipt")[lane.sender], camps[1 - lane.sender].name, camps[lane.sender].name
    if chances and staying[1:]:
        never, both = (f"{float(100 * chance):.3g}%" for chance in (chances.neither, chances.both))
        return f"Every {noun} is caught on {never} of evenings, so both armies march on only {both}."
    if chances:
        return f"{goes} marches alone too often: whenever every {noun} is caught, {stays} stays in camp."
    if not lane.captured:
        return f"No {noun} was sent, so {stays} stayed in camp and {goes} marched alone."
    taken = {1: f"the only {noun}", 2: f"both {noun}s"}.get(lane.captured, f"all {lane.captured} {noun}s")
    return f"The city captured {taken}, so {stays} stayed in camp and {goes} marched alone."


def build(draft: Draft) -> PlanView | None:
    """The scene of a plan for two generals, unless its knobs are individual couriers."""
    task, enemy = draft.task, draft.setting.enemy
    machine, by_chance = task.stage.scenario.machine, task.terms.judge == "gates"
    counts = all(option.isdecimal() for dial in draft.dials for option in dial.options)
    if machine.id != "messengers" or (by_chance and ("gates" in enemy or not counts)):
        return None
    fields, run = draft.fields(), None if by_chance else draft.example()
    marches: list[bool | None] = [order == ATTACK for order in run.now.decisions] if run else [None, None]
    risk = None
    if by_chance and draft.judged:
        riders = [frozenset(gates) for gates in draft.setting.other.get("riders", ())]
        risk = float(EVENINGS * odds(riders, probability(enemy, "closed"), probability(enemy, "loss")).lost)
        marches = [True, fields["holds"]]
    chances = draft.details(Odds)
    unlucky = chances and not fields["holds"]
    if chances:
        risk = float(EVENINGS * chances.alone)
    if chances and unlucky:
        marches = [*_likeliest_failure(chances, enemy_of(dict(enemy)).risk)]
    lanes = []
    for knob, dial in zip(task.knobs, draft.dials, strict=True):
        if by_chance and knob.add.get("riders"):
            count, title = int(dial.value), ", ".join(knob.add["riders"][0])
            # Show the likelier of the two ways to lose everybody on this road.
            shut = probability(enemy, "closed")
            closed = shut > (1 - shut) * probability(enemy, "loss") ** count
            captured = count if marches[1] is False else 0
            arrived = count if marches[1] is True else 0
            lanes.append(Lane(dial, title, 0, captured, arrived, closed))
        elif knob.sets in SENDERS:
            sender = SENDERS[knob.sets]
            kinds: list[str] = [entry.kind for entry in run.journal if entry.process == sender] if run else []
            if unlucky:
                sent = int(dial.value) if sender == 0 or marches[1] else 0
                kinds = ["delivered" if marches[1 - sender] else "captured"] * sent
            lanes.append(Lane(dial, dial.title, sender, kinds.count("captured"), kinds.count("delivered")))
    names = [task.stage.names.get(name, name) for name in machine.names]
    camps = tuple(HillCamp(name, marches=does) for name, does in zip(names, marches, strict=True))
    if fields["cause"] and draft.judged and lanes:
        cause = _blocked(lanes, risk or 0) if by_chance else _alone(lanes, camps, chances)
        fields["cause"] = cause or fields["cause"]
    if fields["headline"] and by_chance:
        fields["headline"] = f"{names[0]} now marches alone on only {risk:.3g}% of evenings."
    if fields["cost"] and isinstance(purse := task.terms.purse, int):
        fields["cost"] = f"{sum(draft.snapshot.spent.values())} of {amount(purse, task.terms.unit)}"
        fields["cost"] += ": over budget" if fields["over_budget"] else ""
    fields |= {"by_chance": by_chance or "loss" in enemy, "captures": enemy.get("captures", 0)}
    return RoadsView(camps=camps, lanes=tuple(lanes), risk=risk, **fields)
