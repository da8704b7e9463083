"""The class's failed orders, grouped by cause."""

import re
from functools import cache
from time import process_time

import pytest

from levels.course.grading.homework import Homework, homework_of
from levels.course.grading.replaying.grader import Grader
from levels.course.grading.replaying.workers import grade_all
from levels.course.grading.reports.misconceptions import Misconceptions, typical_wrong_orders
from levels.course.grading.reports.mistake_report import analysis_errors_note
from levels.format.orders.stages import nights_of
from levels.format.page.page import page_of
from levels.game.moves import Dispatch, Write
from levels.typed import rulings
from levels.typed.rulings import rule, tidied, without_comments
from tests.levels.course.grading.misconceptions_helpers import COPY, cards
from tests.levels.course.grading.plays import shipped
from tests.levels.course.grading.tries import LAMP, submission, typed
from tests.levels.typed.samples import NAMES, page_for, text_of
from tests.levels.typed.treaty import COUNTS_COPIES, STARTER, WRITES_TOO_LATE
from tests.small_pages import ALWAYS_LIGHTS, BLANK_PAGE, RIGHT

pytestmark = pytest.mark.slow

HOMEWORK = Homework("all")
LATE = "A process sends or acts first, and crashes before it writes to disk"
RENAMED = COUNTS_COPIES.replace("yes", "ayes").replace("VOTE", "BALLOT")


def graded(*files):
    return list(map(Grader(HOMEWORK, courses=True).grade, files))


def nights(files):
    found = Misconceptions(HOMEWORK)
    for each in files:
        found.take(each)
    return list(found.nights())


@cache
def treaty_class():
    return graded(
        typed("nila", STARTER, "city, on", f"# By Nila Rao\n{COUNTS_COPIES}", COUNTS_COPIES, WRITES_TOO_LATE),
        typed("omar", RENAMED),
        typed("pia", STARTER),
    )


def test_protocols_are_grouped_by_mistake_and_not_by_their_names():
    (night,) = nights(treaty_class())
    assert (night.students, analysis_errors_note(treaty_class())) == (3, "")
    found = [(each.title.split(". ")[-1], each.students, each.stuck) for each in night.mistakes]
    assert found == [(f"{COPY}.", 2, 1), (f"{LATE}.", 1, 1)]
    assert nights(treaty_class()[::-1]) == [night]


def test_a_mistake_is_named_in_the_words_of_the_pages_goal():
    level = shipped("one-gate")
    early = next(each.text for each in page_for("one-gate").file.protocol if each.fails == "Crowd")
    (night,) = nights(graded(submission(level, "ada", [Write(early).record, Dispatch().record])))
    assert night.mistakes[0].title.startswith("Two carts are in the gate")
    assert "order of the requests" not in night.mistakes[0].title


def test_typical_orders_have_no_comments():
    first, _ = typical_wrong_orders(HOMEWORK, treaty_class()[:1])
    assert (first.level.id, first.night, first.students) == ("treaty", 0, 1)
    assert "Nila" not in first.orders


def test_code_with_its_authors_name_is_never_handed_on():
    signed = graded(typed("nila", COUNTS_COPIES.replace("yes", "votesOfNila")))
    assert typical_wrong_orders(HOMEWORK, signed) == []
    assert [each.orders for each in typical_wrong_orders(HOMEWORK, signed + treaty_class()[1:])] == [
        without_comments(RENAMED)
    ]


def test_removing_comments_keeps_strings_and_line_numbers():
    text = '"""Ada\'s\nwork"""\nx = "a # b"  # Ada\'s\n# Ada\ny = 1'
    assert without_comments(text) == '"""\n"""\nx = "a # b"\n\ny = 1'


def test_a_student_who_wins_the_night_got_past_the_mistake():
    night = nights_of(shipped("paymaster"))[0]
    wrong = next(iter(night.wrong.values()))
    files = graded(cards("ada", wrong, night.solution), cards("bob", wrong, wrong), cards("cy", night.solution))
    (found,) = nights(files)
    assert (found.night, found.students) == (1, 3)
    assert [(each.students, each.stuck, each.example.orders) for each in found.mistakes] == [(2, 1, wrong)]


@pytest.mark.parametrize(
    "name",
    [
        "replaying.failed_tries.kind_of_mistake",
        "replaying.failed_tries.Tries.watch",
        "matching.signatures.EditHistory.watch",
        "matching.signatures.EditHistory.signatures",
    ],
)
def test_a_bug_in_the_analysis_is_reported_and_costs_no_mark(monkeypatch, name):
    monkeypatch.setattr(f"levels.course.grading.{name}", lambda *_: 1 / 0)
    files = graded(typed("omar", RENAMED))
    assert files[0].attempts[0].verdict == "unfinished"
    assert f"{files[0].file} (ZeroDivisionError)" in analysis_errors_note(files)


@pytest.mark.soak
@pytest.mark.parametrize("name", [each for each in NAMES if re.match("(treaty|first-page)-wrong", each)])
def test_a_rough_ruling_passes_the_same_weathers(name):
    """Only a failing run is shortened, so a right protocol gets the very same search."""
    page, text = page_for(name), tidied(text_of(name))
    exact, rough = (rule(page, text, rough=each, full_proof=False) for each in (False, True))
    assert (rough.passed, rough.verdict.holds) == (exact.passed, exact.verdict.holds)


def test_a_rough_ruling_does_not_miss_an_error_that_needs_a_crash():
    text = "caller, disk:\n    seen = 0\ncaller, memory:\n    first = (1,)[seen]\n" + RIGHT
    text = text.replace("caller, on start():\n", "caller, on start():\n    seen = 1\n")
    exact, rough = (rule(page_of(LAMP), tidied(text), rough=each) for each in (False, True))
    assert (exact.weather.title, exact.wrong_line) == ("Fever", 4)
    assert (rough.passed, str(rough.error)) == (exact.passed, str(exact.error))


def test_a_rough_ruling_does_not_ask_for_a_short_run(monkeypatch):
    check, asked = rulings.check, []

    def spy(weathers, orders, limits, options, *rest, **named):
        asked.append(options.shortens)
        return check(weathers, orders, limits, options, *rest, **named)

    monkeypatch.setattr("levels.typed.rulings._searched", {})
    monkeypatch.setattr(rulings, "check", spy)
    assert rule(page_of(LAMP), tidied(ALWAYS_LIGHTS), rough=True).verdict.attack
    assert asked == [False]


class Slow(Grader):
    def _analysis(self, play, moves, tries, errors):
        analyzed = tries.analyzed

        def slowly(errors):
            until = process_time() + 2.5
            while process_time() < until:
                pass
            return analyzed(errors)

        tries.analyzed = slowly
        return super()._analysis(play, moves, tries, errors)


@pytest.mark.soak
def test_a_slow_analysis_changes_neither_the_mark_nor_the_mistakes(tmp_path):
    (tmp_path / "lamp.toml").write_text(BLANK_PAGE)
    homework, file = homework_of(tmp_path / "lamp.toml"), typed("omar", ALWAYS_LIGHTS, level=LAMP)
    expected = Grader(homework, courses=True).grade(file)
    assert expected.attempts[0].course.nights[0].failed
    assert list(grade_all(Slow(homework, courses=True), iter([file]), seconds=2)) == [(0, expected)]
