"""The verdict for each kind of attempt, and which attempt counts."""

from dataclasses import replace
from itertools import count

import pytest

from levels.course.assignment import assigned_level
from levels.course.grading.homework import Homework, homework_of
from levels.course.grading.marking.marks import Mark, Marks
from levels.course.grading.ownership.submissions import Submission
from levels.course.grading.replaying.assigned_variants import ByKey
from levels.course.grading.replaying.grader import Grader
from levels.course.roster import Roster, read_roster
from levels.format.level import Level
from tests.levels.course.grading.plays import changed, play, shipped

KEY = b"0123456789abcdeg"
PACK = """\
format = 1
id = "week-3"
title = "Week 3"
order = ["seven-tents", "the-order"]
alike = ["the-order"]
due = 2026-12-21T00:00:00Z
[points]
solved = 4
per_star = 2
"""


@pytest.fixture(scope="module")
def homework(tmp_path_factory: pytest.TempPathFactory) -> Homework:
    folder = tmp_path_factory.mktemp("week-3")
    (folder / "pack.toml").write_text(PACK, encoding="utf-8")
    return homework_of(folder)


@pytest.fixture(scope="module")
def roster(tmp_path_factory: pytest.TempPathFactory) -> Roster:
    file = tmp_path_factory.mktemp("lists") / "students.csv"
    file.write_text("id,name\nada,Ada Lovelace\nbob,Bob Kahn\n", encoding="utf-8")
    return read_roster(file)


def level(homework: Homework, student: str, id: str = "seven-tents") -> Level:
    assert homework.pack is not None
    return assigned_level(homework.pack, id, KEY, student)


def graded(
    homework: Homework, roster: Roster | None, *files: Submission | tuple[str, str], **options
) -> list[Mark]:
    """The rows for some files, given as names and texts."""
    marks = Marks(homework, roster, options.pop("last", False))
    key = options.pop("key", KEY)
    grader = Grader(homework, roster, key and ByKey(homework, key))
    numbers = count()
    for file in files:
        hand_in = file if isinstance(file, Submission) else Submission(file[0], file[1].encode())
        marks.add(next(numbers), grader.grade(hand_in))
    return list(marks.rows())


def row(rows: list[Mark], student: str = "ada", level: str = "seven-tents") -> Mark:
    (found,) = [row for row in rows if (row.student, row.level) == (student, level)]
    return found


def test_there_is_a_row_for_each_student_and_level(homework, roster):
    rows = graded(homework, roster, ("ada.jsonl", play(level(homework, "ada"), "ada")))
    assert [(r.student, r.level, r.verdict, r.solved, r.stars, r.points) for r in rows] == [
        ("ada", "seven-tents", "ok", True, 3, 10),
        ("ada", "the-order", "missing", False, 0, 0),
        ("bob", "seven-tents", "missing", False, 0, 0),
        ("bob", "the-order", "missing", False, 0, 0),
    ]
    assert [r.reason for r in rows] == [
        "all three stars",
        "no attempt at this level was submitted",
        "nothing was submitted",
        "nothing was submitted",
    ]
    first = rows[0]
    assert (first.source, first.file, first.moves, first.seconds, first.help) == (
        "file name",
        "ada.jsonl",
        26,
        130,
        0,
    )


@pytest.mark.parametrize(
    ("way", "verdict", "points", "reason"),
    [
        ("lost", "ok", 0, "lost in stage 1 of 3"),
        ("left", "unfinished", 0, "not played to the end: it stops in stage 1 of 3"),
        ("helped", "ok", 8, "2 of 3 stars: you took a hint"),
    ],
)
def test_the_result_is_computed_by_replay(homework, roster, way, verdict, points, reason):
    found = row(graded(homework, roster, ("ada.jsonl", play(level(homework, "ada"), "ada", way))))
    assert (found.verdict, found.points, found.reason) == (verdict, points, reason)


def test_a_claimed_result_is_checked_not_trusted(homework, roster):
    lost = play(level(homework, "ada"), "ada", "lost")
    found = row(graded(homework, roster, ("ada.jsonl", changed(lost, {"won": True, "stars": 3}))))
    assert (found.verdict, found.solved, found.points) == ("edited", False, 0)
    assert found.reason == "line 4: the file says won with 3 stars, but the result is not won"
    # Whoever takes the line with his hint out of the file hides it, and the note of the result gives him away.
    helped = play(level(homework, "ada"), "ada", "helped").splitlines()
    without = "\n".join(line for line in helped if '"hint"' not in line)
    found = row(graded(homework, roster, ("ada.jsonl", without)))
    assert (found.verdict, found.stars) == ("edited", 3)


