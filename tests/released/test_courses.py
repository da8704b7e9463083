"""An honest win gets its mark, whichever releases made the course, played it and built the autograder.

The earlier releases are taken from the Git history.
"""

import json
import os
import random
import subprocess
import sys
from io import BytesIO
from pathlib import Path
from zipfile import ZipFile

import pytest

from levels.course.grading.platforms.platform_runs import grade_submission
from levels.course.pack import open_pack
from levels.format.load import load
from tests.released.data import game_of
from tui.cli.entry import run

pytestmark = pytest.mark.usefixtures("quick_course")

ROOT = Path(__file__).parents[2]
RELEASES = (
    "d6e8fee8",
    "7db26e8c",
    "e05eec07",
    "1912e0c9",
    "40c156d8",
    "7be87469",
    "825033cb",
    "3db329c9",
    "fff95b30",
    "73296f3e",
    "034dd25c",
    "d45f59c67",
    "now",
)
CAMPAIGN = ("three-tents", "the-fourth-general", "seven-tents", "retreat-to-be-safe", "seal-and-wax")
COURSE = ["--roster", "students.csv", "--key-file", "course.key"]
TIMERS = """\
format = 1
id = "{id}"
title = "Charged twice"
source = "Week 9"
idea = "Timers lie."
theorem = "None."
text = {{ before = "Break it.", won = "Broken." }}
scenario = {{ protocol = "remote-call", style = "at-least-once", tries = {tries} }}
player = {{ role = "scheduler" }}
goal = {{ break = "exactly-once" }}
"""
STEPS = "[reference]\nsteps = [{ deliver = 1 }, { timeout = 0 }, { deliver = 2 }]\n"


@pytest.fixture(scope="module")
def python(tmp_path_factory):
    """Run Python in the current folder, with the code of a release."""
    trees = {"now": ROOT}

    def run_with(release, *arguments):
        if release not in trees:
            command = ["git", "archive", "--format=zip", release, "engine", "levels", "tui", "strategikon"]
            archive = subprocess.run(command, cwd=ROOT, capture_output=True, check=False)
            if archive.returncode:
                pytest.skip(f"this checkout has no commit {release}")
            trees[release] = tmp_path_factory.mktemp(release)
            with ZipFile(BytesIO(archive.stdout)) as files:
                files.extractall(trees[release])
        env = {
            **os.environ,
            "PYTHONPATH": str(trees[release]),
            "STRATEGIKON_HOME": str(Path("lecturer").resolve()),
        }
        done = subprocess.run(
            [sys.executable, "-P", *arguments],
            env={**env, "PYTHONWARNINGS": "ignore"},
            capture_output=True,
            text=True,
            check=False,
        )
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    return run_with


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "lecturer"))
    Path("week").mkdir()
    Path("students.csv").write_text("id,email\nada,ada@example.org\nbob,bob@example.org\n", encoding="utf-8")


def make_course(python, release, rng):
    """Two campaign levels, and a level with timers for each form of reference."""
    for id, reference in (("steps", STEPS), ("picks", "")):
        text = TIMERS.format(id=id, tries=2 if reference else rng.choice((2, 3))) + reference
        Path(f"week/{id}.toml").write_text(text, encoding="utf-8")
    python(release, "-m", "strategikon", "check", "--fix", "week/picks.toml")
    order = json.dumps([*rng.sample(CAMPAIGN, 2), "steps", "picks"])
    head = f'format = 1\nid = "week"\ntitle = "Week"\norder = {order}\n[points]\nsolved = 4\nper_star = 2\n'
    Path("week/pack.toml").write_text(head, encoding="utf-8")
    Path("course.key").write_text(rng.randbytes(32).hex(), encoding="utf-8")
    python(release, "-m", "strategikon", "pack", "week")
    python(release, "-m", "strategikon", "assign", "week.pack", *COURSE, "-o", "out")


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


@pytest.mark.parametrize("maker", RELEASES)
def test_an_honest_win_gets_full_marks_by_every_route(python, maker, capsys):
    players, script = RELEASES[RELEASES.index(maker) :], str(Path(__file__).with_name("course_student.py"))
    make_course(python, maker, random.Random(maker))
    assert run(["pack", "week", "-o", "repacked.pack"]) == 0
    for player in players:
        python(player, script, player, "ada=out/ada.assignment", "bob=week.pack")
    for student, course in (("ada", COURSE), ("bob", COURSE[:2])):
        different = {game_of(Path(player, student, "work.jsonl")): player for player in players}
        marks = marks_by_every_route(capsys, student, course, different.values())
        assert marks == dict.fromkeys(marks, [10] * 4)


@pytest.mark.parametrize(("release", "rules"), [("7db26e8c", 3), ("e05eec07", 4)])
def test_a_reference_of_picks_keeps_the_rules_of_the_release_that_wrote_it(python, release, rules):
    Path("picks.toml").write_text(TIMERS.format(id="picks", tries=3), encoding="utf-8")
    python(release, "-m", "strategikon", "check", "--fix", "picks.toml")
    assert load("picks.toml").stage_rules == (rules,)
    assert run(["check", "picks.toml"]) == 0


@pytest.mark.parametrize("source", ["week", "week.pack", "old.pack"])
def test_an_assignment_has_the_rules_of_its_pack(source):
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
