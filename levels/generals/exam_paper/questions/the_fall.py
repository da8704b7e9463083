"""One of four generals crashes while sending: what do the others do?"""

from dataclasses import dataclass
from typing import Any

from engine.model.actions import CrashSending
from engine.model.faults import Faults
from engine.model.orders import ORDERS, Order
from engine.model.run import Run
from engine.model.timing.synchronous import Rounds
from engine.protocols import machine
from engine.util.grammar import join_names
from levels.generals.exam_paper.question import DataTable, ExamQuestion, QuestionPart, SeededRandom
from levels.phrases import shown

ARMY = 4
ATTACKS, RETREATS, PARTED = "all attack", "all retreat", "not all do the same"


@dataclass(frozen=True, slots=True)
class CrashRun:
    """A run of FloodSet in which `who` crashes in the first round, reaching only the generals in `heard`."""

    orders: tuple[Order, ...]
    rounds: int
    who: int
    heard: tuple[int, ...]

    @property
    def run(self) -> Run[Any]:
        built = machine("flood-set", generals=ARMY, faults=1, rounds=self.rounds)
        run: Run[Any] = Run(Rounds(built, self.orders, Faults(crashes=1)))
        while (pending := run.pending) is not None:
            crashes = pending.subject.process == self.who and pending.subject.round == 1
            pick = pending.find(CrashSending(self.heard)) if crashes else pending.honest
            assert pick is not None
            run.extend(pick)
        return run

    @property
    def others(self) -> tuple[int, ...]:
        return tuple(p for p in range(ARMY) if p != self.who)

    @property
    def answer(self) -> str:
        done = {self.run.now.decisions[p] for p in self.others}
        return PARTED if len(done) > 1 else f"all {done.pop()}"

    @property
    def why(self) -> str:
        knows = {p: self.run.now.states[p].orders for p in self.others}
        both = [f"G{p + 1}" for p, orders in knows.items() if len(orders) > 1]
        if not both:
            return f"All others know only {shown(knows[self.others[0]][0])}."
        if len(both) == len(self.others):
            return "All others have heard of both orders, so all of them retreat."
        one = next(p for p, orders in knows.items() if len(orders) == 1)
        knowing = f"Only {join_names(both)} know{'s' if len(both) == 1 else ''} both orders"
        return f"{knowing}; the rest follow the one they know: {shown(knows[one][0])}."


def names_of(generals: tuple[int, ...]) -> str:
    return ", ".join(f"G{p + 1}" for p in generals)


def question(draw: SeededRandom) -> ExamQuestion:
    """Pick the answer first and then a matching run, so that rare outcomes come up too."""
    wanted = draw.choice((PARTED, PARTED, ATTACKS, RETREATS))
    while True:
        orders = tuple(draw.choice(ORDERS) for _ in range(ARMY))
        who = draw.below(ARMY)
        others = [p for p in range(ARMY) if p != who]
        heard = tuple(sorted(draw.sample(others, draw.below(ARMY))))
        fall = CrashRun(orders, draw.between(1, 2), who, heard)
        if len(set(orders)) > 1 and fall.answer == wanted:
            return build_question(fall)


def build_question(fall: CrashRun) -> ExamQuestion:
    name = f"G{fall.who + 1}"
    some = join_names([f"G{p + 1}" for p in fall.heard])
    reached = {
        0: "nobody gets his letter",
        1: f"only {some} gets his letter",
        2: f"only {some} get his letter",
        3: "all others get his letter",
    }[len(fall.heard)]
    times, when = ("once", "") if fall.rounds == 1 else ("twice", " for the first time")
    rows = tuple(
        (f"G{p + 1} holds", shown(order), "crashes" if p == fall.who else "")
        for p, order in enumerate(fall.orders)
    )
    return ExamQuestion(
        "One crashes",
        f"Each general writes to all others {times}, and names every order he knows. If he then knows only "
        f"one order, he follows it; if both, he retreats. {name} crashes while writing{when}: {reached}.",
        "What do the others do?",
        (QuestionPart((ATTACKS, RETREATS, PARTED), fall.answer),),
        fall.why,
        "one-may-fall",
        exhibit=DataTable(rows),
        facts=fall,
    )
