"""The review of the answers to an exam or a friend's challenge."""

from collections.abc import Iterable

from levels.stage.task import Answered
from tui.view.draw.lines import Line


def review_lines(answers: Iterable[Answered]) -> Iterable[Line]:
    for number, each in enumerate(answers, 1):
        if number > 1:
            yield Line("")
        yield Line(f"{number}. {each.asked}")
        if each.right:
            yield Line(f"Right: {each.answer}.", "loyal")
        else:
            yield from (Line(line, "muted") for line in each.told)
            yield Line(f"You said: {each.given}. Correct answer: {each.answer}.", "lie")
        yield Line(each.why, "muted")
