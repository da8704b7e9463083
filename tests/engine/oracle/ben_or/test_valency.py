"""Valency, checked against known tables, an unreduced search of small models, and replayed runs."""

from collections.abc import Sequence
from dataclasses import replace
from functools import cache
from itertools import product
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from engine.model.agents import Seeded
from engine.model.configuration import Configuration, Phase
from engine.model.faults import Faults
from engine.model.play_out import play
from engine.model.run import Run
from engine.model.timing.asynchronous import Asynchronous, Crash
from engine.oracle.ben_or.phase_graph import PhaseGraph, Rules
from engine.oracle.ben_or.position import Event, InTransit, apply_events
from engine.oracle.possible_decisions import valences
from engine.oracle.question import SearchLimits
from engine.oracle.solver import Valences
from engine.protocols import machine
from engine.protocols.asynchronous.ben_or import UNSURE, BenOr, Coin, Vote, ben_or
from tests.engine.oracle.ben_or.valency_helpers import A, R, army, wandered
from tests.engine.oracle.raw_valency import Node, configuration, graph_from, node_of, valences_in
from tests.engine.protocols.asynchronous.ben_or_helpers import TestTheEndlessRun
from tests.engine.schedules import happened
from tests.soak import scaled, soak

pytestmark = pytest.mark.slow

COINS: tuple[Coin, ...] = ("zero", "parity", "keep", "fair")
SIZES = [(2, 0), (3, 1), (4, 1), (5, 1), (5, 2), (6, 2), (7, 2), (7, 3)]


def shown(valence: frozenset[Any] | None) -> str:
    """A, R, AR, - for none, ? for unknown."""
    if valence is None:
        return "?"
    return "".join(letter for order, letter in ((A, "A"), (R, "R")) if order in valence) or "-"


