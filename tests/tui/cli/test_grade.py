"""`strategikon grade` as used by lecturers and students."""

import csv
import json
import zipfile
from io import StringIO
from pathlib import Path

import pytest

from levels.course.grading.class_work import GradingOptions
from tests.levels.course.grading.plays import play, shipped
from tui.cli.commands.grade import grade
from tui.cli.commands.wanted import Wanted
from tui.cli.entry import run

pytestmark = pytest.mark.slow

PACK = 'format = 1\nid = "week-1"\ntitle = "Week 1"\norder = ["the-order", "last-word"]\n'
SUMMARY = """\
Week 1: 2 students, 0 without a submission
Late, with no points deducted: bob
Column “Week 1 (991)”: 2 marks written, 0 replaced, 0 not placed
The marks are in import.csv
"""
GRADEBOOK = """\
Student,ID,SIS User ID,SIS Login ID,Section,Week 1 (991)
    Points Possible,,,,,6
"Lovelace, Ada",4711,900,ada,CS 1,
"Kahn, Bob",4712,901,bob,CS 1,
"""


@pytest.fixture(autouse=True)
def course(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A folder with a pack, a gradebook of Canvas, and what Canvas lets one download."""
    monkeypatch.chdir(tmp_path)
    Path("week-1").mkdir()
    Path("empty").mkdir()
    Path("x.pack").write_text("hello", encoding="utf-8")
    Path("week-1/pack.toml").write_text(PACK, encoding="utf-8")
    Path("gradebook.csv").write_text(GRADEBOOK, encoding="utf-8")
    ada = play(shipped("the-order"), "ada") + play(shipped("last-word"), "ada", "helped")
    with zipfile.ZipFile("submissions.zip", "w") as archive:
        archive.writestr("lovelaceada_4711_1_hand-in.jsonl", ada)
        archive.writestr("kahnbob_LATE_4712_2_hand-in.jsonl", play(shipped("the-order"), "bob", "left"))
    return tmp_path


def said(capsys: pytest.CaptureFixture[str], *arguments: str) -> tuple[int, str, str]:
    code = run(["grade", *arguments])
    told = capsys.readouterr()
    return code, told.out, told.err


def test_human_readable_report(capsys):
    code, out, err = said(capsys, "submissions.zip", "--levels", "week-1", "--roster", "gradebook.csv")
    assert (code, err) == (0, "")
    assert out.splitlines() == [
        "Ada Lovelace (ada)",
        "  the-order  ***     3  ok: all three stars",
        "  last-word  **      2  ok: 2 of 3 stars: you took a hint",
        "  Total: 5 of 6",
        "Bob Kahn (bob)",
        "  the-order  -       0  unfinished: not played to the end; late",
        "  last-word  -       0  missing: no attempt at this level was submitted",
        "  Total: 0 of 6",
    ]


def test_canvas_file_is_written_and_summary_goes_to_stderr(capsys):
    options = ["--levels", "week-1", "--roster", "gradebook.csv", "--format", "canvas", "-o", "import.csv"]
    code, out, err = said(capsys, "submissions.zip", *options)
    assert (code, out, err) == (0, "", SUMMARY)
    rows = list(csv.reader(StringIO(Path("import.csv").read_text("utf-8"))))
    assert [row[-1] for row in rows] == ["Week 1 (991)", "6", "5", "0"]


def test_gradebook_doubles_as_the_roster(capsys):
    options = ["--levels", "week-1", "--format", "canvas", "--gradebook", "gradebook.csv", "-o", "import.csv"]
    code, _, err = said(capsys, "submissions.zip", *options)
    assert (code, err) == (0, SUMMARY)
    rows = list(csv.reader(StringIO(Path("import.csv").read_text("utf-8"))))
    assert [row[-1] for row in rows] == ["Week 1 (991)", "6", "5", "0"]


def test_shipped_level_can_be_given_by_id(capsys):
    code, out, _ = said(capsys, "submissions.zip", "--levels", "the-order", "--roster", "gradebook.csv")
    assert (code, [line[:11] for line in out.splitlines() if line[:1] == " "]) == (
        0,
        ["  the-order", "  Total: 3 ", "  the-order", "  Total: 0 "],
    )


@pytest.mark.parametrize(
    ("maximum", "marks"), [("100.00", ["83.33", "0"]), ("3", ["2.5", "0"]), ("0", ["5", "0"])]
)
def test_marks_are_scaled_to_the_columns_maximum(capsys, maximum, marks):
    Path("gradebook.csv").write_text(GRADEBOOK.replace(",,,,,6", f",,,,,{maximum}"), encoding="utf-8")
    options = ["--levels", "week-1", "--roster", "gradebook.csv", "--format", "canvas"]
    code, out, err = said(capsys, "submissions.zip", *options)
    assert (code, [row[-1] for row in csv.reader(StringIO(out))][2:]) == (0, marks)
    assert ("The marks are scaled from 6 points to" in err) == (maximum != "0")


def test_no_mark_is_written_without_a_scale(capsys):
    options = ["submissions.zip", "--roster", "gradebook.csv", "--format", "canvas", "--column", "Week 1"]
    code, out, err = said(capsys, *options)
    assert (code, out, "their marks have no common scale" in err) == (2, "", True)
    Path("gradebook.csv").write_text(GRADEBOOK.replace("    Points Possible,,,,,6\n", ""), encoding="utf-8")
    code, _, err = said(capsys, *options, "--levels", "week-1")
    assert (code, "0 marks written" in err, "has no maximum for this column" in err) == (1, True, True)


def test_cases_that_need_review_exit_with_1(capsys):
    Path("ada.jsonl").write_text(play(shipped("the-order"), "bob"), encoding="utf-8")
    Path("bob.jsonl").write_text("notes", encoding="utf-8")
    options = ["--levels", "week-1", "--roster", "gradebook.csv", "--format", "csv"]
    code, out, err = said(capsys, "ada.jsonl", "bob.jsonl", *options)
    assert code == 1
    assert [row["verdict"] for row in csv.DictReader(StringIO(out))] == [
        "other-student",
        "missing",
        "unreadable",
        "unreadable",
        "unreadable",
    ]
    assert err.splitlines() == [
        "Week 1: 2 students, 0 without a submission, 1 with an unreadable one",
        "  ada, the-order: other-student: the attempt names Bob Kahn (bob) as its student",
        "  bob: unreadable: contains no saved game",
        "1 mark withheld: ada. To decide, add --decisions FILE",
    ]


def test_student_sees_the_same_result_as_the_lecturer(capsys):
    Path("hand-in.jsonl").write_text(play(shipped("the-order"), "ada"), encoding="utf-8")
    code, out, _ = said(capsys, "hand-in.jsonl", "--json")
    (record,) = map(json.loads, out.splitlines())
    assert code == 0
    assert (record["student"], record["level"], record["verdict"], record["stars"]) == (
        "ada",
        "the-order",
        "ok",
        3,
    )
    assert record["as_reported"] == {"began": "2026-12-20T10:00:00Z", "seconds": 15, "help": 0}


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (["none.zip"], "none.zip: there is no such file or folder"),
        (["empty"], "empty: there are no files in this folder"),
        (["submissions.zip", "--levels", "x.pack"], "x.pack: this is neither a folder nor a zip file"),
        (["submissions.zip", "--levels", "week-2"], "week-2: there is no such file"),
        (
            ["submissions.zip", "--format", "canvas"],
            "this format needs the list of students: export it from Canvas",
        ),
        (
            ["submissions.zip", "--key-file", "gradebook.csv"],
            "--key-file also needs the assigned pack: --levels PACK",
        ),
        (
            ["submissions.zip", "--roster", "gradebook.csv", "-o", "./gradebook.csv"],
            "the output would overwrite this file: choose another name with -o",
        ),
    ],
)
def test_invalid_input_exits_with_2(capsys, arguments, message):
    code, out, err = said(capsys, *arguments)
    assert (code, out) == (2, "")
    assert message in err
    assert Path("gradebook.csv").read_text("utf-8") == GRADEBOOK


@pytest.mark.soak
def test_progress_is_shown_on_a_terminal(monkeypatch):
    class Terminal(StringIO):
        def isatty(self) -> bool:
            return True

    shown = []
    monkeypatch.setattr("tui.cli.progress.show_progress", shown.append)
    out, err = StringIO(), Terminal()
    assert grade(["submissions.zip"], GradingOptions(), Wanted(), out=out, err=err) == 0
    assert shown == [
        "[....................] 0 of 2 submissions",
        "[##########..........] 1 of 2 submissions",
        "[####################] 2 of 2 submissions",
    ]
