"""The question in the first line of each example scenario is answered, by `solve` and in the war room."""

from pathlib import Path

import pytest

from engine.protocols import PROTOCOLS
from levels.game.moves import AskVerdict
from levels.war_room import Sandbox, example
from levels.war_room.examples import EXAMPLES_FOLDER
from tests.levels.solve_protocols_helpers import solved

VERDICTS = [
    ("acknowledgements", "agreement", "winnable"),
    ("act-on-acknowledgement", "agreement", "winnable"),
    ("ben-or", "termination", "winnable"),
    ("early-deciding", "agreement", "impossible"),
    ("early-deciding", "uniform-agreement", "winnable"),
    ("flood-set", "agreement", "winnable"),
    ("flooding-messengers", "agreement", "winnable"),
    ("gossip-membership", "accuracy", "winnable"),
    ("group-communication", "agreement", "winnable"),
    ("heartbeats", "accuracy", "winnable"),
    ("interactive-consistency", "agreement", "impossible"),
    ("lamport-mutex", "mutual-exclusion", "winnable"),
    ("landing-slots", "one-a-slot", "winnable"),
    ("lock-service", "no-overwrite", "winnable"),
    ("majority-vote", "healthy-stay", "winnable"),
    ("messenger-plan", "agreement", "winnable"),
    ("naming", "few-astray", "winnable"),
    ("naming", "staleness", "impossible"),
    ("oral-messages", "agreement", "winnable"),
    ("oral-messages-on-graph", "validity", "winnable"),
    ("paxos", "termination", "winnable"),
    ("pbft", "agreement", "impossible"),
    ("phase-king", "agreement", "winnable"),
    ("publish-subscribe", "causal-order", "winnable"),
    ("raft", "entries-kept", "winnable"),
    ("raft", "leader-completeness", "impossible"),
    ("reliable-broadcast", "agreement", "impossible"),
    ("remote-call", "at-most-once", "winnable"),
    ("remote-call", "at-least-once", "impossible"),
    ("ricart-agrawala", "mutual-exclusion", "impossible"),
    ("signed-messages", "agreement", "winnable"),
]
PROBABILITIES = [
    ("information-levels", "agreement", 0.25, "at most 1 secret key in 4"),
    ("longest-chain", "finality", 0.309, "in 30.9% of runs"),
    ("push-gossip", "termination", 0.428, "in 42.8% of runs"),
]


@pytest.fixture(autouse=True)
def skip_valences(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("levels.war_room.game.MAX_WEIGHED", 1)


def with_goal(protocol: str, about: str) -> str:
    scenario = (EXAMPLES_FOLDER / f"{protocol}.toml").read_text(encoding="utf-8")
    return f'{scenario}\n[goal]\nbreak = "{about}"\nmeasure = "none"\n'


def in_the_war_room(protocol: str) -> dict[str, str]:
    shipped = example(protocol)
    assert shipped is not None
    session = Sandbox(shipped.setting)
    session.consult()
    session.play(AskVerdict())
    return dict(line.split(": ", 1) for line in session.oracle or ())


def test_every_scenario_is_listed() -> None:
    assert {row[0] for row in (*VERDICTS, *PROBABILITIES)} == set(PROTOCOLS)


@pytest.mark.parametrize(("protocol", "about", "verdict"), VERDICTS)
def test_the_verdict(tmp_path: Path, protocol: str, about: str, verdict: str) -> None:
    code, answer = solved(tmp_path, with_goal(protocol, about))
    assert (code, answer["verdict"]) == (0, verdict)
    lines = in_the_war_room(protocol)
    assert lines[about].startswith("can be broken" if verdict == "winnable" else "cannot be broken")
    assert not any(line.startswith("unknown") for line in lines.values())


@pytest.mark.parametrize(("protocol", "about", "probability", "words"), PROBABILITIES)
def test_the_probability(tmp_path: Path, protocol: str, about: str, probability: float, words: str) -> None:
    because = solved(tmp_path, with_goal(protocol, about))[1]["because"]
    assert (because["rule"], round(because["probability"], 3)) == ("chance", probability)
    assert words in because["text"]
    assert words in in_the_war_room(protocol)[about]
