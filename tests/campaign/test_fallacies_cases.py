"""Checks the cases that end four of the levels on the eight fallacies against a second method."""

from itertools import combinations, product
from typing import Any

import pytest

from engine.oracle.plans.adversary import Adversary
from engine.oracle.plans.assessment import assess
from engine.oracle.plans.plan import Plan
from levels.format.campaign import shipped
from levels.generals.arguments import argument_class
from levels.generals.arguments.idempotency import CUMULATIVE
from levels.generals.arguments.mixtures import TIES, MixedArmy, splits
from levels.generals.tasks.cases import Cases
from levels.stage.playable import PlayableStage
from tests.soak import soak


def dealt(id: str, generals: int = 0) -> list[Any]:
    """Two series of the cases of a level's second stage, with another number of generals if one is given."""
    stage = shipped().level(id).stages[1]
    if generals:
        stage = stage.model_copy(update={"scenario": stage.scenario.with_keys({"generals": generals})})
    task = PlayableStage(stage).model
    assert isinstance(task, Cases)
    return [task.argument.case(*place) for place in product(range(2), range(3))]


def accepted(case: Any, *sizes: int) -> list[set[int]]:
    """All answers with one of these numbers of marks that the case accepts."""
    answers = (marks for size in sizes for marks in combinations(range(len(case.targets)), size))
    return [set(marks) for marks in answers if not case.objection(frozenset(marks))]


def test_a_retry_harms_only_cumulative_requests_whose_receipt_is_lost() -> None:
    for case in dealt("reliable"):
        twice = {at for at, call in enumerate(case.calls) if call.lost == "receipt"}
        cumulative = {at for at, call in enumerate(case.calls) if call.request in CUMULATIVE}
        assert accepted(case, *range(6)) == [twice & cumulative]
        assert case.answer not in (twice, cumulative, set())


@pytest.mark.parametrize("generals", [14, soak(12), soak(13), soak(15), soak(16)])
def test_only_one_village_has_room_for_the_recruit_and_it_is_not_the_largest(generals: int) -> None:
    for case in dealt("endless", generals):
        sizes, roads = case.sizes, list(enumerate(case.spare, 1))
        fits = [
            at
            for at in range(len(sizes))
            if at != case.full
            and all(sum(sizes[east:] if at < east else sizes[:east]) <= spare for east, spare in roads)
        ]
        assert accepted(case, 1) == [{at} for at in fits] == [case.answer]
        assert sizes[fits[0] if case.full is None else case.full] < max(sizes)


def test_the_forged_order_is_new_and_can_be_deduced_from_the_ciphers_alone() -> None:
    for case in dealt("secure"):
        *old, _ = case.letters
        rows = [[strip.cipher for strip in letter.strips] for letter in case.letters]
        (day,) = (column for column in range(3) if len({row[column] for row in rows}) == len(rows))
        marks = {3 * len(old) + day}
        for word in (0, -1):
            said = [letter.effect.split()[word] for letter in old]
            pairs = list(combinations(range(len(old)), 2))
            (column,) = (
                at
                for at in range(3)
                if all((rows[a][at] == rows[b][at]) == (said[a] == said[b]) for a, b in pairs)
            )
            marks.add(3 * said.index(case.wanted.split()[word]) + column)
        assert accepted(case, 2, 3) == [marks] == [case.answer]
        assert case.wanted not in {letter.effect for letter in old}


def test_one_plan_leaves_every_army_with_one_version_or_an_odd_vote() -> None:
    for case in dealt("one-administrator"):
        assert accepted(case, 0, 1, 2, 3) == [case.answer]
        for mark in range(len(case.targets)):
            for army in case.fixed(frozenset({mark})):
                camps = army.own + army.allied
                assert splits(army.attacked()[1]) == (len(camps) % 2 == 0 and len(set(camps)) > 1)


@pytest.mark.parametrize("camps", ["old old old old", "old new new new", "old new new old new"])
def test_no_traitor_does_better_than_the_commander_who_halves_the_vote(camps: str) -> None:
    army = MixedArmy("North", tuple(camps.split()), ())
    rules = tuple(TIES[version] for version in ("old", *army.own))
    found = assess(Plan.of("oral-messages", generals=len(rules), depth=1, default=rules), Adversary(traitors=1))
    assert (found.verdict == "broken") == splits(army.attacked()[1])


@pytest.mark.parametrize("play", ["idempotency", "bottlenecks", "splicing", "mixtures"])
def test_an_argument_refuses_another_protocol(play: str) -> None:
    assert argument_class(play).mismatch(shipped().level("last-word").stages[0])
