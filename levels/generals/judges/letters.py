"""Judges a rule for two generals: nobody may march alone, whichever letter is lost.

Successive evenings differ in one lost letter. One of the generals cannot tell them apart, so he acts the same
on both.
"""

from functools import cached_property
from itertools import product
from typing import NamedTuple

from engine.model.configuration import Configuration
from engine.model.orders import ATTACK, RETREAT
from engine.model.run import Run, View
from engine.model.transitions import Model
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from engine.oracle.two_generals.world_chain import Link, chain
from engine.util.grammar import join_names, plural, upper
from levels.format.build_model import build
from levels.format.plan_tables import Knob, KnobChoice
from levels.generals.judges import Judge, Outcome, PlanSetting

MARCH, STAY = "march", "stay"
ACTIONS = {ATTACK: MARCH, RETREAT: STAY}


class RuleTrial(NamedTuple):
    """A rule applied to every evening: what the two generals do, and why that is wrong, by index."""

    model: Model
    worlds: tuple[Link, ...]
    actions: list[tuple[str, str]]
    wrong: dict[int, str]


class LettersJudge(Judge):
    """There is one knob for each general and each set of letters that he can have at the end."""

    fixed = True
    listed = False
    verdicts = {True: "right", False: "wrong", None: "not known"}

    @cached_property
    def _model(self) -> Model:
        return build(self.stage.scenario)

    @cached_property
    def worlds(self) -> tuple[Link, ...]:
        """The evenings: on the first, every letter arrives; on the last, nobody wants to attack."""
        return chain(self._model).links

    @cached_property
    def boxes(self) -> dict[tuple[int, View], tuple[str, str]]:
        """(general, his view) -> (a description of the view, his action under the initial rule)."""
        found: dict[tuple[int, View], tuple[str, str]] = {}
        for general in (0, 1):
            for world in self.worlds:
                text = f"{self._model.name(general)}, {_describe_view(world.run, general)}"
                found.setdefault((general, world.run.view(general)), (text, ACTIONS[world.does[general]]))
        return found

    def evenings_of(self, box: int) -> tuple[int, ...]:
        """The indices of the evenings on which a box applies. They look the same to its general."""
        general, view = list(self.boxes)[box]
        return tuple(index for index, world in enumerate(self.worlds) if world.run.view(general) == view)

    def knobs(self) -> tuple[Knob, ...]:
        choices = (KnobChoice(label=MARCH), KnobChoice(label=STAY))
        return tuple(Knob(title=text, choices=choices, start=deed) for text, deed in self.boxes.values())

    def named(self, setting: PlanSetting) -> str:
        march = setting.labels.count(MARCH)
        return f"“{upper(MARCH)}” in {march} of {len(setting.labels)} cases"

    def sentence(self) -> str:
        return f"a rule that is right on all {len(self.worlds)} evenings"

    def does(self, labels: tuple[str, ...]) -> list[tuple[str, str]]:
        """What the two generals do on each evening."""
        rule = dict(zip(self.boxes, labels, strict=True))
        return [(rule[0, world.run.view(0)], rule[1, world.run.view(1)]) for world in self.worlds]

    def wrong(self, labels: tuple[str, ...]) -> dict[int, str]:
        """Index of an evening -> why the rule is wrong there."""
        found = {}
        last = len(self.worlds) - 1
        for number, (one, other) in enumerate(self.does(labels)):
            if one != other:
                found[number] = f"{self._model.name(0 if one == MARCH else 1)} marches alone"
            elif number == 0 and one == STAY:
                found[number] = "both stay and miss their chance"
            elif number == last and one == MARCH:
                found[number] = "both march for no reason"
        return found

    def outcome(self, setting: PlanSetting, limits: SearchLimits = DEFAULT_LIMITS) -> Outcome:
        wrong = self.wrong(setting.labels)
        details = RuleTrial(self._model, self.worlds, self.does(setting.labels), wrong)
        right = f"{len(self.worlds) - len(wrong)} of {len(self.worlds)} evenings are right"
        if not wrong:
            return Outcome(True, f"{right}.", details=details)
        first = next(iter(wrong))
        return Outcome(False, f"{right}. {upper(self.worlds[first].title)}: {wrong[first]}.", details=details)

    def claim_answer(self, asks: str) -> int:
        """The minimum number of changes to the initial rule that leave only the last evening wrong."""
        start = tuple(deed for _, deed in self.boxes.values())
        last = [len(self.worlds) - 1]
        return min(
            sum(map(str.__ne__, labels, start, strict=False))
            for labels in product((MARCH, STAY), repeat=len(self.boxes))
            if list(self.wrong(labels)) == last
        )


def _describe_view(run: Run[Configuration], general: int) -> str:
    """What a general has at dawn, as in "holding letters 1 and 3"."""
    letters = [
        str(entry.serial) for entry in run.journal if entry.kind == "delivered" and entry.peer == general
    ]
    if letters:
        return f"holding {plural(len(letters), 'letter')} {join_names(letters)}"
    wish = run.protocol.inputs[general]
    return {RETREAT: "not planning to attack", ATTACK: "with no answer"}.get(wish, "holding nothing")
