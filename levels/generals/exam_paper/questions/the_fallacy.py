"""A network fault defeats an army: which fallacy of distributed computing is to blame?"""

from dataclasses import dataclass
from itertools import permutations
from typing import Any, Final, Literal

from engine.model.faults import Faults
from engine.model.network_faults import LinkCut, NetworkFaults
from engine.model.orders import ATTACK, RETREAT
from engine.model.run import Run
from engine.model.timing.synchronous import Rounds
from engine.protocols import machine
from engine.util.grammar import with_verb
from levels.generals.exam_paper.question import ExamQuestion, QuestionPart, SeededRandom, Statements

FALLACIES: Final = (
    "the network is reliable",
    "latency is zero",
    "bandwidth is infinite",
    "the network is secure",
    "topology does not change",
    "there is one administrator",
    "transport cost is zero",
    "the network is homogeneous",
)

SHORT_NAMES: Final = (
    "nothing is lost",
    "nothing is late",
    "no road is full",
    "nobody tampers",
    "roads stay put",
    "one boss for all",
    "sending is free",
    "all parts match",
)
"""A short paraphrase of each fallacy, as the levels word it."""

FaultKind = Literal["lost", "late", "mirrored", "cut"]

FALLACY_OF_FAULT: Final[dict[FaultKind, str]] = {
    "lost": FALLACIES[0],
    "late": FALLACIES[1],
    "cut": FALLACIES[4],
    "mirrored": FALLACIES[7],
}
LEVELS: Final[dict[FaultKind, str]] = {
    "lost": "reliable",
    "late": "instant",
    "cut": "never-changing",
    "mirrored": "by-hand",
}
_WHY: Final[dict[FaultKind, str]] = {
    "lost": "The generals counted on every letter, and two were lost.",
    "late": "Every letter arrived, but two were too late to count.",
    "cut": "The plan was made for roads that are no longer there.",
    "mirrored": "Every letter arrived on time, but not everybody reads a symbol the same way.",
}


@dataclass(frozen=True, slots=True)
class FaultyRun:
    """A run of oral messages on a faulty network.

    Attributes:
        generals: the size of the army; general 0 is the commander, whose order is ATTACK.
        trouble: the kind of network fault.
        letters: (sender, receiver) for each lost or late letter or cut road. For "mirrored", both are the
            general who misreads orders.
    """

    generals: int
    trouble: FaultKind
    letters: tuple[tuple[int, int], ...]

    @property
    def decisions(self) -> tuple[Any, ...]:
        roads = NetworkFaults()
        if self.trouble == "late":
            roads = NetworkFaults(delays=len(self.letters))
        elif self.trouble == "mirrored":
            roads = NetworkFaults(mirrored=(self.letters[0][0],))
        elif self.trouble == "cut":
            roads = NetworkFaults(cuts=tuple(LinkCut(*road) for road in self.letters))
        faults = Faults(captures=len(self.letters) if self.trouble == "lost" else 0, roads=roads)
        built = machine("oral-messages", generals=self.generals, depth=1)
        run: Run[Any] = Run(Rounds(built, (ATTACK, *(None,) * (self.generals - 1)), faults))
        while (pending := run.pending) is not None:
            on = pending.subject
            run.extend(int(on.kind == "fate" and (on.process, on.receiver) in self.letters))
        return tuple(run.now.decisions)

    @property
    def disobeyed(self) -> tuple[int, ...]:
        """The lieutenants who retreat."""
        return tuple(p for p, done in enumerate(self.decisions) if p and done == RETREAT)

    @property
    def answer(self) -> str:
        """The fallacy that the run exposes."""
        return FALLACY_OF_FAULT[self.trouble]


def question(draw: SeededRandom) -> ExamQuestion:
    """Pick a run in which a loyal general disobeys."""
    trouble = draw.choice(tuple(FALLACY_OF_FAULT))
    while True:
        generals = draw.between(4, 5)
        if trouble == "mirrored":
            who = draw.between(1, generals - 1)
            letters: tuple[tuple[int, int], ...] = ((who, who),)
        elif trouble == "cut":
            letters = tuple((0, p) for p in sorted(draw.sample(range(1, generals), 2)))
        else:
            every = [(a, b) for a, b in permutations(range(generals), 2) if b]
            letters = tuple(sorted(draw.sample(every, 2)))
        evening = FaultyRun(generals, trouble, letters)
        if evening.disobeyed:
            return build_question(evening)


def _name(general: int) -> str:
    return f"L{general}" if general else "C"


def _describe_fault(evening: FaultyRun) -> list[str]:
    if evening.trouble == "mirrored":
        name = _name(evening.letters[0][0])
        return ["All letters arrived on time.", f"{name} reads the symbol for ATTACK as RETREAT."]
    what = {"lost": "never came", "late": "came one round late", "cut": "the road was cut yesterday"}
    said = [f"{_name(a)} to {_name(b)}: {what[evening.trouble]}." for a, b in evening.letters]
    return [*said, "All other letters arrived on time."]


def build_question(evening: FaultyRun) -> ExamQuestion:
    lieutenants = range(1, evening.generals)
    away = evening.disobeyed
    if len(away) == len(lieutenants):
        done = "All lieutenants retreat."
    else:
        done = f"{with_verb([_name(p) for p in away], 'retreats', 'retreat')}, the others attack."
    return ExamQuestion(
        "An order that was not obeyed",
        f"C orders ATTACK to {len(lieutenants)} lieutenants. Each tells the others what he was told, and "
        "follows the majority; silence counts as RETREAT. Nobody lies.",
        "Which false assumption does this run expose?",
        (QuestionPart(FALLACIES, evening.answer, notes=SHORT_NAMES),),
        _WHY[evening.trouble],
        LEVELS[evening.trouble],
        exhibit=Statements((*_describe_fault(evening), done)),
        facts=evening,
    )
