"""Judges a plan with the oracle: it works if no enemy of the given strength can break it."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import fields, replace
from fractions import Fraction
from itertools import combinations
from typing import Any, Final

from engine.model.faults import Faults
from engine.model.machine import Machine, Timing
from engine.model.network_faults import NetworkFaults
from engine.model.orders import ATTACK
from engine.model.run import Run
from engine.oracle.plans.adversary import Adversary
from engine.oracle.plans.assessment import assess, describe_attack, near_miss
from engine.oracle.plans.plan import Plan, bill, inputs_for
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from engine.protocols import PROTOCOLS
from engine.protocols.graph import neighbours, path_between
from engine.util.grammar import amount, join_names, quantity, upper
from levels.format.network import parse_network
from levels.generals.judges import Judge, Outcome, PlanSetting
from levels.generals.support.display_names import with_display_names

_ENEMY: Final = {field.name for field in fields(Adversary)}
_CHANCES: Final = ("loss", "risk", "success")
_LETTERS: Final = (("captures", "lost"), ("delays", "late"), ("rewrites", "changed"), ("replays", "old"))
"""The message faults: each key in `enemy`, with the adjective for an affected letter."""


def enemy_of(keys: dict[str, Any]) -> Adversary:
    """Raises `ValueError` for an unknown key. A probability of 1/10 is written [1, 10]."""
    unknown = sorted(set(keys) - _ENEMY)
    if unknown:
        raise ValueError(f"unknown key “{unknown[0]}” in “enemy”")
    read: dict[str, Any] = {}
    for name, value in keys.items():
        if name in _CHANCES:
            read[name] = Fraction(*value) if isinstance(value, list | tuple) else Fraction(value)
        else:
            read[name] = tuple(value) if isinstance(value, list) else value
    return Adversary(**read)


def plan_of(setting: PlanSetting) -> Plan:
    """The engine's plan for a setting, ignoring parameters that the protocol lacks. May raise `ValueError`."""
    protocol = PROTOCOLS[setting.scenario["protocol"]]
    parameters = {name: setting.scenario[name] for name in protocol.built if name in setting.scenario}
    roads = parse_network(dict(setting.network)) if setting.network else NetworkFaults()
    return Plan.of(protocol.id, roads, setting.goods, **parameters)


class Oracle(Judge):
    """Uses `engine.oracle.plans` to find the cheapest attack."""

    slow = True

    def goods(self, setting: PlanSetting) -> dict[str, int]:
        bought = {name for knob in self.knobs() for name in knob.bought}
        limited = self.task.purse if isinstance(self.task.purse, dict) else ()
        counted = bought.issuperset((*self.task.price, *limited))
        return dict(setting.goods) if counted else bill(plan_of(setting))

    def outcome(self, setting: PlanSetting, limits: SearchLimits = DEFAULT_LIMITS) -> Outcome:
        plan = plan_of(setting)
        found = assess(plan, enemy_of(dict(setting.enemy)), limits)
        holds = {"holds": True, "broken": False, "unknown": None}[found.verdict]
        if found.attack is None and found.risk and (odds := found.risk.odds):
            alone, both = (f"{float(100 * chance):.3g}%" for chance in (odds.alone, odds.both))
            why = f"One army marches alone on {alone} of evenings. Both march on {both}."
            return Outcome(holds, why, details=odds)
        if found.attack is None:
            return Outcome(holds, found.because.text)
        run = with_display_names(self.stage, found.attack.run)
        named = replace(found.attack, run=run)
        if taken := _captured_letters(run):
            # Only the two generals have a city between them.
            who = "road loses" if plan.machine.timing is Timing.ASYNC else "city captures"
            why = f"The {who} {taken}: {named.why}."
        else:
            why = describe_attack(named) if found.because.rule == "attack" else found.because.text
            why = f"{why} {bottleneck(setting, run.protocol.machine)}".rstrip()
        return Outcome(holds, upper(why), run=run)

    def baseline_run(self, setting: PlanSetting) -> Run[Any] | None:
        return with_display_names(
            self.stage, fault_free_run(plan_of(setting), inputs=setting.scenario.get("inputs"))
        )

    def failed_attack(self, setting: PlanSetting) -> Run[Any] | None:
        run = near_miss(plan_of(setting), enemy_of(dict(setting.enemy)))
        return run and with_display_names(self.stage, run)

    def sentence(self) -> str:
        captures = self.task.enemy.get("captures", 0)
        if captures and set(self.task.enemy) == {"captures"}:
            return (
                f"nobody marches alone, even if the city captures {quantity(captures, 'letter', in_words=True)}"
            )
        letters = [
            quantity(count, f"{kind} letter", in_words=True)
            for key, kind in _LETTERS
            if (count := self.task.enemy.get(key, 0))
        ]
        if letters and not self.task.enemy.get("traitors"):
            return f"{join_names(letters)} cannot break the plan"
        if self.task.enemy == {"conditions": ("validity",)} or self.task.enemy == {"conditions": ["validity"]}:
            return "everyone obeys the commander, whatever he orders"
        if set(self.task.enemy) == {"conditions"} and len(self.task.enemy["conditions"]) == 1:
            promised = {each.name: each for each in self.stage.scenario.machine.properties()}
            return promised[self.task.enemy["conditions"][0]].kept
        return "no enemy can break the plan"


def fault_free_run(
    plan: Plan, seats: tuple[int, ...] = (), order: str = ATTACK, inputs: Sequence[str] | None = None
) -> Run[Any]:
    """The run of a plan in which no message is lost and nobody lies, not even the traitors in `seats`.

    Every process that takes an input starts with `order`, unless `inputs` gives one for each.
    """
    values = inputs_for(plan, order)
    if inputs is not None and len(inputs) == sum(each is not None for each in values):
        values = (*inputs, *values[len(inputs) :])
    return Run(plan.model(values, Faults(seats, roads=plan.roads))).finish_honestly()


def bottleneck(setting: PlanSetting, machine: Machine, to: int | None = None) -> str:
    """Describe a vertex cut of one or two camps, at which a liar cannot be outvoted; "" if there is none.

    With `to`, describe only routes that end in that camp.
    """
    edges, names, camps = setting.scenario.get("edges"), machine.names, range(machine.processes)
    if machine.id != "oral-messages-on-graph" or not edges or not setting.enemy.get("traitors"):
        return ""
    roads = neighbours(machine.processes, edges)
    pairs = list(combinations(camps, 2)) if to is None else [(camp, to) for camp in camps if camp != to]
    for cut in (*combinations(camps, 1), *combinations(camps, 2)):
        for start, end in (pair for pair in pairs if not set(pair) & set(cut)):
            if path_between(roads, start, end) and not path_between(roads, start, end, cut):
                through = " or ".join(names[camp] for camp in cut)
                return f"Every route from {names[start]} to {names[end]} passes through {through}."
    return ""


def _captured_letters(run: Run[Any]) -> str:
    """List the captured letters by sender, as in "1 letter from Narses"; "" if there are none."""
    model = run.protocol
    taken = Counter(entry.process for entry in run.journal if entry.kind == "captured")
    return join_names(
        [f"{amount(count, 'letters')} from {model.name(p)}" for p, count in sorted(taken.items())]
    )
