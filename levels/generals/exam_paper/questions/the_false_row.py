"""A vote table with two false cells in one row: who lied?"""

from dataclasses import dataclass
from typing import Any

from engine.model.faults import Faults
from engine.model.orders import ORDERS, Order
from engine.model.play_out import play
from engine.model.run import Run
from engine.model.scripted_agents import Says, Script
from engine.model.timing.synchronous import Rounds
from engine.oracle.epistemic.possible_traitors import consistent_sets, received_orders
from engine.protocols import machine
from engine.util.grammar import join_names
from levels.generals.exam_paper.question import DataTable, ExamQuestion, QuestionPart, SeededRandom
from levels.phrases import initial, shown

LIEUTENANTS = range(1, 6)


@dataclass(frozen=True, slots=True)
class FalseRow:
    """The vote table of lieutenant `who`, to whom `liar` misreports the two lieutenants in `about`.

    C gives everyone the same `order`.
    """

    order: Order
    who: int
    liar: int
    about: tuple[int, int]

    @property
    def run(self) -> Run[Any]:
        """The run of OM(2) with these lies."""
        built = machine("oral-messages", generals=6, depth=2)
        model = Rounds(built, (self.order, *(None,) * 5), Faults(traitors=(self.liar,)))
        (other,) = (order for order in ORDERS if order != self.order)
        lies = Script.of([Says(self.liar, (0, p), self.who, other) for p in self.about])
        return play(model, {"traitor": lies})

    @property
    def suspects(self) -> tuple[frozenset[int], ...]:
        """The sets of at most one traitor that explain the table."""
        return consistent_sets(self.run, self.who, most=1) or ()


def question(draw: SeededRandom) -> ExamQuestion:
    """Pick a table that only one traitor explains."""
    while True:
        liar, who, *about = draw.sample(LIEUTENANTS, 4)
        row = FalseRow(draw.choice(ORDERS), who, liar, (min(about), max(about)))
        if row.suspects == (frozenset({liar}),):
            return build_question(row)


def build_question(row: FalseRow) -> ExamQuestion:
    told = received_orders(row.run, row.who)
    others = [p for p in LIEUTENANTS if p != row.who]
    rows = tuple(
        (f"L{i} says", initial(told[0, i]), *("·" if i == j else initial(told[0, j, i]) for j in others))
        for i in others
    )
    liar, about = f"L{row.liar}", join_names([f"L{p}" for p in row.about])
    return ExamQuestion(
        f"L{row.who}'s table",
        "Each row is one lieutenant's report: which order C gave him, and which order the others say "
        "that C gave them. A is ATTACK, R is RETREAT. One of them is a traitor, and two cells are false.",
        "Whose row is false?",
        (QuestionPart(tuple(f"L{p}" for p in others), liar, ordered=True),),
        f"Nobody confirms what {liar} says about {about}: everyone was told {shown(row.order)}.",
        "columns-of-truth",
        exhibit=DataTable(rows, ("", "of C", *(f"of L{p}" for p in others))),
        facts=row,
    )
