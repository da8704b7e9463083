"""The theorem for phase king, against two searches, and with each assumption removed."""

from itertools import product
from typing import Any

import pytest

from engine.model.faults import Faults
from engine.model.network_faults import NetworkFaults
from engine.model.orders import ATTACK, ORDERS, RETREAT
from engine.model.run import Run
from engine.model.timing.synchronous import Rounds
from engine.oracle import search
from engine.oracle.plans.phase_king import cheapest_attack
from engine.oracle.question import DEFAULT_LIMITS, Question, Unanswerable
from engine.oracle.theorems.phase_king import answer
from engine.protocols.synchronous.phase_king import PhaseKing
from tests.soak import soak


def question(
    machine: PhaseKing, about: str = "agreement", retreats: int = 0, held: Any = (), **faults: Any
) -> Question:
    inputs = tuple(RETREAT if p < retreats else ATTACK for p in range(machine.processes))
    return Question(Run(Rounds(machine, inputs, Faults(**faults), held)), about, False, frozenset({"traitor"}))


@pytest.mark.soak
@pytest.mark.parametrize(("n", "variant"), [(4, 3), (5, 2)])
def test_it_agrees_with_a_search_of_all_inputs_and_lies(n: int, variant: int) -> None:
    for traitor, default in product(range(3), (*ORDERS, (ORDERS * 3)[:n])):
        machine = PhaseKing(n, 1, variant, default)
        assert (
            cheapest_attack(machine, (traitor,), ("agreement", "validity"), DEFAULT_LIMITS).verdict == "holds"
        )
        for about in ("agreement", "validity"):
            assert answer(question(machine, about, traitors=(traitor,))).verdict == "impossible"


@pytest.mark.parametrize(("about", "retreats"), [soak("agreement", 2), ("validity", 0), ("validity", 2)])
def test_it_agrees_with_the_plain_search(about: str, retreats: int) -> None:
    asked = question(PhaseKing(5, 1, 2), about, retreats, traitors=(4,))
    assert answer(asked).verdict == search.answer(asked).verdict


@pytest.mark.parametrize(("n", "variant", "traitors"), [(3, 3, (1,)), (4, 2, (1,)), (4, 3, (0, 1))])
def test_the_bound_is_tight(n: int, variant: int, traitors: tuple[int, ...]) -> None:
    machine = PhaseKing(n, 1, variant)
    assert cheapest_attack(machine, traitors, ("agreement",), DEFAULT_LIMITS).verdict == "broken"
    with pytest.raises(Unanswerable):
        answer(question(machine, traitors=traitors))


@pytest.mark.parametrize(
    "more",
    [
        {"captures": 1},
        {"captures": None},
        {"crashes": 1},
        {"seats": (1,)},
        {"held": (1,)},
        {"roads": NetworkFaults(delays=1)},
    ],
)
def test_it_says_nothing_about_other_faults(more: dict[str, Any]) -> None:
    with pytest.raises(Unanswerable):
        answer(question(PhaseKing(4, 1), traitors=(0,), **more))


@pytest.mark.parametrize(("seats", "verdict"), [((0, 1), "impossible"), ((1, 2), "vacuous")])
def test_validity_applies_if_the_only_dissenter_can_be_the_traitor(seats: Any, verdict: str) -> None:
    assert answer(question(PhaseKing(4, 1), "validity", 1, seats=seats)).verdict == verdict
