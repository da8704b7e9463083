"""docs/classroom.md, followed word for word in an empty folder, until the marks are in a file for Canvas.

Three students submit: one solved everything, one edited the file, and one copied a friend's.
"""

import csv
import re
import shlex
import zipfile
from io import StringIO
from pathlib import Path

import pytest

from levels.course.pack import open_pack
from levels.game.opening import open_session
from levels.store.home import Home
from tests.docs.pages import File, save, steps
from tests.levels.course.grading.plays import shipped, solve, win
from tui.cli.entry import run

pytestmark = pytest.mark.usefixtures("quick_course")

PAGE = "docs/classroom.md"
PACK = "out/week-01/handout/week-01.pack"
GRADEBOOK = """\
Student,ID,SIS User ID,SIS Login ID,Section,Week 1: lost messages (991),Current Score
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
        solve(open_session(level, student=student, home=there))


def exported(student: str, home: Path, monkeypatch: pytest.MonkeyPatch) -> str:
    """What a student exports."""
    monkeypatch.setenv("STRATEGIKON_HOME", str(home))
    played(PACK, student, home)
    assert run(["export", PACK, "--student", student]) == 0
    return Path(f"week-01-{student}.jsonl").read_text("utf-8")


def collected(monkeypatch: pytest.MonkeyPatch, homes: Path) -> None:
    """What Canvas lets the lecturer download."""
    ada = Path("week-01-ada.jsonl").read_text("utf-8")
    cleo = exported("cleo", homes / "cleo", monkeypatch)
    with zipfile.ZipFile("submissions.zip", "w") as archive:
        archive.writestr("lovelaceada_4711_1_week-01-ada.jsonl", ada)
        archive.writestr("kahnbob_4712_2_week-01-bob.jsonl", ada.replace('"ada"', '"bob"'))
        # Cleo edits the recorded result.
        archive.writestr("özdemircleo_4713_3_week-01-cleo.jsonl", cleo.replace('"stars":3', '"stars":2', 1))


@pytest.mark.slow
def test_classroom_guide_works_from_empty_folder_to_marks(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("STRATEGIKON_HOME", str(home := tmp_path / "homes" / "ada"))
    printed = {}
    for step in steps(PAGE):
        if isinstance(step, File):
            Path(step.name).unlink(missing_ok=True)
            save(step)
            continue
        _, *arguments = shlex.split(step.line)
        if arguments[0] == "play":
            played(arguments[1], "ada", home)
        elif arguments[:3] == ["exam", "--seed", "1000017"]:
            win(open_session(shipped("exam-1000017"), student="ada", home=Home(home)))
        else:
            if "submissions.zip" in arguments and not Path("submissions.zip").exists():
                Path("out/week-01/gradebook.csv").write_text(GRADEBOOK, encoding="utf-8")
                with monkeypatch.context() as patch:
                    collected(patch, tmp_path / "homes")
            capsys.readouterr()
            code = run(arguments)
            printed[" ".join(arguments)] = said = "".join(capsys.readouterr())
            needs_review = arguments[0] == "grade" and arguments[1:2] in ([], ["submissions.zip"], ["week-01"])
            # The lecturer has tried the week with the page's own solution.
            assert code == (needs_review or "--dry-run" in arguments), (step.line, said)

    assert "3 marks withheld: ada, bob and cleo" in printed["grade submissions.zip"]
    assert "questions for 2 students" in printed["oral week-01"]
    assert "three-all: 24 variants" in printed["assign liars"]
    decisions = Path("out/week-01/decisions.csv")
    cases = decisions.read_text("utf-8").replace("\nbob,,", "\nbob,confirmed,")
    decisions.write_text(re.sub(r"\n(ada|cleo),,", r"\n\1,accepted,", cases), encoding="utf-8")
    assert run(["grade"]) == 0
    assert "Total: 0 of 50" in Path("out/week-01/feedback/bob.txt").read_text("utf-8")
    assert len(list(Path("out/week-01/submissions").glob("*.jsonl"))) == 3
    marks = Path("out/week-01/marks.csv").read_text("utf-8-sig")
    assert [row[-1] for row in csv.reader(StringIO(marks))][1:] == ["50", "50", "0", "50"]
