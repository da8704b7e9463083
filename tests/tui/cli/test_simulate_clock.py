"""`simulate` and `solve` with a scenario file that has a clock."""

import io
from dataclasses import replace

import pytest

from engine.model.cluster.clock import run_script
from engine.model.run import Run
from levels.format.io.errors import LevelErrors
from levels.game import moves
from levels.war_room import Sandbox, setting_of_file
from levels.war_room.cluster import is_waiting, moment_of
from tests.soak import soak
from tui.cli.commands import simulate_clock
from tui.cli.commands.run_report import record
from tui.cli.commands.simulate import simulate, text
from tui.cli.commands.solve import solve_files

RAFT = 'protocol = "raft"'
PBFT = 'protocol = "pbft"\ngenerals = 4\ntraitors = [0]'
SPLIT = """seconds = 1.1
script = [{ at = 900, do = "heal" }, { at = 400, do = "split 1" }, { at = 450, do = "write 2" }]"""


@pytest.fixture
def file(tmp_path):
    def write(scenario, clock=""):
        path = tmp_path / "cluster.toml"
        path.write_text(f"[clock]\n{clock}\n[scenario]\n{scenario}\n")
        return path

    return write


@pytest.mark.parametrize("scenario", [soak(PBFT), f'{PBFT}\n[cast.traitor]\nagent = "silent"'])
def test_the_report_is_that_of_the_war_rooms_run(file, scenario):
    path = file(scenario, SPLIT)
    session = Sandbox(setting_of_file(path))
    game = session.step.position.game
    while moment_of(position := session.step.position).time < 1_100 or is_waiting(position):
        session.play(moves.Dispatch() if is_waiting(position) else moves.RunTo(1_100))
    run = Run(game.model)
    clock = replace(game.clock, player=(), on_pick=run.extend)
    run_script(clock, clock.start(), 1_100, game.script)
    assert (run.now.states, run.now.wire) == (position.run.now.states, position.run.now.wire)
    whole = record(str(path), "pbft", run)
    del whole["stopped"]
    assert simulate(path) == whole | {"seconds": 1.1}
    assert whole["messages"]["captured"] > 0


def test_a_violation_ends_the_run(file):
    path = file(
        'protocol = "heartbeats"\ngenerals = 2\npatience = 1', 'script = [{ at = 90, do = "split W1" }]'
    )
    assert 0.1 < simulate(path)["seconds"] < 0.3
    assert "  stopped when accuracy was violated\n" in text(path)


def test_a_run_ends_two_seconds_after_the_last_poke_or_at_the_limit(file, monkeypatch):
    path = file(
        'protocol = "remote-call"\nstyle = "no-retry"', 'latency = 5\nscript = [{ at = 50, do = "heal" }]'
    )
    assert " in 2.05 s of simulated time, " in text(path)
    monkeypatch.setattr(simulate_clock, "MAX_TIMED_OPTIONS", 1)
    assert simulate(path)["stopped"].endswith("at the limit for one run")


@pytest.mark.parametrize(
    ("scenario", "clock", "error"),
    [
        (
            RAFT,
            'script = [\n{ at = 50, do = "heal" },\n{ at = 9, do = "crash leader" }]',
            ":4:16: this poke is impossible at 9 ms. There is no leader",
        ),
        (RAFT, 'script = [{ at = 9, do = "split S1-S2" }]', ":2:26: write “split S1 S3” for one side"),
        (RAFT, 'seconds = 1\nscript = [{ at = 1001, do = "heal" }]', ":3:18: the run ends at 1,000 ms"),
        (RAFT, "seconds = 901", ":2:11: “seconds” must be at most 900"),
        (RAFT, "latency = [30, 10]", ":2:11: give the shortest latency first"),
        (f"{RAFT}\n[cast.network]\ncapture = [1]", "", ":1:2: with a clock, the agent of network cannot"),
        (
            'protocol = "ben-or"\ngenerals = 3\nfaults = 1\norder = "attack"\n'
            '[cast.nature]\ndraws = ["attack"]',
            "",
            ":1:2: with a clock, the agent of nature cannot",
        ),
        (
            f'{PBFT}\n[cast.traitor]\nsays = [{{ general = 0, to = 1, says = "hello" }}]',
            "seconds = 0.5",
            ":8:39: general 0 cannot say this here",
        ),
    ],
)
def test_an_error_has_its_place(file, scenario, clock, error):
    with pytest.raises(LevelErrors) as raised:
        simulate(file(scenario, clock))
    assert error in str(raised.value.errors[0])


def test_solve_does_not_silently_ignore_the_clock(file):
    err = io.StringIO()
    assert solve_files([str(file(f'{RAFT}\n[goal]\nbreak = "log-matching"'))], out=io.StringIO(), err=err) == 2
    assert ":1:2: solve searches all schedules" in err.getvalue()
