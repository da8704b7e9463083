"""An honest win gets its mark, whichever releases made the course and played it (see `record_courses.py`)."""

import json
import random
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from levels.course.grading.platforms.platform_runs import grade_submission
from levels.course.pack import open_pack
from levels.format.load import load
from tests.released.course_student import submit
from tests.released.data import DATA, game_of, unpacked
from tests.released.record_courses import (
    ARCHIVE,
    COURSE,
    HOMEWORK,
    RELEASES,
    ROSTER,
    RULES_OF_PICKS,
    STEPS,
    TIMERS,
    make_course,
)
from tui.cli.entry import run

pytestmark = pytest.mark.usefixtures("quick_course")

RECORDED = unpacked(ARCHIVE)


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "lecturer"))


def strategikon(*arguments):
    assert run(list(arguments)) == 0


def marks_by_every_route(capsys, student, course, players):
    """The points for each level: by the release that played it, the grader, and the form of the pack."""
    marks = {}
    for levels in ("week.pack", "week", "repacked.pack"):
        assert run(["grade", "--autograder", "classroom50", "auto", "--levels", levels, *course]) == 0
        for player in players:
            capsys.readouterr()
            run(["grade", f"{player}/{student}", "--levels", levels, *course, "--json"])
            rows = map(json.loads, capsys.readouterr().out.splitlines())
            marks[player, "grade", levels] = [row["points"] for row in rows if row["student"] == student]
            scores, _ = grade_submission(Path("auto"), Path(player, student), [student])
            marks[player, "autograder", levels] = [points for _, _, _, points, _, _ in scores]
    return marks


def test_every_release_with_packs_is_recorded():
    assert {each.name for each in RECORDED.iterdir()} == set(RELEASES) == DATA.keys() - {"2807cc6"}


@pytest.mark.parametrize("maker", [*RELEASES, "now"])
def test_an_honest_win_gets_full_marks_by_every_route(maker, tmp_path, capsys):
    if maker == "now":
        players = ["now"]
        make_course(strategikon, random.Random(maker))
    else:
        players = [*RELEASES[RELEASES.index(maker) :], "now"]
        shutil.copytree(RECORDED / maker, tmp_path, dirs_exist_ok=True)
    strategikon("pack", "week", "-o", "repacked.pack")
    for student, course in (("ada", COURSE), ("bob", COURSE[:2])):
        submit(strategikon, student, HOMEWORK[student], Path("now", student))
        different = {game_of(Path(player, student, "work.jsonl")): player for player in players}
        marks = marks_by_every_route(capsys, student, course, different.values())
        assert marks == dict.fromkeys(marks, [10] * 4)


@pytest.mark.parametrize(("release", "rules"), RULES_OF_PICKS.items())
def test_a_reference_of_picks_keeps_the_rules_of_the_release_that_wrote_it(release, rules):
    shutil.copy(RECORDED / release / "picks.toml", ".")
    assert load("picks.toml").stage_rules == (rules,)
    assert run(["check", "picks.toml"]) == 0


@pytest.mark.parametrize("source", ["week", "week.pack", "old.pack"])
def test_an_assignment_has_the_rules_of_its_pack(source):
    Path("week").mkdir()
    Path("students.csv").write_text(ROSTER, encoding="utf-8")
    Path("week/steps.toml").write_text(TIMERS.format(id="steps", tries=2) + STEPS, encoding="utf-8")
    Path("week/bare.toml").write_text(TIMERS.format(id="bare", tries=2), encoding="utf-8")
    Path("week/pack.toml").write_text('format = 1\nid = "week"\ntitle = "Week"\n', encoding="utf-8")
    subprocess.run([sys.executable, "-m", "zipfile", "-c", "old.pack", "week"], check=True)
    assert run(["pack", "week"]) == run(["assign", source, *COURSE, "-o", "out"]) == 0
    for file in (source, "out/ada.assignment"):
        assert {level.id: level.stage_rules for level in open_pack(file).levels} == {
            "bare": (4,),
            "steps": (3,),
        }
