"""The FloodSet solver, checked against the generic search and closed forms, with every witness replayed."""

from itertools import combinations_with_replacement, product
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from engine.model.configuration import Configuration
from engine.model.faults import Faults
from engine.model.network_faults import NetworkFaults
from engine.model.orders import ATTACK, RETREAT
from engine.model.run import Run
from engine.model.timing.synchronous import Rounds
from engine.oracle.flood_set.solver import answer
from engine.oracle.question import Answer, Question, SearchLimits, Unanswerable
from engine.oracle.search import answer as searched
from engine.protocols import machine
from tests.engine.oracle.letters import positions
from tests.soak import scaled, soak, soak_except

A, R = ATTACK, RETREAT
KINDS = ("flood-set", "early-deciding")
FLOOD, EARLY = KINDS
LOSSLESS = ("agreement", "uniform-agreement", "validity", "termination")
PROMISES = {FLOOD: LOSSLESS, EARLY: (*LOSSLESS, "promptness")}


def army(
    kind: str, inputs: tuple[str, ...], f: int, rounds: int, crashes: int | None = None, **more: Any
) -> Rounds:
    plan = machine(kind, generals=len(inputs), faults=f, rounds=rounds, **more)
    return Rounds(plan, inputs, Faults(crashes=f if crashes is None else crashes))


def asked(start: Run[Configuration] | Rounds, about: str = "agreement", wanted: bool = False) -> Question:
    run = Run(start) if isinstance(start, Rounds) else start
    return Question(run, about, wanted, frozenset({"scheduler"}), {}, "crashes")


def same_as_the_search(question: Question) -> Answer:
    """The answer, after checking it against the generic search and replaying its witness."""
    found, got = searched(question), answer(question)
    assert (got.verdict, got.cost) == (found.verdict, found.cost)
    if got.verdict == "winnable":
        replays(question, got)
    else:
        assert (got.line, got.cost) == (None, None)
    if got.verdict == "impossible":
        assert got.proof[0] == got.because.text
    return got


def replays(question: Question, got: Answer) -> None:
    """Check that the witness extends the start, finishes, reaches the goal and has the reported cost."""
    assert got.line is not None
    first = len(question.start.picks)
    assert got.line.picks[:first] == question.start.picks
    line = Run(question.model, got.line.picks)
    assert line.over
    assert question.reached(line.now)
    assert line.spent().get("crashes", 0) - question.start.spent().get("crashes", 0) == got.cost


class TestSmall:
    @pytest.mark.parametrize("n", [3, soak(4)])
    def test_early_deciding_without_announcements_matches_the_search(self, n: int) -> None:
        for rounds, inputs in product((2, 3), combinations_with_replacement((A, R), n)):
            for about in ("agreement", "uniform-agreement", "promptness"):
                same_as_the_search(asked(army(EARLY, inputs, 2, rounds, announce=False), about))

    @pytest.mark.parametrize("kind", KINDS)
    def test_every_small_model_matches_the_search(self, kind: str) -> None:
        """All inputs up to symmetry, all round and crash counts, and both truth values of every property."""
        for n, f in ((2, 0), (2, 1), (3, 0), (3, 1)):
            for rounds in range(1, f + 2):
                for inputs in combinations_with_replacement((A, R), n):
                    for about, wanted in product(PROMISES[kind], (True, False)):
                        same_as_the_search(asked(army(kind, inputs, f, rounds), about, wanted))

    @pytest.mark.soak
    @pytest.mark.parametrize("kind", soak_except(KINDS, "flood-set"))
    @pytest.mark.parametrize(("n", "f"), [soak(3, 2), (4, 1)])
    def test_attacks_on_larger_models(self, kind: str, n: int, f: int) -> None:
        for rounds in range(1, f + 2):
            for attacks in range(1, n):
                inputs = (R,) * (n - attacks) + (A,) * attacks
                for about in ("agreement", "uniform-agreement"):
                    same_as_the_search(asked(army(kind, inputs, f, rounds), about))

    @pytest.mark.soak
    @pytest.mark.parametrize("kind", soak_except(KINDS, "flood-set"))
    @pytest.mark.parametrize("default", [(A, R, R), soak((R, A, A)), soak(A)])
    def test_processes_can_have_different_defaults(self, kind: str, default: object) -> None:
        for f, rounds in ((1, 1), (1, 2), (2, 2)):
            for inputs in product((A, R), repeat=3):
                for about, wanted in product(("agreement", "uniform-agreement"), (True, False)):
                    same_as_the_search(asked(army(kind, inputs, f, rounds, default=default), about, wanted))

    @pytest.mark.soak
    @pytest.mark.parametrize("kind", soak_except(KINDS, "flood-set"))
    def test_more_crashes_than_the_protocol_tolerates(self, kind: str) -> None:
        for inputs in ((A, A, A), (R, A, A)):
            for about, wanted in product(PROMISES[kind], (True, False)):
                same_as_the_search(asked(army(kind, inputs, 1, 2, 3), about, wanted))

    @pytest.mark.soak
    @pytest.mark.parametrize("kind", KINDS)
    @pytest.mark.parametrize(
        ("inputs", "f", "rounds"), [((R, A, A), 1, 1), soak((R, A, A), 1, 2), ((R, A), 1, 2)]
    )
    def test_every_position_matches_the_search(
        self, kind: str, inputs: tuple[str, ...], f: int, rounds: int
    ) -> None:
        """Including mid-round and final positions, for both truth values."""
        for run in positions(army(kind, inputs, f, rounds)):
            for about, wanted in product(PROMISES[kind], (True, False)):
                same_as_the_search(asked(run, about, wanted))

    @pytest.mark.soak
    @pytest.mark.parametrize("kind", KINDS)
    def test_every_position_with_two_crashes(self, kind: str) -> None:
        for run in positions(army(kind, (R, A, A), 2, 2)):
            for about in ("agreement", "uniform-agreement"):
                same_as_the_search(asked(run, about))