def test_illegal_moves_and_altered_random_draws_count_as_edited(homework, roster):
    text = play(level(homework, "ada"), "ada").replace('"label": "retreat"', '"label": "dance"', 1)
    found = row(graded(homework, roster, ("ada.jsonl", text)))
    assert (found.verdict, found.solved, found.points) == ("edited", False, 0)
    assert found.reason.endswith(": you can only choose ATTACK, RETREAT or silence here")
    drawn = play(level(homework, "ada"), "ada").replace('"seed":0', '"seed":7')
    found = row(graded(homework, roster, ("ada.jsonl", drawn)))
    assert (found.verdict, found.reason) == ("edited", "the game plays levels with the seed 0, not 7")


def test_a_friends_attempt_is_detected_by_name_variant_or_id(homework, roster):
    assert level(homework, "ada").play_digest != level(homework, "bob").play_digest
    friends = play(level(homework, "bob"), "bob", play="5" * 32)
    found = row(graded(homework, roster, ("ada.jsonl", friends)))
    assert (found.verdict, found.points) == ("other-student", 0)
    assert found.reason == "the attempt names Bob Kahn (bob) as its student"
    renamed = friends.replace('"bob"', '"ada"')
    found = row(graded(homework, roster, ("ada.jsonl", renamed)))
    assert (found.verdict, found.solved, found.points) == ("other-student", True, 0)
    assert found.reason == "it was played on the variant of Bob Kahn (bob)"
    # Where all have the same level, only the number of the play is left.
    rows = graded(
        homework,
        roster,
        ("ada.jsonl", play(level(homework, "all", "the-order"), "ada", play="5" * 32)),
        ("bob.jsonl", play(level(homework, "all", "the-order"), "bob", play="5" * 32)),
    )
    for student, other in (("ada", "bob"), ("bob", "ada")):
        found = row(rows, student, "the-order")
        assert (found.verdict, found.same_as, found.points) == ("ok", (other,), 10)
        assert found.reason == f"all three stars; same file as {other}"


def test_a_copy_with_another_id_is_recognised_by_its_move_times(roster):
    campaign, seven_tents = Homework("the campaign"), shipped("seven-tents")
    bobs = play(seven_tents, "bob", play="5" * 32)
    copy = bobs.replace('"bob"', '"ada"').replace("5" * 32, "6" * 32)
    rows = graded(campaign, roster, ("ada.jsonl", copy), ("bob.jsonl", bobs), key=None)
    assert [row(rows, student, "seven-tents").same_as for student in ("ada", "bob")] == [("bob",), ("ada",)]
    own = play(seven_tents, "ada", play="6" * 32)
    rows = graded(campaign, roster, ("ada.jsonl", own), ("bob.jsonl", bobs), key=None)
    assert row(rows, "ada", "seven-tents").same_as == ()


def test_without_the_key_variants_are_graded_but_ownership_is_not_checked(homework, roster):
    found = row(graded(homework, roster, ("ada.jsonl", play(level(homework, "bob"), "ada")), key=None))
    assert (found.verdict, found.points) == ("ok", 10)
    assert found.reason == "all three stars; the variant's owner was not checked, because no key was given"


def test_playing_the_pack_instead_of_the_assignment_is_not_flagged_as_copying(homework, roster):
    assert homework.pack is not None
    plain = homework.pack.level("seven-tents")
    assert plain.digest not in (level(homework, "ada").digest, level(homework, "bob").digest)
    found = row(graded(homework, roster, ("ada.jsonl", play(plain, "ada"))))
    assert found.verdict == "other-student"
    assert found.reason == "it was played on a variant that is not this student's, or on the pack itself"


def test_changed_levels_are_distinguished_from_other_weeks_levels(homework, roster):
    text = play(level(homework, "ada"), "ada")
    digest = level(homework, "ada").play_digest
    found = row(graded(homework, roster, ("ada.jsonl", text.replace(digest, "0" * 64))))
    assert found.verdict == "other-level"
    assert found.reason.startswith("this level differs from your copy: one of the two was changed")
    other = play(level(homework, "ada"), "ada").replace("seven-tents", "eight-tents")
    first = graded(homework, roster, ("ada.jsonl", other))[0]
    assert (first.level, first.verdict) == ("", "other-level")
    assert first.reason == "it has 1 attempt, but none for Week 3"


