"""The closing texts of the crash levels are true of every winning run."""

from collections.abc import Iterator
from itertools import combinations
from typing import Any

import pytest

from engine.model.day import Fault
from engine.model.orders import ATTACK, RETREAT
from engine.model.run import Run
from levels.format.campaign import shipped
from levels.generals.tasks.day import FaultInjectionTask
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


def test_only_the_crash_of_g3_wins_the_first_stage_of_dominoes() -> None:
    assert [set(end.crashed) for end in splits(start("dominoes", 0))] == [{2}, {2}]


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


def test_after_the_fix_a_day_repeats_only_if_exactly_one_general_is_sure() -> None:
    task = PlayableStage(shipped().level("keep-them-guessing").stages[1]).model
    assert isinstance(task, FaultInjectionTask)
    assert [state.x for state in task.day(frozenset()).run.now.states] == [RETREAT] * 3
    days = (frozenset(Fault(note, "delay") for note in notes) for notes in combinations(range(1, 13), 2))
    wins = [task.day(delays) for delays in days if task.reached(delays)[0]]
    assert len(wins) == 3
    for day in wins:
        second = [line.message for line in day.lines if line.message.payload.phase == 2]
        assert len({note.sender for note in second if note.payload.value == ATTACK}) == 1
