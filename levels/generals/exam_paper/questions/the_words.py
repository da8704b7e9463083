"""How many messages does the oral messages algorithm send?"""

from dataclasses import dataclass

from engine.model.eig_tree import values_sent
from levels.generals.exam_paper.question import DataTable, ExamQuestion, QuestionPart, SeededRandom, numbers


@dataclass(frozen=True, slots=True)
class MessageCount:
    """The number of generals, including C, and the number of relay rounds."""

    generals: int
    rounds: int

    @property
    def answer(self) -> int:
        return values_sent(self.generals, self.rounds)

    @property
    def by_round(self) -> tuple[int, ...]:
        sums = [values_sent(self.generals, depth) for depth in range(self.rounds + 1)]
        return tuple(after - before for before, after in zip([0, *sums], sums, strict=False))


def question(draw: SeededRandom) -> ExamQuestion:
    """Pick an army of four to seven generals."""
    sizes = [(n, rounds) for n in range(4, 8) for rounds in (1, 2, 3) if rounds <= n - 2]
    return build_question(MessageCount(*draw.choice(sizes)))


def build_question(words: MessageCount) -> ExamQuestion:
    n = words.generals
    # A student who forgets the first round, or counts it twice, is off by n - 1.
    others = [words.answer + times * (n - 1) for times in (-4, -3, -2, -1, 1, 2, 3, 4)]
    parts = " + ".join(f"{part:,}" for part in words.by_round)
    rows = [
        ("round 1", "C sends each lieutenant an order"),
        ("round 2", "each passes on what C told him"),
    ]
    rows += [
        (f"round {i + 1}", f"each passes on every message from round {i}") for i in range(2, words.rounds + 1)
    ]
    return ExamQuestion(
        "The price",
        f"There are {n - 1} lieutenants. Each order or note counts as one message per recipient. Nobody "
        "passes a message on to C, or to anyone who has already passed it on.",
        "How many messages are sent in total?",
        (QuestionPart(numbers(words.answer, [other for other in others if other > 0]), str(words.answer)),),
        f"It is {parts} = {words.answer:,}." if words.rounds else f"It is {words.answer:,}.",
        "the-price",
        exhibit=DataTable(tuple(rows)),
        facts=words,
    )
