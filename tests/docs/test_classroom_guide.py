"""docs/classroom.md, followed word for word in an empty folder, until the marks are in a file for Canvas.

Three students submit: one solved everything, one edited the file, and one copied a friend's.
"""

import csv
import shlex
import zipfile
from io import StringIO
from pathlib import Path

import pytest

from levels.course.pack import open_pack
from levels.game.opening import open_match
from levels.store.home import Home
from tests.docs.pages import File, save, steps, text
from tests.levels.course.grading.plays import shipped, solve, win
from tui.cli.entry import run

pytestmark = pytest.mark.usefixtures("quick_course")

PAGE = "docs/classroom.md"
GRADEBOOK = """\
Student,ID,SIS User ID,SIS Login ID,Section,Week 3: liars and retries (991),Current Score
    Points Possible,,,,,50,(read only)
"Lovelace, Ada",4711,900,ada,CS 1,,
"Kahn, Bob",4712,901,bob,CS 1,,
"Özdemir, Cleo",4713,902,cleo,CS 1,,
"Roe, Fin",4714,903,fin,CS 1,,
"""


def played(file: str, student: str, home: Path) -> None:
    """The student opens a pack or an assignment, and solves every level."""
    pack = open_pack(file)
    there = Home(home)
    there.pack, there.student = pack.id, student
    for level in pack.levels:
        solve(open_match(level, student=student, home=there))


def exported(student: str, home: Path, monkeypatch: pytest.MonkeyPatch) -> str:
    """What a student exports."""
    monkeypatch.setenv("STRATEGIKON_HOME", str(home))
    played(f"out/{student}.assignment", student, home)
    assert run(["export", f"out/{student}.assignment"]) == 0
    return Path(f"week-3-{student}.jsonl").read_text("utf-8")


def collected(monkeypatch: pytest.MonkeyPatch, homes: Path) -> None:
    """What Canvas lets the lecturer download."""
    ada = Path("week-3-ada.jsonl").read_text("utf-8")
    cleo = exported("cleo", homes / "cleo", monkeypatch)
    with zipfile.ZipFile("submissions.zip", "w") as archive:
        archive.writestr("lovelaceada_4711_1_week-3-ada.jsonl", ada)
        archive.writestr("kahnbob_4712_2_week-3-bob.jsonl", ada.replace('"ada"', '"bob"'))
        # Cleo edits the recorded result.
        archive.writestr("özdemircleo_LATE_4713_3_week-3-cleo.jsonl", cleo.replace('"stars":3', '"stars":2', 1))


@pytest.mark.soak
def test_classroom_guide_works_from_empty_folder_to_marks(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "homes" / "ada"))
    # With this key, Ada and Bob have different variants of three-all.
    Path("course.key").write_text("a key of the tests 4\n", encoding="utf-8")
    printed: dict[str, str] = {}
    for step in steps(PAGE):
        if isinstance(step, File):
            save(step)
            continue
        _, *arguments = shlex.split(step.line)
        if arguments[0] == "play":
            played(arguments[1], "me" if "me" in arguments else "ada", tmp_path / "homes" / "ada")
        elif arguments[:3] == ["exam", "--seed", "1000017"]:
            win(open_match(shipped("exam-1000017"), student="ada", home=Home(tmp_path / "homes" / "ada")))
        else:
            if "submissions.zip" in arguments and not Path("submissions.zip").exists():
                Path("gradebook.csv").write_text(GRADEBOOK, encoding="utf-8")
                with monkeypatch.context() as patch:
                    collected(patch, tmp_path / "homes")
            capsys.readouterr()
            code = run(arguments)
            printed[step.line], err = capsys.readouterr()
            assert code == ("submissions.zip" in arguments), (step.line, printed[step.line], err)
            if "import.csv" in arguments:
                to_gradebook, summary = arguments, err

    first, whole_class, _, _ = (out for line, out in printed.items() if " grade " in line)
    # The first solution of first-page earns two stars: 10 + 4 * 8.
    assert "Total: 42 of 50" in first
    rows = [row for row in whole_class.splitlines() if "Total: withheld" not in row]
    assert [row.split(": ")[0].split("  ")[-1] for row in rows if row.startswith("  ")] == [
        "ok",
        "ok",
        "other-student",
        "other-student",
        "edited",
        "ok",
    ]

    options = ["--levels", "week-3.pack", "--roster", "students.csv", "--key-file", "course.key"]
    assert "3 marks withheld: ada, bob and cleo" in summary
    cases = Path("decisions.csv").read_text("utf-8").replace("\nbob,,", "\nbob,confirmed,")
    Path("decisions.csv").write_text(cases.replace("\ncleo,,", "\ncleo,accepted,"), encoding="utf-8")
    assert run(to_gradebook) == 0
    assert f"\n    {capsys.readouterr().err.splitlines()[-1]}\n" in text(PAGE)
    marks = Path("import.csv").read_text("utf-8-sig")
    assert [row[-1] for row in csv.reader(StringIO(marks))] == [
        "Week 3: liars and retries (991)",
        "50",
        "42",
        "0",
        "42",
        "",
    ]

    # A missing or wrong key is reported.
    capsys.readouterr()
    run(["grade", "submissions.zip", *options[:4]])
    assert "pass --key-file to check that each is the student's own" in capsys.readouterr().err
    Path("other.key").write_text("another key of the tests", encoding="utf-8")
    run(["grade", "submissions.zip", *options[:4], "--key-file", "other.key"])
    assert "is this the key that the assignments were made with?" in capsys.readouterr().err
