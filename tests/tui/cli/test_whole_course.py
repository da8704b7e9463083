"""A course of 180: from the roster through `assign`, downloads and decisions to marks and feedback.

Expected marks come from the marking scheme and what each student did, never from the grader.
"""

import csv
import json
import zipfile
from dataclasses import dataclass
from itertools import product
from pathlib import Path

import pytest

from levels.course.pack import open_pack, read_assignment
from tests.levels.course.grading.plays import changed, play
from tests.levels.course.moodle import imported_feedback
from tests.levels.course.samples import SEVEN
from tui.cli.entry import run

PACK = """\
format = 1
id = "week-3"
title = "Week 3"
order = ["seven", "last-word"]
due = 2027-01-15T23:59:00Z
points = { solved = 4, per_star = 2 }
"""
# A hint costs one of the three stars.
POINTS = {"won": 4 + 3 * 2, "helped": 4 + 2 * 2, "lost": 0, "skipped": 0}
PER_LATE_DAY = 2  # 10% of 20
OUTCOMES = list(product(["won", "helped", "lost"], ["won", "helped", "skipped"]))
FIRST = ["Ada", "Zoë", "José", "Mei", "Søren", "Anne-Marie", "Raj", "Olu", "Иван", "Bob", "Eve", "Noor"]
LAST = ["Kahn", "O'Neil", "Özdemir", "van Dijk", "Li", "Peña", "Smith", "Nguyễn", "Rossi", "Novák"]


@dataclass(frozen=True)
class Student:
    """Canvas IDs and participant numbers overlap with other students' numbers, and many names occur twice."""

    id: str
    first: str
    last: str
    canvas: int
    participant: int
    outcomes: tuple[str, str]

    @property
    def name(self):
        return f"{self.first} {self.last}"

    @property
    def email(self):
        return f"s{self.id}@example.org"


