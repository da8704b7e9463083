"""The push gossip theorems, checked against a search over all random draws."""

from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from engine.model.agents import Seeded
from engine.model.configuration import Configuration
from engine.model.faults import Faults
from engine.model.network_faults import NetworkFaults
from engine.model.orders import ATTACK
from engine.model.run import Run
from engine.model.timing.synchronous import Rounds
from engine.oracle import search
from engine.oracle.ask import ask
from engine.oracle.question import Question, SearchLimits, Unanswerable
from engine.oracle.theorems import push_gossip
from engine.protocols import machine
from tests.engine.oracle.armies import army
from tests.soak import scaled

PROMISES = ("agreement", "validity", "termination")


def gossip(generals: int, rounds: int = 2, **faults: Any) -> Rounds:
    built = machine("push-gossip", generals=generals, rounds=rounds)
    return Rounds(built, (ATTACK, *(None,) * (generals - 1)), Faults(**faults))


def asked(
    start: Rounds | Run[Configuration], about: str, owners: tuple[str, ...] = ("nature", "network"), **more: Any
) -> Question:
    run = Run(start) if isinstance(start, Rounds) else start
    return Question(run, about, more.get("wanted", False), frozenset(owners), {}, "captures")


@settings(max_examples=scaled(40), deadline=None, derandomize=True)
@given(
    st.integers(0, 10**6), st.integers(2, 4), st.integers(0, 1), st.integers(0, 9), st.sampled_from(PROMISES)
)
def test_the_search_agrees(seed: int, generals: int, captures: int, picks: int, about: str) -> None:
    dice, run = Seeded(seed), Run(gossip(generals, captures=captures))
    for _ in range(picks):
        if run.pending is not None:
            run.extend(dice.pick(run, run.pending))
    question = asked(run, about)
    plain = search.answer(question, SearchLimits(20_000))
    try:
        ours = push_gossip.answer(question)
    except Unanswerable:
        assert about == "termination"
        return
    assert (ours.verdict, ours.cost) == (plain.verdict, plain.cost)
    if ours.line is not None:
        assert ours.line.picks[: len(run.picks)] == run.picks
        assert ours.line.over
        assert question.reached(ours.line.now)


def test_a_large_model_needs_no_search() -> None:
    model = gossip(16, 8, captures=3)
    verdicts = [ask(asked(model, about)).verdict for about in PROMISES]
    assert verdicts == ["impossible", "impossible", "winnable"]
    found = push_gossip.answer(asked(model, "termination"))
    assert found.cost == 0
    assert (
        found.because.text == "Each time the rumour is told, the random choice can be somebody other than P1."
    )


def test_with_two_processes_the_rumour_always_arrives() -> None:
    for captures, verdict in ((0, "impossible"), (2, "winnable")):
        question = asked(gossip(2, captures=captures), "termination")
        with pytest.raises(Unanswerable):
            push_gossip.answer(question)
        assert ask(question).verdict == verdict


def test_unsupported_questions_are_refused() -> None:
    for question in (
        asked(gossip(3), "agreement", wanted=True),
        asked(gossip(3), "termination", ("network",)),
        asked(gossip(3, roads=NetworkFaults(rewrites=1)), "agreement"),
        asked(gossip(3, traitors=(1,)), "agreement"),
        Question(Run(army(4, 1, (3,))), "agreement", False, frozenset({"traitor"})),
    ):
        with pytest.raises(Unanswerable):
            push_gossip.answer(question)
