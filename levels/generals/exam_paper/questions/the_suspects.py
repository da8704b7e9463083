"""With at most one traitor, what can a lieutenant prove about each general?"""

from dataclasses import dataclass

from engine.model.orders import ORDERS, Order
from engine.oracle.epistemic.possible_traitors import Mark, classify_processes, consistent_sets
from engine.util.grammar import join_names
from levels.generals.exam_paper.question import (
    DataTable,
    ExamQuestion,
    QuestionPart,
    SeededRandom,
    run_from_reports,
)
from levels.phrases import shown

MARKS: tuple[Mark, ...] = ("loyal", "traitor", "cannot tell")


@dataclass(frozen=True, slots=True)
class Suspects:
    """What lieutenant number `who` heard: the order that each lieutenant reports, starting with L1."""

    who: int
    votes: tuple[Order, ...]

    @property
    def answer(self) -> dict[int, Mark]:
        """What the lieutenant can prove about each other general; {} if more than one must have lied."""
        sets = consistent_sets(run_from_reports(dict(enumerate(self.votes, 1))), self.who, most=1)
        return classify_processes(sets, len(self.votes) + 1, self.who) if sets else {}


def question(draw: SeededRandom) -> ExamQuestion:
    """Pick reports for which the answer is not the same for every general."""
    found = draw.below(2) == 1
    while True:
        size = draw.between(4, 5)
        suspects = Suspects(draw.between(1, size), tuple(draw.choice(ORDERS) for _ in range(size)))
        known = set(suspects.answer.values())
        if len(known) > 1 and ("traitor" in known) is found:
            return build_question(suspects)


def _name(general: int) -> str:
    return f"L{general}" if general else "C"


def build_question(suspects: Suspects) -> ExamQuestion:
    name, known = _name(suspects.who), suspects.answer
    own = suspects.votes[suspects.who - 1]
    rows = [(f"C told {name}", shown(own))]
    rows += [
        (f"{_name(p)} says that C told him", shown(vote))
        for p, vote in enumerate(suspects.votes, 1)
        if p != suspects.who
    ]
    other = [_name(p) for p, vote in enumerate(suspects.votes, 1) if vote != own]
    if "traitor" in known.values():
        why = f"{join_names(other)} contradict C, and there is only one traitor, so it is C."
    else:
        why = f"C and {other[0]} contradict each other and either may have lied, while all others say the same."
    return ExamQuestion(
        f"What {name} knows",
        f"C gave an order, and each lieutenant told the others what he was told. There is at most one traitor, "
        f"and {name} is loyal.",
        f"What can {name} prove about each?",
        tuple(QuestionPart(MARKS, mark, _name(p)) for p, mark in known.items()),
        why,
        "hold-the-line",
        exhibit=DataTable(tuple(rows)),
        facts=suspects,
    )
