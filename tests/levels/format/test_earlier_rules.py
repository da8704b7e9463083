"""Files that were written before timers could be cancelled keep their meaning."""

from pathlib import Path

import pytest

from engine.model.machine import RULES
from levels.format.load import loads
from levels.format.scenario_file import read_scenario
from levels.game import moves
from levels.store.home import Home
from levels.store.transcript import Header, Transcript, read_transcript
from levels.war_room import open_war_room, setting_of_file
from levels.war_room.cluster import moment_of
from levels.war_room.opening import ID, initial_session
from tui.cli.commands.simulate import simulate

RAFT = '[scenario]\nprotocol = "raft"\nterms = 2\nheartbeats = 1\n'
ELECTED = "{ timeout = 0 }, { deliver = 1 }, { deliver = 3 }"
LEVEL = """
format = 1
id = "lease"
title = "Lease"
source = "none"
idea = "Leases expire."
theorem = "Leases expire."
text = {{ before = "Go.", won = "Done." }}
player = {{ role = "scheduler" }}
scenario = {{ protocol = "lock-service"{more} }}
goal = {{ break = "no-overwrite", measure = "{measure}" }}
"""


def saved(folder: Path, text: str) -> Path:
    path = folder / "scenario.toml"
    path.write_text(text)
    return path


@pytest.mark.parametrize(
    ("rest", "rules"),
    [
        ("", RULES),
        ("rules = 3", 3),
        (f"[cast.scheduler]\nsteps = [{ELECTED}]", 3),
        (f"rules = 4\n[cast.scheduler]\nsteps = [{ELECTED}]", 4),
        ("captures = 1\n[cast.network]\ncapture = [5]", 3),
    ],
)
def test_the_rules_of_a_scenario_file(tmp_path: Path, rest: str, rules: int) -> None:
    path = saved(tmp_path, RAFT + rest)
    assert read_scenario(path).scenario.machine.rules == rules
    assert setting_of_file(path).checked.scenario.machine.rules == rules


def test_a_seeded_scheduler_draws_the_same_run(tmp_path: Path) -> None:
    seeded = '[cast.scheduler]\nagent = "seeded"'
    runs = [simulate(saved(tmp_path, RAFT + key + seeded)) for key in ("", "rules = 3\n", "rules = 4\n")]
    assert runs[0]["steps"] == runs[1]["steps"] != runs[2]["steps"]


@pytest.mark.parametrize(("key", "timeouts"), [("", 2), ("rules = 4\n", 1)])
def test_a_leaders_heartbeat_in_a_script(tmp_path: Path, key: str, timeouts: int) -> None:
    """Under version 3 the leader's election timer runs out first. Message 7 is the second heartbeat."""
    steps = ELECTED + ", { timeout = 0 }" * timeouts + ", { deliver = 7 }"
    found = simulate(saved(tmp_path, f"{RAFT}{key}[cast.scheduler]\nsteps = [{steps}]"))
    assert found["properties"]["election-safety"]["holds"]


@pytest.mark.parametrize(
    ("measure", "more", "rules"), [("none", "", RULES), ("steps", "", 3), ("steps", ", rules = 4", 4)]
)
def test_a_level_that_counts_steps_keeps_its_par(measure: str, more: str, rules: int) -> None:
    level = loads(LEVEL.format(measure=measure, more=more))
    scenario = level.stages[0].scenario
    assert scenario.machine.rules == scenario.with_keys({"fencing": True}).machine.rules == rules
    assert [level.with_rules(version).stages[0].scenario.machine.rules for version in (2, 3)] == [2, 3]


PBFT = '[scenario]\nprotocol = "pbft"\ngenerals = 4\n'


@pytest.mark.parametrize(
    ("text", "rules"),
    [
        (PBFT, 4),
        (f"{RAFT}[clock]", 4),
        (f"{PBFT}[clock]", 5),
        (f"{PBFT}rules = 4\n[clock]", 4),
        (f'{PBFT}[clock]\nscript = [{{ at = 1, do = "crash R0" }}]', 5),
        (f'{PBFT}[clock]\nscript = [{{ at = 1, do = "timeout R0" }}]', 4),
        (f'{PBFT}[clock]\nscript = [{{ at = 1, do = "drop 2" }}]', 4),
        (f'{PBFT}rules = 5\n[clock]\nscript = [{{ at = 1, do = "timeout R1" }}]', 5),
    ],
)
def test_only_a_pbft_cluster_is_saved_under_version_5(tmp_path: Path, text: str, rules: int) -> None:
    home = Home(tmp_path / "home")
    session = open_war_room(setting_of_file(saved(tmp_path, text)), home=home)
    session.play(moves.RunTo(10) if "clock" in text else moves.Dispatch())
    for recorder in list(home._recorders):
        recorder.close()
    (path,) = (tmp_path / "home").rglob("*.jsonl")
    transcript = read_transcript(path)
    assert transcript.header.rules == rules
    assert initial_session(transcript).model.machine.rules == session.model.machine.rules


def test_a_saved_pbft_cluster_keeps_its_timers(tmp_path: Path) -> None:
    setting = setting_of_file(saved(tmp_path, f"{PBFT}[clock]"))
    for rules, timed in ((4, {0, 1, 2, 3}), (5, {1, 2, 3})):
        header = Header(ID, setting.digest, rules=rules, setting=setting.data)
        moment = moment_of(initial_session(Transcript("", header, (), 0)).step.position)
        assert {process for process, _ in moment.timers} == timed
