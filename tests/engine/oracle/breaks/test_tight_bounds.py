"""Each bound is tight: one more fault, or one fewer general or vote, flips the verdict."""

from itertools import combinations, product
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from engine.model.agents import Loyal, Seeded
from engine.model.faults import Faults
from engine.model.orders import ATTACK, RETREAT
from engine.model.play_out import play
from engine.model.properties import find_property
from engine.model.run import Run
from engine.model.timing.asynchronous import Asynchronous, Crash
from engine.oracle.ask import ask
from engine.oracle.question import Answer, Question, SearchLimits, Unanswerable
from engine.oracle.staging import ScriptedRun
from engine.protocols.asynchronous.ben_or import BenOr, Vote
from engine.protocols.asynchronous.reliable_broadcast import ReliableBroadcast
from engine.protocols.paxos.machine import Paxos
from engine.protocols.pbft.machine import Pbft
from tests.soak import scaled, soak

pytestmark = pytest.mark.slow

A, R = ATTACK, RETREAT
TRAITORS = frozenset({"traitor", "scheduler"})


def model(machine: Any, faults: Faults | None = None, inputs: tuple[str, ...] = ()) -> Asynchronous:
    return Asynchronous(machine, (*inputs, *(None,) * (machine.processes - len(inputs))), faults)


def asked(now: Any, about: str = "agreement", owners: frozenset[str] = TRAITORS, **more: Any) -> Answer:
    """The answer, found without a search. Its witness is replayed pick by pick."""
    start = now if isinstance(now, Run) else Run(now)
    question = Question(start, about, False, owners, more.get("cast", {}), more.get("measure"))
    found = ask(question, SearchLimits(states=0))
    if found.verdict == "winnable":
        assert found.line is not None
        line = Run(question.model, found.line.picks)
        assert line.over
        assert question.reached(line.now)
    if found.verdict == "impossible":
        assert all(text.endswith(".") for text in found.proof)
    return found


def broadcast(generals: int, faults: int, *traitors: int) -> Asynchronous:
    return model(ReliableBroadcast(generals, faults), Faults(traitors), (A,))


def ben_or(generals: int, faults: int, traitors: int, attackers: int) -> Asynchronous:
    inputs = (*(A,) * attackers, *(R,) * (generals - attackers))
    lying = Faults(tuple(range(generals - traitors, generals)))
    return model(BenOr(generals, faults, model="byzantine"), lying, inputs)


def paxos(acceptors: int, forgetting: int = 0, **more: Any) -> Asynchronous:
    mutant = "forget-at-restart" if forgetting else "none"
    built = Paxos(acceptors, mutant=mutant, **more)
    return model(built, Faults(crashes=forgetting, restarts=forgetting), (A, R))


def pbft(*traitors: int, **more: Any) -> Asynchronous:
    return model(Pbft(4, mutant="forget-prepared", **more), Faults(traitors))


@pytest.mark.parametrize(
    ("holds", "breaks"),
    [
        (broadcast(4, 1, 3), broadcast(4, 1, 2, 3)),
        (broadcast(7, 2, 0, 6), broadcast(7, 2, 0, 5, 6)),
        (ben_or(6, 1, 1, 3), ben_or(6, 1, 2, 3)),
        soak(ben_or(11, 2, 2, 5), ben_or(11, 2, 3, 5)),
        (paxos(3, quorum=2), paxos(4, quorum=2)),
        (paxos(4, quorum=3), paxos(4, quorum=2)),
        (paxos(4, forgetting=1), paxos(3, forgetting=1)),
        (paxos(4, forgetting=1), paxos(4, forgetting=2)),
        (paxos(3), paxos(3, forgetting=1)),
        (pbft(), pbft(0)),
        (pbft(2), pbft(1)),
        (pbft(0, views=1), pbft(0, views=2)),
        (pbft(0, requests=1), pbft(0, requests=2)),
    ],
)
def test_crossing_a_bound_flips_the_verdict(holds: Asynchronous, breaks: Asynchronous) -> None:
    assert (asked(holds).verdict, asked(breaks).verdict) == ("impossible", "winnable")


@pytest.mark.parametrize("about", ["agreement", "validity", "totality"])
def test_two_traitors_of_four_violate_every_broadcast_property(about: str) -> None:
    for traitors in combinations(range(4), 2):
        if about != "validity" or 0 not in traitors:
            assert asked(broadcast(4, 1, *traitors), about).verdict == "winnable"


