"""Judges a plan against every possible lie: it works if none of them splits the army."""

from typing import Any

from engine.model.run import Run
from engine.oracle.plans.adversary import behaviour_counts
from engine.oracle.plans.assessment import assess, near_miss
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from engine.util.grammar import join_names, upper
from levels.generals.judges import Judge, Outcome, PlanSetting
from levels.generals.judges.oracle import enemy_of, plan_of
from levels.phrases import shown


class RoutesJudge(Judge):
    """Uses the scenario's order. A rejection quotes the smallest set of lies that breaks the plan."""

    slow = True

    def failed_attack(self, setting: PlanSetting) -> Run[Any] | None:
        return near_miss(plan_of(setting), enemy_of({**setting.enemy, "orders": (setting.scenario["order"],)}))

    def sentence(self) -> str:
        return "no lie can split the loyal generals"

    def named(self, setting: PlanSetting) -> str:
        return upper(", ".join(setting.labels))

    def outcome(self, setting: PlanSetting, limits: SearchLimits = DEFAULT_LIMITS) -> Outcome:
        plan = plan_of(setting)
        enemy = enemy_of({**setting.enemy, "orders": (setting.scenario["order"],)})
        count = behaviour_counts(plan, enemy, limits)
        if count is None:
            return Outcome(None, "There are too many possible lies to try them all.")
        if not count.broken:
            return Outcome(True, f"The loyal generals agree in all {count.total:,} cases.")
        part = f"The loyal generals disagree in {count.broken:,} of {count.total:,} cases"
        found = assess(plan, enemy, limits).attack
        if found is None:
            return Outcome(False, f"{part}.")
        # Leave `run` unset, or its panels would appear and disappear with each answer.
        return Outcome(False, f"{part}: {_lies(found.run)}. {_decisions(found.run)}.", details=found.run)


def _lies(run: Run[Any]) -> str:
    """The lies of a run: "C tells L1 RETREAT", "C tells L2 RETREAT in L1's name"."""
    lies = []
    model = run.protocol
    for choice, pick in zip(run.choices, run.picks, strict=True):
        option = choice.options[pick]
        if option.cost and (writer := choice.owner.seat) is not None:
            speaker, name = choice.subject.process, model.name
            text = f"{name(writer)} tells {name(choice.subject.receiver)} {shown(option.label)}"
            lies.append(text if speaker == writer else f"{text} in {name(speaker)}'s name")
    return join_names(lies)


def _decisions(run: Run[Any]) -> str:
    """What the loyal generals do: "L1 attacks, L2 and L3 retreat"."""
    model = run.protocol
    sides: dict[Any, list[int]] = {}
    for p in model.loyal(run.now):
        sides.setdefault(run.now.decisions[p], []).append(p)
    machine = model.machine
    return ", ".join(
        f"{join_names([model.name(p) for p in those])} {machine.decision_text(value, len(those) > 1)}"
        for value, those in sides.items()
    )
