"""`strategikon grade --earlier`, and decisions for a whole team."""

import pickle
from dataclasses import replace
from io import StringIO
from pathlib import Path

import pytest

from levels.course.assignment import assigned_level
from levels.course.grading.homework import homework_of
from levels.course.grading.ownership.submissions import find_submissions
from levels.course.grading.replaying.corrections import CorrectedGrader
from levels.course.keys import read_key
from levels.course.pack import open_pack
from levels.format import campaign
from tests.levels.cards.examples import SUPPER
from tests.levels.course.grading.plays import play
from tests.tui.cli.grade_decisions_helpers import FILE, HEADER, SHARED, column
from tests.tui.cli.grade_platforms_helpers import grade as grade
from tests.tui.cli.grade_platforms_helpers import won
from tui.cli.entry import run

TENTS = campaign.shipped().source("seven-tents").read_bytes().decode()
FIRST_STAGE = "[[stage]]" + TENTS.split("[[stage]]")[1]
MINE = TENTS.split("[[predict]]")[0].replace('id = "seven-tents"', 'id = "mine"') + FIRST_STAGE
TEAMS = "id,name,group\nzoe,Zoë Peña,Owls\ntom,Tom D'Arcy,Owls\nkim,Kim Park,Bats\n"


def write_pack(folder, level, format=1):
    Path(folder).mkdir(exist_ok=True)
    Path(folder, "pack.toml").write_text(f'format = {format}\nid = "lab"\ntitle = "Lab"\n')
    Path(folder, "mine.toml").write_text(level, "utf-8")
    return open_pack(folder)


@pytest.fixture
def supper(grade, monkeypatch, tmp_path):
    """Zoë wins the first night of the old version, and exports it with the corrected one."""
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "home"))
    write_pack("old", SUPPER, 2)
    write_pack("lab", SUPPER.replace("min(calls + 1, 2)", "min(calls + 1, 3)"), 2)

    def played(folder, *lines):
        monkeypatch.setattr("sys.stdin", StringIO("\n".join(["1", *lines, "quit", ""])))
        run(["play", folder, "--plain", "--student", "zoe"])
        assert run(["export", "lab", "--student", "zoe"]) == 0
        return {"zoe.jsonl": Path("lab-zoe.jsonl").read_text("utf-8")}

    return played


def test_work_on_the_earlier_version_is_exported_and_counts(supper, grade):
    files = supper("old", "add b 1", "add b 2", "run")
    code, marks, summary = grade(files, "csv", "--decisions", str(FILE))
    assert (code, marks) == (1, ["0", "0", "0"])
    assert "--earlier FILE" in summary
    code, marks, summary = grade(files, "csv", "--decisions", str(FILE), "--earlier", "old", "--html", "report")
    assert (code, marks) == (0, ["1", "0", "0"])
    assert "--earlier" not in summary
    assert column("reason")[0] == "1 of 3 stages won; graded on an earlier version"
    left_out = "mistakes leave out 1 attempt at an earlier version"
    assert left_out in summary
    assert left_out in Path("report").read_text("utf-8")

    grader = CorrectedGrader(replace(homework_of("lab"), earlier=(homework_of("old"),)))
    [submission] = find_submissions(["lab-zoe.jsonl"])
    assert pickle.loads(pickle.dumps(grader)).grade(submission) == grader.grade(submission)


def test_a_win_of_the_corrected_version_needs_no_earlier_one(supper, grade):
    for folder in ("old", "lab"):
        Path(folder, "pack.toml").write_text(
            'format = 3\nid = "lab"\ntitle = "Lab"\n[nights.supper]\nlast = 1\n'
        )
    supper("old", "add b 1")
    code, _, summary = grade(supper("lab", "hint", "hint", "hint", "hint", "add b 1", "add b 2", "run"), "csv")
    assert code == 0
    assert "--earlier" not in summary


