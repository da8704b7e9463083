"""Given everyone's reports, what does a lieutenant decide?"""

from dataclasses import dataclass

from engine.model.orders import ATTACK, ORDERS, RETREAT, Order
from levels.generals.exam_paper.question import (
    DataTable,
    ExamQuestion,
    QuestionPart,
    SeededRandom,
    run_from_reports,
)
from levels.phrases import shown


@dataclass(frozen=True, slots=True)
class TallyFacts:
    """What lieutenant number `who` heard: the order that each lieutenant reports, starting with L1."""

    who: int
    votes: tuple[Order, ...]

    @property
    def answer(self) -> Order:
        run = run_from_reports(dict(enumerate(self.votes, 1)))
        ballot = run.protocol.machine.ballots(self.who, run.now.states[self.who])[0]
        assert ballot.votes == self.votes
        return Order(ballot.result)

    @property
    def others(self) -> tuple[Order, ...]:
        """The votes other than the lieutenant's own."""
        return tuple(vote for p, vote in enumerate(self.votes, 1) if p != self.who)

    @property
    def is_nontrivial(self) -> bool:
        """Whether the lieutenant's own vote is decisive."""
        rest = self.others
        return self.answer != (ATTACK if 2 * rest.count(ATTACK) > len(rest) else RETREAT)


def question(draw: SeededRandom) -> ExamQuestion:
    """Pick votes among which the lieutenant's own is decisive."""
    wanted = draw.choice(ORDERS)
    while True:
        size = draw.between(4, 6)
        tally = TallyFacts(draw.between(1, size), tuple(draw.choice(ORDERS) for _ in range(size)))
        if tally.answer == wanted and tally.is_nontrivial:
            return build_question(tally)


def build_question(tally: TallyFacts) -> ExamQuestion:
    name, own = f"L{tally.who}", tally.votes[tally.who - 1]
    rows = [(f"C told {name} directly", shown(own))]
    rows += [
        (f"L{p} says that C told him", shown(vote)) for p, vote in enumerate(tally.votes, 1) if p != tally.who
    ]
    votes, size = tally.votes.count(ATTACK), len(tally.votes)
    tie = ", a tie" if 2 * votes == size else ""
    return ExamQuestion(
        f"What {name} heard",
        "C gave an order, and each lieutenant told the others what he was told. Some of them may lie. "
        f"{name} follows the majority; a tie is RETREAT.",
        f"What does {name} do?",
        (QuestionPart(tuple(map(shown, ORDERS)), shown(tally.answer), ordered=True),),
        f"His own order counts as a vote too: {votes} of {size} say ATTACK{tie}.",
        "count-the-notes",
        exhibit=DataTable(tuple(rows)),
        facts=tally,
    )
