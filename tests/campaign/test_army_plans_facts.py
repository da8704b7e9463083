"""Checks the texts of the planning levels in chapters I and III against a second method."""

from collections import Counter
from itertools import combinations, islice, product

import pytest

from engine.oracle.plans.plan import Plan
from levels.format.campaign import shipped
from levels.game import moves
from levels.game.session import LevelSession
from levels.generals.arguments.sharding import Troop
from levels.generals.judges.oracle import fault_free_run
from tests.campaign.machines_facts_helpers import plan
from tests.tui.view.generals.exhibits.look import boards, picture
from tui.view.game_board import board_of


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
        causes.append(board_of(session).scene.narration.cause)
        if session.status == "between":
            session.play(moves.NextStage())
    assert "C writes only to L1 and L5: no three of his neighbours have separate routes" in causes[1]
    assert "writes only" not in causes[2]
