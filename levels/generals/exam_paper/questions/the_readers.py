"""Two subscribers receive from two publishers: which ordering guarantees held?"""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any, Final

from engine.model.actions import Delivery
from engine.model.faults import Faults
from engine.model.properties import find_property
from engine.model.run import Run
from engine.model.timing.asynchronous import Asynchronous
from engine.protocols import machine
from engine.util.grammar import upper
from levels.generals.exam_paper.question import DataTable, ExamQuestion, QuestionPart, SeededRandom

LETTERS: Final = ("A1", "A2", "B1", "B2")
"""Anna's two letters and Bruno's two, in the order written."""
READERS: Final = (3, 4)
YES_NO: Final = ("yes", "no")


@dataclass(frozen=True, slots=True)
class ReadingOrders:
    """The order in which each of the two readers read the letters."""

    first: tuple[str, ...]
    second: tuple[str, ...]

    @property
    def answer(self) -> tuple[bool, bool]:
        """Whether FIFO order held, and whether total order held."""
        built = machine("publish-subscribe", publishers=2, subscribers=2, letters=2)
        model = Asynchronous(built, (None,) * built.processes, Faults())
        left = {READERS[0]: list(self.first), READERS[1]: list(self.second)}
        run = Run(model).finish_with(lambda run, _: _next(run.now.agenda[0], left))
        read = built.report(model, run.now)["read"]
        assert [_short_names(each) for each in read.values()] == [self.first, self.second]
        fifo, total = (
            find_property(model, about).judge(model, run.now).holds for about in ("fifo-order", "total-order")
        )
        return fifo, total


def _next(events: Sequence[Any], left: dict[int, list[str]]) -> int:
    """Choose the next event: first anything that feeds the broker, then a reader's next letter."""
    for place, event in enumerate(events):
        if not isinstance(event, Delivery) or event.messages[0].receiver not in left:
            return place
    for place, event in enumerate(events):
        message = event.messages[0]
        wanted = left[message.receiver]
        if wanted and _name(message.payload) == wanted[0]:
            wanted.pop(0)
            return place
    raise AssertionError("no reader can read his next letter")


def _name(payload: Any) -> str:
    writer, number = payload.ident
    return f"{'AB'[writer - 1]}{number}"


def _short_names(read: Sequence[str]) -> tuple[str, ...]:
    return tuple(each.replace("P1.", "A").replace("P2.", "B") for each in read)


def question(draw: SeededRandom) -> ExamQuestion:
    """Pick two reading orders, with all four combinations of answers equally likely."""
    wanted = (draw.below(2) == 1, draw.below(2) == 1)
    while True:
        first = draw.sample(LETTERS, 4)
        read = ReadingOrders(first, first if wanted[1] else draw.sample(LETTERS, 4))
        if read.answer == wanted:
            return build_question(read)


def build_question(read: ReadingOrders) -> ExamQuestion:
    fifo, total = read.answer
    rows = tuple(
        (f"{name} reads", "  ".join(told)) for name, told in (("Dora", read.first), ("Emil", read.second))
    )
    kept = "both read A1 before A2, and B1 before B2"
    swapped = "somebody reads a writer's second letter before the first"
    orders = "both read in the same order" if total else "the two read in different orders"
    return ExamQuestion(
        "Two readers",
        "Anna writes A1, then A2. Bruno writes B1, then B2. Dora and Emil each read all four letters, from "
        "left to right.",
        "Which ordering guarantees held?",
        (
            QuestionPart(YES_NO, YES_NO[not fifo], "each writer's own order", ordered=True),
            QuestionPart(YES_NO, YES_NO[not total], "one order for both readers", ordered=True),
        ),
        f"{upper(kept if fifo else swapped)}; {orders}.",
        "the-crier",
        exhibit=DataTable(rows),
        facts=read,
    )
