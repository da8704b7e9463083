"""Judges a schedule for rolling out a new rule. While both rules are in use, the army can split.

Needs `enemy.traitors`, who must not be able to split the army at any point.
"""

from typing import NamedTuple

from engine.oracle.plans.adversary import Adversary
from engine.oracle.plans.assessment import Assessment, assess
from engine.oracle.plans.plan import Plan
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from engine.util.grammar import join_names, with_verb
from levels.generals.judges import Judge, Outcome, PlanSetting

EVENINGS = range(1, 11)
OLD, NEW = "retreat", "attack"
"""What silence and ties mean under the old rule and under the new one."""


class Schedule(NamedTuple):
    """The evening on which each known camp switches, and the one on which the army splits (0 for none)."""

    switches: dict[str, int]
    split: int


class Changeover(Judge):
    """Each knob sets the evening on which one lieutenant switches.

    `enemy.others` lists the camps that the player does not control. They are revealed only after a plan has
    failed because of them.
    """

    verdicts = {True: "every evening is safe", False: "the army splits", None: "not known"}

    def sentence(self) -> str:
        return f"{self.task.enemy['traitors']} traitors can never split the army"

    def outcome(self, setting: PlanSetting, limits: SearchLimits = DEFAULT_LIMITS) -> Outcome:
        mine = {knob.title: int(label) for knob, label in zip(self.knobs(), setting.labels, strict=True)}
        others: dict[str, int] = self.task.enemy["others"]
        names = self.stage.scenario.machine.names
        for evening in EVENINGS:
            when = {**mine, **others}
            rules = tuple(NEW if name in when and when[name] <= evening else OLD for name in names)
            # The commander does not vote, so he gets the majority's rule.
            rules = (max(set(rules[1:]), key=rules[1:].count), *rules[1:])
            found = self._assess(rules, limits)
            if found.verdict == "unknown":
                return Outcome(None, found.because.text)
            if found.verdict == "broken":
                alike = len({rules[names.index(name)] for name in mine}) == 1
                known = when if alike else mine
                why = (
                    f"On evening {evening}, {_describe_rules(known, evening)}, so traitors can split the army."
                )
                if alike and others:
                    rest = with_verb(list(others), "answers", "answer")
                    why = f"{rest} to somebody else: on evening {evening}, {_describe_rules(when, evening)}."
                return Outcome(False, why, details=Schedule(known, evening))
        return Outcome(True, "All camps switch together, so every evening is safe.", details=Schedule(when, 0))

    def _assess(self, rules: tuple[str, ...], limits: SearchLimits) -> Assessment:
        scenario = self.stage.scenario
        plan = Plan.of(scenario.protocol, generals=scenario.processes, depth=scenario.depth, default=rules)
        return assess(plan, Adversary(traitors=self.task.enemy["traitors"]), limits)


def _describe_rules(when: dict[str, int], evening: int) -> str:
    """Which camps use which rule on this evening."""
    new = [name for name, at in when.items() if at <= evening]
    old = [name for name, at in when.items() if at > evening]
    if not new or not old:
        return "the camps use different rules"
    return f"a tie means {NEW.upper()} to {join_names(new)} but {OLD.upper()} to {join_names(old)}"