CLASS = [
    Student(f"{1000 + n}", FIRST[n % 12], LAST[n // 12 % 10], 1179 - n, 1007 + n, OUTCOMES[n % 9])
    for n in range(180)
]
AUTHOR, COPIER, EXTENDED, PARTLY_EXTENDED, OVERRIDDEN = CLASS[0:45:9]  # These solve both levels.
FORGER = CLASS[6]  # Loses the first level and edits its result.
ABSENT = CLASS[50:55]
DAYS_LATE = {EXTENDED: 2, PARTLY_EXTENDED: 3} | {each: 1 + n % 5 for n, each in enumerate(CLASS[160:])}
COMMON = "--roster roster.csv --key-file course.key"


def expected_marks(days_late):
    return {
        student: max(0, sum(map(POINTS.get, student.outcomes)) - PER_LATE_DAY * days_late.get(student, 0))
        for student in CLASS
        if student not in ABSENT
    }


def write_csv(name, header, rows):
    with open(name, "w", encoding="utf-8-sig", newline="") as stream:
        csv.writer(stream).writerows([header.split(","), *rows])


def read_csv(name):
    with open(name, encoding="utf-8-sig", newline="") as stream:
        return list(csv.DictReader(stream))


def moodle_status(student):
    if student in DAYS_LATE:
        days = DAYS_LATE[student] - 1
        return f"Submitted for grading - {f'{days} days ' if days else ''}10 hours late"
    return "No submission" if student in ABSENT else "Submitted for grading"


def export_gradebooks():
    write_csv(
        "canvas.csv",
        "Student,ID,SIS User ID,SIS Login ID,Section,Week 3 (991)",
        [("    Points Possible", "", "", "", "", 20)]
        + [(f"{s.last}, {s.first}", s.canvas, s.id, s.email, "A", "") for s in reversed(CLASS)],
    )
    write_csv(
        "moodle.csv",
        "Identifier,Full name,Email address,Status,Grade,Maximum grade,Grade can be changed,"
        "Last modified (submission),Last modified (grade)",
        [
            (f"Participant {s.participant}", s.name, s.email, moodle_status(s), "", "20.00", "Yes", "-", "-")
            for s in sorted(CLASS, key=lambda student: student.name)
        ],
    )


def hand_out(students):
    """Run `assign`, and return the files that Moodle gives each participant."""
    write_csv("roster.csv", "id,name,email", [(s.id, s.name, s.email) for s in students])
    assert run(f"assign week {COMMON} --gradebook moodle.csv -o out".split()) == 0
    return imported_feedback("out/moodle-assignments.zip")


def attempts(student, file, variants):
    """What a student records on the levels in their file, each at a pace of their own."""
    assignment = read_assignment(file)
    if assignment.digest not in variants:
        variants[assignment.digest] = open_pack(file)
    pack = variants[assignment.digest]
    began = f"2027-01-{15 + DAYS_LATE.get(student, 0)}T09:00:00Z"
    for level, outcome in zip(pack.levels, student.outcomes, strict=True):
        if outcome != "skipped":
            header, *moves = play(level, assignment.student, outcome, began=began, pack=pack.id).splitlines()
            pace = 5 + CLASS.index(student)
            timed = (json.dumps(json.loads(move) | {"at": pace * n}) for n, move in enumerate(moves, 1))
            yield "\n".join([header, *timed, ""])


def download_submissions(work):
    with zipfile.ZipFile("canvas.zip", "w") as canvas, zipfile.ZipFile("moodle.zip", "w") as moodle:
        for s, texts in work.items():
            name = "".join(filter(str.isalpha, s.last + s.first)).lower() + ("_LATE" if s in DAYS_LATE else "")
            canvas.writestr(f"{name}_{s.canvas}_77{s.canvas}_homework.jsonl", "".join(texts))
            moodle.writestr(f"{s.name}_{s.participant}_assignsubmission_file/homework.jsonl", "".join(texts))


def grade(platform):
    return run(
        f"grade {platform}.zip --levels week {COMMON} --format {platform} --gradebook {platform}.csv "
        f"--decisions decisions.csv --late-penalty 10% --feedback {platform} -o {platform}-marks.csv".split()
    )


def imported_marks(platform):
    key, column, students = {
        "canvas": ("ID", "Week 3 (991)", {str(s.canvas): s for s in CLASS}),
        "moodle": ("Identifier", "Grade", {f"Participant {s.participant}": s for s in CLASS}),
    }[platform]
    rows = read_csv(f"{platform}-marks.csv")
    return {students[row[key]]: float(row[column]) for row in rows if row[key] and row[column]}


@pytest.mark.soak
def test_from_a_roster_of_180_to_marks_and_feedback(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    Path("week").mkdir()
    Path("week/pack.toml").write_text(PACK)
    Path("week/seven.toml").write_text(SEVEN)
    Path("course.key").write_text("the key of this course")
    export_gradebooks()

    # Ten students enrol late, and the new roster has another order.
    first, received = hand_out(CLASS[:170]), hand_out(reversed(CLASS))
    assert (len(first), len(received)) == (170, 180)
    assert first.items() < received.items()
    mail = {row["email"]: Path(row["attachment"]) for row in read_csv("out/mail-merge.csv")}
    for student in CLASS:
        assert mail[student.email].read_bytes() == received[student.participant][f"{student.id}.assignment"]

    variants = {}
    work = {s: list(attempts(s, mail[s.email], variants)) for s in CLASS if s not in ABSENT}
    assert len(variants) == 6
    work[COPIER][0] = work[AUTHOR][0]
    work[FORGER][0] = changed(work[FORGER][0], {"won": True, "stars": 3})
    download_submissions(work)

    # Suspected students get no mark yet, not even a 0.
    suspects = {AUTHOR.id: "accepted", COPIER.id: "confirmed", FORGER.id: "confirmed"}
    assert grade("canvas") == 1
    undisputed = {
        student: mark for student, mark in expected_marks(DAYS_LATE).items() if student.id not in suspects
    }
    assert imported_marks("canvas") == undisputed
    cases = [row for row in read_csv("decisions.csv") if row["case"]]
    assert {row["student"] for row in cases} == suspects.keys()

    header = ",".join(cases[0])
    decisions = [
        *((row | {"decision": suspects[row["student"]]}).values() for row in cases),
        (EXTENDED.id, "extension", "2027-01-17", "doctor's note"),
        (PARTLY_EXTENDED.email, "extension", "1"),
        (OVERRIDDEN.id, "mark", "12.5"),
        (ABSENT[0].id, "mark", "15", "oral exam"),
    ]
    write_csv("decisions.csv", header, [(CLASS[1].id, "extention", "2"), *decisions])
    capsys.readouterr()
    assert grade("moodle") == 2
    assert "decisions.csv:2:" in capsys.readouterr().err
    assert not Path("moodle-marks.csv").exists()

    # One decisions file serves both platforms.
    write_csv("decisions.csv", header, decisions)
    edited = Path("decisions.csv").read_bytes()
    expected = expected_marks(DAYS_LATE | {EXTENDED: 0, PARTLY_EXTENDED: 2})
    expected |= {COPIER: POINTS["won"], OVERRIDDEN: 12.5, ABSENT[0]: 15}
    for platform in ("canvas", "moodle"):
        assert grade(platform) == 0
        assert imported_marks(platform) == expected
        assert Path("decisions.csv").read_bytes() == edited

    feedback = imported_feedback("moodle/moodle-feedback.zip")
    for student in CLASS:
        total = f"{expected[student]} of 20" if student in expected else "no mark"
        for content in (
            feedback[student.participant]["feedback.txt"],
            Path(f"canvas/{student.id}.txt").read_bytes(),
        ):
            text = content.decode()
            assert f"Total: {total}" in text
            assert [each for each in CLASS if each.id in text] == [student]
            assert "doctor" not in text
