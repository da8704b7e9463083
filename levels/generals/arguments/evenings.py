"""The Two Generals' chain of evenings: each repair moves the mistake to the next evening.

Needs `acknowledgements` with 2 to 6 letters.
"""

from dataclasses import dataclass
from typing import Final

from engine.util.grammar import join_names, plural
from levels.format.level import Stage
from levels.format.plan_tables import PlanTask
from levels.format.stage_fields import StageTables
from levels.generals.arguments import Argument, Case, Marks
from levels.generals.judges.letters import MARCH, STAY, LettersJudge

DEPTHS: Final = range(2, 7)
"""The numbers of letters whose evenings fit in the picture."""
_OTHER_DEPTHS: Final = (3, 4, 5)
_PLAN: Final = PlanTask(kind="plan", judge="letters")


def changed(rule: tuple[str, ...], marks: Marks) -> tuple[str, ...]:
    """The rule with the opposite action in the marked boxes."""
    return tuple({MARCH: STAY, STAY: MARCH}[does] if box in marks else does for box, does in enumerate(rule))


@dataclass(frozen=True)
class WrongEvening(Case):
    """A rule that is wrong on one evening. The targets are its boxes, in the judge's order."""

    judge: LettersJudge
    names: tuple[str, ...]
    rule: tuple[str, ...]
    evening: int

    def objection(self, marks: Marks) -> str:
        if marks == self.answer:
            return ""
        (box,) = marks
        general, _ = list(self.judge.boxes)[box]
        name, span = self.names[general], self.judge.evenings_of(box)
        if self.evening not in span:
            numbers = f"{plural(len(span), 'evening')} {join_names([str(each + 1) for each in span])}"
            return f"That changes what {name} does on {numbers}, so evening {self.evening + 1} is still wrong."
        (spoiled,) = self.judge.wrong(changed(self.rule, marks))
        return (
            f"{name} cannot tell evening {self.evening + 1} from evening {spoiled + 1}, so you changed both. "
            f"Now evening {spoiled + 1} goes wrong."
        )


class Evenings(Argument):
    name = "evenings"
    role = "the rule maker"
    goal = "Repair the wrong evening"
    rule = "Nobody may march alone. Each general acts the same on evenings that look the same to him."
    hints = (
        "Two decisions apply on the wrong evening: one for each general.",
        "Each of them also applies on a neighbouring evening. Which neighbour must stay right?",
    )

    def __init__(self, stage: Stage) -> None:
        super().__init__(stage)
        depth = stage.scenario.machine.rounds
        self.length = min(depth, self.length)
        self._chains = [
            LettersJudge(
                stage.model_copy(update={"scenario": stage.scenario.with_keys({"depth": each})}), _PLAN
            )
            for each in dict.fromkeys((depth, *_OTHER_DEPTHS))
        ]
        self._names = tuple(stage.names.get(name, name) for name in stage.scenario.machine.names)

    @classmethod
    def mismatch(cls, stage: StageTables) -> str:
        scenario = stage.scenario
        fits = scenario.protocol == "acknowledgements" and scenario.machine.rounds in DEPTHS
        return "" if fits else f"the protocol acknowledgements, with a depth of {DEPTHS[0]} to {DEPTHS[-1]}"

    def case(self, series: int, number: int) -> WrongEvening:
        """A series pushes the mistake to one end of a chain. The next has another length and the other end."""
        chain, step = series + number // self.length, number % self.length
        judge = self._chains[chain % len(self._chains)]
        last, left, way = len(judge.worlds) - 1, self.length - step, -1 if chain % 2 else 1
        evening = last - left if way > 0 else left
        spans = [judge.evenings_of(box) for box in range(len(judge.boxes))]
        rule = tuple(MARCH if span[0] < evening else STAY for span in spans)
        box = spans.index(tuple(sorted((evening, evening + way))))
        name, following = self._names[list(judge.boxes)[box][0]], evening + way + 1
        alone = self._names[judge.does(rule)[evening].index(MARCH)]
        new = f"A new plan has {last - 1} letters. " if chain and not step else ""
        return WrongEvening(
            story=f"{new}{alone} marches alone on evening {evening + 1}. Change one decision to repair it, "
            f"but keep evening {evening - way + 1} right.",
            targets=tuple(text for text, _ in judge.boxes.values()),
            answer=frozenset({box}),
            lesson=f"But evening {following} looks the same to {name}, so that one goes wrong instead.",
            judge=judge,
            names=self._names,
            rule=rule,
            evening=evening,
        )
