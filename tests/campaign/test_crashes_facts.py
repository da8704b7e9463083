"""The closing texts of the crash levels are true of every winning run."""

from collections.abc import Iterator
from typing import Any

import pytest

from engine.model.orders import ATTACK, RETREAT
from engine.model.run import Run
from levels.format.campaign import shipped
from levels.stage.playable import PlayableStage


def start(id: str, stage: int) -> Run[Any]:
    return Run(PlayableStage(shipped().level(id).stages[stage]).model)


def splits(run: Run[Any]) -> Iterator[Any]:
    """Every final state in which two generals, crashed or not, have decided differently."""
    if run.pending is not None:
        for option in range(len(run.pending.options)):
            yield from splits(run.then(option))
    elif {ATTACK, RETREAT} <= set(run.now.decisions):
        yield run.now


def test_without_a_crash_everyone_acts_after_round_1() -> None:
    assert [state.decided for state in start("dead-mans-order", 0).finish_honestly().now.states] == [1] * 4


@pytest.mark.soak
def test_the_dead_man_retreats_after_round_1_and_the_survivors_attack() -> None:
    ends = list(splits(start("dead-mans-order", 1)))
    assert len(ends) >= 3
    for end in ends:
        (dead,) = (general for general in range(4) if end.decisions[general] == RETREAT)
        assert dead in end.crashed
        assert end.states[dead].decided == 1
        assert [end.decisions[general] for general in range(4) if general not in end.crashed] == [ATTACK] * 2
