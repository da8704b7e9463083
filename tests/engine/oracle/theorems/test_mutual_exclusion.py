"""Mutual exclusion: the proofs against exhaustive and random schedules, and attacks by reordering."""

from itertools import product
from random import Random
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from engine.model.agents import Seeded
from engine.model.configuration import Configuration
from engine.model.faults import Faults
from engine.model.network_faults import NetworkFaults
from engine.model.play_out import play
from engine.model.properties import find_property
from engine.model.run import Run
from engine.model.timing.asynchronous import Asynchronous
from engine.oracle import search
from engine.oracle.ask import ask
from engine.oracle.question import Answer, Question, SearchLimits, Unanswerable
from engine.oracle.theorems import mutual_exclusion
from engine.oracle.theorems.mutual_exclusion import OLDEST_FIRST, proof
from engine.protocols import machine
from tests.engine.oracle.armies import army
from tests.soak import scaled, soak_except

RULES = ("lamport-mutex", "ricart-agrawala")
PROMISES = ("mutual-exclusion", "progress")
LARGER = ((2, 2), (3, 1))


def bridge(rule: str, generals: int = 2, entries: int = 1, **faults: Any) -> Asynchronous:
    built = machine(rule, generals=generals, entries=entries)
    return Asynchronous(built, (None,) * generals, Faults(**faults))


def asked(
    start: Asynchronous | Run[Configuration], about: str, measure: Any = "steps", wanted: bool = False
) -> Question:
    run = Run(start) if isinstance(start, Asynchronous) else start
    return Question(run, about, wanted, frozenset({"scheduler", "network"}), {}, measure)


def answered(question: Question, limits: SearchLimits | None = None) -> Answer:
    """The answer, with its witness replayed pick by pick."""
    found = mutual_exclusion.answer(question, limits or SearchLimits(20_000))
    if found.verdict == "winnable":
        assert found.line is not None
        line, start = found.line, question.start
        assert line.picks[: len(start.picks)] == start.picks
        now = question.model.initial()
        for pick in line.picks:
            now = question.model.apply(now, pick)
        assert question.model.choice(now) is None
        assert question.reached(now)
        counted = line.spent().get("steps", 0) - start.spent().get("steps", 0)
        assert found.cost == (counted if question.measure == "steps" else None)
    return found


class TestProofs:
    @pytest.mark.parametrize(("rule", "about", "generals"), product(RULES, PROMISES, (2, 3, 6)))
    def test_the_proof_gives_the_models_numbers(self, rule: str, about: str, generals: int) -> None:
        question = asked(bridge(rule, generals, 2, fifo=rule == "lamport-mutex"), about)
        found = ask(question)
        assert (found.verdict, found.because.rule, found.states) == ("impossible", OLDEST_FIRST, 0)
        assert found.because.text == found.proof[0]
        assert all(line.endswith(".") for line in found.proof)
        each = "the other general" if generals == 2 else f"each of the {generals - 1} others"
        assert any(each in line for line in found.proof)

    @pytest.mark.parametrize(("rule", "about"), product(RULES, PROMISES))
    def test_the_search_agrees_for_two_generals(self, rule: str, about: str) -> None:
        question = asked(bridge(rule, fifo=rule == "lamport-mutex"), about)
        assert proof(question.model, about)
        assert search.answer(question, SearchLimits(20_000)).verdict == "impossible"

    @pytest.mark.parametrize(
        ("rule", "captures", "crashes"), [(RULES[1], 1, 0), (RULES[1], 1, 1), (RULES[0], 0, 1)]
    )
    def test_the_search_agrees_with_losses_and_crashes(self, rule: str, captures: int, crashes: int) -> None:
        model = bridge(rule, captures=captures, crashes=crashes, fifo=rule == "lamport-mutex")
        question = asked(model, "mutual-exclusion", None)
        assert proof(model, "mutual-exclusion")
        assert not proof(model, "progress")
        assert search.answer(question, SearchLimits(20_000)).verdict == "impossible"

    @settings(max_examples=scaled(40), deadline=None, derandomize=True)
    @given(st.integers(0, 10**6), st.sampled_from(RULES), st.integers(2, 4), st.integers(1, 3), st.booleans())
    def test_random_runs_never_violate_a_proved_property(
        self, seed: int, rule: str, generals: int, entries: int, calm: bool
    ) -> None:
        dice = Random(seed)
        fifo = rule == "lamport-mutex"
        faults = {} if calm else {"crashes": dice.randrange(3), "captures": 0 if fifo else dice.randrange(4)}
        model = bridge(rule, generals, entries, fifo=fifo, **faults)
        run = play(model, {"scheduler": Seeded(seed), "network": Seeded(seed + 1)})
        for about in PROMISES:
            if proof(model, about):
                assert find_property(model, about).judge(model, run.now).holds
        assert proof(model, "mutual-exclusion")

    def test_a_lost_message_on_fifo_links_needs_the_search(self) -> None:
        question = asked(bridge("lamport-mutex", fifo=True, captures=1), "mutual-exclusion", "captures")
        with pytest.raises(Unanswerable):
            mutual_exclusion.answer(question)
        found = ask(question)
        assert (found.verdict, found.cost) == ("winnable", 1)

    def test_unsupported_questions_are_refused(self) -> None:
        plain = bridge("ricart-agrawala", 3)
        cases = [
            asked(plain, "mutual-exclusion", wanted=True),
            asked(bridge("ricart-agrawala", captures=1), "progress"),
            asked(bridge("lamport-mutex", fifo=True, crashes=1), "progress"),
            asked(bridge("lamport-mutex", fifo=True, crashes=1, restarts=1), "mutual-exclusion"),
            asked(bridge("ricart-agrawala", roads=NetworkFaults(edges=((0, 1),))), "mutual-exclusion"),
            asked(bridge("lamport-mutex"), "mutual-exclusion", "captures"),
            Question(Run(bridge("lamport-mutex")), "mutual-exclusion", False, frozenset({"network"})),
            Question(Run(army(4, 1, (3,))), "agreement", False, frozenset({"traitor"})),
        ]
        for question in cases:
            with pytest.raises(Unanswerable):
                mutual_exclusion.answer(question)


