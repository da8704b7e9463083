"""Judges how an army is packed into three tents: each must be small enough to be bribed as a whole.

Needs `oral-messages` with up to 9 generals and a depth of 1 to 3, and the number of `enemy.traitors`.
"""

from collections.abc import Iterator
from typing import Final

from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.format.level import StageTables
from levels.format.plan_tables import Knob, KnobChoice, PlanTask
from levels.io.problems import Problem
from levels.phrases import number_word
from levels.tasks._three_worlds import Tents, ThreeWorlds, three_worlds
from levels.tasks.judges import Judge, Outcome, Setting

TENTS: Final = ("left", "middle", "right")


class TentJudge(Judge):
    """The commander is in the left tent. Each lieutenant has a knob, and all but two start with him."""

    fixed = True
    listed = False
    verdicts = {True: "it works", False: "not yet", None: "not known"}

    @classmethod
    def table_problems(cls, stage: StageTables) -> Iterator[Problem]:
        assert isinstance(stage.task, PlanTask)
        scenario, traitors = stage.scenario, stage.task.enemy.get("traitors")
        if scenario.protocol != "oral-messages" or not (
            3 <= scenario.processes <= 9 and 1 <= scenario.depth <= 3
        ):
            yield Problem(
                ("task", "judge"), "tents need oral-messages with 3 to 9 generals and a depth of 1 to 3"
            )
        if type(traitors) is not int or traitors < 1:
            yield Problem(("task", "enemy"), "say how many can be bribed, as in enemy = { traitors = 2 }")

    @property
    def traitors(self) -> int:
        return int(self.task.enemy["traitors"])

    def knobs(self) -> tuple[Knob, ...]:
        names, choices = self.stage.scenario.machine.names[1:], tuple(KnobChoice(label=each) for each in TENTS)
        starts = (*[TENTS[0]] * (len(names) - 2), *TENTS[1:])
        return tuple(
            Knob(title=f"{name}'s tent", choices=choices, start=start)
            for name, start in zip(names, starts, strict=True)
        )

    def sentence(self) -> str:
        return "the army is three tents, any of which could be the traitors"

    def tents(self, setting: Setting) -> Tents:
        homes = TENTS[0], *setting.labels
        return tuple(tuple(man for man, home in enumerate(homes) if home == each) for each in TENTS)

    def worlds(self, setting: Setting) -> ThreeWorlds:
        return three_worlds(self.stage.scenario, self.tents(setting), self.traitors)

    def outcome(self, setting: Setting, patience: SearchLimits = DEFAULT_LIMITS) -> Outcome:
        tents = dict(zip(TENTS, self.tents(setting), strict=True))
        if empty := next((name for name, men in tents.items() if not men), ""):
            return Outcome(False, f"The {empty} tent is empty, and the trick needs three.")
        name, men = max(tents.items(), key=lambda each: len(each[1]))
        if len(men) > self.traitors:
            size, most = number_word(len(men)), number_word(self.traitors)
            why = f"The {name} tent holds {size} men, and you can bribe only {most}."
            return Outcome(
                False, f"{why} The notes of a loyal man in there tell the others which world they are in."
            )
        worlds = self.worlds(setting)
        return Outcome(True, next(worlds.failures()), run=worlds.runs[worlds.broken()[0]], deed="did it")


JUDGE = TentJudge
