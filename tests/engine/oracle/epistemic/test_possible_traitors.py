"""The traitor sets that explain a general's view: the contradiction graph against brute force."""

from itertools import combinations
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from engine.model.agents import Flip, Loyal, Seeded, Silent, Split
from engine.model.configuration import Configuration
from engine.model.faults import Faults
from engine.model.orders import ORDERS
from engine.model.play_out import play
from engine.model.run import Run, View
from engine.model.transitions import Model
from engine.oracle.epistemic.possible_traitors import (
    Contradiction,
    classify_processes,
    consistent_sets,
    contradictions,
    count_traitor_sets,
    max_traitors,
    received_orders,
)
from engine.oracle.epistemic.worlds import behaviours
from engine.oracle.question import SearchLimits, Unanswerable
from engine.protocols.oral.oral_messages import OralMessages
from tests.engine.oracle.armies import army, two_faced
from tests.engine.worlds import ic, om, runs, say, two
from tests.soak import scaled, soak


def sets(run: Run[Configuration], general: int, **limits: Any) -> list[list[int]]:
    found = consistent_sets(run, general, **limits)
    assert found is not None
    return [sorted(traitors) for traitors in found]


class TestWhoLied:
    """Exactly what can be concluded in the level."""

    def test_one_contradicting_relay_leaves_the_traitor_ambiguous(self) -> None:
        """L1's view among four generals: the order is A, L2 relays A, and L3 relays R."""
        run = play(army(4, 1, (3,)), {"traitor": Flip()})
        assert sets(run, 1) == [[0], [3]]
        assert classify_processes([frozenset({0}), frozenset({3})], 4, 1) == {
            0: "cannot tell",
            2: "loyal",
            3: "cannot tell",
        }

    def test_two_contradicting_relays_convict_the_commander(self) -> None:
        run = play(army(4, 1, (0,)), {"traitor": two_faced(1, 4)})
        assert sets(run, 1) == [[0]]
        assert classify_processes([frozenset({0})], 4, 1) == {0: "traitor", 2: "loyal", 3: "loyal"}

    @pytest.mark.parametrize("liar", [Flip(), Silent(), Split(), Seeded(3)])
    def test_slide_28_leaves_exactly_the_commander_and_l1(self, liar: Any) -> None:
        cast = {"traitor:0": two_faced(4, 8), "traitor:1": liar}
        run = play(army(8, 2, (0, 1)), cast)
        assert sets(run, 5) == [[0, 1]]
        # The number of possible sets falls each round.
        falls = [len(sets(run, 5, rounds=rounds)) for rounds in range(4)]
        assert falls[:2] == [count_traitor_sets(8, 2)] * 2 == [29, 29]
        assert falls == sorted(falls, reverse=True)
        assert falls[3] == 1

    def test_slide_28_if_l1_never_contradicts_anybody(self) -> None:
        """The commander is convicted. The others all remain suspects."""
        run = play(army(8, 2, (0, 1)), {"traitor:0": two_faced(4, 8), "traitor:1": Loyal()})
        assert sets(run, 5) == [[0], *([0, p] for p in (1, 2, 3, 4, 6, 7))]

    def test_silence_convicts_the_sender(self) -> None:
        run = play(army(4, 1, (3,)), {"traitor": Silent()})
        assert sets(run, 1) == [[3]]


def test_what_was_heard_includes_silences() -> None:
    run = say(om(4, 1, traitors=(3,)), {((0, 3), 1): None})
    assert received_orders(run, 1) == {(0,): "attack", (0, 2): "attack", (0, 3): None}
    assert received_orders(run, 1, 1) == {(0,): "attack"}
    assert received_orders(run, 0) == {}


def test_contradictions_are_described_for_the_player() -> None:
    model = army(5, 2, (4,))
    run = play(model, {"traitor": Flip()})
    found = contradictions(received_orders(run, 1))
    assert found[0] == Contradiction((0,), "attack", 4, "retreat")
    assert found[0].sentence(model, "you") == (
        "C told you ATTACK; L4 says that C told him RETREAT: C or L4 is a traitor."
    )
    deep = Contradiction((0, 2), "attack", 4, "retreat")
    assert deep in found
    assert deep.sentence(model, "L1") == (
        "L2 told L1 that C said ATTACK; L4 says that L2 told him that C said RETREAT: L2 or L4 is a traitor."
    )
    silent = contradictions({(0,): "attack", (0, 2): None})
    assert [c.sentence(model, "you") for c in silent] == ["L2 told you nothing about C: he is a traitor."]
    assert silent[0].suspects == {2}


