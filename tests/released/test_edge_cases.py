"""A win of release 0.6.0 that only an edge case refutes keeps its stars and marks.

That release made the files. Their protocol for `first-page` pays a bill of 0 twice.
"""

import shutil
from pathlib import Path

import pytest

from levels.classroom.pack import open_pack
from levels.format.campaign import shipped
from levels.format.page.page import page_of
from levels.page.rulings import rule, tidied
from levels.player_data.home import Home
from levels.session.best_scores import best_scores
from levels.session.opening import resume
from tests.released.test_stored_data import marks, run
from tests.soak import soak, soak_except

COURSE = ["--roster", "students.csv", "--key-file", "course.key"]


@pytest.fixture(autouse=True)
def _files(tmp_path, monkeypatch):
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "lecturer"))
    monkeypatch.chdir(shutil.copytree(Path(__file__).with_name("edge-cases-825033cb"), tmp_path / "course"))


def wins(level):
    draft = Path("home/drafts/first-page.txt").read_text(encoding="utf-8")
    return rule(page_of(level), tidied(draft), full_proof=False).verdict.holds


def test_a_saved_win_keeps_its_stars_and_is_proved_for_the_earlier_inputs():
    home, level = Home(Path("home").resolve()), shipped().level("first-page")
    game = resume(Path("home/transcripts/first-page-0001.jsonl").resolve(), level, home)
    assert sum(each.earned for each in game.stars) == home.progress().stars(level.id) == 2
    assert best_scores(level, home.plays(), home.verdicts).label == "proved for 4 inputs"
    assert wins(level) is False


@pytest.mark.parametrize("levels", soak_except(["week", "week.pack"], "week"))
def test_a_submission_keeps_its_marks(levels):
    options = ["--format", "csv", "-o", "new.csv", "--html", "report.html"]
    assert run(["grade", "submissions", "--levels", levels, *COURSE, *options]) == 0
    assert marks("new.csv") == marks("marks.csv")
    assert "“Proved” covers only 4 sets of inputs: BILLS =" in Path("report.html").read_text(encoding="utf-8")


@pytest.mark.parametrize("pack", ["week", "week.pack", "out/ada.assignment"])
def test_the_draft_still_wins_the_homework(pack):
    assert wins(open_pack(pack).level("first-page"))


@pytest.mark.parametrize("format", [soak(5), soak(6)])
def test_only_an_assignment_of_format_6_has_the_edge_cases(format):
    head = Path("week/pack.toml")
    head.write_text(head.read_text(encoding="utf-8").replace("5", str(format)), encoding="utf-8")
    assert run(["assign", "week", *COURSE, "-o", "new"]) == 0
    pack = open_pack("new/ada.assignment")
    assert ("edge_case" in pack.texts["first-page.toml"]) == (format == 6)
    assert wins(pack.level("first-page")) == (format == 5)
