"""Random answers with different probabilities."""

from collections import Counter
from typing import Any

import pytest

from engine.model.agents import Loyal, Seeded
from engine.model.configuration import Choice, Option, Subject
from engine.model.events import Ask, Command, Decide, Event, Start
from engine.model.machine import Machine, Timing
from engine.model.orders import ATTACK, ORDERS, RETREAT
from engine.model.play_out import play
from engine.model.run import Run
from engine.model.timing.synchronous import Rounds

ANSWERS = ("a", "b", "c")


class Lot(Machine):
    """P draws a lot and attacks if it is the first one."""

    id = "lot"
    timing = Timing.ROUNDS

    def __init__(self, weights: tuple[int, ...]) -> None:
        self.processes, self.rounds, self.names = 1, 0, ("P",)
        self.weights = weights

    def begin(self, process: int) -> Any:
        return None

    def step(self, process: int, state: Any, event: Event) -> tuple[Any, tuple[Command, ...]]:
        if isinstance(event, Start):
            return state, (Ask("which lot?", ORDERS, "nature", self.weights),)
        return state, (Decide(getattr(event, "value", RETREAT)),)


def drawn(weights: tuple[int, ...], seed: int, count: int) -> Counter[int]:
    choice = Choice("nature", Subject("coin"), tuple(Option(a) for a in ANSWERS), 0, weights=weights)
    agent = Seeded(seed)
    run: Run[Any] = Run(Rounds(Lot(()), (None,)))
    return Counter(agent.pick(run, choice) for _ in range(count))


def test_a_choice_carries_its_weights_to_the_agent() -> None:
    run = Run(Rounds(Lot((9, 1)), (None,)))
    assert run.pending is not None
    assert run.pending.weights == (9, 1)
    assert Run(Rounds(Lot(()), (None,))).pending.weights == ()


def test_draws_follow_the_weights() -> None:
    """3,000 draws, within six standard deviations."""
    found = drawn((1, 0, 2), seed=5, count=3000)
    assert abs(found[0] - 1000) < 6 * (3000 * 2 / 9) ** 0.5
    assert found[1] == 0
    assert found == drawn((1, 0, 2), seed=5, count=3000)


def test_without_weights_all_options_are_equally_likely() -> None:
    found = drawn((), seed=5, count=3000)
    assert all(abs(found[i] - 1000) < 6 * (3000 * 2 / 9) ** 0.5 for i in range(3))


@pytest.mark.parametrize("weights", [(0, 0), (3, -1), (1,), (1, 2, 3)])
def test_invalid_weights_are_refused(weights: tuple[int, ...]) -> None:
    with pytest.raises(ValueError, match="every option needs a weight"):
        Ask("which lot?", ORDERS, "nature", weights)


def test_a_loyal_agent_takes_the_first_option() -> None:
    run = play(Rounds(Lot((1, 99)), (None,)), {"nature": Loyal()})
    assert run.now.decisions == (ATTACK,)
    often = [play(Rounds(Lot((1, 99)), (None,)), {"nature": Seeded(s)}).now.decisions for s in range(20)]
    assert often.count((RETREAT,)) > 15