@pytest.mark.parametrize(("generals", "depth", "most"), [(3, 1, 2), soak(4, 1, 2), (4, 2, 1)])
def test_it_matches_brute_force(generals: int, depth: int, most: int) -> None:
    """For every view that L1 can have, the result is exactly the traitor sets that can produce it."""
    machine = OralMessages(generals, depth)
    others = [p for p in range(generals) if p != 1]
    views: dict[View, set[tuple[int, ...]]] = {}
    first: dict[View, Run[Configuration]] = {}
    for size in range(most + 1):
        for traitors in combinations(others, size):
            for order in ORDERS:
                for run in behaviours(machine, order, traitors):
                    view = run.view(1)
                    views.setdefault(view, set()).add(traitors)
                    first.setdefault(view, run)
    assert len(views) >= 9
    for view, possible in views.items():
        assert sets(first[view], 1, most=most) == sorted(
            [list(traitors) for traitors in possible], key=lambda traitors: (len(traitors), traitors)
        )


def test_it_matches_brute_force_after_each_round() -> None:
    """Three generals, and one lieutenant's view after the first of two rounds."""
    machine = OralMessages(3, 1)
    early: dict[View, set[tuple[int, ...]]] = {}
    kept: list[tuple[View, Run[Configuration]]] = []
    for traitors in ((), (0,), (2,)):
        for order in ORDERS:
            for run in behaviours(machine, order, traitors):
                view = run.view(1)[:2]
                early.setdefault(view, set()).add(traitors)
                kept.append((view, run))
    for view, run in kept:
        assert {tuple(t) for t in sets(run, 1, most=1, rounds=1)} == early[view]


def test_it_matches_brute_force_for_interactive_consistency() -> None:
    """Three generals, each with an input, and at most one traitor."""
    views: dict[View, set[tuple[int, ...]]] = {}
    first: dict[View, Run[Configuration]] = {}
    for a in ORDERS:
        for b in ORDERS:
            for traitors in ((), (0,), (2,)):
                for run in runs(ic((a, "attack", b), 1, traitors)):
                    views.setdefault(run.view(1), set()).add(traitors)
                    first.setdefault(run.view(1), run)
    for view, possible in views.items():
        assert {tuple(t) for t in sets(first[view], 1, most=1)} == possible


@settings(max_examples=scaled(40), deadline=None)
@given(st.integers(0, 10**6), st.sampled_from([(5, 1, 2), (6, 2, 2), (7, 2, 2), (8, 1, 3), (10, 2, 2)]))
def test_the_real_traitors_are_always_a_possible_set(seed: int, shape: tuple[int, int, int]) -> None:
    """Each round adds information, so the number of sets never grows."""
    generals, depth, count = shape
    traitors = tuple(sorted((seed + 3 * i) % generals for i in range(count)))
    run = play(army(generals, depth, traitors), {"traitor": Seeded(seed)})
    general = next(p for p in range(1, generals) if p not in traitors)
    before = None
    for rounds in range(depth + 2):
        now = consistent_sets(run, general, rounds=rounds)
        assert now is not None
        assert frozenset(traitors) in now
        assert before is None or set(now) <= set(before)
        before = now


def test_every_view_of_ten_generals_is_answered() -> None:
    run = play(army(10, 3, (0, 8, 9)), {"traitor": Seeded(3)})
    assert all(sets(run, p) == [[0, 8, 9]] for p in range(1, 8))
    alone = play(army(10, 3, (9,)), {"traitor": Flip()})
    assert len(sets(alone, 1)) == 1 + 8 + 28
    assert count_traitor_sets(10, 3) == 1 + 9 + 36 + 84


def test_the_number_of_traitors_to_consider() -> None:
    assert max_traitors(Run(army(7, 2, ()))) == 2
    assert max_traitors(Run(army(7, 1, (0, 6)))) == 2
    assert max_traitors(Run(army(3, 0, (), seats=(0, 1)))) == 1


def test_the_search_limit_is_respected() -> None:
    run = play(army(7, 2, (6,)), {"traitor": Flip()})
    assert consistent_sets(run, 1, limits=SearchLimits(states=3)) is None


def test_other_faults_and_protocols_are_refused() -> None:
    with pytest.raises(Unanswerable):
        consistent_sets(Run(two("acknowledgements", depth=1)), 0)
    with pytest.raises(Unanswerable):
        consistent_sets(Run(army(4, 1, (3,), captures=1)), 1)
    oral = om(4, 1)
    model: Model = type(oral)(oral.machine, oral.inputs, Faults(), held=(2,), sends=True)
    with pytest.raises(Unanswerable):
        consistent_sets(Run(model), 1)
