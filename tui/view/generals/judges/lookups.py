"""The view of the judge "lookups": where each client's letters go, day by day."""

from dataclasses import replace
from typing import Any, Final

from engine.model.run import Run
from engine.protocols.middleware.naming import Naming
from levels.generals.judges import Outcome
from levels.generals.judges.lookups import Activity, Lookups, Traffic
from tui.view.draw.body import Body, Row
from tui.view.draw.rows import Rows
from tui.view.generals.judges import JudgeView
from tui.view.generals.plans.draft import Draft
from tui.view.generals.plans.props import Calendar, Track

SYMBOLS: Final = {
    Activity.LOOKUP: "?",
    Activity.ANSWER: "·",
    Activity.LETTER_ARRIVES: "o",
    Activity.LETTER_LOST: "x",
}


def space(judge: Lookups) -> tuple[int, int]:
    return (48, 12)


def result(traffic: Traffic, outcome: Outcome) -> Body:
    model, rows = traffic.run.protocol, []
    for client in traffic.service.clients:
        answered, lost = traffic.days(client, Activity.ANSWER), traffic.days(client, Activity.LETTER_LOST)
        rows.append(Row((model.name(client), " ".join(map(str, answered)), str(len(lost)))))
    return Rows(("", "answered on days", "lost"), tuple(rows))


def facts(judge: Lookups) -> tuple[str, ...]:
    service = judge.stage.scenario.machine
    facts = ["The first friend looks you up on day 1, the second on day 2, and so on."]
    if isinstance(service, Naming) and (last := _last_stale_day(service)):
        facts.append(
            f"You move on day {service.moves}, but the directory gives the old address until day {last}."
        )
    return tuple(facts)


def wording(run: Run[Any]) -> dict[Any, str]:
    words = {"ask": "where is the camp?", "errand": "a letter"}
    sent = (entry.payload for entry in run.journal if entry.kind == "sent")
    return {payload: words[payload.what] for payload in sent if payload.what in words}


def _last_stale_day(service: Naming) -> int:
    """The day on which the directory hears of the move, after it has answered; 0 if it is told at once."""
    return service.moves + service.register - 1 if service.moves and service.register > 1 else 0


def build(draft: Draft) -> Calendar | None:
    """What each client does on each day. The days from the move onwards wait for the verdict."""
    ends = {"brief_from": "answers from", "brief_to": "answers until"}
    stage, keys, judged = draft.task.stage, draft.setting.scenario, draft.details(Traffic)
    service = stage.scenario.machine
    if not isinstance(service, Naming) or any(knob.sets not in ends for knob in draft.task.knobs):
        return None
    run = judged.run if judged else draft.task.judge_.baseline_run(draft.setting)
    assert run is not None
    traffic, days = Traffic(run, service), range(1, service.rounds + 1)
    names = [stage.names.get(name, name) for name in service.names]
    worst, blamed = _worst_trust(traffic) if judged and draft.failed else (0, range(0))
    brief = tuple(
        "=" if 0 < keys.get("brief_from", 0) <= day <= keys.get("brief_to", 0) else "" for day in days
    )
    knobs = zip(draft.task.knobs, draft.dials, strict=True)
    tracks = [Track(ends[knob.sets or ""], brief, dial) for knob, dial in knobs]
    legend = "{new} one-day answers   ? lookup   · answer   o letter arrives   x letter lost"
    if stale := _last_stale_day(service):
        tracks.append(Track("old address", tuple("old" if day <= stale else "" for day in days)))
        legend += f"   {{old}} the directory gives the old address until day {stale}"
    for client in service.clients:
        diary = {day: each for day, each in traffic.diary(client).items() if judged or day < service.moves}
        marks = tuple(SYMBOLS[diary[day]] if day in diary else "" for day in days)
        tracks.append(Track(f"▲ {names[client]}", marks, None, blamed if client == worst else range(0)))
    fields = draft.fields("comes")
    view = Calendar(
        tracks=tuple(tracks), unit="day", day=service.moves, event="your camp moves", legend=legend, **fields
    )
    if blamed:
        trust = f"{names[worst]} trusts the answer from day {blamed[0]} until day {blamed[-1]}"
        view = replace(view, cause=f"{traffic.summary}: {trust}.")
    if view.cost and not view.over_budget and stage.goal.measure != "none":
        advice = " (fewer is better)" if draft.task.terms.purse is None else ""
        view = replace(view, cost=draft.cost + advice)
    return view


def _worst_trust(traffic: Traffic) -> tuple[int, range]:
    """The client that loses the most letters, and the days from its answer to its last loss, if it has one."""
    worst = max(traffic.service.clients, key=lambda client: len(traffic.days(client, Activity.LETTER_LOST)))
    if not (lost := traffic.days(worst, Activity.LETTER_LOST)):
        return worst, range(0)
    answered = max(day for day in traffic.days(worst, Activity.ANSWER) if day < lost[-1])
    return worst, range(answered, lost[-1] + 1)


VIEW = JudgeView(result=result, space=space, build=build, facts=facts, wording=wording)
