"""Lessons with a condition: which orders they fit, where they are shown, and how mistakes are reported."""

import pytest

from engine.language.setup import HandlerId, Handlers, Line
from levels.certification.reference_play import _stage
from levels.course.assignment import without_solution
from levels.format.io.errors import LevelErrors
from levels.format.io.toml_source import source_of
from levels.format.load import level_in
from levels.game.session import LevelSession
from tests.levels.cards.examples import SUPPER, source, supper
from tui.view.results.ending import ending

SECOND_NIGHT = '[[night]]\ntitle = "Nagging"'
RETRY = 'has = { "host.timer" = ["call", "wait"] }'


def lesson(condition):
    return f'[[night.lessons]]\n{condition}\nsays = "Just for you."\n\n'


def with_lesson(condition, *, last=False):
    """A small level whose first night has a conditional lesson, and may be its only one."""
    head, _, rest = SUPPER.replace("format = 1", "format = 2").partition(SECOND_NIGHT)
    text = head + lesson(condition) + (SECOND_NIGHT + rest) * (not last)
    return level_in(source_of(text.encode(), "supper.toml"))


@pytest.mark.parametrize(
    ("condition", "cards", "fits"),
    [
        (RETRY, "call relax wait", True),
        (RETRY, "call", False),
        (RETRY, "wait call", False),
        (RETRY, "wait call wait", False),
        ('has = { "host.timer" = ["call", "call"] }', "call wait", False),
        ('has = { "host.timer" = ["call", "call"] }', "call wait call", True),
        ('lacks = { "host.timer" = ["relax", "wait"] }', "call", True),
        ('lacks = { "host.timer" = ["relax", "wait"] }', "call wait", False),
    ],
)
def test_a_condition_reads_the_lines_in_the_order_of_their_first_use(condition, cards, fits):
    night = with_lesson(condition).stages[0].task.night
    orders = Handlers() | {HandlerId("host", "timer"): tuple(map(Line, cards.split()))}
    assert (night.lesson_for(orders) is not None) is fits


@pytest.mark.parametrize("last", [False, True])
@pytest.mark.parametrize("fits", [False, True])
def test_a_win_shows_the_conditional_lesson_instead_of_the_general_one(last, fits):
    level = with_lesson(RETRY if fits else RETRY.replace("has", "lacks"), last=last)
    session = LevelSession(level)
    _stage(session, session.tables.reference)
    general = level.text.won if last else level.stages[0].text.won
    (shown,) = ending(session.step).paragraphs
    assert shown.endswith("Just for you." if fits else general)
    if last:
        assert session.debrief.text == ("Just for you." if fits else general)


@pytest.mark.parametrize(
    ("condition", "message"),
    [
        ('has = { "server.PAY" = ["pai"] }', "did you mean “pay”"),
        ('has = { "server.PAY" = ["commit"] }', "has not been dealt the card “commit”"),
        ('lacks = { "server.PAI" = ["pay"] }', "did you mean “server.PAY”"),
        ('lacks = { "server.PAY" = ["flagged: halt"] }', "write “flagged: stop”"),
        ("has = {}", "needs a line"),
    ],
)
def test_a_mistake_in_a_condition_is_reported(condition, message):
    with pytest.raises(LevelErrors, match=message):
        level_in(source("paymaster", "[night.solution]", f"{lesson(condition)}[night.solution]"))


def test_format_1_has_no_conditional_lessons():
    with pytest.raises(LevelErrors, match="write format = 2"):
        supper(SECOND_NIGHT, lesson(RETRY) + SECOND_NIGHT)


def test_lessons_are_not_in_the_play_digest():
    assert with_lesson(RETRY).play_digest == supper("format = 1", "format = 2").play_digest


def test_a_copy_without_solutions_has_no_conditions():
    level = with_lesson(RETRY)
    assert "lessons" in without_solution(level)["night"][0]
    assert "lessons" not in without_solution(level, move_hints=False)["night"][0]
