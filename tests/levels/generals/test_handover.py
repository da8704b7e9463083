"""The task "handover", checked by counting who has proof and whose report arrives."""

from itertools import product

import pytest

from levels.format.campaign import shipped
from levels.stage.playable import PlayableStage


def task_of(stage):
    return PlayableStage(shipped().level("change-of-view").stages[stage]).model


def wins(task):
    return {picks for picks in product((0, 1), repeat=7) if task.judge(picks, over=True).reached}


@pytest.mark.parametrize(("stage", "solutions"), [(0, 3), (1, 2), (2, 0)])
def test_an_entry_is_overruled_only_if_no_loyal_report_with_proof_arrives(stage, solutions):
    task, counted = task_of(stage), set()
    for picks in product((0, 1), repeat=7):
        proof = {p for p in range(4) if not picks[p]}
        late = {p for p, pick in zip((0, 2, 3), picks[4:], strict=True) if pick}
        if len(proof) >= task.commits and len(late) == 1 and proof - task.traitors == late:
            counted.add(picks)
    assert wins(task) == counted
    assert len(counted) == solutions


def test_no_win_of_the_first_stage_wins_the_second():
    assert not wins(task_of(0)) & wins(task_of(1))
