"""The Phase King solver, checked against brute force and the theorems, with every witness replayed."""

from functools import partial
from itertools import product

import pytest

from engine.model.configuration import Configuration
from engine.model.faults import Faults
from engine.model.orders import ORDERS
from engine.model.play_out import play
from engine.model.properties import find_property
from engine.model.run import Run
from engine.model.scripted_agents import Script
from engine.model.timing.synchronous import Rounds
from engine.oracle.explore import explore
from engine.oracle.plans.phase_king import SearchResult, cheapest_attack, is_provably_safe
from engine.oracle.question import SearchLimits
from engine.protocols.synchronous.phase_king import PhaseKing
from tests.soak import soak

BOTH = ("agreement", "validity")
PATIENCE = SearchLimits(50_000)


def replays(king: PhaseKing, traitors: tuple[int, ...], found: SearchResult) -> None:
    """Check that the lies, played in the engine, cause the reported violation at the reported cost."""
    model = Rounds(king, found.inputs, Faults(traitors))
    run = play(model, {"traitor": Script.of(tells=found.tells)})
    assert not find_property(model, found.condition).judge(model, run.now).holds
    assert run.spent().get("lies", 0) == found.lies == len(found.tells)


def breaks(model: Rounds, condition: str, now: Configuration) -> bool:
    return not find_property(model, condition).judge(model, now).holds


def walked(king: PhaseKing, traitors: tuple[int, ...], condition: str) -> int | None:
    """The same result by brute force over all behaviours and inputs."""
    costs = []
    for inputs in product(ORDERS, repeat=king.processes):
        model = Rounds(king, inputs, Faults(traitors))
        found = explore(Run(model), partial(breaks, model, condition))
        assert found.verdict != "unknown"
        if found.cost is not None:
            costs.append(found.cost)
    return min(costs, default=None)


@pytest.mark.parametrize(
    ("n", "f", "variant", "traitors"),
    [
        (3, 0, 2, (0,)),
        (3, 0, 3, (1,)),
        soak(3, 0, 2, (1, 2)),
        soak(3, 1, 2, (0,)),
        (3, 1, 2, (2,)),
        soak(4, 0, 2, (0,)),
        soak(4, 0, 2, (3,)),
    ],
)
def test_it_matches_brute_force(n: int, f: int, variant: int, traitors: tuple[int, ...]) -> None:
    king = PhaseKing(n, f, variant)
    for condition in BOTH:
        found = cheapest_attack(king, traitors, (condition,), PATIENCE)
        assert found.lies == walked(king, traitors, condition)
        if found.lies is not None:
            assert (found.verdict, found.condition) == ("broken", condition)
            replays(king, traitors, found)


@pytest.mark.parametrize(
    ("n", "f", "variant", "traitors", "lies"),
    [
        (3, 1, 3, (0,), 4),
        (3, 1, 3, (1,), 4),
        (3, 1, 3, (2,), 4),
        (4, 1, 2, (0,), 2),
        (4, 1, 2, (1,), 2),
        (4, 1, 2, (3,), None),
        (4, 1, 3, (0,), None),
        (4, 1, 3, (3,), None),
        (5, 1, 2, (0,), None),
        (5, 1, 2, (1,), None),
        (5, 1, 2, (4,), None),
        soak(7, 2, 3, (0, 1), None),
    ],
)
def test_the_bounds_are_tight(
    n: int, f: int, variant: int, traitors: tuple[int, ...], lies: int | None
) -> None:
    """The protocol is safe for n > 3f (three-round phases) or n > 4f (two-round phases), and not below."""
    king = PhaseKing(n, f, variant)
    found = cheapest_attack(king, traitors, BOTH, PATIENCE)
    assert found.lies == lies
    assert found.verdict == ("holds" if lies is None else "broken")
    if is_provably_safe(king, len(traitors)):
        assert lies is None
    elif lies is not None:
        replays(king, traitors, found)


def test_a_default_of_attack_mirrors_the_result() -> None:
    """Swapping ATTACK and RETREAT in all inputs and defaults needs the same number of lies."""
    for default in ORDERS:
        found = cheapest_attack(PhaseKing(3, 0, 2, default), (0,), BOTH, PATIENCE)
        replays(PhaseKing(3, 0, 2, default), (0,), found)
        assert found.lies == cheapest_attack(PhaseKing(3, 0, 2), (0,), BOTH, PATIENCE).lies


def test_too_few_loyal_generals_make_it_vacuous() -> None:
    assert cheapest_attack(PhaseKing(3, 1), (0, 1), ("agreement",), PATIENCE).verdict == "vacuous"
    assert cheapest_attack(PhaseKing(2, 1), (0, 1), BOTH, PATIENCE).verdict == "vacuous"


def test_the_possible_inputs_can_be_restricted() -> None:
    """With unanimous inputs, only validity can fail first."""
    king = PhaseKing(4, 1, 2)
    for order in ORDERS:
        found = cheapest_attack(king, (0,), BOTH, PATIENCE, (order,))
        assert set(found.inputs) == {order}
        replays(king, (0,), found)


def test_the_search_limit_gives_unknown() -> None:
    told: list[int] = []
    found = cheapest_attack(PhaseKing(4, 1), (0,), BOTH, SearchLimits(40, on_progress=told.append))
    assert (found.verdict, found.lies, found.states) == ("unknown", None, 41)
    assert told == [16, 32]
    stopped = cheapest_attack(PhaseKing(4, 1), (0,), BOTH, SearchLimits(stop=lambda: True))
    assert stopped.verdict == "unknown"


def test_the_theorems_apply_within_their_bounds() -> None:
    assert is_provably_safe(PhaseKing(4, 1), 1)
    assert not is_provably_safe(PhaseKing(4, 1), 2)
    assert not is_provably_safe(PhaseKing(3, 1), 1)
    assert is_provably_safe(PhaseKing(10, 3), 3)
    assert not is_provably_safe(PhaseKing(8, 2, 2), 2)
    assert is_provably_safe(PhaseKing(9, 2, 2), 2)