@settings(max_examples=scaled(60), deadline=None, derandomize=True)
@given(st.data())
def test_from_any_position_it_agrees_with_the_search(data: st.DataObject) -> None:
    kind = data.draw(st.sampled_from(KINDS))
    n = data.draw(st.integers(3, 4))
    f = data.draw(st.integers(1, 2))
    inputs = data.draw(st.tuples(*[st.sampled_from((A, R))] * n))
    default = data.draw(st.sampled_from((R, R, A, (A, *(R,) * (n - 1)))))
    run: Run[Configuration] = Run(army(kind, inputs, f, data.draw(st.integers(1, 3)), default=default))
    for _ in range(data.draw(st.integers(n, 3 * n))):
        if run.pending is not None:
            crash = data.draw(st.integers(0, 3)) == 0
            run = run.then(data.draw(st.integers(0, len(run.pending.options) - 1)) if crash else 0)
    about = data.draw(st.sampled_from(("agreement", "uniform-agreement")))
    same_as_the_search(asked(run, about, data.draw(st.booleans())))


@pytest.mark.soak
@settings(max_examples=scaled(60), deadline=None, derandomize=True)
@given(st.data())
def test_witnesses_for_large_models_replay(data: st.DataObject) -> None:
    """From random positions with five to ten processes. Each pick of the witness leaves the remaining cost."""
    kind = data.draw(st.sampled_from(KINDS))
    n = data.draw(st.integers(5, 10))
    f = data.draw(st.integers(1, n - 1))
    inputs = (R, *data.draw(st.tuples(*[st.sampled_from((A, R))] * (n - 1))))
    run: Run[Configuration] = Run(army(kind, inputs, f, data.draw(st.integers(1, min(4, f + 1)))))
    for _ in range(data.draw(st.integers(0, n))):
        crash = data.draw(st.integers(0, 6)) == 0
        assert run.pending is not None
        run = run.then(data.draw(st.integers(0, len(run.pending.options) - 1)) if crash else 0)
        if run.pending is None:
            break
    question = asked(run, data.draw(st.sampled_from(("agreement", "uniform-agreement"))))
    got = answer(question)
    if got.line is not None:
        replays(question, got)
    if got.cost:
        first = len(run.picks)
        step = next(i for i in range(first, len(got.line.picks)) if got.line.picks[i])
        further = run.then(*got.line.picks[first : step + 1])
        assert answer(question.at(further)).cost == got.cost - 1


