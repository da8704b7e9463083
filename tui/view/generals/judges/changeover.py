"""The view of the judge "changeover": a calendar of the rule that each camp follows."""

from levels.generals.judges import Outcome
from levels.generals.judges.changeover import EVENINGS, Changeover, Schedule
from tui.view.draw.body import Body, Prose
from tui.view.draw.lines import Line
from tui.view.generals.judges import JudgeView
from tui.view.generals.plans.draft import Draft
from tui.view.generals.plans.props import Calendar, Track


def space(judge: Changeover) -> tuple[int, int]:
    return (50, 10)


def result(schedule: Schedule, outcome: Outcome) -> Body:
    return Prose(tuple(Line(f"{name} switches on evening {at}.") for name, at in schedule.switches.items()))


def build(draft: Draft) -> Calendar | None:
    """When each camp switches to the new rule. Camps run by others appear once the judge reveals them."""
    if not all(dial.value.isdecimal() for dial in draft.dials):
        return None
    mine = {dial.title: dial for dial in draft.dials}
    known = {name: int(dial.value) for name, dial in mine.items()}
    for picks in draft.snapshot.run.now.handed:
        if isinstance(earlier := draft.task.outcome(picks).details, Schedule):
            known |= {name: day for name, day in earlier.switches.items() if name not in mine}
    named, split = draft.details(Schedule) or Schedule({}, 0)
    tracks = tuple(
        Track(
            f"▲ {name}",
            tuple("new" if at <= day else "old" for day in EVENINGS),
            mine.get(name),
        )
        for name, at in (known | named).items()
    )
    return Calendar(
        tracks=tracks,
        unit="evening",
        day=split,
        event="the army splits",
        legend="{old} old rule: RETREAT   {new} new rule: ATTACK",
        **draft.fields("comes"),
    )


VIEW = JudgeView(result=result, space=space, build=build)
