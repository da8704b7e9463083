"""The cases about oral messages, against plain runs of the protocol and a count by hand."""

from itertools import product

import pytest

from engine.model.faults import Faults
from engine.model.orders import ORDERS
from engine.model.properties import find_property
from engine.model.run import Run
from engine.model.timing.synchronous import Rounds
from engine.protocols.oral.oral_messages import OralMessages
from levels.course.variants import variants
from levels.format.campaign import shipped
from levels.format.load import loads
from levels.generals.arguments.defaults import Defaults
from levels.generals.arguments.votes import Votes
from tests.soak import soak

ARMY = """
format = 1
id = "army"
title = "Army"
source = "Lamport, Shostak, Pease 1982"
idea = "Liars are outvoted."
theorem = "OM(m)"
text = {{ before = "You lie.", won = "They agree." }}
scenario = {{ protocol = "oral-messages", generals = {0}, depth = {1}, order = "attack", traitors = {2} }}
player = {{ role = "traitor", seats = {2} }}
goal = {{ break = "agreement" }}
"""


def army(generals, depth, traitors):
    return loads(ARMY.format(generals, depth, traitors)).stages[0]


def check_plan(plan):
    """Exactly the letters that contradict their loyal writer's own are right, and the plan needs them all."""
    told = {tent: plan.letters(tent)[0][1] for tent in plan.tents}
    letters = [plan.letter(at) for at in range(len(plan.targets))]
    forged = {at for at, (writer, _, order) in enumerate(letters) if told.get(writer, order) != order}
    assert forged == {at for at in range(len(letters)) if not plan.objection(frozenset({at}))}
    assert plan.answer
    assert plan.answer <= forged
    assert len(set(plan.targets)) == len(letters)
    assert plan.about[-1] in plan.traitors or len(set(told.values())) == 1

    def result(tent, corrected=()):
        votes = [
            told[by] if at in corrected else order for at, (by, to, order) in enumerate(letters) if to == tent
        ]
        return "attack" if 2 * votes.count("attack") > len(votes) else "retreat"

    (common,) = {result(tent) for tent in plan.tents if tent != plan.victim}
    assert result(plan.victim) != common
    assert all(result(plan.victim, {at}) == common for at in forged)
    assert [ballot.result for ballot in plan.planned] == [result(tent) for tent in plan.tents]
    assert {ballot.result for ballot in plan.real} == {common}


@pytest.mark.parametrize(
    ("id", "number"),
    [("the-fourth-general", 0), soak("seven-tents", 2), soak("three-all", 0), soak("another-round", 0)],
)
def test_every_plan_needs_a_loyal_lieutenant_to_lie(id, number):
    level = shipped().level(id)
    votes = Votes(level.stages[number])
    series = [[votes.case(each, at) for at in range(3)] for each in range(3)]
    for plans in series:
        assert plans[0].answer != plans[1].answer != plans[2].answer
        assert plans[-1].about[-1] in plans[-1].traitors
        for plan in plans:
            check_plan(plan)
    assert len({plan for plans in series for plan in plans}) >= 6
    assert Votes(level.stages[number]).case(2, 1) == series[2][1]
    check_plan(Votes(variants(level)[-1].stages[number]).case(0, 1))


@pytest.mark.parametrize(
    ("generals", "depth", "traitors"),
    [(3, 1, [0]), (5, 1, [2]), (4, 2, [3]), soak(9, 1, [1, 2, 3]), soak(7, 2, [2, 5]), soak(7, 2, [0, 5, 6])],
)
def test_other_armies_have_plans(generals, depth, traitors):
    stage = army(generals, depth, traitors)
    assert not Votes.mismatch(stage)
    for number in range(3):
        check_plan(Votes(stage).case(0, number))


@pytest.mark.parametrize(
    ("generals", "depth", "traitors", "lack"),
    [(4, 0, [1], "one or two rounds"), (10, 1, [1], "at most 9"), (3, 1, [2], "two loyal lieutenants")],
)
def test_armies_without_plans_are_refused(generals, depth, traitors, lack):
    assert lack in Votes.mismatch(army(generals, depth, traitors))


def can_break(night, traitor):
    model = Rounds(OralMessages(3, 1, night.defaults), (night.order, None, None), Faults((traitor,)))
    runs = (Run(model, picks) for picks in product(range(3), repeat=1 if traitor else 2))
    return any(not find_property(model, "consistency").judge(model, run.now).holds for run in runs)


def test_those_worth_bribing_are_those_with_a_winning_run():
    defaults = Defaults(shipped().level("retreat-to-be-safe").stages[1])
    series = [[defaults.case(each, at) for at in range(3)] for each in range(8)]
    for nights in series:
        # No answer works twice, not even the first stage's "any lieutenant".
        assert len({night.answer for night in nights}) == 3
        assert {night.order for night in nights} == set(ORDERS)
    for night in {(each.order, each.defaults): each for nights in series for each in nights}.values():
        assert night.answer == {traitor for traitor in range(3) if can_break(night, traitor)}
        assert not night.objection(night.answer)
        for general, name in enumerate(night.targets):
            verb = "can" if general in night.answer else "cannot"
            assert night.objection(night.answer ^ {general}).startswith(f"{name} {verb} break")
        # The picture says that every attack causes a tie.
        assert all(ballot.tie for attack in night.attacks for ballot in attack.ballots.values())
    assert len({(night.order, night.defaults) for nights in series for night in nights}) >= 6
