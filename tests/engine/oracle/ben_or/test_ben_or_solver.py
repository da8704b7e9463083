"""The Ben-Or solver: witnesses are replayed, and "impossible" is checked against unreduced searches."""

from dataclasses import replace
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from engine.model.configuration import Configuration, Phase
from engine.model.faults import Faults
from engine.model.orders import ATTACK, RETREAT
from engine.model.properties import find_property
from engine.model.run import Run
from engine.model.timing.asynchronous import Asynchronous
from engine.oracle import search
from engine.oracle.ben_or.solver import answer
from engine.oracle.question import Answer, Question, SearchLimits, Unanswerable
from engine.protocols.asynchronous.ben_or import DONE, BenOr, Coin, ben_or
from tests.engine.oracle.ben_or.valency_helpers import army, wandered
from tests.engine.oracle.raw_valency import graph_from, node_of
from tests.soak import scaled, soak

A, R = ATTACK, RETREAT
BOTH = frozenset({"scheduler", "nature"})


def asked(
    start: Run[Configuration],
    about: str = "termination",
    measure: Any = "steps",
    owners: frozenset[str] = BOTH,
) -> Question:
    return Question(start, about, about == "cycle", owners, {}, measure)


def replays(question: Question, found: Answer) -> None:
    """Check that the witness extends the start, finishes, reaches the goal and has the reported cost."""
    line = found.line
    assert line is not None
    assert line.picks[: len(question.start.picks)] == question.start.picks
    again = Run(line.model, line.picks)
    assert again.over
    assert again.now == line.now
    assert question.reached(again.now)
    if question.measure == "steps":
        spent = again.spent(question.owners).get("steps", 0)
        assert found.cost == spent - question.start.spent(question.owners).get("steps", 0)
    else:
        assert found.cost is None


class TestNeverDeciding:
    NEVER = {
        # Indexed by the number of ATTACK inputs among three, then by the round limit: 1, or 2 and more.
        ("zero", 1): "-++-",
        ("zero", 2): "--+-",
        ("parity", 1): "-++-",
        ("parity", 2): "-+--",
        ("keep", 2): "-++-",
        ("fair", 2): "-++-",
        ("zero", 50): "--+-",
        ("parity", 50): "-+--",
    }

    @pytest.mark.parametrize(("coin", "rounds"), [soak(*case) if case[1] == 50 else case for case in NEVER])
    @pytest.mark.parametrize("crashes", [0, 1])
    def test_verdicts_for_three_generals(self, coin: Coin, rounds: int, crashes: int) -> None:
        for attackers, sign in enumerate(self.NEVER[coin, rounds]):
            inputs = "A" * attackers + "R" * (3 - attackers)
            question = asked(Run(army(inputs, coin, rounds, crashes)), measure=None if crashes else "steps")
            found = answer(question)
            assert found.verdict == ("winnable" if sign == "+" else "impossible")
            if sign == "+":
                replays(question, found)
                if not crashes:
                    assert found.cost == 3 * 2 * 2 * rounds
            else:
                assert found.proof

    @pytest.mark.soak
    @pytest.mark.parametrize(("coin", "crashes"), [soak("parity", 0), ("keep", 1)])
    def test_the_generic_search_agrees_for_one_round(self, coin: Coin, crashes: int) -> None:
        for inputs in ("RRA", "RRR"):
            start = Run(army(inputs, coin, 1, crashes)).then(0, 0, 0)
            question = asked(start, measure=None)
            searched = search.answer(question, SearchLimits(40_000))
            assert searched.verdict != "unknown"
            assert answer(question).verdict == searched.verdict

    def test_too_many_crashes_prevent_termination(self) -> None:
        """Three of five crash, so the survivors wait forever whatever votes they receive."""
        question = asked(Run(army("AAAAA", "parity", 50, 3)), measure=None)
        found = answer(question)
        assert found.verdict == "winnable"
        replays(question, found)
        assert found.line is not None
        assert len(found.line.now.crashed) == 3

    def test_verdicts_for_more_generals(self) -> None:
        question = asked(Run(army("RRARR", "parity", 6)))
        found = answer(question)
        assert found.cost == 5 * 4 * 2 * 6
        replays(question, found)
        assert answer(asked(Run(army("RAAAA", "parity", 50, 2)), measure=None)).verdict == "impossible"

    @pytest.mark.soak
    @settings(max_examples=scaled(25))
    @given(
        st.text("AR", min_size=3, max_size=4),
        st.sampled_from(["zero", "parity", "keep", "fair"]),
        st.integers(0, 1),
        st.lists(st.integers(0, 2**16), max_size=20),
        st.sampled_from([1, 2, 4]),
    )
    def test_verdicts_are_consistent_from_any_position(
        self, inputs: str, coin: Coin, crashes: int, picks: list[int], rounds: int
    ) -> None:
        """A winnable position has a pick after which it is still winnable; an impossible one has none."""
        start = wandered(inputs, coin, crashes, picks, rounds)
        question = asked(start, measure=None)
        if start.pending is None or start.now.phase is not Phase.SCHEDULE or any(start.now.decisions):
            return
        found = answer(question)
        if found.verdict == "winnable":
            replays(question, found)
            return
        assert found.verdict in ("impossible", "unknown")
        if found.verdict == "unknown":
            return
        for option in range(len(start.pending.options)):
            after = start.then(option)
            if after.over:
                assert not question.reached(after.now)
            elif after.now.phase is Phase.SCHEDULE and not any(after.now.decisions):
                assert answer(asked(after, measure=None)).verdict in ("impossible", "unknown")


