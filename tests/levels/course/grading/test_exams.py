"""Submitted exams are graded by replaying their answers."""

import json
from pathlib import Path

import pytest

from levels.course.assignment import assigned_level
from levels.course.grading.class_work import GradingOptions
from levels.course.grading.homework import Homework, homework_of
from levels.course.grading.marking.marks import Mark, Marks
from levels.course.grading.ownership.submissions import Submission
from levels.course.grading.replaying.assigned_variants import ByKey
from levels.course.grading.replaying.grader import Grader
from levels.course.variants import MAX_VARIANTS, variants
from levels.format.exam_file import exam_id
from levels.game.opening import open_session
from levels.game.session import LevelSession
from levels.store.home import Home
from tests.levels.commands_helpers import said
from tests.levels.course.grading.plays import changed, play, shipped
from tui.cli.commands.export import export_levels
from tui.cli.commands.grade import grade
from tui.cli.commands.wanted import Wanted

PACK = """\
format = 1
id = "exams"
title = "Exams"
order = ["exam-17", "the-order"]
[points]
solved = 3
per_answer = 0.5
"""


def answer(session: LevelSession, wrong: int, count: int = 10) -> None:
    """Answer so many questions; the first `wrong` of them wrongly."""
    for number in range(count):
        for place, choice in enumerate(session.batch):
            pick = (choice.honest + (number < wrong)) % len(choice.options)
            session.set(place, choice.options[pick].label)
        session.dispatch()


def rows(homework: Homework, *texts: str) -> list[Mark]:
    marks, grader = Marks(homework), Grader(homework)
    for number, text in enumerate(texts):
        marks.add(number, grader.grade(Submission("ada.jsonl", text.encode())))
    return list(marks.rows())


@pytest.mark.soak
def test_exams_with_three_seeds_are_exported_and_graded(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "home"))
    home, ids = Home.default(), [exam_id(seed) for seed in (3, 17, 999_999)]
    home.student = "ada"
    for wrong, id in enumerate(ids):
        answer(open_session(shipped(id), home=home), wrong)
    file = tmp_path / "ada.jsonl"
    code, _, err = said(export_levels, ids, str(file), student="ada")
    assert (code, err) == (0, "")
    code, out, err = said(grade, [str(file)], GradingOptions(), Wanted("json"))
    assert (code, "1 mark withheld" in err) == (1, True), "the lecturer chooses the exam"
    marks = [json.loads(line) for line in out.splitlines()]
    assert {mark["level"]: (mark["points"], mark["verdict"]) for mark in marks} == {
        id: (10 - wrong, "ok") for wrong, id in enumerate(ids)
    }
    assert {mark["reason"].partition(";")[0] for mark in marks} == {
        f"{right} of 10 answers right" for right in (8, 9, 10)
    }


def test_the_first_finished_exam_is_submitted_and_counts(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "home"))
    home, level = Home.default(), shipped("exam-17")
    answer(open_session(level, home=home), 4, count=3)
    answer(open_session(level, home=home), 4)
    answer(open_session(level, home=home), 0)
    file = tmp_path / "hand-in.jsonl"
    assert said(export_levels, ["exam-17"], str(file))[0] == 0
    (mark,) = rows(homework_of(None), file.read_text(encoding="utf-8"))
    assert (mark.points, mark.stars, mark.reason) == (6, 1, "6 of 10 answers right")


def test_an_unfinished_exam_is_submitted_as_it_is(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "home"))
    file = tmp_path / "hand-in.jsonl"
    assert said(export_levels, ["exam-17"], str(file)) == (1, "", "not won yet: exam-17\n")
    answer(open_session(shipped("exam-17"), home=Home.default()), 1, count=4)
    assert said(export_levels, ["exam-17"], str(file))[0] == 0
    (mark,) = rows(homework_of(None), file.read_text(encoding="utf-8"))
    assert (mark.points, mark.verdict) == (3, "unfinished")


def test_the_first_attempt_counts_even_if_a_later_one_is_better(tmp_path: Path) -> None:
    level, texts = shipped("exam-17"), []
    for wrong, began in ((0, "2026-12-20T11:00:00Z"), (5, "2026-12-20T10:00:00Z")):
        moves: list[dict[str, object]] = []
        answer(LevelSession(level, record=moves.append), wrong)
        head = play(level, "ada", "left", began=began)
        texts.append(head + "".join(f"{json.dumps(move)}\n" for move in moves))
    (mark,) = rows(homework_of(None), *texts)
    assert (mark.points, mark.plays) == (5, 2)


def test_an_invalid_attempt_costs_no_points() -> None:
    level = shipped("exam-17")
    own = play(level, "ada")
    of_another_level = own.replace(level.play_digest, "0" * 64)
    for texts in ((own, of_another_level), (of_another_level, own)):
        (mark,) = rows(homework_of(None), *texts)
        assert (mark.verdict, mark.points, mark.plays) == ("ok", 10, 2)


def test_unfinished_and_edited_exams_are_reported(tmp_path: Path) -> None:
    level = shipped("exam-17")
    moves: list[dict[str, object]] = []
    answer(LevelSession(level, record=moves.append), 1, count=4)
    text = play(level, "ada", "left") + "".join(f"{json.dumps(move)}\n" for move in moves)
    (mark,) = rows(homework_of(None), text)
    assert (mark.verdict, mark.points) == ("unfinished", 3)
    assert mark.reason == "3 of 10 answers right, 6 unanswered"
    (mark,) = rows(homework_of(None), changed(play(level, "ada"), {"stars": 1}))
    assert mark.verdict == "edited"


def test_an_exam_in_a_pack_has_points_for_each_right_answer(tmp_path: Path) -> None:
    (tmp_path / "pack.toml").write_text(PACK, encoding="utf-8")
    homework = homework_of(tmp_path)
    assert homework.max_points == 5 + 3
    marks = rows(homework, play(shipped("exam-17"), "ada") + play(shipped("the-order"), "ada"))
    assert [(mark.level, mark.points) for mark in marks] == [("exam-17", 5), ("the-order", 3)]


@pytest.mark.soak
def test_each_student_is_graded_on_their_own_questions(tmp_path: Path) -> None:
    (tmp_path / "pack.toml").write_text(PACK, encoding="utf-8")
    homework = homework_of(tmp_path)
    assert homework.pack is not None
    key = b"0123456789abcdef"
    ada, bob = (assigned_level(homework.pack, "exam-17", key, student) for student in ("ada", "bob"))
    assert ada.play_digest != bob.play_digest
    seed = ada.stages[0].task.seed
    assert (ada.id, ada.title) == ("exam-17", f"Exam {seed}")
    assert f"--seed {seed}" in ada.text.won
    grader = Grader(homework, None, ByKey(homework, key))
    for level, verdict, counts in ((ada, "ok", True), (bob, "other-student", False)):
        (attempt,) = grader.grade(Submission("ada.jsonl", play(level, "ada").encode())).attempts
        assert (attempt.verdict, attempt.counts) == (verdict, counts)


def test_an_exam_has_variants_with_different_questions() -> None:
    every = variants(shipped("exam-17"))
    assert len({level.play_digest for level in every}) == len(every) == MAX_VARIANTS
