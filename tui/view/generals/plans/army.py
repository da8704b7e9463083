"""Builds the picture of a planned army from the draft and a run that shows its verdict."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any, Final

from engine.model.machine import Timing
from engine.model.orders import ORDERS
from engine.model.run import Run
from engine.model.transitions import Model
from engine.util.grammar import quantity, upper, with_verb
from levels.format.plan_tables import Knob
from levels.generals.judges.oracle import bottleneck, plan_of
from levels.phrases import order_of
from tui.view.generals.plans.army_map import Army, Pair, PlannedCamp, SignedDelivery
from tui.view.generals.plans.draft import Dial, Draft
from tui.view.generals.plans.report import ArmyReport
from tui.view.generals.plans.road_loads import loads_of
from tui.view.stage.presenter import presenter_of
from tui.view.stage.visibility import decisions_of, full_visibility

_FAULTS: Final = ("altered", "captured", "lost", "late", "rewritten", "replayed")
"""The kinds of journal entry for a letter that did not arrive as it should."""


def _names(draft: Draft) -> list[str]:
    """The names of the planned army. They keep their seats when the plan changes the protocol."""
    stage = draft.task.stage
    usual = stage.scenario.default_names
    try:
        names = plan_of(draft.setting).machine.names
    except ValueError:
        names = stage.scenario.machine.names[: draft.setting.scenario.get("generals")]
    return [stage.names.get(usual[p] if p < len(usual) else name, name) for p, name in enumerate(names)]


def _arrivals(model: Model, roads: Sequence[Pair]) -> dict[int, str]:
    """When the order reaches each lieutenant at one hop per hour, even if that is after the last round."""
    count = model.machine.processes
    arrivals, reached = dict.fromkeys(range(1, count), "cut off"), {0}
    for hour in range(1, count):
        usable = [road for road in roads if reached & set(road) and model.faults.roads.connects(hour, *road)]
        for camp in {end for road in usable for end in road} - reached:
            arrivals[camp] = f"hour {hour}" + (": too late" if hour > model.machine.rounds else "")
            reached.add(camp)
    return arrivals


def _camps(draft: Draft, run: Run[Any] | None) -> tuple[PlannedCamp, ...]:
    names, arrivals = _names(draft), {}
    traitors, orders = draft.setting.enemy.get("seats") or (), {}
    if run is not None and isinstance(run.model, Model):
        traitors, orders = run.model.faults.traitors, dict(enumerate(decisions_of(run.model, run.now)))
        if draft.setting.enemy.get("falls") and not traitors and (roads := draft.setting.scenario.get("edges")):
            arrivals = _arrivals(run.model, roads)
    notes = dict.fromkeys(draft.setting.network.get("mirrored", ()), "foreign")
    notes |= dict.fromkeys(draft.setting.scenario.get("stolen", ()), "seal stolen")
    return tuple(
        PlannedCamp(name, name, p in traitors, orders.get(p, ""), notes.get(p, ""), arrivals.get(p, ""))
        for p, name in enumerate(names)
    )


def _rides(run: Run[Any]) -> tuple[SignedDelivery, ...]:
    first: dict[tuple[int, str], SignedDelivery] = {}
    for entry in run.journal:
        if entry.kind == "delivered" and (order := order_of(entry.payload)) in ORDERS:
            first.setdefault((entry.peer, order), SignedDelivery(entry.round, entry.process, entry.peer, order))
    return tuple(first.values())


def _torches(dial: Dial, knob: Knob, roads: tuple[Pair, ...]) -> list[tuple[Dial, int, Pair]]:
    """(knob, option, road), if the first option changes nothing and each other one only removes a road."""
    if not knob.choices or knob.choices[0].set:
        return []
    found = []
    for index, choice in enumerate(knob.choices[1:], 1):
        kept = {frozenset(road) for road in choice.set.get("edges", ())}
        gone = [road for road in roads if frozenset(road) not in kept]
        if list(choice.set) != ["edges"] or len(gone) != 1 or len(kept) != len(roads) - 1:
            return []
        found.append((dial, index, gone[0]))
    return found


def build(draft: Draft) -> Army | None:
    scenario = draft.task.stage.scenario
    if scenario.machine.timing is Timing.ASYNC:
        return None
    run = draft.example()
    camps = _camps(draft, run)
    knobs = list(zip(draft.dials, draft.task.knobs, strict=True))

    def offers(*keys: str) -> list[tuple[Dial, Any]]:
        return [
            (dial, knob.add[key][0])
            for dial, knob in knobs
            for key in keys
            if knob.tick and len(knob.add.get(key, ())) == 1
        ]

    harm = {(e.process, e.peer): e.kind for e in (run.journal if run else ()) if e.kind in _FAULTS}
    fields, machines = draft.fields("roads"), "computers" in draft.setting.goods
    if fields["headline"] and draft.task.terms.judge == "oracle":
        who = f"{draft.setting.goods['computers']} computers" if machines else f"{len(camps)} generals"
        fields["headline"] = _tolerance_headline(who, draft.setting.enemy, machines) or fields["headline"]
    elif fields["headline"]:
        fields["headline"] = _split_headline(camps) or fields["headline"]
    roads = tuple((a, b) for a, b in scenario.given.get("edges") or () if max(a, b) < len(camps))
    kept = {frozenset(road) for road in draft.setting.scenario.get("edges") or roads}
    cuts = run.model.faults.roads.cuts if run is not None and isinstance(run.model, Model) else ()
    for cut in cuts:
        harm = {ends: word for ends, word in harm.items() if set(ends) != {cut.a, cut.b}}
    army = Army(
        cut=tuple((cut.a, cut.b) for cut in cuts),
        camps=camps,
        roads=roads,
        burnt=tuple(road for road in roads if frozenset(road) not in kept),
        bribes=tuple((dial, seat) for dial, seat in offers("seats") if seat < len(camps)),
        links=tuple(
            (dial, (a, b)) for dial, (a, b) in offers("edges", "interpreters") if max(a, b) < len(camps)
        ),
        sizes=tuple(
            dial
            for dial, knob in knobs
            if knob.sets == "generals" or any("generals" in each.set for each in knob.choices)
        ),
        harm=tuple((ends, word) for ends, word in harm.items() if max(ends) < len(camps)),
        machines=machines,
        loads=loads_of(draft.setting),
        torches=tuple(torch for dial, knob in knobs for torch in _torches(dial, knob, roads) if knobs[1:]),
        rides=_rides(run) if run and offers("edges") and presenter_of(scenario.machine).signed else (),
        **fields,
    )
    return _explained(army, draft, run) if run is not None and isinstance(run.model, Model) else army


def _explained(army: Army, draft: Draft, run: Run[Any]) -> Army:
    """Add the evidence of the run, and say what it shows."""
    assert draft.outcome is not None
    broken = run is draft.outcome.run or run is draft.outcome.details
    report = ArmyReport(
        replace(full_visibility(draft.snapshot, run), pronoun="it" if army.machines else "he"), broken
    )
    sentence, narrow = report.sentence(), bottleneck(draft.setting, report.sight.model.machine, report.marked)
    if sentence and broken and "neighbours" not in draft.setting.scenario:
        sentence = f"{sentence} {report.unused_roads()}".rstrip()
    return replace(
        army,
        marked=report.marked,
        routes=report.legs(),
        evidence=(
            report.attack(),
            report.count(),
            (narrow,) if narrow and broken else (),
            report.cross_check(),
        ),
        cause=army.cause and (sentence or army.cause),
    )


def _tolerance_headline(who: str, enemy: Mapping[str, Any], machines: bool) -> str:
    """State how many traitors the army tolerates; "" if the plan is judged on something else."""
    most = enemy.get("traitors")
    if not most or enemy.get("seats") or enemy.get("drawn"):
        return ""
    if not {"agreement", "validity"} <= set(enemy.get("conditions") or ("agreement", "validity")):
        return ""
    noun = "fault" if machines else "traitor"
    return f"Your {who} withstand any {quantity(most, noun, in_words=True)}."


def _split_headline(camps: tuple[PlannedCamp, ...]) -> str:
    """How the loyal generals are split, as a headline; "" if they are not."""
    sides = {
        order: names for order in ORDERS if (names := [camp.name for camp in camps if camp.order == order])
    }
    text = " while ".join(with_verb(names, f"{order}s", order) for order, names in sides.items())
    return upper(f"{text}.") if len(sides) > 1 else ""
