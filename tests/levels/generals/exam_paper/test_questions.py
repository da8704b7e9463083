"""Exam questions are short, fit on a small screen, and are determined by the seed."""

from collections import Counter
from dataclasses import replace
from hashlib import sha256

import pytest

from levels.format.campaign import shipped
from levels.format.exam_file import QUESTIONS, exam_id
from levels.game.opening import open_session
from levels.generals.exam_paper.paper import GROUPS, generators, questions
from levels.generals.exam_paper.question import ExamQuestion, QuestionPart, SeededRandom, Statements, rotated
from levels.generals.exam_paper.questions.the_office import FAULTS, SERVICES, FaultKind, fails
from tests.levels.generals.exam_paper.questions_helpers import Places, check
from tests.soak import soak, times_scale
from tui.view.draw.body import RenderContext, drawn
from tui.view.game_board import board_of

pytestmark = pytest.mark.slow

EVERY = tuple(name for _, group in GROUPS for name in group)
SLOW = ("the_fall", "the_tally", "the_letter")


@pytest.mark.parametrize("name", SLOW)
def test_a_slow_generator_makes_short_questions_with_different_answers(name: str) -> None:
    assert len({check(name, seed, Places()) for seed in range(6)}) > 1


@pytest.mark.parametrize("name", [soak(name) if name in SLOW else name for name in EVERY])
def test_each_generator_makes_short_questions_with_different_answers(name: str) -> None:
    places = Places()
    answers = Counter(check(name, seed, places) for seed in range(40))
    assert len(answers) > 1
    assert max(answers.values()) < 32
    assert not places.far


@pytest.mark.soak
@pytest.mark.parametrize("name", EVERY)
def test_each_generator_over_many_seeds(name: str) -> None:
    places = Places()
    for seed in range(40, times_scale(160)):
        check(name, seed, places)
    assert not places.far


def test_right_answers_are_evenly_placed_and_notes_follow_their_options() -> None:
    options, places = ("a", "b", "c", "d", "e"), Places()
    ask = QuestionPart(options, "b", notes=tuple(f"note {option}" for option in options))
    rows = (ask, replace(ask, right="e"), replace(ask, ordered=True))
    question = ExamQuestion("", "", "", rows, "", "", exhibit=Statements(()))
    for seed in range(1_000):
        first, second, ordered = rotated(question, SeededRandom(str(seed))).asks
        places.add(ExamQuestion("", "", "", (first,), "", "", exhibit=Statements(())))
        assert (first.right, first.notes) == ("b", tuple(f"note {option}" for option in first.options))
        assert (second.options, ordered.options) == (first.options, options)
    assert not places.far


def test_an_exam_draws_two_four_and_four_questions_from_the_groups() -> None:
    asked = Counter[str]()
    for seed in range(60):
        names = generators(seed)
        assert len(names) == len(set(names)) == QUESTIONS
        assert [sum(name in group for name in names) for _, group in GROUPS] == [2, 4, 4]
        assert list(names) == sorted(names, key=EVERY.index)
        asked.update(names)
    assert set(asked) == set(EVERY)


def test_the_same_seed_gives_the_same_questions_everywhere() -> None:
    """If this fails, stored exams would be graded against different questions: use new numbers instead."""
    found = {}
    for seed in (0, 17, 999_999):
        # The places of the options may change: a play names each answer by its words.
        answers = [[(sorted(ask.options), ask.right) for ask in question.asks] for question in questions(seed)]
        found[seed] = sha256(repr(answers).encode()).hexdigest()[:16]
    assert found == {0: "6d83cd30def7da55", 17: "ebc030ce7f54642c", 999_999: "928ddb38187f305b"}


def test_answers_that_were_stored_before_lists_were_rotated_get_the_same_marks() -> None:
    stored = (
        "letter 2", "all retreat", "traitor, loyal, loyal, loyal, loyal", "L3", "5", "205", "20",
        "request to pay, sent once", "no, no", "day 15",
    )  # fmt: skip
    play = open_session(shipped().level(exam_id(7)))
    for answer in stored:
        labels = [answer] if len(play.batch) == 1 else answer.split(", ")
        for place, label in enumerate(labels):
            play.set(place, label)
        play.dispatch()
    assert [each.right for each in play.answers] == [number % 3 != 1 for number in range(QUESTIONS)]


def test_random_numbers_are_in_range_and_reproducible() -> None:
    draw = SeededRandom("a seed")
    assert [draw.below(10) for _ in range(12)] == [1, 2, 3, 6, 0, 6, 0, 7, 1, 4, 7, 7]
    assert Counter(SeededRandom(str(seed)).between(3, 5) for seed in range(300)).keys() == {3, 4, 5}
    assert sorted(SeededRandom("x").sample("abcdef", 6)) == list("abcdef")


@pytest.mark.parametrize("happens", FAULTS)
def test_each_service_that_can_fail_says_why(happens: FaultKind) -> None:
    for name, service in SERVICES.items():
        assert fails(name, happens) == (happens in dict(service.why)), name


@pytest.mark.parametrize("seed", [*range(12), *range(1_000_000, 1_000_006)])
def test_every_question_fits_a_small_screen(seed: int) -> None:
    play = open_session(shipped().level(exam_id(seed)))
    while play.status == "playing":
        lines = [len(drawn(panel.body, RenderContext(76)).lines) + 2 for panel in board_of(play).panels]
        assert sum(lines) <= 21, (seed, board_of(play).header.clock)
        for place, choice in enumerate(play.batch):
            play.set(place, choice.options[0].label)
        play.dispatch()
    assert len(play.answers) == QUESTIONS
