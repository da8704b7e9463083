"""What `test_grade_decisions.py` shares with other tests."""

import csv
from pathlib import Path

import pytest

from tests.tui.cli.grade_platforms_helpers import PACK, won
from tests.tui.cli.grade_platforms_helpers import grade as grade

FILE = Path("decisions.csv")
HEADER = "student,decision,value,comment\n"
SHARED = "7" * 32


@pytest.fixture
def decide(grade):
    """Like `grade`, with a deadline, the decisions file and a penalty of 0.3 points a day."""
    Path("lab/pack.toml").write_text(PACK + "due = 2027-01-15T12:00:00+01:00\n", encoding="utf-8")

    def command(files, style="moodle", *options, **inputs):
        return grade(files, style, "--decisions", str(FILE), "--late-penalty", "10%", *options, **inputs)

    return command


def copied():
    return dict.fromkeys(["tom.jsonl", "kim.jsonl"], won("tom", play=SHARED))


def fill_in(**decisions):
    text = FILE.read_text("utf-8")
    for student, decision in decisions.items():
        text = text.replace(f"\n{student},,,", f"\n{student},{decision},,private")
    FILE.write_text(text, encoding="utf-8")


def column(name):
    return [
        row[name] for row in csv.DictReader(Path("out").read_text("utf-8-sig").splitlines()) if row["level"]
    ]
