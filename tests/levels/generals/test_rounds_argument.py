"""The cases of `rounds`, checked by working each one out from what its picture shows."""

from itertools import pairwise, product

import pytest

from levels.format.campaign import shipped
from levels.generals.arguments.rounds import RoundsArgument

STAGES = [("dominoes", 2), ("dead-mans-order", 0), ("all-the-kings", 1)]


def stage_of(id, at, **keys):
    stage = shipped().level(id).stages[at]
    return stage.model_copy(update={"scenario": stage.scenario.with_keys(keys)})


def cases(stage):
    argument = RoundsArgument(stage)
    return [argument.case(series, number) for series, number in product(range(3), range(3))]


def flooded(case):
    known = {p: {plan} for p, plan in enumerate(case.plans)}
    for step in case.steps:
        last = known.pop(step.sender, set())
        everything = set().union(*known.values())
        known = {
            p: everything | last if step.sender is not None and step.letters[p] else everything for p in known
        }
        yield {p: tuple(sorted(orders)) for p, orders in known.items()}


def ruled(case):
    loyal = [p for p in range(len(case.names)) if p not in case.traitors]
    firm = len(case.names) - len(case.traitors)
    for step in case.steps:
        keeps = [p for p in loyal if step.votes[p][1] >= firm or p == step.sender]
        yield {p: (step.votes[p][0] if p in keeps else step.letters[p],) for p in loyal}


@pytest.mark.parametrize(
    ("id", "at", "keys"),
    [
        *((id, at, {}) for id, at in STAGES),
        ("dominoes", 2, {"generals": 3, "faults": 1, "crashes": 1, "inputs": ["attack"] * 3}),
    ],
)
def test_only_the_first_step_after_which_all_agree_is_right(id, at, keys):
    for case in cases(stage_of(id, at, **keys)):
        results = list((ruled if case.traitors else flooded)(case))
        assert results == [{p: held for p, held in enumerate(step.after) if held} for step in case.steps]
        united = [len(set(result.values())) == 1 for result in results]
        right = [step for step in range(len(united)) if not case.objection(frozenset({step}))]
        assert right == [united.index(True)] == list(case.answer)
        assert united == sorted(united)
        assert all(one for one, step in zip(united, case.steps, strict=True) if not step.faulty)


def test_picking_the_round_without_a_crash_does_not_win_a_series():
    dealt = cases(stage_of("dominoes", 2))
    assert len(set(dealt)) >= 6
    for series in (dealt[:3], dealt[3:6], dealt[6:]):
        assert any(case.steps[min(case.answer)].faulty for case in series)
        assert any(case.answer == {2} for case in series)
        assert all(one.answer != other.answer for one, other in pairwise(series))


@pytest.mark.parametrize(
    ("keys", "lack"), [({"rounds": 2}, "more rounds than crashes"), ({"rounds": 5}, "at most 4 rounds")]
)
def test_a_stage_that_the_argument_cannot_show_is_refused(keys, lack):
    assert lack in RoundsArgument.mismatch(stage_of("dominoes", 2, **keys))