class TestTheTable:
    """By the number of ATTACKs among three generals, one crash."""

    RULES = {
        "zero": ["R", "R", "AR", "A"],
        "parity": ["R", "AR", "A", "A"],
        "keep": ["R", "R", "A", "A"],
        "fair": ["R", "AR", "AR", "A"],
    }

    @pytest.mark.parametrize("coin", COINS)
    def test_valences_of_three_generals(self, coin: Coin) -> None:
        for inputs in product("RA", repeat=3):
            found = valences(army("".join(inputs), coin, crashes=1), army("".join(inputs), coin).initial())
            assert shown(found.now) == self.RULES[coin][inputs.count("A")]

    @pytest.mark.parametrize("coin", COINS)
    @pytest.mark.parametrize(("n", "f"), [(n, f) if n < 6 else soak(n, f) for n, f in SIZES])
    def test_both_graphs_agree_on_fresh_rounds(self, n: int, f: int, coin: Coin) -> None:
        """This also holds after crashes, so every fresh round has a known valence."""
        rules = Rules(n, n - f, n // 2, f, coin)
        sure, generous = PhaseGraph(rules, False), PhaseGraph(rules, True)
        for living in range(n - f, n + 1):
            assert sure.table(living) == generous.table(living)

    @pytest.mark.parametrize("coin", ["zero", "parity", "fair"])
    @pytest.mark.parametrize("n", [3, 4, 5, soak(6), soak(7)])
    def test_some_inputs_are_bivalent(self, n: int, coin: Coin) -> None:
        """Fischer, Lynch, Paterson, lemma 2."""
        assert any(
            valences(
                army("A" * k + "R" * (n - k), coin), army("A" * k + "R" * (n - k), coin).initial()
            ).bivalent
            for k in range(n + 1)
        )

    def test_an_even_split_never_decides_with_the_keep_rule(self) -> None:
        """n=4, f=1: three votes from a 2-2 split are never a majority, so all keep their orders forever."""
        model = army("AARR", "keep")
        assert shown(valences(model, model.initial()).now) == "-"

    def test_even_rounds_mirror_odd_rounds(self) -> None:
        for n, f in SIZES:
            table = PhaseGraph(Rules(n, n - f, n // 2, f, "parity"), False).table(n)[-1]
            for k in range(n + 1):
                flipped = {A if order == R else R for order in table[0, n - k]}
                assert table[1, k] == flipped

    def test_mixed_inputs_are_bivalent_with_a_coin_when_n_is_2f_plus_1(self) -> None:
        for n, f in ((3, 1), (5, 2), (7, 3), (9, 4)):
            table = PhaseGraph(Rules(n, n - f, n // 2, f, "fair"), False).table(n)[-1]
            assert ["".join(sorted(v[0] for v in table[-1, k])) for k in range(n + 1)] == [
                "r",
                *["ar"] * (n - 1),
                "a",
            ]


@cache
def all_positions(
    inputs: str, coin: Coin, rounds: int, crashes: int
) -> tuple[Asynchronous, dict[Node, dict[Any, set[Node]]], dict[Node, frozenset[str]]]:
    model = army(inputs, coin, rounds, crashes)
    graph = graph_from(model, node_of(model.initial()), crashes)
    return model, graph, valences_in(graph)


class TestAgainstFullSearch:
    """Every position of three generals up to the first decision, omitting only stale messages."""

    @pytest.mark.soak
    @pytest.mark.parametrize(
        ("inputs", "coin", "rounds", "crashes", "every"),
        [
            soak("RRA", "parity", 2, 0, 10),
            ("RRA", "fair", 1, 1, 1),
            ("RA", "zero", 3, 1, 1),
        ],
    )
    def test_the_current_valence_matches(
        self, inputs: str, coin: Coin, rounds: int, crashes: int, every: int
    ) -> None:
        """Checks a sample of the positions."""
        model, graph, truth = all_positions(inputs, coin, rounds, crashes)
        for node in list(graph)[::every]:
            assert valences(model, configuration(model, node)).now == truth[node]

    @pytest.mark.parametrize(
        ("inputs", "coin", "rounds", "crashes", "every"),
        [soak("RRA", "parity", 2, 0, 60), ("RA", "zero", 3, 1, 1), ("RRA", "fair", 1, 1, 20)],
    )
    def test_the_valence_after_each_event_matches(
        self, inputs: str, coin: Coin, rounds: int, crashes: int, every: int
    ) -> None:
        model, graph, truth = all_positions(inputs, coin, rounds, crashes)
        for node in list(graph)[::every]:
            now = configuration(model, node)
            if node[3] or now.phase is not Phase.SCHEDULE:
                continue
            each = valences(model, now).each
            assert len(each) == len(now.agenda[0])
            for happening, found in zip(now.agenda[0], each, strict=True):
                if isinstance(happening, Crash):
                    after = graph[node][happening.process]
                else:
                    letter = happening.messages[0]
                    after = graph[node][letter.sender, letter.receiver, letter.payload]
                assert found == frozenset().union(*(truth[then] for then in after))

    @pytest.mark.soak
    def test_a_valence_is_the_union_of_its_successors(self) -> None:
        """A second method for the fixpoint: a node is bivalent if both decisions are reachable from it."""
        _, graph, truth = all_positions("RRA", "fair", 1, 1)
        for node in graph:
            seen, waiting = {node}, [node]
            while waiting:
                for after in graph[waiting.pop()].values():
                    waiting += [n for n in after if n not in seen]
                    seen |= after
            assert truth[node] == frozenset().union(*(n[3] for n in seen))


POSITIONS = st.builds(
    wandered,
    st.text("AR", min_size=2, max_size=5),
    st.sampled_from(COINS),
    st.integers(0, 2),
    st.lists(st.integers(0, 2**16), max_size=60),
    st.sampled_from([2, 3, 50]),
)


class TestAnyPosition:
    @pytest.mark.soak
    @settings(max_examples=scaled(60))
    @given(POSITIONS)
    def test_each_option_has_the_valence_of_its_successor(self, run: Run[Configuration]) -> None:
        """The current valence is the union of the options' valences."""
        found = valences(run.model, run.now)
        options = run.pending.options if run.pending is not None else ()
        assert len(found.each) == len(options)
        for option, each in enumerate(found.each):
            assert each == valences(run.model, run.model.apply(run.now, option)).now
        if options and found.now is not None and None not in found.each:
            assert found.now == frozenset[str]().union(*(each or () for each in found.each))

    @settings(max_examples=scaled(40))
    @given(POSITIONS, st.data())
    def test_valence_is_invariant_under_renaming(self, run: Run[Configuration], data: st.DataObject) -> None:
        model = run.model
        assert isinstance(model, Asynchronous)
        if run.now.phase is Phase.QUESTIONS:
            return
        to = data.draw(st.permutations(range(model.machine.processes)))
        assert valences(model, renamed(model, run.now, to)).now == valences(model, run.now).now

    @settings(max_examples=scaled(40))
    @given(POSITIONS, st.data())
    def test_disjoint_deliveries_commute(self, run: Run[Configuration], data: st.DataObject) -> None:
        """Fischer, Lynch, Paterson, lemma 1: the order of deliveries to two processes does not matter."""
        if run.now.phase is not Phase.SCHEDULE:
            return
        model: Any = run.model
        letters = [d.messages[0] for d in run.now.agenda[0] if hasattr(d, "messages")]
        one = data.draw(st.sampled_from(letters))
        others = [letter for letter in letters if letter.receiver != one.receiver]
        if not others:
            return
        other = data.draw(st.sampled_from(others))
        ends = [arrived(arrived(run, first), second) for first, second in ((one, other), (other, one))]
        if None not in ends:
            here, there = (end.now for end in ends if end is not None)
            assert model.search_key(here) == model.search_key(there)
            assert valences(model, here).now == valences(model, there).now


def arrived(run: Run[Configuration] | None, letter: Any) -> Run[Configuration] | None:
    """The run in which this message arrives next; None if a coin toss is then pending."""
    if run is None:
        return None
    for option, happening in enumerate(run.now.agenda[0]):
        if hasattr(happening, "messages") and happening.messages[0].serial == letter.serial:
            after = run.then(option)
            return after if after.now.phase is Phase.SCHEDULE else None
    raise AssertionError(letter)


def renamed(model: Asynchronous, now: Configuration, to: Sequence[int]) -> Configuration:
    """A configuration in which process p is renamed to[p]."""
    states: Any = now.states
    back = [to.index(p) for p in range(len(to))]
    twin = replace(
        now,
        states=tuple(
            replace(states[b], seen=tuple(sorted((r, ph, to[who], v) for r, ph, who, v in states[b].seen)))
            for b in back
        ),
        wire=tuple(replace(m, sender=to[m.sender], receiver=to[m.receiver]) for m in now.wire),
        decisions=tuple(now.decisions[b] for b in back),
        crashed=tuple(sorted(to[p] for p in now.crashed)),
        agenda=(),
    )
    return model._schedule(twin)


class TestLateStart:
    """A process that starts a phase late counts all the votes already there, even more than n-f."""

    def run(self) -> Run[Configuration]:
        """G1 crashes in phase 2, after both others have received its "no majority" report."""
        run = Run(army("RAR", "keep", crashes=1))
        return happened(run, "deliver 3", "deliver 8", "deliver 7", "crash 0")

    def test_three_votes_force_a_decision_that_two_would_not(self) -> None:
        """G3 sees a majority first. Its report reaches G2 in phase 1, as G1's did: three votes in phase 2."""
        run = self.run()
        states: Any = run.now.states
        assert [state.phase for state in states] == [2, 1, 1]
        assert shown(valences(run.model, run.now).now) == "R"

    @pytest.mark.soak
    def test_it_agrees_with_a_full_search(self) -> None:
        """Without crashes, the graphs are right where they agree, and give None where they disagree.

        They differ in four positions, where somebody is two phases behind.
        """
        model = army("RAR", "keep", 2)
        start = node_of(happened(Run(model), "deliver 3", "deliver 8", "deliver 7").now)
        graph = graph_from(model, start, 0)
        truth = valences_in(graph)
        answers = [(valences(model, configuration(model, node)).now, truth[node]) for node in graph]
        assert len(answers) == 1187
        assert [found for found, true in answers if found != true] == [None] * 4


def two_tosses_in_a_row() -> list[Event]:
    """G2 and G3 are a round ahead, and G1 already has G2's votes for that round when it tosses its coin."""
    both: list[Event] = []
    for place, tells in (
        ((1, 1), (R, A)),
        ((1, 2), (UNSURE,) * 2),
        ((2, 1), (A, R)),
        ((2, 2), (UNSURE,) * 2),
    ):
        for receiver, value, coin in ((1, tells[1], A), (2, tells[0], R)):
            both.append(InTransit(receiver, 3 - receiver, Vote(*place, value)))
            both += [coin] if place[1] == 2 else []
    last: list[Event] = [
        InTransit(0, 1, Vote(2, 2, UNSURE)),
        InTransit(0, 1, Vote(2, 1, A)),
        InTransit(0, 2, Vote(1, 1, A)),
        InTransit(0, 1, Vote(1, 2, UNSURE)),
    ]
    return [*both, *last]


class TestPendingCoinToss:
    def test_each_outcome_is_an_option(self) -> None:
        model = army("RRA", "fair")
        met = 0
        for seed in range(10):
            for now in play(model, {"scheduler": Seeded(seed), "nature": Seeded(seed)}).configurations:
                if now.phase is Phase.QUESTIONS:
                    met += 1
                    found = valences(model, now)
                    afters = [model.apply(now, option) for option in range(2)]
                    assert found.each == tuple(valences(model, after).now for after in afters)
                    assert found.now == frozenset[str]().union(*(each or () for each in found.each))
        assert met > 10

    def test_one_toss_can_immediately_follow_another(self) -> None:
        run = apply_events(Run(army("RRA", "fair")), two_tosses_in_a_row())
        model: Any = run.model
        assert run.now.phase is Phase.QUESTIONS
        assert shown(valences(model, run.now).now) == "AR"
        again = apply_events(run, [R])
        assert again.now.phase is Phase.QUESTIONS
        assert valences(model, run.now).each[1] == valences(model, again.now).now
        assert apply_events(run, [A]).now.phase is Phase.SCHEDULE


class TestLessonPosition:
    """The position of the lesson after nine deliveries: the second phase of round 2."""

    def test_valences_of_the_six_pending_deliveries(self) -> None:
        run = Run(army("RRA"))
        for number, quorum in enumerate(TestTheEndlessRun.QUORUMS[:3]):
            for hearer, teller in quorum.items():
                place = 1 + number // 2, number % 2 + 1
                votes = {m.payload for m in run.now.wire if (m.sender, m.receiver) == (teller, hearer)}
                run = apply_events(
                    run, [InTransit(hearer, teller, v) for v in sorted(votes) if (v.round, v.phase) == place]
                )
        found = valences(run.model, run.now)
        fresh = {}
        for happening, each in zip(run.now.agenda[0], found.each, strict=True):
            letter = happening.messages[0]
            if (letter.payload.round, letter.payload.phase) == (2, 2):
                fresh[letter.receiver, letter.sender] = letter.payload.value[0], shown(each)
            else:
                assert shown(each) == "AR"
        assert len(found.each) == 6 + 9
        assert fresh == {
            (0, 1): ("u", "AR"),
            (0, 2): ("a", "A"),
            (1, 0): ("u", "AR"),
            (1, 2): ("a", "A"),
            (2, 0): ("u", "AR"),
            (2, 1): ("u", "AR"),
        }


class TestOtherMachines:
    def test_a_limited_search_gives_exact_results_or_none(self) -> None:
        model = army("RRA", rounds=1)
        byzantine = Asynchronous(BenOr(3, 0, "zero", "byzantine", 1), (R, R, A))
        everything = valences(byzantine, byzantine.initial(), SearchLimits(5000))
        assert everything.now is not None
        cut = valences(byzantine, byzantine.initial(), SearchLimits(3))
        assert cut.now is None
        assert cut.states <= 4
        assert valences(model, model.initial()).now == frozenset({R})

    def test_the_search_agrees_with_the_graph(self) -> None:
        """FIFO links change nothing here, but force the search because the graph does not support them."""
        inputs = (A, R)
        for coin in COINS:
            known = Asynchronous(ben_or(2, 0, coin, rounds=2), inputs)
            orderly = Asynchronous(ben_or(2, 0, coin, rounds=2), inputs, Faults(fifo=True))
            found, searched = (valences(model, model.initial()) for model in (known, orderly))
            assert found.now == searched.now
            assert found.each == searched.each
            assert searched.states > 10

    def test_paxos_is_bivalent_until_a_value_is_chosen(self) -> None:
        model = Asynchronous(machine("paxos", acceptors=1, proposers=2, ballots=1), (A, R, None))
        found = valences(model, model.initial(), SearchLimits(20_000))
        assert found.now == frozenset({A, R})
        assert found.bivalent

    def test_only_a_traitor_sender_makes_a_broadcast_bivalent(self) -> None:
        loyal = Asynchronous(machine("reliable-broadcast", generals=4), (A, None, None, None))
        assert valences(loyal, loyal.initial(), SearchLimits(400)).now in (None, frozenset({A}))

    def test_a_finished_run_has_no_options(self) -> None:
        run = Run(army("RRA")).finish_honestly()
        assert valences(run.model, run.now) == Valences(frozenset({run.now.decisions[0]}), ())
