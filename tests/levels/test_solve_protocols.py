"""Oracle verdicts beyond oral messages: exact if the search is exhaustive, otherwise "unknown"."""

import json
from pathlib import Path

import pytest

from engine.protocols import PROTOCOLS
from levels.format.level_schema import schema
from levels.war_room.examples import EXAMPLES_FOLDER
from tests.levels.examples import example
from tests.levels.solve_protocols_helpers import solved

FLOOD = """
[scenario]
protocol = "flood-set"
generals = 3
faults = 1
rounds = {rounds}
inputs = ["retreat", "attack", "attack"]
crashes = 1
[goal]
break = "agreement"
measure = "crashes"
"""

SEALED = """
[scenario]
protocol = "signed-messages"
generals = 4
depth = {depth}
order = "attack"
traitors = [0]
[goal]
break = "agreement"
measure = "lies"
"""

PLAN = """
[scenario]
protocol = "messenger-plan"
order = "attack"
messages = [{from = 0, after = 0}, {from = 1, after = 1}]
marches = [1, 1]
[goal]
break = "agreement"
"""

BEN_OR = """
[scenario]
protocol = "ben-or"
generals = 3
faults = 1
coin = "{coin}"
rounds = 1
inputs = ["retreat", "retreat", "attack"]
[goal]
break = "{goal}"
measure = "steps"
"""


@pytest.mark.parametrize(("rounds", "verdict", "par"), [(1, "winnable", 1), (2, "impossible", None)])
def test_one_round_too_few_for_one_crash(tmp_path: Path, rounds: int, verdict: str, par: int | None) -> None:
    code, answer = solved(tmp_path, FLOOD.format(rounds=rounds))
    assert (code, answer["verdict"], answer["par"], answer["measure"]) == (0, verdict, par, "crashes")
    assert [pick["owner"] for pick in answer["line"]] == ["scheduler"] * (par or 0)


@pytest.mark.parametrize(("depth", "verdict"), [(0, "winnable"), (1, "impossible")])
def test_signed_messages_need_one_more_round_than_traitors(tmp_path: Path, depth: int, verdict: str) -> None:
    code, answer = solved(tmp_path, SEALED.format(depth=depth))
    assert (code, answer["verdict"]) == (0, verdict)
    if verdict == "winnable":
        assert answer["par"] == sum(pick["cost"] for pick in answer["line"]) > 0


def test_coins_are_not_adversarial(tmp_path: Path) -> None:
    """The city must not know the key: an oracle that saw it would always guess right."""
    for promise in ("agreement", "validity"):
        code, answer = solved(tmp_path, example("information-levels") + f'[goal]\nbreak = "{promise}"\n')
        assert (code, answer["verdict"], answer["because"]["rule"]) == (1, "unknown", "chance")
        assert answer["line"] == []


def test_no_coin_can_split_processes_that_see_a_majority(tmp_path: Path) -> None:
    code, answer = solved(tmp_path, BEN_OR.format(coin="fair", goal="agreement"))
    assert (code, answer["verdict"], answer["because"]["rule"]) == (0, "impossible", "one majority")


def test_only_the_goals_measure_is_counted(tmp_path: Path) -> None:
    """Lies and captures may both help, but par counts only the goal's measure."""
    text = (
        '[scenario]\nprotocol = "oral-messages"\ngenerals = 4\ndepth = 1\norder = "attack"\ntraitors = [3]\n'
        'captures = 1\n[goal]\nbreak = "validity"\nmeasure = "{}"\n'
    )
    pars = {measure: solved(tmp_path, text.format(measure))[1]["par"] for measure in ("lies", "captures")}
    assert pars == {"lies": 1, "captures": 1}


SAFE = {
    "ben-or",
    "early-deciding",
    "heartbeats",
    "interactive-consistency",
    "naming",
    "paxos",
    "pbft",
    "publish-subscribe",
    "push-gossip",
    "raft",
    "reliable-broadcast",
    "ricart-agrawala",
}
"""The examples whose first property cannot be broken."""


@pytest.mark.parametrize("id", list(PROTOCOLS))
def test_the_verdict_on_the_first_property_of_every_example(tmp_path: Path, id: str) -> None:
    scenario = (EXAMPLES_FOLDER / f"{id}.toml").read_text(encoding="utf-8")
    code, answer = solved(tmp_path, f'{scenario}[goal]\nbreak = "{PROTOCOLS[id].promises[0]}"\n')
    if id in ("information-levels", "longest-chain"):
        assert (code, answer["verdict"], answer["because"]["rule"]) == (1, "unknown", "chance")
    else:
        assert (code, answer["verdict"]) == (0, "impossible" if id in SAFE else "winnable")


def test_the_schema_names_every_property() -> None:
    text = json.dumps(schema())
    for protocol in PROTOCOLS.values():
        assert all(f'"{promise}"' in text for promise in protocol.promises)


