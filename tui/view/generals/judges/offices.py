"""The view of the judge "offices": a street of services, and the fault that hits each."""

from engine.util.grammar import join_names, upper
from levels.generals.judges import Outcome
from levels.generals.judges.offices import Damage, Offices, Service
from levels.generals.tasks.plan import GOODS
from tui.view.draw.body import Body, Prose
from tui.view.draw.lines import Line
from tui.view.generals.judges import JudgeView
from tui.view.generals.plans.draft import Draft
from tui.view.generals.plans.props import Building, Street


def space(judge: Offices) -> tuple[int, int]:
    return (60, len(judge.task.worlds))


def result(damage: Damage, outcome: Outcome) -> Body:
    return Prose(
        tuple(
            Line(f"{upper(service.title)}: {_fate(service)}.", "lie" if service.broken else "plain")
            for service in damage.services
        )
    )


def _fate(service: Service) -> str:
    return f"{'broken' if service.broken else 'holds'} ({service.why})" if service.why else "no fault"


def build(draft: Draft) -> Street:
    purse, damage, fields = draft.task.terms.purse, draft.details(Damage), draft.fields()
    buildings = [Building(upper(dial.title), None, "") for dial in draft.dials]
    for dial, service in zip(draft.dials, damage.services if damage else (), strict=False):
        # The result takes the place of the knob's text, which moves below the picture.
        if service.why:
            fate = f"{'BROKEN' if service.broken else 'HOLDS'}\n{service.why}"
            notes = (f"{upper(dial.title)}: {dial.text}",) if dial.text else ()
            buildings[dial.place] = Building(upper(dial.title), service.broken, fate, notes)
    limits = purse.items() if isinstance(purse, dict) else ()
    used = [f"{GOODS.get(name, name)} {draft.setting.goods.get(name, 0)} of {most}" for name, most in limits]
    if fields["headline"] and (names := [each.name.lower() for each in buildings if each.ruined]):
        fields["headline"] = f"You broke {join_names(names)}."
    return Street(buildings=tuple(buildings), banner=f"Used: {', '.join(used)}" if used else "", **fields)


VIEW = JudgeView(result=result, space=space, build=build)
