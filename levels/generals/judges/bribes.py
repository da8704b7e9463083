"""Judges a choice of generals to bribe: it works if these traitors can break agreement or validity."""

from dataclasses import replace
from typing import Any

from engine.model.run import Run
from engine.oracle.plans.assessment import assess, describe_attack, near_miss
from engine.oracle.plans.narrow_roads import describe_congestion
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from engine.util.grammar import quantity
from levels.generals.judges import Judge, Outcome, PlanSetting
from levels.generals.judges.oracle import enemy_of, fault_free_run, plan_of
from levels.generals.support.display_names import with_display_names


class Bribes(Judge):
    """The ticked generals become the enemy's `seats`. The scenario gives the commander's order."""

    verdicts = {True: "the army breaks", False: "not enough", None: "not known"}

    def baseline_run(self, setting: PlanSetting) -> Run[Any] | None:
        seats = tuple(sorted(setting.enemy.get("seats") or ()))
        return with_display_names(
            self.stage, fault_free_run(plan_of(setting), seats, setting.scenario["order"])
        )

    def failed_attack(self, setting: PlanSetting) -> Run[Any] | None:
        run = near_miss(plan_of(setting), enemy_of({**setting.enemy, "orders": (setting.scenario["order"],)}))
        return run and with_display_names(self.stage, run)

    def sentence(self) -> str:
        return "the generals you bribe can break this army"

    def outcome(self, setting: PlanSetting, limits: SearchLimits = DEFAULT_LIMITS) -> Outcome:
        enemy = enemy_of({**setting.enemy, "orders": (setting.scenario["order"],)})
        found = assess(plan_of(setting), enemy, limits)
        if found.verdict == "unknown":
            return Outcome(None, found.because.text)
        if found.attack is None:
            if not enemy.seats:
                calm = self.baseline_run(setting)
                if (
                    calm is not None
                    and setting.network.get("capacity")
                    and (dropped := describe_congestion(calm))
                ):
                    return Outcome(False, f"{dropped}, but everybody still obeys.")
                return Outcome(False, "Nobody lies, and everybody obeys.")
            if setting.scenario["protocol"] == "signed-messages" and 0 not in enemy.seats:
                commander = self.stage.scenario.machine.names[0]
                return Outcome(
                    False, f"An order needs {commander}'s seal first, and he is loyal. So all obey him."
                )
            if setting.scenario["protocol"] == "signed-messages":
                seals = quantity(len(enemy.seats), "seal")
                late = f"With {seals}, you can write no later than round {len(enemy.seats)}"
                return Outcome(False, f"{late}. The loyal have time to forward it, so they all agree.")
            verb = "agree" if 0 in enemy.seats else "obey"
            return Outcome(False, f"Whatever lies you pay for, the loyal lieutenants all {verb}.")
        attack = replace(found.attack, run=with_display_names(self.stage, found.attack.run))
        why = describe_attack(attack) if found.because.rule == "attack" else found.because.text
        return Outcome(True, why, run=attack.run)
