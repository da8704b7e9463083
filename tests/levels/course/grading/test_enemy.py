"""Grading and checking with an enemy in a child process, or with none."""

import json
import sys
from pathlib import Path

import pytest

from engine.judge.driver import check
from engine.simulator import deno_host
from engine.simulator.host import SCRIPTS, SimulatorUnavailableError
from engine.simulator.workers import Workers
from levels.course.grading.homework import homework_of
from levels.course.grading.platforms.autograders import write_autograder
from levels.course.grading.platforms.platform_runs import PACK, grade_submission
from levels.course.publishing import public_pack
from levels.typed import rulings
from tests.engine.simulator.conftest import scripts as scripts
from tests.levels.course.grading.misconceptions_helpers import cards
from tests.levels.course.grading.searches_helpers import attempts, file, forks, tried, wrong_cards
from tests.levels.course.grading.searches_helpers import grade as grade
from tests.levels.typed.treaty import ALL_TO_ALL, LEVEL
from tests.small_pages import RIGHT
from tui.cli.entry import run

pytestmark = pytest.mark.slow

NOT_INSTALLED = "The enemy runs in Deno, which is not installed. To fix it, run `pip install deno`"


@pytest.fixture
def jobs(scripts, monkeypatch):
    """Jobs for the stand-in, which run before each search. The file `workers` says how many shared them."""
    jobs = [{}]

    def search(weathers, orders, limits, options):
        with Workers({}, lambda: limits.stopped) as workers:
            (scripts / "workers").write_text(str(len({reply["id"] for reply in workers.results(jobs)})))
        with monkeypatch.context() as patch:
            patch.setattr(deno_host, "SCRIPTS", SCRIPTS)
            return check(weathers, orders, limits, options)

    monkeypatch.setattr(rulings, "check", search)
    monkeypatch.setattr(rulings, "_searched", {})
    return jobs


@pytest.fixture
def no_deno(jobs, monkeypatch):
    monkeypatch.setitem(sys.modules, "deno", None)
    monkeypatch.setenv("PATH", "")


def rows_of(output):
    return [json.loads(line) for line in output.splitlines() if line.startswith('{"student"')]


@forks
@pytest.mark.soak
def test_a_grading_worker_starts_one_deno_despite_its_memory_limit(grade, jobs, scripts):
    jobs *= 10
    _, said = grade(file([tried(RIGHT, 3)]), options=["--json"])
    assert [rows_of(said)[0][key] for key in ("verdict", "points")] == ["ok", 10]
    assert (scripts / "workers").read_text() == "1"


@forks
@pytest.mark.soak
def test_the_time_limit_of_grade_counts_denos_time(grade, jobs):
    jobs[:] = [{"milliseconds": 100}] * 10_000
    _, said = grade(file([tried(RIGHT, 3)]), options=["--json", "--seconds", "1"])
    assert rows_of(said)[0]["reason"].endswith("1 s of CPU time: run again with --seconds 4")


@pytest.mark.soak
def test_the_time_limit_of_check_counts_denos_time(jobs, capsys):
    jobs[:] = [{"milliseconds": 100}] * 10_000
    assert run(["check", str(LEVEL.file), "--seconds", "1"]) == 1
    assert "time limit of 1 s" in capsys.readouterr().err


@forks
@pytest.mark.soak
def test_without_deno_only_the_work_that_needs_it_is_left_ungraded(grade, no_deno):
    files = file([tried(RIGHT, 3)]), cards("bob", wrong_cards()[0].solution)
    code, said = grade(*files, options=["--json", "--html", "r.html", "--feedback", "out"])
    rows = {(row["student"], row["level"]): row for row in rows_of(said)}
    assert [rows["ada", "lamp"][key] for key in ("verdict", "total")] == ["pending", None]
    assert rows["ada", "lamp"]["reason"].startswith("not graded yet, because the enemy runs in Deno, which")
    assert rows["bob", "paymaster"]["verdict"] == "unfinished"
    assert "Total: not graded yet" in Path("out/ada.txt").read_text()
    assert (code, f"strategikon: {NOT_INSTALLED}" in said) == (2, True)


@forks
def test_without_deno_an_autograder_says_that_the_mark_is_not_final(grade, no_deno, tmp_path):
    (tmp_path / PACK).write_bytes(public_pack(homework_of("w").pack, for_play=False))
    (tmp_path / "submission").mkdir()
    (tmp_path / "submission/ada.jsonl").write_bytes(file([tried(RIGHT, 3)]).raw)
    scores, notes = grade_submission(tmp_path, tmp_path / "submission", [])
    assert "this is not your final mark" in notes[0]
    assert scores[0][-1].startswith("pending: not graded yet, because the enemy runs in Deno")


@pytest.mark.parametrize("id", ["first-page", "three-all"])
def test_an_autograder_installs_deno_only_for_a_pack_that_needs_it(tmp_path, id):
    (tmp_path / "week").mkdir()
    manifest = f'format = 4\nid = "week"\ntitle = "Week"\norder = ["{id}"]'
    (tmp_path / "week/pack.toml").write_text(manifest, "utf-8")
    write_autograder("classroom50", str(tmp_path / "out"), homework_of(str(tmp_path / "week")), None, None)
    assert ("deno" in (tmp_path / "out/requirements.txt").read_text("utf-8")) == (id == "first-page")


def test_without_deno_a_grader_in_this_process_raises(no_deno):
    with pytest.raises(SimulatorUnavailableError):
        attempts(file([tried(RIGHT, 3)]))


@pytest.mark.parametrize("command", ["challenge treaty protocol.txt", "check level.toml", "replay ada.jsonl"])
def test_without_deno_a_command_prints_the_cause_and_the_fix(command, no_deno, tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    Path("protocol.txt").write_text(ALL_TO_ALL)
    Path("level.toml").write_bytes(Path(LEVEL.file).read_bytes())
    Path("ada.jsonl").write_bytes(file([tried(ALL_TO_ALL, 2)], level=LEVEL).raw)
    assert run(command.split()) == 2
    (line,) = capsys.readouterr().err.splitlines()
    assert f": {NOT_INSTALLED}" in line
    assert "Error" not in line
