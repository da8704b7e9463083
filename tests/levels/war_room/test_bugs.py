"""“Find a bug”: every run that is found plays by itself, and is a legal run that violates the property."""

from dataclasses import replace

import pytest

from engine.model.cluster.clock import run_script
from engine.model.properties import find_property
from engine.model.run import Run
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from engine.protocols import PROTOCOLS
from levels.format.clock_table import why_no_clock
from levels.game import moves
from levels.war_room import open_war_room
from levels.war_room.bugs import BUGS, CORRECT, bug_as_cause, bugs_of, find_bug
from levels.war_room.cluster import ClusterGame, moment_of
from levels.war_room.examples import example
from levels.war_room.ready_made import situation
from levels.war_room.setting import Setting
from tests.soak import soak, soak_except

CLUSTERS = {"raft": "raft-cluster", "paxos": "paxos-cluster", "pbft": "pbft-traitor"}
HARMLESS = ("paxos", "promise-below-promise")
UNSAFE = [
    (protocol, mutant) for protocol in BUGS for mutant in BUGS[protocol] if (protocol, mutant) != HARMLESS
]


def cluster(protocol: str) -> Setting:
    return situation(CLUSTERS[protocol]).setting


def violated(setting: Setting) -> str:
    """Let a setting play, check the run against an untimed replay, and name what it violates."""
    session = open_war_room(Setting.of(setting.data))
    for time in range(200, 3_000, 200):
        if (end := moment_of(session.play(moves.RunTo(time)).position)).violations:
            break
    game, picks = ClusterGame(setting), list[int]()
    clock = replace(game.clock, on_pick=picks.append)
    run_script(clock, clock.start(), end.time, game.script)
    run, name = Run(game.model, picks), end.violations[0].name
    assert run.now == end.now
    assert not find_property(game.model, name).judge(game.model, run.now).holds
    assert end.pokes == game.script, "the script has only pokes that happen"
    return name


def test_every_mutant_has_a_sentence():
    mutants = {id: each.parameter("mutant") for id, each in PROTOCOLS.items()}
    listed = {protocol: {*bugs, CORRECT} for protocol, bugs in BUGS.items()}
    assert listed == {id: set(parameter.words) for id, parameter in mutants.items() if parameter}


@pytest.mark.parametrize("bug", soak_except(UNSAFE, ("pbft", "small-quorum")), ids=str)
def test_an_unsafe_mutant_breaks_in_the_ready_made_cluster(bug):
    protocol, mutant = bug
    found, note = find_bug(cluster(protocol), mutant, DEFAULT_LIMITS)
    assert found
    assert not note
    assert found.scenario["mutant"] == mutant
    assert not found.mine
    name = violated(found)
    if mutant == "commit-old-terms":
        assert name == "leader-completeness"


@pytest.mark.parametrize(
    "bug", [soak(each) for each in (*((protocol, CORRECT) for protocol in BUGS), HARMLESS)], ids=str
)
def test_a_safe_protocol_survives(bug):
    found, note = find_bug(cluster(bug[0]), bug[1], DEFAULT_LIMITS)
    assert found is None
    assert note.endswith("simulated runs. That is no proof of safety.")


@pytest.mark.soak
def test_a_small_cluster_is_tried_next_and_the_player_is_told():
    agreeing = Setting({"protocol": "paxos", "proposers": 1, "inputs": ["attack"]}, clock={})
    found, note = find_bug(agreeing, "ignore-accepted", SearchLimits(1_600))
    assert found
    assert violated(found)
    assert "2 rival proposers" in note


def test_a_bug_is_not_blamed_in_a_cluster_that_is_unsafe_anyway():
    def cause(protocol: str, **changes: object) -> str:
        scenario = {**cluster(protocol).scenario, "mutant": "small-quorum", **changes}
        return bug_as_cause(ClusterGame(Setting(scenario, clock={})).model)

    assert cause("paxos").startswith("a proposer waits")
    assert cause("paxos", quorum=[1]) == cause("pbft", traitors=[0, 1]) == cause("raft", mutant="none") == ""


@pytest.mark.soak
@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_every_protocol_with_a_clock_can_be_searched(protocol):
    setting = replace(example(protocol).setting, plays={}, scripts={}, clock={})
    if why_no_clock(replace(setting, clock=None).checked.scenario):
        return
    found, note = find_bug(setting, CORRECT, SearchLimits(1_500))
    assert violated(found) if found else "no proof" in note or "no safety property" in note


@pytest.mark.soak
def test_a_protocol_without_mutants_is_searched_as_it_is():
    setting = situation("broadcast-traitor").setting
    assert list(bugs_of(setting)) == [CORRECT]
    assert find_bug(setting, CORRECT, SearchLimits(50)).setting is None
    outnumbered = replace(setting, scenario={**setting.scenario, "traitors": [0, 1]}, plays={})
    found = find_bug(outnumbered, CORRECT, SearchLimits(2_000)).setting
    assert found
    assert violated(found)