class TestClosedForms:
    @pytest.mark.parametrize("kind", KINDS)
    def test_the_bound_on_rounds(self, kind: str) -> None:
        """Disagreement needs all holders of the default to crash in round 1, then one crash per round.

        Two processes must survive. With one holder, R rounds need R crashes and R + 2 generals.
        """
        small = [(n, f, rounds) for n in range(2, 7) for f in range(n) for rounds in range(1, f + 2)]
        for n, f, rounds in (*small, (10, 1, 1), (10, 8, 8), (10, 8, 9), (10, 9, 9)):
            for holders in range(n + 1) if n < 6 else (1, 2):
                inputs = (R,) * holders + (A,) * (n - holders)
                got = answer(asked(army(kind, inputs, f, rounds)))
                least = holders + rounds - 1
                breaks = 0 < holders < n and least <= f and n - least >= 2
                assert (got.verdict, got.cost) == (("winnable", least) if breaks else ("impossible", None))

    def test_two_crashes_violate_uniform_agreement_in_early_deciding(self) -> None:
        """With the correct number of rounds; (3, 2) and (4, 2) are the published 12 and 24 violations."""
        for n in (3, 4, 5, 6, 10):
            for f in range(1, min(n, 5)):
                got = answer(asked(army(EARLY, (R, *(A,) * (n - 1)), f, f + 1), "uniform-agreement"))
                assert (got.verdict, got.cost) == (("winnable", 2) if f > 1 else ("impossible", None))

    def test_unanimous_inputs_always_agree(self) -> None:
        for kind, order in product(KINDS, (A, R)):
            got = answer(asked(army(kind, (order,) * 6, 5, 2)))
            assert (got.verdict, got.because.rule) == ("impossible", "one order")
            assert f"know only {order.upper()}," in got.because.text

    def test_one_crash_mid_broadcast_breaks_one_round(self) -> None:
        """One crash, one round of flooding, three generals: par 1."""
        got = answer(asked(army(FLOOD, (R, A, A), 1, 1)))
        assert (got.verdict, got.cost) == ("winnable", 1)
        assert got.because.text == (
            "1 crash does it: G2 attacks, G3 retreats. A general who crashes while speaking in the last round"
            " is heard by some and not by others."
        )

    def test_two_crashes_break_two_rounds_but_not_three(self) -> None:
        """Four generals, two crashes: par 2 in two rounds; with three rounds impossible."""
        got = answer(asked(army(FLOOD, (R, A, A, A), 2, 2)))
        assert (got.verdict, got.cost) == ("winnable", 2)
        assert got.because.text.endswith(
            "One crash in each of the 2 remaining rounds hides an order from one tent to the end."
        )
        got = answer(asked(army(FLOOD, (R, A, A, A), 2, 3)))
        assert got.verdict == "impossible"
        assert got.proof == (
            "3 rounds to go and at most 2 crashes: there is a round in which nobody crashes.",
            "In that round all survivors hear from each other, so they end up knowing the same orders.",
            "After that nobody hears anything new, so the survivors agree.",
            "With 2 rounds instead, 2 crashes do it: G1 crashes in round 1 reaching G4 and G4 crashes in round"
            " 2 reaching G3.",
        )