def test_one_bad_attempt_does_not_affect_the_others(homework, roster):
    good = play(level(homework, "ada"), "ada")
    bad = play(level(homework, "all", "the-order"), "ada").replace('"won": true', '"won": "yes"')
    rows = graded(
        homework, roster, ("ada.jsonl", bad + good), Submission("bob.jsonl", problem="this file is empty")
    )
    assert [(r.student, r.level, r.verdict) for r in rows] == [
        ("ada", "", "unreadable"),
        ("ada", "seven-tents", "ok"),
        ("ada", "the-order", "unreadable"),
        ("bob", "", "unreadable"),
        ("bob", "seven-tents", "unreadable"),
        ("bob", "the-order", "unreadable"),
    ]
    assert rows[0].reason == "line 4: “won” of the move end has the wrong type"


def test_an_image_next_to_the_attempts_gets_no_row(homework, roster):
    picture = Submission("ada.png", problem="this is an image", foreign=True)
    good = ("ada.jsonl", play(level(homework, "ada"), "ada"))
    assert [r.verdict for r in graded(homework, roster, picture, good)][:2] == ["ok", "missing"]
    assert [r.verdict for r in graded(homework, roster, picture)][:2] == ["unreadable", "unreadable"]


def test_the_best_or_the_last_submission_counts(homework, roster):
    best = Submission("ada.jsonl", play(level(homework, "ada"), "ada").encode(), (2026, 12, 1))
    later = Submission("ada-2.jsonl", play(level(homework, "ada"), "ada", "lost").encode(), (2026, 12, 2))
    for files in ((best, later), (later, best)):
        assert (row(graded(homework, roster, *files)).points, row(graded(homework, roster, *files)).plays) == (
            10,
            2,
        )
        assert row(graded(homework, roster, *files, last=True)).points == 0


def test_lateness_comes_from_the_platform_or_the_reported_time(homework, roster):
    text = play(level(homework, "ada"), "ada")
    assert row(graded(homework, roster, ("ada.jsonl", text))).late == ""
    assert row(graded(homework, roster, ("lovelaceada_LATE_1_2_x.jsonl", text))).late == "late"
    late = play(level(homework, "ada"), "ada", began="2026-12-20T23:59:00Z")
    assert row(graded(homework, roster, ("ada.jsonl", late))).late == "late, as reported"


def test_the_attempts_identify_the_owner_if_the_file_name_does_not(homework, roster):
    text = play(level(homework, "ada"), " Ada ".strip().upper())
    found = row(graded(homework, roster, ("hand-in.jsonl", text)))
    assert (found.verdict, found.source) == ("ok", "hand-in")
    nobody = graded(homework, roster, ("hand-in.jsonl", play(level(homework, "ada"), "zoe")))[-1]
    assert (nobody.student, nobody.file, nobody.verdict) == ("", "hand-in.jsonl", "other-student")
    assert nobody.reason == "neither the file name nor its attempts name a student in the roster"


def test_without_roster_and_key_the_attempts_identify_the_student(homework):
    plain = level(homework, "ada", "the-order")
    rows = graded(homework, None, ("x.jsonl", play(plain, "ada")), ("y.jsonl", play(plain)), key=None)
    assert [(r.student, r.level, r.verdict) for r in rows if r.verdict == "ok"] == [
        ("ada", "the-order", "ok"),
        ("", "the-order", "ok"),
    ]


def test_a_war_room_submission_is_not_homework(homework, roster):
    text = play(level(homework, "ada"), "ada")
    setting = text.replace('"seed":0', '"seed":0,"setting":{}', 1).replace("seven-tents", "war-room")
    rows = graded(homework, roster, ("ada.jsonl", setting + text))
    assert [replace(r, file="").verdict for r in rows if r.student == "ada"] == ["ok", "missing"]


def test_an_anonymous_file_without_attempts_gets_one_row(homework):
    rows = graded(homework, None, ("notes.txt", "hello"), ("ada.jsonl", play(level(homework, "ada"), "ada")))
    assert [(r.student, r.level, r.verdict) for r in rows] == [
        ("ada", "seven-tents", "ok"),
        ("ada", "the-order", "missing"),
        ("", "", "unreadable"),
    ]