class TestCycle:
    def test_the_three_general_level_has_a_cycle(self) -> None:
        question = asked(Run(army("RRA", rounds=2)), "cycle")
        found = answer(question)
        assert (found.verdict, found.cost) == ("winnable", 24)
        replays(question, found)

    @pytest.mark.parametrize(
        ("inputs", "coin", "rounds", "verdict"),
        [
            ("RRA", "parity", 2, "winnable"),
            soak("RAA", "parity", 2, "impossible"),
            ("RRR", "parity", 2, "impossible"),
            ("RRA", "parity", 3, "impossible"),
            ("RAA", "zero", 2, "winnable"),
            ("RRA", "keep", 1, "winnable"),
            ("AARR", "keep", 3, "winnable"),
            ("RRARR", "parity", 2, "winnable"),
            ("RRA", "fair", 2, "winnable"),
        ],
    )
    def test_verdicts(self, inputs: str, coin: Coin, rounds: int, verdict: str) -> None:
        question = asked(Run(army(inputs, coin, rounds)), "cycle")
        found = answer(question)
        assert found.verdict == verdict
        if verdict == "winnable":
            n = len(inputs)
            assert found.cost == n * (n - 1) * 2 * rounds
            replays(question, found)
        else:
            assert found.proof

    @settings(max_examples=scaled(12))
    @given(
        st.sampled_from([("RRA", "parity"), ("RAA", "zero"), ("RAR", "keep")]),
        st.lists(st.integers(0, 2**16), min_size=9, max_size=20),
    )
    def test_it_agrees_with_a_full_search_from_any_position(
        self, setting: tuple[str, Coin], picks: list[int]
    ) -> None:
        start = wandered(*setting, 0, picks, 2)
        if start.pending is None:
            return
        model = start.model
        assert isinstance(model, Asynchronous)
        stands = any(
            not node[1]
            and not node[3]
            and [state.x for state in node[0]] == list(model.inputs)
            and {state.phase for state in node[0]} == {DONE}
            for node in graph_from(model, node_of(start.now), 0)
        )
        question = asked(start, "cycle")
        found = answer(question)
        assert found.verdict == ("winnable" if stands else "impossible")
        if stands:
            replays(question, found)

    def test_a_crash_or_decision_rules_out_a_cycle(self) -> None:
        crashed = Run(army("RRA", rounds=2, crashes=1))
        assert crashed.pending is not None
        crashed = crashed.then(len(crashed.pending.options) - 1)
        found = answer(asked(crashed, "cycle", None))
        assert (found.verdict, found.because.text) == (
            "impossible",
            "Somebody has crashed, so the army cannot return to its starting state.",
        )
        decided = Run(army("RRR", rounds=2)).finish_honestly()
        assert answer(asked(decided, "cycle")).because.text.startswith("Somebody has decided")


class TestSafety:
    def test_agreement_always_holds(self) -> None:
        found = answer(asked(Run(army("RRA", crashes=1)), "agreement", None))
        assert found.verdict == "impossible"
        assert found.proof == (
            "In a round only one order can have a majority of 3 votes: two majorities would share a voter.",
            "To decide, more than 1 must report it, and any 2 reports include one of them.",
            "So all others then hold that order, and decide it in the next round.",
        )

    def test_validity_applies_only_to_unanimous_inputs(self) -> None:
        assert answer(asked(Run(army("AAA")), "validity", None)).verdict == "impossible"
        assert answer(asked(Run(army("RRA")), "validity", None)).verdict == "vacuous"


class TestUnsupported:
    def test_an_uncontrolled_coin_gives_unknown(self) -> None:
        alone = frozenset({"scheduler"})
        found = answer(asked(Run(army("RRA", "fair", 2)), owners=alone))
        assert (found.verdict, found.because.rule) == ("unknown", "chance")
        # With unanimous inputs the coins do not matter.
        assert answer(asked(Run(army("RRR", "fair", 2)), owners=alone)).verdict == "impossible"

    @pytest.mark.parametrize("about", ["termination", "cycle"])
    def test_the_search_limit_gives_unknown(self, about: str) -> None:
        found = answer(asked(Run(army("RRA", rounds=4)), about), SearchLimits(2))
        assert (found.verdict, found.because.rule) == ("unknown", "limit")

    def test_unsupported_questions_are_refused(self) -> None:
        start = Run(army("RRA"))
        crashing = Run(army("RRA", crashes=1))
        byzantine: Run[Any] = Run(Asynchronous(ben_or(6, model="byzantine"), (A,) * 6))
        decided = Run(army("RRA"))
        while not any(decided.now.decisions):
            assert decided.pending is not None
            decided.extend(decided.pending.honest)
        hopeless = Run(Asynchronous(BenOr(3, 1, "zero"), (R, R, R), Faults(crashes=2)))
        crashed = hopeless.then(len(hopeless.pending.options) - 1 if hopeless.pending else 0)
        for question in (
            asked(start, owners=frozenset({"nature"})),
            asked(start, measure="lies"),
            replace(asked(start), wanted=True),
            asked(crashing),
            asked(Run(army("RRA", rounds=None))),
            asked(byzantine),
            asked(decided),
        ):
            with pytest.raises(Unanswerable):
                answer(question)
        assert answer(asked(crashed, measure=None)).verdict == "winnable"

    def test_the_cycle_property_comes_from_the_engine(self) -> None:
        line = answer(asked(Run(army("RRA", rounds=2)), "cycle")).line
        assert line is not None
        verdict = find_property(line.model, "cycle").judge(line.model, line.now)
        assert verdict.why == "after 2 rounds everybody is back at his starting order, and nobody has decided"