class TestProofs:
    def test_the_proof_for_early_deciding(self) -> None:
        got = answer(asked(army(EARLY, (R, A, A, A), 2, 3)))
        assert got.because.rule == "a round without a crash"
        assert len(got.proof) == 4
        assert "knows every order that any survivor knows" in got.proof[2]

    def test_a_process_that_decides_and_crashes_is_explained(self) -> None:
        got = answer(asked(army(EARLY, (R, A, A, A), 2, 3), "uniform-agreement"))
        assert got.because.text.endswith(
            "A general decides early and crashes, and the others decide otherwise."
        )

    def test_the_proof_when_all_have_decided(self) -> None:
        """Without a crash in round 1, early deciders finish three rounds before the last."""
        run = Run(army(EARLY, (R, A, A), 2, 4)).then(0, 0, 0)
        got = answer(asked(run, "uniform-agreement"))
        assert got.because.text == "The survivors have already agreed, so a crash comes too late."

    def test_the_proof_for_a_single_crash(self) -> None:
        got = answer(asked(army(EARLY, (R, A, A, A), 1, 2), "uniform-agreement"))
        assert got.proof[:3] == (
            "There is only 1 crash, in round 1 or later.",
            "If it comes later, all hear from each other in round 1 and agree before the crash.",
            "If it comes in round 1, the general who crashes has decided nothing, and the others only differ if"
            " somebody crashes in each of the 2 rounds.",
        )

    def test_the_proof_when_too_few_survive_to_disagree(self) -> None:
        got = answer(asked(army(FLOOD, (R, A, A), 2, 2)))
        assert got.proof == (
            "Every tent that hears of RETREAT, the default, obeys it. For a split, one must never hear of it.",
            "So the one who holds it must crash in this round, and one more in the round after. That takes 2"
            " crashes, but then fewer than two of the 3 generals are left to disagree.",
            "With 1 round instead, 1 crash does it: G1 crashes in round 1 reaching G3.",
        )

    def test_the_proof_when_too_many_hold_the_default(self) -> None:
        got = answer(asked(army(FLOOD, (R, R, R, A, A, A), 3, 2)))
        assert got.proof[1] == (
            "So all 3 who hold it must crash in this round, and one more in the round after. That takes 4"
            " crashes, but only 3 can still happen."
        )
        enough = answer(asked(army(FLOOD, (R, R, R, A, A, A), 4, 2)))
        assert (enough.verdict, enough.cost) == ("winnable", 4)
        assert enough.because.text.endswith(
            "All who hold RETREAT, the default, crash in this round, and one tent never hears of it."
        )

    def test_agreement_is_vacuous_for_a_lone_survivor(self) -> None:
        run = Run(army(FLOOD, (R, A), 1, 2)).then(1)
        got = answer(asked(run))
        text = "It does not apply here: it takes two generals to disagree."
        assert (got.verdict, got.because.text) == ("vacuous", text)
        over = answer(asked(run.finish_honestly()))
        assert over.verdict == "vacuous"

    def test_the_proofs_for_properties_that_no_crash_violates(self) -> None:
        proofs = {
            "validity": "All began with ATTACK, and letters only name orders that their sender knows.",
            "termination": "Every survivor decides by the end of round 2, the last one.",
            "promptness": "A general who stays undecided hears from fewer generals each round, and that "
            "takes a crash.",
        }
        for about, first in proofs.items():
            got = answer(asked(army(EARLY, (A, A, A), 1, 2), about))
            assert (got.verdict, got.proof[0], len(got.proof)) == ("impossible", first, 2)

    def test_validity_is_vacuous_for_mixed_inputs(self) -> None:
        got = answer(asked(army(FLOOD, (R, A, A), 1, 2), "validity"))
        assert got.verdict == "vacuous"
        assert got.because.text == "It does not apply here: they did not all start with the same order."

    def test_a_finished_run_is_judged_directly(self) -> None:
        run = Run(army(FLOOD, (R, A, A), 1, 1))
        got = answer(asked(run.finish_honestly()))
        assert (got.verdict, got.because.text) == (
            "impossible",
            "There are no choices left: G1, G2 and G3 retreat.",
        )
        broken = answer(asked(run)).line
        assert broken is not None
        over = answer(asked(broken))
        assert (over.verdict, over.cost, over.line) == ("winnable", 0, broken)

    def test_different_defaults_need_no_crash(self) -> None:
        got = answer(asked(army(FLOOD, (R, A, A), 1, 2, default=(A, R, R))))
        assert (got.cost, got.because.text) == (0, "Without another crash: G1 attacks, G2 retreats.")


class TestLimits:
    def test_the_search_limit_gives_unknown(self) -> None:
        question = asked(army(FLOOD, (R, *(A,) * 9), 8, 8))
        assert answer(question, SearchLimits(states=5)).verdict == "unknown"
        assert answer(question, SearchLimits(stop=lambda: True)).verdict == "unknown"

    def test_no_measure_gives_no_cost(self) -> None:
        question = Question(Run(army(FLOOD, (R, A, A), 1, 1)), "agreement", False, frozenset({"scheduler"}))
        got = answer(question)
        assert (got.verdict, got.cost) == ("winnable", None)
        assert got.line is not None

    def test_unsupported_questions_are_refused(self) -> None:
        flood = machine(FLOOD, generals=3, faults=1)
        mine = frozenset({"scheduler"})
        for model, owners, about, measure in (
            (Rounds(flood, (R, A, A), Faults(crashes=1, captures=None)), mine, "agreement", "crashes"),
            (
                Rounds(flood, (R, A, A), Faults(crashes=1, roads=NetworkFaults(delays=1))),
                mine,
                "agreement",
                "crashes",
            ),
            (Rounds(flood, (R, A, A), Faults((1,), crashes=1)), mine, "agreement", "crashes"),
            (Rounds(flood, (R, A, A), Faults(crashes=1), held=(1,)), mine, "agreement", "crashes"),
            (Rounds(flood, (R, A, None), Faults(crashes=1)), mine, "agreement", "crashes"),
            (Rounds(flood, (R, A, A), Faults(crashes=1)), frozenset({"network"}), "agreement", "crashes"),
            (Rounds(flood, (R, A, A), Faults(crashes=1)), mine, "promptness", "crashes"),
            (Rounds(flood, (R, A, A), Faults(crashes=1)), mine, "agreement", "captures"),
            (
                Rounds(machine("acknowledgements", depth=2), (A, None), Faults(captures=None)),
                mine,
                "agreement",
                "crashes",
            ),
        ):
            with pytest.raises(Unanswerable):
                answer(Question(Run(model), about, False, owners, {}, measure))
