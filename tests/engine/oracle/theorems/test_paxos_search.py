"""The reduced Paxos search: known shortest attacks, checked against the generic search and a BFS."""

from functools import cache
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from engine.model.agents import Seeded
from engine.model.faults import Faults
from engine.model.orders import ATTACK
from engine.model.properties import find_property
from engine.model.run import Run
from engine.oracle import search
from engine.oracle.question import Answer, Question, SearchLimits, Unanswerable
from engine.oracle.theorems import paxos_search
from engine.oracle.theorems.paxos_search import ReducedStateSpace, find_livelock
from engine.protocols.paxos.messages import Promise
from tests.engine.oracle.armies import army
from tests.engine.oracle.theorems.paxos_search_helpers import ask, paxos
from tests.engine.schedules import delivered, happened, survey
from tests.soak import scaled, soak, soak_except

PROMISES = ("agreement", "validity", "promises-kept", "proposals-safe", "termination")


def answered(question: Question, limits: SearchLimits | None = None) -> Answer:
    """The answer, with its witness replayed pick by pick."""
    found = paxos_search.answer(question, limits or SearchLimits(100_000))
    if found.verdict == "winnable":
        assert found.line is not None
        line, start = found.line, question.start
        assert line.picks[: len(start.picks)] == start.picks
        now = question.model.initial()
        for pick in line.picks:
            now = question.model.apply(now, pick)
        assert question.model.choice(now) is None
        assert question.reached(now)
        if found.cost is not None:
            assert found.cost == line.spent()["steps"] - start.spent().get("steps", 0)
    return found


@cache
def soonest(mutant: str, quorum: Any = None) -> Answer:
    return answered(ask(paxos(mutant=mutant, quorum=quorum), measure=None))


class TestKnownAttacks:
    @pytest.mark.parametrize("about", soak_except(PROMISES[:4], "agreement"))
    def test_two_ballots_satisfy_every_property(self, about: str) -> None:
        found = answered(ask(paxos(), about))
        assert (found.verdict, found.states) == ("impossible", 500)
        assert found.proof == (found.because.text,)

    @pytest.mark.soak
    @pytest.mark.parametrize(
        ("mutant", "steps"),
        [soak("ignore-accepted", 12), soak("accept-below-promise", 12), ("small-quorum", 8)],
    )
    def test_no_schedule_breaks_a_mutant_sooner(self, mutant: str, steps: int) -> None:
        """A breadth-first search of the same configurations, without prepaid steps, agrees."""
        found = soonest(mutant)
        assert found.verdict == "winnable"
        assert f"fewer than {steps} steps" in found.because.text
        model = paxos(mutant=mutant)
        agreement, reduced = find_property(model, "agreement"), ReducedStateSpace(model)
        walked = survey(
            model,
            lambda now: not agreement.judge(model, now).holds,
            merge=ReducedStateSpace(model).key,
            heed=lambda now, message: reduced.has_effect(now, message),
        ).found
        assert walked is not None
        assert walked.now.steps == steps

    @pytest.mark.soak
    def test_one_proposer_with_a_quorum_of_one(self) -> None:
        assert "fewer than 10 steps" in soonest("none", (2, 1)).because.text

    @pytest.mark.soak
    def test_the_cost_includes_every_message_of_the_run(self) -> None:
        """Par counts to the end of the run: what was sent before two values were chosen must still arrive."""
        pars = {
            mutant: answered(ask(paxos(mutant=mutant))).cost
            for mutant in ("ignore-accepted", "accept-below-promise", "small-quorum")
        }
        assert pars == {"ignore-accepted": 21, "accept-below-promise": 22, "small-quorum": 18}

    @pytest.mark.soak
    @pytest.mark.parametrize("mutant", [soak("lowest-accepted"), "forget-at-restart"])
    def test_some_mutants_need_a_crash_or_a_third_ballot(self, mutant: str) -> None:
        """With one accepted ballot the highest is also the lowest, and only a crash causes forgetting."""
        assert answered(ask(paxos(mutant=mutant))).verdict == "impossible"

    def test_a_forgetful_acceptor_has_no_stale_messages(self) -> None:
        for mutant, faults in (
            ("forget-at-restart", Faults(crashes=1, restarts=1)),
            ("lower-promise", None),
        ):
            model = paxos(faults, mutant=mutant)
            now = Run(model).finish_honestly().now
            assert all(ReducedStateSpace(model).has_effect(now, message) for message in model.initial().wire)
            assert paxos_search.answer(ask(model, measure=None), SearchLimits(50)).verdict == "unknown"

    def test_a_scheduler_can_keep_both_from_learning(self) -> None:
        """Acceptors ignore requests below their promise."""
        found = answered(ask(paxos(), "termination"))
        assert (found.verdict, found.cost) == ("winnable", 14)

    @pytest.mark.parametrize("acceptors", [2, soak(3)])
    def test_acceptor_crashes_violate_no_property(self, acceptors: int) -> None:
        found = answered(ask(paxos(Faults(crashes=1), acceptors=acceptors), measure=None))
        assert found.verdict == "impossible"


