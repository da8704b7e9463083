"""What `test_questions.py` shares with other tests."""

from collections import Counter, defaultdict

from levels.format.campaign import shipped
from levels.generals.exam_paper.paper import make_question
from levels.generals.exam_paper.question import ExamQuestion


class Places:
    """Counts where the right answers stand among the options."""

    def __init__(self) -> None:
        self._found: Counter[int] = Counter()
        self._expected: defaultdict[int, float] = defaultdict(float)

    def add(self, question: ExamQuestion) -> None:
        """Count the first answer of a question; others can depend on it."""
        ask = question.asks[0]
        self._found[ask.options.index(ask.right)] += 1
        for place in range(len(ask.options)):
            self._expected[place] += 1 / len(ask.options)

    @property
    def far(self) -> dict[int, tuple[int, float]]:
        """The places whose count is more than three standard deviations from what is expected."""
        counts = {place: (self._found[place], expected) for place, expected in self._expected.items()}
        return {place: (n, e) for place, (n, e) in counts.items() if abs(n - e) > 3 * e**0.5}


def check(name: str, seed: int, places: Places) -> str:
    """Check a question, count the place of its right answer, and return this answer."""
    question = make_question(name, seed)
    places.add(question)
    words = len(f"{question.text} {question.asked}".split())
    assert words <= 60, f"{name} {seed}: {words} words"
    assert question.why.endswith(".")
    assert question.why.count(". ") == 0, f"{name} {seed}: {question.why}"
    assert question.asked.endswith("?")
    assert shipped().has(question.level)
    for ask in question.asks:
        assert ask.right in ask.options
        assert 2 <= len(ask.options) <= 8
    return "; ".join(ask.right for ask in question.asks)
