"""The view of the judge "theft": a street of shops, and what a thief gains at each."""

from engine.util.grammar import upper
from levels.generals.judges import Outcome
from levels.generals.judges.theft import BestThefts, Thefts
from levels.generals.tasks.race import REWARD
from tui.view.draw.body import Body, Prose
from tui.view.draw.lines import Line
from tui.view.generals.judges import JudgeView
from tui.view.generals.plans.draft import Draft
from tui.view.generals.plans.props import Building, Street


def space(judge: Thefts) -> tuple[int, int]:
    return (46, 3 + len(judge.task.enemy["goods"]))


def result(thefts: BestThefts, outcome: Outcome) -> Body:
    lines = [Line(f"{'':<8}{'gives up':>9}{'works':>7}{'mean profit':>12}", "muted")]
    for shop, theft in thefts.by_shop.items():
        text = f"{shop:<8}{f'{theft.behind} behind':>9}{theft.works:>7.0%}{round(REWARD * theft.gain, 1):>+12}"
        lines.append(Line(text, "lie" if theft.gain > 0 else "plain"))
    return Prose(tuple(lines))


def build(draft: Draft) -> Street | None:
    goods, thefts = draft.setting.enemy["goods"], draft.details(BestThefts)
    buildings = []
    for knob in draft.task.knobs:
        if knob.sets is None or knob.sets not in goods:
            return None
        name = f"{upper(knob.sets)}, {goods[knob.sets]} gold"
        if thefts is None:
            buildings.append(Building(name, None, ""))
            continue
        theft = thefts.by_shop[knob.sets]
        gain = f"{'gains' if theft.gain > 0 else 'loses'} {abs(REWARD * theft.gain):.1f} gold"
        fate = f"{theft.works:.0%} of thefts work\nthief {gain}\non average"
        buildings.append(Building(name, theft.gain > 0, fate))
    return Street(
        buildings=tuple(buildings),
        banner="Each shop waits this many blocks before it hands over the goods.",
        **draft.fields(),
    )


VIEW = JudgeView(result=result, space=space, build=build)