@pytest.mark.parametrize(("fifo", "verdict"), [("false", "winnable"), ("true", "impossible")])
def test_reordered_messages_break_the_queue(tmp_path: Path, fifo: str, verdict: str) -> None:
    """Lamport's mutual exclusion needs FIFO links. The order of pending messages is not part of the state."""
    text = f'[scenario]\nprotocol = "lamport-mutex"\ngenerals = 2\nfifo = {fifo}\n[goal]\n'
    code, answer = solved(tmp_path, text + 'break = "mutual-exclusion"\nmeasure = "steps"\n')
    assert (code, answer["verdict"]) == (0, verdict)
    assert len(answer["line"]) == (answer["par"] or 0)


def test_a_liveness_property_holds_if_every_run_terminates(tmp_path: Path) -> None:
    """No configuration repeats in any run of the queue, so every run terminates."""
    text = '[scenario]\nprotocol = "lamport-mutex"\ngenerals = 2\nfifo = true\n[goal]\nbreak = "progress"\n'
    code, answer = solved(tmp_path, text)
    assert (code, answer["verdict"]) == (0, "impossible")


def test_a_random_cast_has_no_single_verdict(tmp_path: Path) -> None:
    text = SEALED.format(depth=1).replace("[0]", "[0, 1]") + '[cast."traitor:1"]\nagent = "seeded"\n'
    code, answer = solved(tmp_path, text)
    assert (code, answer["verdict"], answer["because"]["rule"]) == (1, "unknown", "chance")


SMALL = """
[scenario]
protocol = "oral-messages"
generals = 5
depth = 1
order = "attack"
traitors = [0, 4]
[goal]
break = "agreement"
"""


@pytest.mark.parametrize(
    ("text", "par", "measure"),
    [
        (SMALL, 2, "lies"),
        (
            FLOOD.format(rounds=1).replace('measure = "crashes"\n', "").replace("crashes = 1\n", ""),
            1,
            "crashes",
        ),
        (PLAN, 1, "captures"),
    ],
)
def test_par_defaults_to_a_measure_that_the_player_can_spend(
    tmp_path: Path, text: str, par: int, measure: str
) -> None:
    code, answer = solved(tmp_path, text)
    assert (code, answer["verdict"], answer["par"], answer["measure"]) == (0, "winnable", par, measure)


@pytest.mark.parametrize(
    ("text", "wrong", "right"), [(SMALL, "captures", "lies"), (FLOOD.format(rounds=1), "steps", "crashes")]
)
def test_a_measure_that_the_player_cannot_spend_is_refused(
    tmp_path: Path, text: str, wrong: str, right: str
) -> None:
    text = text.replace('measure = "crashes"\n', "") + f'measure = "{wrong}"\n'
    code, answer = solved(tmp_path, text)
    assert code == 2
    assert answer["error"].endswith(f'the player cannot spend {wrong} here: write measure = "{right}"')


@pytest.mark.parametrize(
    ("key", "allowed"), [("", True), ("crashes = 0", False), ("crashes = 1", True)], ids=["absent", "0", "1"]
)
def test_crashes_default_to_the_number_of_faults(tmp_path: Path, key: str, allowed: bool) -> None:
    code, answer = solved(tmp_path, FLOOD.format(rounds=1).replace("crashes = 1", key))
    if allowed:
        assert (code, answer["par"]) == (0, 1)
    else:
        assert (code, "nobody in this scenario is free" in answer["error"]) == (2, True)


@pytest.mark.parametrize(
    ("scenario", "verdict"),
    [
        ('"reliable-broadcast"\ngenerals = 4\norder = "attack"\ntraitors = [3]', "impossible"),
        ('"reliable-broadcast"\ngenerals = 4\norder = "attack"\ntraitors = [2, 3]', "winnable"),
        ('"ben-or"\ngenerals = 6\nmodel = "byzantine"\norder = "attack"\ntraitors = [5]', "impossible"),
        ('"ben-or"\ngenerals = 6\nmodel = "byzantine"\norder = "attack"\ntraitors = [4, 5]', "winnable"),
        ('"paxos"\nacceptors = 4\nquorum = [3]\ninputs = ["attack", "retreat"]', "impossible"),
        ('"paxos"\nacceptors = 4\nquorum = [2]\ninputs = ["attack", "retreat"]', "winnable"),
        ('"paxos"\nmutant = "forget-at-restart"\ninputs = ["attack", "retreat"]\ncrashes = 1', "impossible"),
        (
            '"paxos"\nmutant = "forget-at-restart"\ninputs = ["attack", "retreat"]\ncrashes = 1\nrestarts = 1',
            "winnable",
        ),
        ('"pbft"\ngenerals = 4\nmutant = "forget-prepared"', "impossible"),
        ('"pbft"\ngenerals = 4\nmutant = "forget-prepared"\ntraitors = [0]', "winnable"),
    ],
)
def test_fault_tolerance_thresholds(tmp_path: Path, scenario: str, verdict: str) -> None:
    # Nothing is counted: the search for par would take its whole time.
    goal = '[goal]\nbreak = "agreement"\nmeasure = "none"\n'
    code, answer = solved(tmp_path, f"[scenario]\nprotocol = {scenario}\n{goal}")
    assert (code, answer["verdict"], bool(answer["line"])) == (0, verdict, verdict == "winnable")
