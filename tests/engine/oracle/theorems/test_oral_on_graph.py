"""Oral messages on graphs: Lemma 2 and Theorem 3, checked against brute force and random traitors."""

from random import Random
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from engine.model.agents import Flip, Seeded, Silent, Split
from engine.model.faults import Faults
from engine.model.orders import ORDERS
from engine.model.play_out import play
from engine.model.properties import find_property
from engine.model.run import Run
from engine.model.timing.synchronous import Rounds
from engine.oracle import search
from engine.oracle.ask import ask
from engine.oracle.question import Question, SearchLimits, Unanswerable
from engine.oracle.theorems import oral_on_graph
from engine.oracle.theorems.oral_on_graph import DISJOINT_PATHS, proof
from engine.protocols import machine
from tests.engine.oracle.armies import army
from tests.soak import scaled, soak, soak_except

PROMISES = ("agreement", "validity", "consistency")
SIZES = ((4, 1, 3), (5, 1, 3), (6, 1, 3), (6, 1, 5), (7, 2, 6), (8, 1, 4), (8, 2, 5))
"""Generals, m and p."""


def graph(
    size: tuple[int, int, int], traitors: tuple[int, ...], order: str = "attack", **faults: Any
) -> Rounds:
    n, m, p = size
    built = machine("oral-messages-on-graph", generals=n, depth=m, neighbours=p)
    return Rounds(built, (order, *(None,) * (n - 1)), Faults(traitors, **faults))


def asked(start: Rounds | Run[Any], about: str, wanted: bool = False) -> Question:
    run = Run(start) if isinstance(start, Rounds) else start
    return Question(run, about, wanted, frozenset({"traitor"}), {}, "lies")


@pytest.mark.parametrize("order", soak_except(ORDERS, "attack"))
@pytest.mark.parametrize(
    ("size", "traitor"), [soak(s, t) if t > 2 else (s, t) for s in SIZES[:3] for t in range(s[0])]
)
def test_one_traitor_matches_brute_force(size: tuple[int, int, int], traitor: int, order: str) -> None:
    for about in PROMISES:
        question = asked(graph(size, (traitor,), order), about)
        plain = search.answer(question, SearchLimits(4_000))
        if plain.verdict == "vacuous":
            with pytest.raises(Unanswerable):
                oral_on_graph.answer(question)
        else:
            assert oral_on_graph.answer(question).verdict == plain.verdict == "impossible"


@settings(max_examples=scaled(60), deadline=None, derandomize=True)
@given(st.integers(0, 9999), st.sampled_from(SIZES), st.integers(1, 3))
def test_random_runs_never_violate_a_proved_property(
    seed: int, size: tuple[int, int, int], traitors: int
) -> None:
    dice = Random(seed)
    who = tuple(sorted(dice.sample(range(size[0]), traitors)))
    model = graph(size, who, dice.choice(ORDERS))
    run = play(model, {"traitor": dice.choice((Seeded(seed), Flip(), Silent(), Split()))})
    built: Any = model.machine
    if proof(built, who):
        assert find_property(model, "consistency").judge(model, run.now).holds


def test_breakable_cases_have_no_proof() -> None:
    """Two of the three neighbours on a ring, or the commander and one of them."""
    for who in ((0, 1), (1, 3)):
        question = asked(graph((6, 1, 3), who), "consistency")
        with pytest.raises(Unanswerable):
            oral_on_graph.answer(question)
        assert ask(question, SearchLimits(20_000)).verdict == "winnable"


def test_different_tie_breaks_have_no_proof() -> None:
    """A traitor commander splits four values two against two."""
    defaults = ("retreat", "retreat", "attack", "retreat", "retreat", "retreat")
    built: Any = machine("oral-messages-on-graph", generals=6, depth=1, neighbours=4, default=defaults)
    question = asked(Rounds(built, ("attack", *(None,) * 5), Faults((0,))), "agreement")
    assert not proof(built, (0,))
    assert search.answer(question).verdict == "winnable"
    assert proof(built, (0, 2)) == ()
    assert proof(built, (2,))


def test_the_proof_gives_the_models_numbers() -> None:
    found = ask(asked(graph((8, 1, 4), (3,)), "validity"))
    assert (found.verdict, found.because.rule, found.states) == ("impossible", DISJOINT_PATHS, 0)
    assert "by at least 4 paths" in found.proof[1]
    assert "at least 3 bring the true order" in found.proof[1]
    for who, lines in (((0,), 4), ((0, 5), 4), ((3, 5), 2)):
        found = ask(asked(graph((7, 2, 6), who), "agreement"))
        assert len(found.proof) == lines
        assert found.because.text == found.proof[0]
        assert all(line.endswith(".") for line in found.proof)
    half_way = Run(graph((7, 2, 6), (0,))).then(1, 0, 1)
    assert ask(asked(half_way, "agreement")).proof == ask(asked(graph((7, 2, 6), (0,)), "agreement")).proof


def test_unsupported_questions_are_refused() -> None:
    for question in (
        asked(graph((4, 1, 3), (1,)), "agreement", wanted=True),
        asked(graph((4, 1, 3), (1,)), "split"),
        asked(graph((4, 1, 3), (0,)), "validity"),
        asked(graph((4, 1, 3), (1,), captures=1), "agreement"),
        asked(graph((4, 1, 3), (1,), crashes=1), "agreement"),
        asked(graph((4, 1, 3), (), seats=(0, 1)), "agreement"),
        Question(Run(army(4, 1, (3,))), "agreement", False, frozenset({"traitor"})),
    ):
        with pytest.raises(Unanswerable):
            oral_on_graph.answer(question)
