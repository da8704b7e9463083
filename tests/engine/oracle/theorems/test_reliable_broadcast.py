"""The reliable broadcast proofs, checked against brute force and against worst-case traitors."""

from collections import Counter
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
from engine.model.run import Run
from engine.model.timing.asynchronous import Asynchronous
from engine.oracle import search
from engine.oracle.question import Question, SearchLimits, Unanswerable
from engine.oracle.theorems import reliable_broadcast
from engine.oracle.theorems.reliable_broadcast import proof
from engine.protocols import machine
from engine.protocols.asynchronous.reliable_broadcast import ReliableBroadcast
from tests.engine.oracle.armies import army
from tests.engine.protocols.asynchronous.reliable_broadcast_helpers import all_behaviours
from tests.soak import scaled

PROMISES = ("agreement", "totality", "validity")


def ask(built: Any, faults: Faults, about: str, **more: Any) -> Question:
    model = Asynchronous(built, (ATTACK, *(None,) * (built.processes - 1)), faults)
    return Question(Run(model), about, more.get("wanted", False), frozenset({"traitor", "scheduler"}))


def boldest(n: int, f: int, t: int) -> bool:
    """Whether two loyal generals can deliver different orders, by counting alone.

    Extra traitor messages can only help them, since the scheduler may withhold any, so they send everything to
    everyone. A loyal general accepts one order from a traitor commander and echoes it. It may become ready for
    an order once it has enough echoes or support, counting the loyal senders and all traitors.
    """
    loyal = n - t
    reached = {((0, 0, 0), (0, 0, 0))}
    open_ones = list(reached)
    # For each order: how many loyal ones echoed it, are ready for it, and have delivered it.
    while open_ones:
        state = open_ones.pop()
        for v in (0, 1):
            echoed, ready, delivered = state[v]
            steps = []
            if sum(each[0] for each in state) < loyal:
                steps.append((echoed + 1, ready, delivered))
            enough = 2 * (echoed + t) > n + f or ready + t >= f + 1
            if enough and sum(each[1] for each in state) < loyal:
                steps.append((echoed, ready + 1, delivered))
            if ready + t >= 2 * f + 1 and sum(each[2] for each in state) < loyal:
                steps.append((echoed, ready, delivered + 1))
            for after in steps:
                there = (after, state[1]) if v == 0 else (state[0], after)
                if there not in reached:
                    reached.add(there)
                    open_ones.append(there)
    return any(one[2] and other[2] for one, other in reached)


@pytest.mark.soak
def test_agreement_against_worst_case_traitors() -> None:
    """Where the inequalities hold there is no attack, and they always hold for n > 3f and t <= f."""
    proved = broken = 0
    for n, f, t in product(range(2, 9), range(3), range(4)):
        if t >= n:
            continue
        built = ReliableBroadcast(n, f)
        lines = proof(built, "agreement", Faults(tuple(range(t))))
        breaks = boldest(n, f, t)
        assert not (lines and breaks)
        if n > 3 * f and t <= f:
            assert lines
            lieutenants = Faults(tuple(range(1, t + 1)))
            assert proof(built, "totality", lieutenants)
            assert proof(built, "validity", lieutenants)
        proved += bool(lines)
        broken += breaks
    assert proved
    assert broken


@pytest.mark.parametrize(("n", "f"), [(3, 0), (3, 1), (4, 1)])
def test_the_proofs_hold_for_every_behaviour_of_a_traitor_commander(n: int, f: int) -> None:
    """None of the 110,592 behaviours for four generals violates them. For three, 128 violate totality."""
    counted: Counter[str] = all_behaviours(n, f)
    for about in ("agreement", "totality"):
        if proof(ReliableBroadcast(n, f), about, Faults((0,))):
            assert counted[about] == 0
    assert bool(proof(ReliableBroadcast(n, f), "totality", Faults((0,)))) is (n == 4)
    if f == 1:
        assert counted["totality"] == (128 if n == 3 else 0)


@pytest.mark.parametrize("n", [4, 5, 7, 10])
def test_the_proof_gives_the_models_numbers(n: int) -> None:
    built = machine("reliable-broadcast", generals=n)
    faults = Faults(tuple(range(n - built.faults, n)))
    for about in PROMISES:
        found = reliable_broadcast.answer(ask(built, faults, about))
        assert (found.verdict, found.because.rule, found.states) == ("impossible", "quorums", 0)
        assert found.because.text == found.proof[0]
        assert all(line.endswith(".") for line in found.proof)
        assert len(found.proof) == (3 if about == "agreement" else 5)
    assert str(built.echoes) in found.proof[1]


@settings(max_examples=scaled(30), deadline=None, derandomize=True)
@given(st.integers(0, 10**6), st.sampled_from([(4, 1), (5, 1), (7, 2)]))
def test_random_runs_never_violate_a_proved_property(seed: int, size: tuple[int, int]) -> None:
    n, f = size
    traitors = tuple(sorted(Random(seed).sample(range(n), f)))
    built: Any = machine("reliable-broadcast", generals=n)
    model = Asynchronous(built, (RETREAT, *(None,) * (n - 1)), Faults(traitors))
    run = play(model, {"traitor": Seeded(seed), "scheduler": Seeded(seed + 1)})
    for about in PROMISES:
        if proof(built, about, Faults(traitors)) and (about != "validity" or 0 not in traitors):
            assert find_property(model, about).judge(model, run.now).holds


def test_the_search_agrees_where_it_finishes() -> None:
    built = ReliableBroadcast(2, 0)
    for about in ("agreement", "validity", "totality"):
        question = ask(built, Faults(), about)
        assert (
            reliable_broadcast.answer(question).verdict == search.answer(question, SearchLimits(10**5)).verdict
        )


def test_unproved_properties_are_refused() -> None:
    four = machine("reliable-broadcast", generals=4)
    cases = [
        (ReliableBroadcast(3, 1), Faults((0,)), "totality"),
        (four, Faults((0,)), "validity"),
        (four, Faults((2, 3)), "agreement"),
        (four, Faults((3,), crashes=1), "totality"),
        (four, Faults((3,), captures=None), "validity"),
        (four, Faults((3,), roads=NetworkFaults(edges=frozenset({(0, 1)}))), "agreement"),
    ]
    for built, faults, about in cases:
        with pytest.raises(Unanswerable):
            reliable_broadcast.answer(ask(built, faults, about))
    assert reliable_broadcast.answer(ask(four, Faults((3,), crashes=1), "agreement")).verdict == "impossible"
    with pytest.raises(Unanswerable):
        reliable_broadcast.answer(ask(four, Faults((3,)), "agreement", wanted=True))
    with pytest.raises(Unanswerable):
        reliable_broadcast.answer(Question(Run(army(4, 1, (3,))), "agreement", False, frozenset({"traitor"})))
