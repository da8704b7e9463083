"""What `test_grade_platforms.py` shares with other tests."""

import csv
import zipfile
from pathlib import Path

import pytest

from tests.levels.course.grading.plays import play, shipped
from tui.cli.entry import run

PACK = 'format = 1\nid = "lab"\ntitle = "Lab 2: orders"\norder = ["the-order"]\n'
ROSTER = "id,name,email\nzoe,Zoë Peña,z@uni.edu\ntom,Tom D'Arcy,t@uni.edu\nkim,Kim Park,k@uni.edu\n"
CANVAS = """\
Student,ID,SIS User ID,SIS Login ID,Section,Lab 2 (40)
    Points Possible,,,,,3.00
"Peña, Zoë",11,12,zoe,A,1.00
"D'Arcy, Tom",12,13,tom,A,
"Park, Kim",13,11,kim,A,
"""
COLUMNS = (
    "Status,Group,Grade,Maximum grade,Grade can be changed,Last modified (submission),Last modified (grade)"
)
MOODLE = f"""\
Identifier,Full name,Email address,{COLUMNS},Feedback comments
Participant 11,Zoë Peña,z@uni.edu,Submitted for grading - 3 hours late,Owls,,3.00,Yes,-,-,Good
Participant 12,Tom D'Arcy,t@uni.edu,Submitted for grading,Owls,,3.00,Yes,-,-,
Participant 13,Kim Park,k@uni.edu,No submission - Assignment is overdue by: 1 day,Bats,,3.00,Yes,-,-,
"""
ZOE = {"canvas": "peñazoë_11_5_x.jsonl", "moodle": "Zoë Peña_11_assignsubmission_file/x.jsonl"}
BOOKS = {"canvas": CANVAS, "moodle": MOODLE}


def won(student="", **header):
    return play(shipped("the-order"), student, **header)


def imported(rows, book, column):
    """The gradebook's rows after an import. The platforms take an empty cell as a change, so there is none."""
    assert all(row[column] for row in rows)
    before = [row for row in csv.DictReader(book.splitlines(True)) if row.get("ID") != ""]
    key = next((name for name in ("ID", "Identifier") if name in before[0]), None)
    if key is None:
        return rows
    new = {row[key]: row for row in rows}
    return [new.get(row[key], {column: row.get(column, "")}) for row in before]


@pytest.fixture
def grade(tmp_path, monkeypatch, capsys):
    """Grade files. Returns the exit code, each student's mark (None without an output), and the summary."""
    monkeypatch.chdir(tmp_path)
    Path("lab").mkdir()
    Path("lab/pack.toml").write_text(PACK, encoding="utf-8")

    def in_process(grader, files, **limits):
        return enumerate(map(grader.grade, files))

    monkeypatch.setattr("levels.course.grading.replaying.class_replay.grade_all", in_process)

    def command(files, style="csv", *options, book="", roster=ROSTER, levels="lab", unzip=False):
        with zipfile.ZipFile("in.zip", "w") as archive:
            for name, text in files.items():
                archive.writestr(name, text)
            if unzip:
                archive.extractall("in")
        arguments = ["grade", "in" if unzip else "in.zip", "--format", style, "-o", "out", *options]
        for option, text in (("roster", roster), ("gradebook", book or BOOKS.get(style))):
            if text:
                Path(option).write_text(text, encoding="utf-8")
                arguments += [f"--{option}", option]
        Path("out").unlink(missing_ok=True)
        code, marks = run(arguments + (["--levels", levels] if levels else [])), None
        if Path("out").exists() and "--json" not in options:
            rows = list(csv.DictReader(Path("out").read_text("utf-8-sig").splitlines()))
            column = {"csv": "points", "moodle": "Grade"}.get(style) or list(rows.pop(0))[-1]
            if style != "csv":
                rows = imported(rows, book or BOOKS[style], column)
            marks = [row[column] for row in rows if row.get("level") != ""]
        return code, marks, capsys.readouterr().err

    return command