def test_five_generals_are_too_few_for_one_traitor_in_ben_or() -> None:
    """Six are enough. With five, one decides to attack, and the next round makes all the others unsure.

    They then toss their coins, which here always give RETREAT.
    """
    lying = Faults((4,))
    five = model(BenOr(5, 1, coin="zero", model="byzantine"), lying, (A,) * 5)
    adds = [(4, 0, Vote(1, 2, A)), (4, 3, Vote(1, 1, R))]
    adds += [(4, p, Vote(*at, R)) for p in range(4) for at in ((2, 1), (3, 1), (3, 2))]
    staging = ScriptedRun(Question(Run(five), "agreement", False, TRAITORS), lambda slot: None, adds)

    def hear(general: int, senders: tuple[int, ...], *at: int) -> None:
        staging.deliver(
            lambda letter: (
                letter.receiver == general
                and letter.sender in senders
                and (letter.payload.round, letter.payload.phase) == at
            )
        )

    for general in range(3):
        hear(general, (0, 1, 2, 3), 1, 1)
    hear(3, (0, 1, 4), 1, 1)
    hear(0, (1, 2, 4), 1, 2)
    for general in (1, 2, 3):
        hear(general, (0, 1, 2, 3), 1, 2)
    assert staging.now.decisions == (A, None, None, None, None)
    for general in range(4):
        hear(general, (*{0, 1, 2, 3} - {general, (general + 1) % 4}, 4), 2, 1)
    line = staging.finish()
    assert {line.now.decisions[p] for p in range(4)} == {A, R}
    six = model(BenOr(6, 1, coin="zero", model="byzantine"), Faults((5,)), (A,) * 6)
    assert asked(six).verdict == "impossible"


@pytest.mark.parametrize(("generals", "faults"), [(4, 0), soak(6, 1), soak(7, 1)])
def test_every_ben_or_setting_has_a_proof_or_a_counterexample(generals: int, faults: int) -> None:
    for traitors, attackers in product(range(3), (0, 1, 2)):
        assert asked(ben_or(generals, faults, traitors, attackers)).verdict != "unknown"


@pytest.mark.parametrize("views", [2, soak(3)])
def test_every_forgetful_pbft_setting_has_a_proof_or_a_counterexample(views: int) -> None:
    for traitor in range(4):
        verdict = asked(pbft(traitor, views=views)).verdict
        assert verdict == ("winnable" if traitor < views else "impossible")


def test_every_paxos_quorum_size_has_a_proof_or_a_counterexample() -> None:
    for acceptors, forgetting in product(range(1, 7), range(4)):
        shared = 2 * (acceptors // 2 + 1) - acceptors
        verdict = asked(paxos(acceptors, forgetting)).verdict
        assert verdict == ("winnable" if forgetting >= shared else "impossible")
    assert asked(model(Paxos(4, quorum=2), None, (R, R))).proof[1] == "All proposers start with the same one."


@pytest.mark.soak
@pytest.mark.parametrize("generals", [6, soak(7)])
@settings(max_examples=scaled(8), deadline=None, derandomize=True)
@given(st.integers(0, 10**6))
def test_random_runs_never_violate_a_proved_property(generals: int, seed: int) -> None:
    armies = (
        ben_or(generals, 1, 1, seed % 6 if generals == 6 else 3),
        pbft(2),
        pbft(3, requests=1),
        paxos(4, forgetting=1),
    )
    for army in armies:
        assert asked(army).verdict == "impossible"
        dice = Seeded(seed)
        run = play(army, {"traitor": dice, "scheduler": dice, "nature": dice})
        assert find_property(army, "agreement").judge(army, run.now).holds


# Ownership of choices.


def test_the_traitors_need_not_control_the_scheduler() -> None:
    cast = {"scheduler": Loyal()}
    assert asked(broadcast(4, 1, 0, 3), owners=frozenset({"traitor"}), cast=cast).verdict == "winnable"


def test_the_player_takes_the_winning_seats() -> None:
    seats = Faults(seats=(1, 2, 3))
    line = asked(model(Pbft(4, mutant="forget-prepared"), seats)).line
    assert line is not None
    assert line.now.traitors == (1,)


def test_a_known_attack_is_not_used_when_lies_are_counted() -> None:
    assert asked(broadcast(4, 1, 2, 3), measure="lies").verdict == "unknown"


def test_a_position_can_rule_out_the_known_attack() -> None:
    start = Run(paxos(4, quorum=2, ballots=1))
    assert asked(start).verdict == "winnable"
    assert asked(start.finish_honestly()).verdict != "winnable"
    with pytest.raises(Unanswerable, match="cannot be played"):
        ScriptedRun(Question(start, "agreement", False, TRAITORS)).apply_events(Crash(0))


def test_an_attack_that_needs_luck_is_not_used() -> None:
    army = model(BenOr(3, 1), None, (A, R, R))
    with pytest.raises(Unanswerable, match="chance decides"):
        ScriptedRun(Question(Run(army), "agreement", False, TRAITORS)).finish()


def test_agreement_needs_more_than_one_loyal_general() -> None:
    for army in (broadcast(4, 1, 0, 1, 2, 3), ben_or(6, 1, 6, 0), pbft(0, 1, 2, 3)):
        assert asked(army).verdict != "winnable"


def test_the_oracle_in_an_old_saved_game_ignores_known_attacks() -> None:
    """It found no attack here, and played honestly."""
    army = broadcast(4, 1, 2, 3)
    army.machine.rules = 1
    assert asked(army).verdict == "unknown"
