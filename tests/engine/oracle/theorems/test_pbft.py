"""The PBFT proof, checked against quorum counting, all schedules of a view, and random traitors."""

from dataclasses import replace
from itertools import product
from random import Random
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from engine.model.agents import Seeded
from engine.model.faults import Faults
from engine.model.network_faults import NetworkFaults
from engine.model.play_out import play
from engine.model.properties import find_property
from engine.model.run import Run
from engine.oracle.ask import ask
from engine.oracle.question import Question, Unanswerable
from engine.oracle.theorems import pbft
from engine.oracle.theorems.pbft import EQUIVOCATION, QUORUMS, proof
from engine.protocols.pbft.machine import Pbft
from tests.engine.oracle.armies import army as orals
from tests.engine.protocols.pbft_helpers import Chatter, army, first_view, verdict
from tests.soak import scaled, soak

PROMISES = ("agreement", "validity")


def asked(model: Any, about: str = "agreement", **more: Any) -> Question:
    run = model if isinstance(model, Run) else Run(model)
    return Question(run, about, more.get("wanted", False), frozenset({"traitor", "scheduler"}), {}, "lies")


def parted(n: int, t: int, quorum: int) -> bool:
    """Whether two loyal backups can commit different requests in one view, by counting alone.

    The primary is a traitor, and all traitors send every message to everyone. A loyal backup prepares one
    request. It sends a commit once it has a quorum for it, including the primary, and commits once it has a
    quorum of commits.
    """
    loyal = n - t
    for one in range(loyal + 1):
        other = loyal - one
        if all(who and who + t >= quorum for who in (one, other)):
            return True
    return False


def test_agreement_against_traitors_that_send_everything() -> None:
    """Within one view the inequality is exact: if it fails, traitors can split any two loyal replicas."""
    proved = broken = 0
    for n, f, t in product(range(4, 14), range(5), range(1, 6)):
        if n < 3 * f + 1:
            continue
        built = Pbft(n, f, views=1)
        faults = Faults(tuple(range(t)))
        lines, breaks = proof(built, "agreement", faults), parted(n, t, built.quorum)
        assert not (lines and breaks)
        if t <= f:
            assert lines
        if n - t >= 2:
            assert lines or breaks
        proved += bool(lines)
        broken += breaks
    assert proved
    assert broken


@pytest.mark.soak
def test_every_schedule_of_the_first_view() -> None:
    """Checks the third line of the proof for every order of messages and timeouts."""
    assert first_view(("r1", "r2", "r2"), "none").found is None
    assert len(proof(Pbft(4), "agreement", Faults((0,)))) == 4


@pytest.mark.soak
def test_forgetful_view_changes_have_no_proof() -> None:
    forgetful = Pbft(4, mutant="forget-prepared")
    assert not proof(forgetful, "agreement", Faults((0,)))
    assert first_view(("r1", "r1", "r1"), "forget-prepared").found is not None
    assert proof(Pbft(4, mutant="forget-prepared", views=1), "agreement", Faults((0,)))


@pytest.mark.parametrize("n", [4, 5, 7, 10])
def test_the_proof_gives_the_models_numbers(n: int) -> None:
    f = (n - 1) // 3
    model = army(Faults(tuple(range(f)), captures=2, crashes=1), generals=n)
    for about in PROMISES:
        found = ask(asked(model, about))
        assert (found.verdict, found.because.rule, found.states) == ("impossible", QUORUMS, 0)
        assert found.because.text == found.proof[0]
        assert all(line.endswith(".") for line in found.proof)
    built: Any = model.machine
    line = proof(built, "agreement", model.faults)[1]
    assert f"Two quorums of {built.quorum} among {n} replicas share at least {2 * built.quorum - n}" in line
    if n == 3 * f + 1:
        assert built.quorum == 2 * f + 1


@settings(max_examples=scaled(25), deadline=None, derandomize=True)
@given(st.integers(0, 10**6), st.integers(1, 3), st.booleans(), st.sampled_from([0, 1, 3]))
def test_random_runs_never_violate_a_proved_property(seed: int, views: int, crash: bool, captures: int) -> None:
    """One random traitor among four, lost messages, and a loyal replica that crashes and restarts."""
    traitor = Random(seed).randrange(4)
    faults = Faults((traitor,), crashes=int(crash), restarts=int(crash), captures=captures)
    model = army(faults, views=views)
    assert all(pbft.answer(asked(model, about)).verdict == "impossible" for about in PROMISES)
    dice = Seeded(seed)
    run = play(model, {"traitor": Chatter(seed), "scheduler": dice, "network": dice})
    for about in PROMISES:
        assert find_property(model, about).judge(model, run.now).holds


@settings(max_examples=scaled(10), deadline=None, derandomize=True)
@given(st.integers(0, 10**6), st.sampled_from(["none", "small-quorum", "forget-prepared"]), st.integers(1, 3))
def test_only_signed_requests_are_executed(seed: int, mutant: str, traitors: int) -> None:
    """Validity does not depend on quorums: it holds for any number of traitors and any mutant."""
    faults = Faults(tuple(range(traitors)))
    model = army(faults, mutant=mutant, views=2)
    assert pbft.answer(asked(model, "validity")).verdict == "impossible"
    run = play(model, {"traitor": Chatter(seed), "scheduler": Seeded(seed)})
    assert verdict(run, "validity").holds


@pytest.mark.parametrize(
    ("n", "traitors", "mutant"),
    [(4, (0, 1), "none"), (4, (0, 3), "none"), soak(7, (0, 1, 2), "none"), (4, (0,), "small-quorum")],
)
def test_one_traitor_too_many_can_equivocate(n: int, traitors: tuple[int, ...], mutant: str) -> None:
    """Each half of the loyal replicas forms a quorum with the traitors. The lies need not be minimal."""
    model = army(Faults(traitors), generals=n, mutant=mutant)
    assert not proof(Pbft(n, mutant=mutant), "agreement", model.faults)
    question = replace(asked(model), measure=None)
    found = pbft.answer(question)
    assert (found.verdict, found.because.rule, found.cost) == ("winnable", EQUIVOCATION, None)
    assert found.line is not None
    now = model.initial()
    for pick in found.line.picks:
        now = model.apply(now, pick)
    assert model.choice(now) is None
    assert question.reached(now)
    with pytest.raises(Unanswerable):
        pbft.answer(asked(model))


def test_equivocation_needs_the_primary_and_a_quorum() -> None:
    for faults, mutant in ((Faults((2, 3)), "none"), (Faults((0,)), "forget-prepared")):
        with pytest.raises(Unanswerable):
            pbft.answer(replace(asked(army(faults, mutant=mutant)), measure=None))


def test_unsupported_questions_are_refused() -> None:
    cases = [
        asked(army(Faults((0,))), wanted=True),
        asked(army(Faults((0,))), "termination"),
        asked(army(Faults((0,), seats=(1, 2)))),
        asked(army(Faults((0,), roads=NetworkFaults(edges=((0, 1),)))), "validity"),
        asked(orals(4, 1, (3,))),
    ]
    for question in cases:
        with pytest.raises(Unanswerable):
            pbft.answer(question)
    assert pbft.answer(asked(army(Faults((), seats=(1, 2))))).verdict == "impossible"