class TestReordering:
    @pytest.mark.parametrize(
        ("generals", "about", "steps"),
        [
            (2, "mutual-exclusion", 10),
            (3, "mutual-exclusion", 21),
            (4, "mutual-exclusion", 36),
            (3, "progress", 18),
            (4, "progress", 32),
        ],
    )
    def test_the_heuristic_schedule_meets_the_lower_bound(self, generals: int, about: str, steps: int) -> None:
        """n timers, n(n-1) requests and replies, and n steps per entry. One or two generals must enter."""
        n = generals
        crossings = 2 if about == "mutual-exclusion" else 1
        assert steps == n + 2 * n * (n - 1) + crossings * n
        found = answered(asked(bridge("lamport-mutex", generals), about))
        assert (found.verdict, found.cost, found.states) == ("winnable", steps, steps)
        assert answered(asked(bridge("lamport-mutex", generals), about, None)).cost is None

    def test_two_generals_that_enter_once_never_starve(self) -> None:
        found = answered(asked(bridge("lamport-mutex"), "progress"))
        assert (found.verdict, found.proof) == ("impossible", (found.because.text,))

    @pytest.mark.soak
    @pytest.mark.parametrize("about", soak_except(PROMISES, "mutual-exclusion"))
    def test_two_generals_that_enter_twice(self, about: str) -> None:
        question = asked(bridge("lamport-mutex", 2, 2), about)
        ours = answered(question)
        assert (ours.verdict, ours.cost) == ("winnable", 16)
        assert mutual_exclusion.answer(question, SearchLimits(9)).verdict == "unknown"

    @settings(max_examples=scaled(15), deadline=None, derandomize=True)
    @given(st.integers(0, 10**6), st.integers(0, 9), st.sampled_from(PROMISES))
    def test_random_positions_of_two_generals_match_the_search(self, seed: int, picks: int, about: str) -> None:
        dice, run = Seeded(seed), Run(bridge("lamport-mutex"))
        for _ in range(picks):
            if run.pending is None:
                break
            run.extend(dice.pick(run, run.pending))
        question = asked(run, about)
        ours, plain = answered(question), search.answer(question)
        assert (ours.verdict, ours.cost) == (plain.verdict, plain.cost)
        assert ours.states <= plain.states

    @pytest.mark.soak
    @settings(max_examples=scaled(12), deadline=None, derandomize=True)
    @given(st.integers(0, 10**6), st.integers(6, 12), st.sampled_from(LARGER), st.sampled_from(PROMISES))
    def test_late_positions_of_more_generals_match_the_search(
        self, seed: int, left: int, size: tuple[int, int], about: str
    ) -> None:
        """A few steps from the end, where a search without the bound finishes."""
        cast = {"scheduler": Seeded(seed)}
        whole = play(bridge("lamport-mutex", *size), cast)
        run = Run(whole.model).then(*whole.picks[: max(0, len(whole.picks) - left)])
        question = asked(run, about)
        ours, plain = answered(question), search.answer(question)
        assert (ours.verdict, ours.cost) == (plain.verdict, plain.cost)