def test_help_in_the_earlier_version_costs_nothing_in_the_corrected_one(supper, grade):
    supper("old", "hint", "hint", "hint", "add b 1")
    text = supper("lab", "add b 1", "add b 2", "run")["zoe.jsonl"]
    files = {"zoe.jsonl": text.replace('"began":"20', '"began":"19', 1)}
    assert grade(files, "csv", "--earlier", "old")[:2] == (0, ["1", "0", "0"])
    assert column("plays")[0] == "2"


@pytest.mark.parametrize("shorter", ["old", "lab"])
def test_a_night_that_only_one_version_sets_costs_no_points(supper, grade, shorter):
    for folder, more in (("old", ""), ("lab", "[points]\nsolved = 9\n")):
        if folder == shorter:
            more += "[nights.supper]\nlast = 1\n"
        Path(folder, "pack.toml").write_text(f'format = 3\nid = "lab"\ntitle = "Lab"\n{more}')
    files = supper("old", "add b 1", "add b 2", "run")
    assert grade(files, "csv", "--earlier", "old")[:2] == (0, ["9", "0", "0"])


@pytest.mark.soak
def test_each_version_checks_its_own_variants(grade):
    Path("key").write_text("one key for these tests")
    packs = (
        write_pack("old", MINE),
        write_pack("lab", MINE.replace('"attack"', '"retreat"').replace("par = 3", "par = 9")),
    )
    old, new = (
        {id: assigned_level(pack, "mine", read_key("key"), id) for id in ("zoe", "tom")} for pack in packs
    )
    files = {
        "zoe.jsonl": play(old["zoe"], "zoe") + play(new["zoe"], "zoe", "left"),
        "tom.jsonl": play(old["tom"], "tom", "left") + play(new["tom"], "tom"),
        "kim.jsonl": play(old["zoe"], "kim"),
    }
    assert grade(files, "csv", "--key-file", "key", "--earlier", "old")[:2] == (1, ["3", "3", "0"])
    assert column("verdict") == ["ok", "ok", "other-student"]


@pytest.mark.parametrize(("before", "after"), [(3, 2), (2, 3)])
def test_a_changed_par_costs_no_star(grade, before, after):
    packs = (
        write_pack(name, MINE.replace("par = 3", f"par = {par}"))
        for name, par in (("old", before), ("lab", after))
    )
    files = {
        f"{id}.jsonl": play(pack.level("mine"), id) for id, pack in zip(("zoe", "tom"), packs, strict=True)
    }
    assert "--earlier FILE" in grade(files)[2]
    assert grade(files, "csv", "--earlier", "old")[:2] == (0, ["3", "3", "0"])


def test_another_homework_is_not_an_earlier_version(grade):
    write_pack("old", SUPPER)
    code, _, summary = grade({"zoe.jsonl": won("zoe")}, "csv", "--earlier", "old")
    assert code == 2
    assert "has no level of Lab 2" in summary


@pytest.mark.parametrize("team", ["Owls", "team of tom"])
def test_a_decision_covers_a_team(grade, team):
    files = dict.fromkeys(["zoe.jsonl", "kim.jsonl"], won("zoe", play=SHARED))
    options = "csv", "--teams", "--decisions", str(FILE)
    grade(files, *options, roster=TEAMS)
    FILE.write_text(FILE.read_text("utf-8").replace("\nzoe,,", f"\n{team},accepted,"), "utf-8")
    grade(files, *options, roster=TEAMS)
    assert column("total") == ["3", "3", ""]
    FILE.write_text(f"{HEADER}tom,mark,1\n{team},mark,2\n", "utf-8")
    assert grade({"zoe.jsonl": won("zoe")}, *options, roster=TEAMS)[0] == 0
    assert column("total") == ["2", "1", ""]


def test_a_team_needs_a_group(grade):
    FILE.write_text(f"{HEADER}team of tom,extension,2\n", "utf-8")
    assert "“tom” is in no group" in grade({}, "csv", "--decisions", str(FILE))[2]
