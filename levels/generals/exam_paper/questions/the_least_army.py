"""How many generals does an army need to tolerate a given number of traitors?"""

from dataclasses import dataclass
from functools import cache
from typing import Final

from engine.oracle.plans.adversary import Adversary
from engine.oracle.plans.assessment import assess
from engine.oracle.plans.plan import Plan
from engine.oracle.question import SearchLimits
from engine.util.grammar import quantity
from levels.generals.exam_paper.question import ExamQuestion, QuestionPart, SeededRandom, Statements, numbers

MAX_ARMY: Final = 9
"""The largest army to check. All larger armies are safe too."""


@dataclass(frozen=True, slots=True)
class ArmyFacts:
    """The assumptions about an army.

    Attributes:
        liars: the maximum number of traitors, and also the number of relay rounds. With an extra round, the
            answer would depend on how votes are counted, which the question does not say.
        sealed: whether messages are signed.
    """

    liars: int
    sealed: bool = False

    @property
    def answer(self) -> int:
        """The smallest size at and above which the oracle finds no attack."""
        return _min_size(self.liars, self.sealed)


@cache
def _min_size(liars: int, sealed: bool) -> int:
    protocol = "signed-messages" if sealed else "oral-messages"
    least = MAX_ARMY
    for size in range(MAX_ARMY, liars + 1, -1):
        plan = Plan.of(protocol, generals=size, depth=liars)
        verdict = assess(plan, Adversary(traitors=liars), SearchLimits(60_000)).verdict
        assert verdict in ("holds", "broken")
        if verdict == "broken":
            break
        least = size
    return least


def question(draw: SeededRandom) -> ExamQuestion:
    """Pick one or two traitors, and signed or oral messages."""
    return build_question(ArmyFacts(draw.between(1, 2), sealed=draw.below(2) == 1))


def build_question(army: ArmyFacts) -> ExamQuestion:
    liars, right = army.liars, army.answer
    rounds = quantity(liars, "round")
    if army.sealed:
        how = "Everybody seals what he writes. Nobody can change it, or copy the seal."
        after = f"After the order: {rounds} in which all letters are passed on."
        why = f"With seals, two loyal generals can agree despite {quantity(liars, 'liar')}."
    else:
        how = "Nothing is sealed: a liar can misquote anyone."
        after = f"After the order: {rounds} of notes."
        why = f"Against {quantity(liars, 'liar')} it takes {right} generals."
    others = (
        liars + 2,
        2 * liars + 1,
        3 * liars,
        3 * liars + 1,
        3 * liars + 2,
        4 * liars,
        right - 1,
        right + 1,
    )
    may = "One general may lie." if liars == 1 else "Two generals may lie."
    return ExamQuestion(
        "The smallest army",
        "At least two generals are loyal. All loyal generals must agree, and obey C if he is loyal. C counts "
        "as a general, and may be a liar.",
        "What is the minimum number of generals?",
        (QuestionPart(numbers(right, others), str(right)),),
        why,
        "shared-seals" if army.sealed else "the-price",
        exhibit=Statements((may, after, how)),
        facts=army,
    )
