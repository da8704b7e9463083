"""What `test_exam.py` shares with other tests."""

from levels.generals.tasks.exam import Exam
from tests.tui.app.screens.player import Player
from tests.tui.app.screens.reference_keys import choose


def asks(student: Player) -> tuple[tuple[int, int], ...]:
    """For each answer that is wanted on the screen: the place of the right one, and how many there are."""
    model = student.session.playing.model
    assert isinstance(model, Exam)
    question = model.questions[len(student.session.answers)]
    return tuple((ask.options.index(ask.right), len(ask.options)) for ask in question.asks)


async def answer(student: Player, rightly: bool = True) -> None:
    """Answer the question on the screen."""
    wanted = [(right if rightly else (right + 1) % count) for right, count in asks(student)]
    for place, option in enumerate(wanted):
        await choose(student, place, student.session.batch[place].options[option].label)
    await student.hands.run()
    await student.settled()
