"""A cached address goes stale: until when can letters go to the old camp?"""

from dataclasses import dataclass
from functools import cache
from typing import Any

from engine.model.faults import Faults
from engine.model.run import Run
from engine.model.timing.synchronous import Rounds
from engine.protocols import machine
from engine.protocols.middleware.naming import FIRST_CLIENT
from levels.generals.exam_paper.question import DataTable, ExamQuestion, QuestionPart, SeededRandom, numbers


@dataclass(frozen=True, slots=True)
class Relocation:
    """A camp moves on day `moves`, and the directory is updated on the evening of day `told`.

    Directory answers are cached for `believed` days.
    """

    believed: int
    moves: int
    told: int

    @property
    def answer(self) -> int:
        """The last day on which a letter can go to the old camp."""
        return _last(self.believed, self.moves, self.told)


@cache
def _last(believed: int, moves: int, told: int) -> int:
    last = 0
    for shift in range(believed + 3):
        # The client may have asked on any day, so try every offset.
        built = machine(
            "naming",
            ttl=believed,
            moves=moves + shift,
            register=told - moves + 1,
            periods=40,
            registration=9,
        )
        run: Run[Any] = Run(Rounds(built, (None,) * built.processes, Faults())).finish_honestly()
        last = max(last, run.now.states[FIRST_CLIENT].wrote_old - shift)
    return last


def question(draw: SeededRandom) -> ExamQuestion:
    """Pick a move that reaches the directory up to three days later."""
    moves = draw.between(9, 12)
    return build_question(Relocation(draw.between(2, 5), moves, moves + draw.below(4)))


def build_question(move: Relocation) -> ExamQuestion:
    last = move.answer
    others = (move.moves, move.told, *range(last - 2, last + 5))
    rows = (
        ("the camp moves", f"on the morning of day {move.moves}"),
        ("the directory hears of it", f"on the evening of day {move.told}"),
        ("an answer is cached", f"for the next {move.believed} days"),
    )
    return ExamQuestion(
        "The old address",
        "Friends write to a camp every day. They ask a directory where it is, get the answer on the same day, "
        "and ask again when that answer expires.",
        "What is the last day on which a letter can go to the empty camp?",
        (QuestionPart(tuple(f"day {number}" for number in numbers(last, others)), f"day {last}"),),
        f"On day {move.told} the directory still names the old camp, and that is cached until day {last}.",
        "the-directory",
        exhibit=DataTable(rows),
        facts=move,
    )
