"""The report points out the same history of edits, and the same protocol under other names."""

import re
from json import dumps

import pytest

from levels.classroom.grading.edit_history import EditHistory, Signature
from levels.classroom.grading.graded import Attempt, Graded
from levels.classroom.grading.grader import Grader
from levels.classroom.grading.homework import homework_of
from levels.classroom.grading.matches import MIN_SIZE, match_section, matches_in
from levels.classroom.grading.protocol_shape import shape_of
from levels.classroom.grading.submissions import Submission
from levels.format.load import loads
from levels.player_data.transcript import Header
from levels.session.level_session import LevelSession
from levels.session.moves import Dispatch, Draft, Hint, Write
from tests.levels.classroom.grading.plays import shipped
from tests.levels.page.samples import page_for, text_of
from tests.levels.standing_orders.examples import SUPPER

LECTURE = text_of("treaty-right-lecture")
NAMES = {"votes": "acks", "acks": "v", "finish": "end", "outcome": "o", "VOTE": "ACK", "ACK": "OK", "yes": "y"}


def disguised(text):
    text = re.sub(r"\w+", lambda word: NAMES.get(word[0], word[0]), text.replace('"new"', "'fresh'"))
    sections = re.split(r"(?m)^(?=\S)", text.replace("    ", "  ").replace(", ", " ,  "))
    return "\n# My own work\n".join(reversed(sections))


def test_names_comments_layout_and_order_do_not_make_a_protocol_different():
    page = page_for("treaty")
    assert shape_of(page, disguised(LECTURE)) == shape_of(page, LECTURE)
    assert shape_of(page, LECTURE).size >= MIN_SIZE["protocol"]


@pytest.mark.parametrize(
    ("old", "new"),
    [("len(acks) < 2", "len(votes) < 2"), ("== 2", "== 3"), ("Anna, ACK", "Anna, PREPARE"), ("all(", "any(")],
)
def test_any_other_change_does(old, new):
    page = page_for("treaty")
    assert shape_of(page, LECTURE.replace(old, new)).digest != shape_of(page, LECTURE).digest


@pytest.mark.parametrize(
    "name", ["first-page-right-textbook", "treaty-right-all-to-all", "council-right-two-urns"]
)
def test_the_starter_and_short_solutions_are_too_small(name):
    page = page_for(name)
    assert shape_of(page, page.file.page.starter).size == 0
    assert shape_of(page, text_of(name)).size < MIN_SIZE["protocol"]


def history(level, *moves):
    session, watcher = LevelSession(level), EditHistory()
    for move in moves:
        for each in (Draft(0, move), Dispatch()) if isinstance(move, str) else (move,):
            session.play(each)
            watcher.watch(session.step.position)
    return watcher.signatures()[0]


def test_only_a_students_own_wrong_turns_count_on_cards():
    level = loads(SUPPER, "supper.toml").as_homework()
    straight = "run", "add host.timer 1 wait:0", "run", "add host.timer 1 call:0", "run"
    wrong = "add host.timer 1 relax:0", "run", "delete host.timer 1 relax:0"
    assert history(level, *straight).size == 0
    assert history(level, Hint(), *wrong, *straight).size == 0
    assert history(level, *wrong, *straight).size == 1
    assert history(level, Hint(), "run", *wrong, *straight) == history(level, *wrong, *straight)
    assert history(level, *wrong, *straight).digest != history(level, *straight).digest


def test_adding_one_right_line_after_another_is_no_wrong_turn_on_a_page():
    def played(*texts):
        return history(shipped("first-page"), *(move for text in texts for move in (Write(text), Dispatch())))

    right = text_of("first-page-right-textbook")
    assert played(right.replace("    start_timer()\n", ""), right).size == 0
    assert played(right.replace("not in paid", "in paid"), right).size == 1


def test_the_grader_compares_protocols_except_the_one_that_hints_lead_to():
    def kinds(name):
        level, moves = shipped("first-page"), (Write(text_of(name)).record, Dispatch().record)
        raw = Header(level.id, level.play_digest, 0, "ada").line() + "".join(f"{dumps(m)}\n" for m in moves)
        [attempt] = Grader(homework_of(None), courses=True).grade(Submission("ada", raw.encode())).attempts
        return [each.kind for each in attempt.signatures]

    assert kinds("first-page-right-stop-and-wait") == ["history", "protocol"]
    assert kinds("first-page-right-textbook") == ["history"]


def submitted(student, *teammates, size=15):
    attempt = Attempt("treaty", "ok", "", counts=True, signatures=(Signature("protocol", "same", size),))
    return Graded(f"{student}.jsonl", student, attempts=(attempt,), teammates=teammates)


def test_teams_and_short_or_common_work_are_not_listed():
    assert not matches_in([submitted("ada"), submitted("Ada"), submitted("bob"), submitted("bob", "ada")])
    assert not matches_in([submitted(id, size=14) for id in "ab"])
    assert not matches_in([submitted(id) for id in "abcde"])
    assert matches_in([submitted(id, size=30) for id in "abcde"])


def test_a_match_names_the_students_as_text():
    html = "".join(match_section(homework_of(None), matches_in([submitted("<i>"), submitted("b", "c")]), ()))
    assert "<td>&lt;i&gt;, b and c</td>" in html
    assert "changes no mark" in html
    # Members of a roster's group are listed, unless they share a submission.
    assert "nor are students who were graded as one team" in html
