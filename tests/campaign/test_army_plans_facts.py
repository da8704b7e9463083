"""Checks the texts of the planning levels in chapters I and III against a second method."""

from collections import Counter
from itertools import combinations, islice, product
from math import perm

import pytest

from engine.oracle.plans.plan import Plan
from levels.format.campaign import shipped
from levels.game import moves
from levels.game.session import LevelSession
from levels.generals.arguments.sharding import Sharding, Troop
from levels.generals.judges.oracle import fault_free_run
from tests.campaign.test_machines_facts import holding, plan
from tests.tui.view.generals.exhibits.look import boards, picture
from tui.view.game_board import board_of


def test_the_seventh_messenger_must_carry_a_receipt() -> None:
    def alone(orders: int, receipts: int) -> float:
        return float(f"{100 * (1 - 0.25**orders) * 0.25**receipts:.3g}")

    assert [alone(3, 3), alone(4, 3), alone(3, 4)] == [1.54, 1.56, 0.385]
    assert holding(plan("acting-on-the-ack")) == {("3", "4"): 7}


def test_a_pair_of_bribes_works_only_without_the_commander() -> None:
    task = plan("whom-do-you-bribe")
    for pair in combinations(range(6), 2):
        assert task.outcome(tuple(int(p in pair) for p in range(6))).holds == (0 not in pair)
    assert task.outcome((1, 0, 0, 0, 0, 0)).why.endswith("all agree.")
    assert task.outcome((0, 1, 0, 0, 0, 0)).why.endswith("all obey.")


def test_only_one_affordable_army_tolerates_three_traitors() -> None:
    assert holding(plan("the-price")) == {("10", "3"): 9 + 9 * 8 + 9 * 8 * 7 + 9 * 8 * 7 * 6}


@pytest.mark.parametrize("series", range(3))
def test_only_the_cheapest_safe_split_is_accepted(series: int) -> None:
    argument = Sharding(shipped().level("the-price").stages[1])
    for case in (argument.case(series, number) for number in range(argument.length)):
        bills, halves = {}, set()
        for sides in product((0, 1), repeat=6):
            marks = frozenset(at for at, side in enumerate(sides) if side)
            both = [[each for at, each in enumerate(case.villages) if sides[at] == side] for side in (0, 1)]
            sizes = [(sum(v.generals for v in army), sum(v.traitors for v in army)) for army in both]
            if all(n > 3 * m for n, m in sizes):
                bills[marks] = sum(perm(n - 1, hops) for n, m in sizes for hops in range(1, m + 2))
                halves |= {marks} if sizes[0][0] == sizes[1][0] else set()
            assert (not case.objection(marks)) == (marks in bills and bills[marks] <= case.budget)
        cheap = {marks for marks, bill in bills.items() if bill <= case.budget}
        assert cheap == {case.answer, frozenset(range(6)) - case.answer}
        # Equal halves are always on offer, but are right only if the traitors divide evenly.
        assert halves
        assert (case.answer in halves) == (sum(each.traitors for each in case.villages) % 2 == 0)


def test_an_army_is_billed_for_the_letters_of_a_real_run() -> None:
    run = fault_free_run(Plan.of("oral-messages", generals=7, depth=2))
    sent = Counter(entry.round for entry in run.journal if entry.kind == "sent")
    assert Troop(7, 2).letters == [sent[1], sent[2], sent[3]] == [6, 30, 120]
    assert Troop(10, 3).letters == [9, 72, 504, 3_024]


def test_it_takes_both_a_burnt_bridge_and_a_liar_on_a_route() -> None:
    task = plan("one-bridge-burns")
    for bridge, liar in product(range(4), range(6)):
        picks = (bridge, *(int(p == liar) for p in range(1, 6)))
        # Without the road C-L2, no route passes through L2.
        assert task.outcome(picks).holds == (bridge > 0 and liar > 0 and (bridge, liar) != (2, 2)), picks


def connected(camps: set[int], roads: list[set[int]]) -> bool:
    reached = {min(camps)}
    for _ in camps:
        reached = reached.union(*(road for road in roads if road <= camps and road & reached))
    return reached == camps


@pytest.mark.soak
def test_a_map_holds_iff_no_two_camps_disconnect_it() -> None:
    task, camps = plan("one-bridge-burns", 1), set(range(7))
    with_three_roads_each = set()
    for _, picks in task.settings:
        roads = [set(road) for road in task.setting(picks).scenario["edges"]]
        three_each = all(sum(camp in road for road in roads) >= 3 for camp in camps)
        holds = all(connected(camps - set(cut), roads) for cut in combinations(camps, 2))
        assert task.outcome(picks).holds == holds, picks
        if three_each:
            with_three_roads_each.add(holds)
    assert with_three_roads_each == {True, False}


def test_the_map_marks_the_bridge_once_it_is_burnt() -> None:
    scenes = [board.scene for _, board in islice(boards("one-bridge-burns"), 3)]
    assert [picture(scene).count("burnt") for scene in scenes if scene] == [0, 1, 1]


def test_a_failed_map_names_the_camps_that_cut_it() -> None:
    task, picks = plan("one-bridge-burns", 1), (1, 1, 1, 1, 0, 1)
    assert task.outcome(picks).why.endswith("Every route from L1 to L5 passes through C or L4.")
    assert not connected({1, 2, 3, 5, 6}, [set(road) for road in task.setting(picks).scenario["edges"]])


def test_a_failed_map_says_why_the_commander_leaves_a_road_unused() -> None:
    session = LevelSession(shipped().level("one-bridge-burns"))
    causes = []
    for picks in (
        session.level.stages[0].reference.picks,
        ("yes", "yes", "yes", "no", "no", "yes"),
        ["no"] * 6,
    ):
        for place, label in enumerate(picks):
            session.set(place, label)
        session.dispatch()
        causes.append(board_of(session).scene.cause)
        if session.status == "between":
            session.play(moves.NextStage())
    assert "C writes only to L1 and L5: no three of his neighbours have separate routes" in causes[1]
    assert "writes only" not in causes[2]
