"""A win of release 0.6.0 that only an edge case refutes keeps its stars, and the lecturer decides its mark.

That release made the files. Their protocol for `first-page` pays a bill of 0 twice.
"""

import shutil
from pathlib import Path

import pytest

from levels.course.pack import open_pack
from levels.format.campaign import shipped
from levels.format.page.page import page_of
from levels.game.opening import resume
from levels.store.home import Home
from levels.typed.rulings import rule, tidied
from tests.released.data import DATA
from tests.released.marks import marks
from tui.cli.entry import run

RECORDED = DATA["825033cb"] / "edge-cases"
COURSE = ["--roster", "students.csv", "--key-file", "course.key"]

pytestmark = pytest.mark.replays(RECORDED)


@pytest.fixture(autouse=True)
def _files(tmp_path, monkeypatch):
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "lecturer"))
    monkeypatch.chdir(shutil.copytree(RECORDED, tmp_path / "course"))


def wins(level):
    draft = Path("home/drafts/first-page.txt").read_text(encoding="utf-8")
    return rule(page_of(level), tidied(draft), full_proof=False).verdict.holds


def test_a_saved_win_keeps_its_stars_and_shows_the_run():
    home, level = Home(Path("home").resolve()), shipped().level("first-page")
    game = resume(Path("home/transcripts/first-page-0001.jsonl").resolve(), level, home)
    assert (home.progress().stars(level.id), game.overturned.weather.title) == (2, "Storm")


@pytest.mark.parametrize("levels", ["week", "week.pack"])
def test_a_submission_keeps_its_marks_once_the_lecturer_accepts(levels):
    command = ["grade", "submissions", "--levels", levels, *COURSE, "--format", "csv", "-o", "new.csv"]
    assert run(command) == 1
    assert {status for *_, status, _ in marks("new.csv")} <= {"withheld", "none"}
    Path("decisions.csv").write_text("student,decision,case\nall,accepted,case-enemy\n", encoding="utf-8")
    assert run([*command, "--decisions", "decisions.csv"]) == 0
    assert totals("new.csv") == totals("marks.csv")


def totals(file):
    return {(student, *row[-3:]) for student, *row in marks(file)}


@pytest.mark.parametrize("pack", ["week", "week.pack", "out/ada.assignment"])
def test_the_old_homework_has_the_edge_cases(pack):
    assert wins(open_pack(pack).level("first-page")) is False
