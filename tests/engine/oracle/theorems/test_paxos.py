"""The Paxos proofs, checked against all schedules of small models and random schedules of larger ones."""

from itertools import product
from random import Random
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from engine.model.agents import Seeded
from engine.model.faults import Faults
from engine.model.network_faults import NetworkFaults
from engine.model.orders import ATTACK, RETREAT
from engine.model.play_out import play
from engine.model.properties import find_property
from engine.oracle.question import SearchLimits, Unanswerable
from engine.oracle.theorems import paxos as majorities
from engine.oracle.theorems import paxos_search
from engine.oracle.theorems.paxos import MAJORITIES, proof
from engine.protocols.paxos.machine import MUTANTS, Paxos
from tests.engine.oracle.armies import army
from tests.engine.oracle.theorems.paxos_search_helpers import TWO, ask, paxos
from tests.soak import scaled, soak, soak_except

ALWAYS = ("agreement", "validity", "promises-kept", "proposals-safe")
CALM = Faults()


def built(**parameters: Any) -> Paxos:
    made = paxos(**parameters).machine
    assert isinstance(made, Paxos)
    return made


@pytest.mark.parametrize(
    ("mutant", "about"),
    [(m, a) if m == "none" or a == "agreement" else soak(m, a) for m, a in product(MUTANTS, ALWAYS)],
)
@pytest.mark.parametrize(("acceptors", "quorum"), [(1, None), (2, None), soak(2, 1)])
def test_no_schedule_violates_a_proved_property(acceptors: int, quorum: Any, mutant: str, about: str) -> None:
    """One ballot each, every order of messages."""
    question = ask(paxos(acceptors=acceptors, quorum=quorum, mutant=mutant), about, None)
    if proof(built(acceptors=acceptors, quorum=quorum, mutant=mutant), about, CALM):
        assert majorities.answer(question).verdict == "impossible"
        assert paxos_search.answer(question, SearchLimits(300)).verdict in ("impossible", "unknown")
    else:
        assert about != "validity"
        assert mutant not in ("none", "forget-at-restart") or quorum == 1


@pytest.mark.soak
@pytest.mark.parametrize("acceptors", [2, soak(3)])
@pytest.mark.parametrize("about", soak_except(ALWAYS, "agreement"))
def test_the_search_finishes_and_agrees(about: str, acceptors: int) -> None:
    for model in (
        paxos(acceptors=acceptors),
        paxos(Faults(crashes=1, restarts=1), acceptors=1),
        paxos(acceptors=1, ballots=3),
    ):
        question = ask(model, about, None)
        assert majorities.answer(question).verdict == paxos_search.answer(question).verdict == "impossible"


@pytest.mark.parametrize(
    ("mutant", "about"),
    [
        soak("ignore-accepted", "proposals-safe"),
        ("accept-below-promise", "promises-kept"),
        soak("small-quorum", "agreement"),
    ],
)
def test_breakable_cases_have_no_proof(mutant: str, about: str) -> None:
    question = ask(paxos(mutant=mutant), about, None)
    assert paxos_search.answer(question).verdict == "winnable"
    with pytest.raises(Unanswerable):
        majorities.answer(question)


@settings(max_examples=scaled(60), deadline=None, derandomize=True)
@given(st.integers(0, 10**6), st.sampled_from(MUTANTS), st.sampled_from([None, 1, 2, 3, 4]))
def test_random_runs_never_violate_a_proved_property(seed: int, mutant: str, quorum: int | None) -> None:
    """With lost messages, crashes and restarts, several ballots, and mutants among some or all processes."""
    dice = Random(seed)
    acceptors, captures = dice.randrange(1, 6), dice.choice((0, 4))
    faults = Faults(crashes=dice.randrange(3), restarts=dice.randrange(3), captures=captures)
    inputs = (ATTACK, RETREAT, dice.choice(TWO))[: dice.randrange(2, 4)]
    missing = None if dice.random() < 0.7 else [dice.randrange(len(inputs) + acceptors)]
    more = {"acceptors": acceptors, "mutant": mutant, "mutants": missing, "quorum": quorum, "ballots": 3}
    model = paxos(faults, inputs, **more)
    coin = Seeded(seed)
    run = play(model, {"scheduler": coin, "network": coin})
    machine = built(inputs=inputs, **more)
    for about in ALWAYS:
        if proof(machine, about, faults):
            assert find_property(model, about).judge(model, run.now).holds


@pytest.mark.parametrize("acceptors", [3, 4, 5, 9])
def test_the_proof_gives_the_models_numbers(acceptors: int) -> None:
    machine = built(acceptors=acceptors, inputs=TWO * 2)
    for about in ALWAYS:
        found = majorities.answer(ask(paxos(acceptors=acceptors, inputs=TWO * 2), about, None))
        assert (found.because.rule, found.states) == (MAJORITIES, 0)
        assert found.because.text == found.proof[0]
        assert all(line.endswith(".") for line in found.proof)
    majority = acceptors // 2 + 1
    assert f"{majority} of {acceptors}" in proof(machine, "agreement", CALM)[-1]
    assert f"share at least {2 * majority - acceptors}" in proof(machine, "agreement", CALM)[-1]


def test_unsupported_questions_are_refused() -> None:
    for question in (
        ask(paxos(), "agreement", None, wanted=True),
        ask(paxos(), "termination", None),
        ask(paxos(Faults(roads=NetworkFaults(edges=((0, 2),)))), "agreement", None),
        ask(army(4, 1, (3,)), "agreement", None),
    ):
        with pytest.raises(Unanswerable):
            majorities.answer(question)
