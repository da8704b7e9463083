"""Judges how an army is packed into tents: there must be three, each small enough to be bribed as a whole.

Needs `oral-messages` with up to 9 generals and a depth of 1 to 3, and the number of `enemy.traitors`.
"""

from collections.abc import Iterator
from functools import cached_property
from itertools import pairwise

from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from engine.util.grammar import number_word, plural
from levels.format.io.problems import Problem
from levels.format.plan_tables import Knob, KnobChoice, PlanTask
from levels.format.stage_fields import StageTables
from levels.generals.judges import Judge, Outcome, PlanSetting
from levels.generals.support.three_worlds import TENTS, Tents, TentWorld, ThreeWorlds, three_worlds

APART, SHARES = "new tent", "same tent"
_WORLDS = {"world 2": 1, "world 3": 2}


class TentJudge(Judge):
    """The generals stand in a row. Each lieutenant begins a new tent, or shares that of the man before him."""

    fixed = True
    listed = False
    verdicts = {True: "it works", False: "not yet", None: "not known"}

    @classmethod
    def table_problems(cls, stage: StageTables) -> Iterator[Problem]:
        assert isinstance(stage.task, PlanTask)
        scenario, traitors = stage.scenario, stage.task.enemy.get("traitors")
        if scenario.protocol != "oral-messages" or not (
            3 <= scenario.processes <= 9 and scenario.depth in (1, 2, 3)
        ):
            yield Problem(
                ("task", "judge"), "tents need oral-messages with 3 to 9 generals and a depth of 1 to 3"
            )
        if type(traitors) is not int or traitors < 1:
            yield Problem(("task", "enemy"), "say how many can be bribed, as in enemy = { traitors = 2 }")
        elif stage.task.proof in _WORLDS and scenario.processes != 3 * traitors:
            yield Problem(("task", "proof"), "a world of tents needs exactly three generals for each traitor")

    @property
    def traitors(self) -> int:
        return int(self.task.enemy["traitors"])

    @cached_property
    def built(self) -> TentWorld | None:
        """The world that the player builds, if the tents are already pitched."""
        number = _WORLDS.get(self.task.proof or "")
        return None if number is None else TentWorld(self.stage.scenario, self.traitors, number)

    def knobs(self) -> tuple[Knob, ...]:
        if self.built:
            return self.built.knobs()
        choices = KnobChoice(label=APART), KnobChoice(label=SHARES)
        return tuple(Knob(title=name, choices=choices) for name in self.stage.scenario.machine.names[1:])

    def sentence(self) -> str:
        if self.built:
            return f"the {TENTS[self.built.victim]} tent sees the same in both worlds"
        return "the army is three tents, any of which could be the traitors"

    def tents(self, setting: PlanSetting) -> Tents:
        firsts = (man for man, label in enumerate((APART, *setting.labels, APART)) if label == APART)
        return tuple(tuple(range(*each)) for each in pairwise(firsts))

    def worlds(self, setting: PlanSetting) -> ThreeWorlds:
        return three_worlds(self.stage.scenario, self.tents(setting), self.traitors)

    def outcome(self, setting: PlanSetting, limits: SearchLimits = DEFAULT_LIMITS) -> Outcome:
        if self.built:
            clue = self.built.difference(setting.labels)
            return Outcome(not clue, clue or self.built.conclusion(), deed="failed" if clue else "fooled them")
        if len(tents := self.tents(setting)) != len(TENTS):
            size = f"{number_word(len(tents))} big {plural(len(tents), 'general')}"
            return Outcome(False, f"That makes {size}, but your proof is about three.")
        name, men = max(zip(TENTS, tents, strict=True), key=lambda each: len(each[1]))
        if len(men) > self.traitors:
            size, most = number_word(len(men)), number_word(self.traitors)
            why = f"The {name} tent holds {size} men, and you can bribe only {most}."
            if self.task.proof:
                return Outcome(False, f"{why} Somebody in there stays loyal, and gives your lies away.")
            return Outcome(
                False, f"{why} The notes of a loyal man in there tell the others which world they are in."
            )
        if self.task.proof:
            return Outcome(True, "Three big generals, and you can bribe any one of them.", deed="did it")
        worlds = self.worlds(setting)
        return Outcome(True, next(worlds.failures()), run=worlds.runs[worlds.broken()[0]], deed="did it")
