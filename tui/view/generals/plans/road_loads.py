"""The load on an army's roads, if they carry only a few letters in a round and drop the rest."""

from dataclasses import dataclass
from typing import Final

from engine.oracle.plans.narrow_roads import link_loads
from engine.protocols.oral.oral_messages import OralMessages
from engine.util.grammar import amount
from levels.generals.judges import PlanSetting
from levels.generals.judges.oracle import plan_of
from tui.view.draw.sketch import Sketch
from tui.view.generals.plans.report import Block

HUB: Final = 1
"""The lieutenant whose roads are drawn. The others have the same loads, and all roads would be a tangle."""
HUB_LEFT, _GAUGE_LEFT, CAMPS_LEFT, MIN_WIDTH = 1, 10, 19, 46
MOST_CAMPS: Final = 9
"""The hub's tent has room for four roads above it, and four below."""
_LONGEST_GAUGE: Final = CAMPS_LEFT - _GAUGE_LEFT - 2


@dataclass(frozen=True)
class RoadLoads:
    """`letters` has, for each round, the number that one general has for another. Round 1 is the order."""

    capacity: int
    letters: tuple[int, ...]

    @property
    def summary(self) -> Block:
        lines = [f"Load on a road (room for {self.capacity}):"]
        for number, count in enumerate(self.letters, 1):
            extra = f", {count - self.capacity} too many" if count > self.capacity else ""
            lines.append(f"round {number}: {amount(count, 'letters')}{extra}")
        return tuple(lines)


def loads_of(setting: PlanSetting) -> RoadLoads | None:
    """None unless the plan is for oral messages, on roads between all camps that drop what does not fit."""
    if "capacity" not in setting.network:
        return None
    try:
        plan = plan_of(setting)
    except ValueError:
        return None
    roads = plan.roads
    if roads.capacity is None or roads.overflow == "waits" or roads.edges is not None:
        return None
    if not isinstance(plan.machine, OralMessages) or plan.machine.processes < 3:
        return None
    return RoadLoads(roads.capacity, link_loads(plan.machine))


def legend(sheet: Sketch, hub: str) -> Block:
    return (
        "On the map:",
        f"Every two camps have a road. These are {hub}'s, each in its busiest round.",
        f"{sheet.glyphs.square} fits, {sheet.glyphs.cross} is dropped.",
    )


def paint_roads(sheet: Sketch, loads: RoadLoads, count: int, height: int) -> dict[int, int]:
    """Draw the hub's road to each other camp, with a gauge of its load. Returns the line of each camp."""
    others = [camp for camp in range(count) if camp != HUB]
    above, step = (len(others) + 1) // 2, 2 if height >= 2 * count else 1
    hub = (height - len(others) * step - 2) // 2 + above * step
    lines = {HUB: hub}
    for index, camp in enumerate(others):
        # The roads to the farthest camps run outside the others.
        if index < above:
            x, y, corner = HUB_LEFT + 2 * index, hub - (above - index) * step, "╭"
        else:
            x, y, corner = HUB_LEFT + 2 * (len(others) - 1 - index), hub + 1 + (index - above + 1) * step, "╰"
        for line in (*range(y + 1, hub), *range(hub + 2, y)):
            sheet.stamp(x, line, "│", "muted")
        sheet.stamp(x, y, corner + "─" * (CAMPS_LEFT - x - 1), "muted")
        _paint_gauge(sheet, y, max(loads.letters[1:], default=0) if camp else loads.letters[0], loads.capacity)
        lines[camp] = y
    return lines


def _paint_gauge(sheet: Sketch, y: int, letters: int, capacity: int) -> None:
    """A square for each letter that fits, and a cross for each that does not. Many are given as a number."""
    fitting = min(letters, capacity)
    if letters > _LONGEST_GAUGE:
        sheet.stamp(_GAUGE_LEFT, y, f"{letters}/{capacity}", "lie bold" if letters > capacity else "gold")
    else:
        sheet.stamp(_GAUGE_LEFT, y, sheet.glyphs.square * fitting, "gold")
        sheet.stamp(_GAUGE_LEFT + fitting, y, sheet.glyphs.cross * (letters - fitting), "lie bold")