class TestAgainstThePlainSearch:
    """One acceptor, or two with one proposer, so that the unreduced search finishes."""

    @pytest.mark.parametrize("about", PROMISES)
    @pytest.mark.parametrize("mutant", ["none", "ignore-accepted", "accept-below-promise"])
    @pytest.mark.parametrize("wanted", [False, True])
    def test_one_acceptor(self, about: str, mutant: str, wanted: bool) -> None:
        question = ask(paxos(acceptors=1, mutant=mutant), about, wanted=wanted)
        ours, plain = answered(question), search.answer(question)
        assert (ours.verdict, ours.cost) == (plain.verdict, plain.cost)

    @pytest.mark.parametrize("ballots", [soak(2), (2, 1)])
    @pytest.mark.parametrize("about", ["agreement", "termination"])
    def test_more_ballots_and_timers(self, ballots: Any, about: str) -> None:
        question = ask(paxos(acceptors=1, ballots=ballots, mutant="ignore-accepted"), about)
        ours, plain = answered(question), search.answer(question)
        assert (ours.verdict, ours.cost) == (plain.verdict, plain.cost)
        assert ours.states <= plain.states

    @pytest.mark.parametrize("about", ["agreement", "termination"])
    def test_two_acceptors(self, about: str) -> None:
        question = ask(paxos(acceptors=2, inputs=(ATTACK,)), about)
        ours, plain = answered(question), search.answer(question)
        assert (ours.verdict, ours.cost) == (plain.verdict, plain.cost)

    @pytest.mark.soak
    def test_crashes_and_restarts(self) -> None:
        faults = Faults(crashes=1, restarts=1)
        for about in PROMISES:
            question = ask(paxos(faults, (ATTACK,), acceptors=2), about, None)
            assert answered(question).verdict == search.answer(question, SearchLimits(10**5)).verdict

    @pytest.mark.soak
    @settings(max_examples=scaled(25), deadline=None, derandomize=True)
    @given(
        st.integers(0, 10**6),
        st.integers(0, 8),
        st.sampled_from(["none", "ignore-accepted", "small-quorum"]),
        st.sampled_from(PROMISES),
    )
    def test_random_positions(self, seed: int, picks: int, mutant: str, about: str) -> None:
        model = paxos(acceptors=1, ballots=(2, 1), mutant=mutant)
        dice, run = Seeded(seed), Run(model)
        for _ in range(picks):
            if run.pending is None:
                break
            run.extend(dice.pick(run, run.pending))
        question = ask(model, about, start=run)
        ours, plain = answered(question), search.answer(question)
        assert (ours.verdict, ours.cost) == (plain.verdict, plain.cost)


class TestTheDuel:
    def duel(self, turns: int, ballots: int = 9) -> Run[Any]:
        """Each proposer sends its prepares before the other's proposal arrives, and every message arrives."""
        run = Run(paxos(ballots=ballots))
        everybody = ("A1", "A2", "A3")

        def prepared(run: Run[Any], proposer: str, ballot: int) -> Run[Any]:
            for name in everybody:
                run = delivered(run, proposer, name, f"prepare {ballot}")
            for name in everybody:
                letter = next(
                    m.payload
                    for m in run.now.wire
                    if type(m.payload) is Promise
                    and m.payload.ballot == ballot
                    and run.model.machine.names[m.sender] == name
                )
                run = delivered(run, name, proposer, run.model.machine.words(letter))
            return run

        run = prepared(run, "P1", 1)
        for k in range(turns):
            low, high = 2 * k + 1, 2 * k + 2
            run = prepared(run, "P2", high)
            for name in everybody:
                run = delivered(run, "P1", name, f"accept ATTACK at {low}")
            run = prepared(happened(run, "timeout 0"), "P1", high + 1)
            for name in everybody:
                run = delivered(run, "P2", name, f"accept RETREAT at {high}")
            run = happened(run, "timeout 1")
        return run

    def test_it_is_a_livelock(self) -> None:
        run = self.duel(2)
        circle = find_livelock(run)
        assert circle is not None
        first, second = circle
        assert 0 < first < second <= len(run.picks)
        # Two ballots per lap, each with 3 prepares, 3 promises, 3 proposals and a timer.
        assert second - first == 20
        assert run.now.decisions == (None,) * 5

    def test_one_lap_is_no_loop_yet_and_a_decision_ends_it(self) -> None:
        assert find_livelock(Run(paxos(ballots=9))) is None
        assert find_livelock(Run(paxos(ballots=9)).finish_honestly()) is None

    def test_other_protocols_are_refused(self) -> None:
        with pytest.raises(Unanswerable):
            find_livelock(Run(army(4, 1, (3,))))


class TestRefusals:
    @pytest.mark.parametrize(
        "faults", [Faults(captures=1), Faults(fair=3), Faults(fifo=True), Faults(captures=None)]
    )
    def test_other_networks_are_refused(self, faults: Faults) -> None:
        with pytest.raises(Unanswerable):
            paxos_search.answer(ask(paxos(faults)))

    def test_other_questions_are_refused(self) -> None:
        oral = army(4, 1, (3,))
        with pytest.raises(Unanswerable, match="Paxos"):
            paxos_search.answer(Question(Run(oral), "agreement", False, frozenset({"scheduler"})))
        with pytest.raises(Unanswerable, match="Paxos"):
            paxos_search.answer(Question(Run(paxos()), "agreement", False, frozenset({"network"})))
        with pytest.raises(Unanswerable, match="counted"):
            paxos_search.answer(ask(paxos(Faults(crashes=1))))
        with pytest.raises(Unanswerable, match="counted"):
            paxos_search.answer(ask(paxos(), measure="lies"))

    def test_the_search_limit_gives_unknown(self) -> None:
        told: list[int] = []
        found = paxos_search.answer(ask(paxos()), SearchLimits(100, on_progress=told.append))
        assert (found.verdict, found.because.rule) == ("unknown", "limit")
        assert told == [16, 32, 48, 64, 80, 96]
        assert paxos_search.answer(ask(paxos()), SearchLimits(stop=lambda: True)).verdict == "unknown"
