"""Checks the texts of the first lesson against the engine.

No prose is parsed here. Each number in a text is computed by the engine, under the name of the level that
uses it; if you change a text, update its test.
"""

from collections.abc import Iterator
from itertools import permutations
from typing import Any

import pytest

from engine.model.configuration import Configuration
from engine.model.faults import Faults
from engine.model.orders import ATTACK, ORDERS, RETREAT, majority
from engine.model.properties import find_property
from engine.model.run import Run
from engine.model.timing.synchronous import Rounds
from engine.model.transitions import Model
from engine.oracle.epistemic.worlds import behaviours
from engine.oracle.oral.solver import fewest_lies
from engine.protocols.oral.oral_messages import OralMessages
from levels.format.upgrade.archived_levels import released_versions
from levels.generals.tasks.law import VIEWS, WORLDS, LawState, LawWorld, cell, surviving_laws
from levels.generals.tasks.table import TableState
from levels.stage.playable import PlayableStage
from tests.campaign.lesson_facts_helpers import level, playing, table


def predicted(id: str) -> str:
    """The answer to the level's prediction, which only an audience may still be asked."""
    (prediction,) = level(id).predictions or next(released_versions(level(id))).predictions
    return prediction.answer


def struck(at: PlayableStage, run: Run[Any], law: tuple[Any, ...], world: LawWorld) -> Run[Any]:
    labels = {**dict(enumerate(law)), 8: ("C", "L1", "L2")[world.traitor], 9: world.first, 10: world.second}
    batch = at.batch(run)
    picks = tuple(choice.index(labels[place]) for place, choice in enumerate(batch))
    assert all(pick is not None for pick in picks)
    assert at.model.conflict(run.now, tuple(pick or 0 for pick in picks)) is None
    return at.dispatch(run, labels)


# the-last-word


# the-order


# three-tents


# retreat-to-be-safe and the-fourth-general


def breaking_seats(id: str) -> set[int]:
    scenario = level(id).stages[0].scenario
    machine = OralMessages(scenario.processes, scenario.depth or 0)
    inputs = (ATTACK, *(None,) * (scenario.processes - 1))
    return {
        seat
        for seat in range(scenario.processes)
        if fewest_lies(Rounds(machine, inputs, Faults((seat,))), condition="consistency").lies is not None
    }


def test_one_lie_by_a_lieutenant_breaks_three_generals_but_never_four() -> None:
    assert breaking_seats("retreat-to-be-safe") == {1, 2}
    assert predicted("retreat-to-be-safe") == "only a lieutenant's"
    assert breaking_seats("the-fourth-general") == set()
    assert predicted("the-fourth-general") == "none"


@pytest.mark.parametrize(("generals", "traitor", "count"), [(3, 0, 9), (4, 0, 27), (4, 3, 9)])
def test_every_behaviour_fails(generals: int, traitor: int, count: int) -> None:
    runs = list(behaviours(OralMessages(generals, 1), ATTACK, (traitor,)))
    assert len(runs) == count
    assert not any(broken(run, "consistency") for run in runs)


def broken(run: Run[Configuration], condition: str) -> bool:
    assert isinstance(run.model, Model)
    return not find_property(run.model, condition).judge(run.model, run.now).holds


def test_each_rule_satisfies_one_property_and_violates_the_other() -> None:
    careful = tuple(majority(view, RETREAT) for _ in range(2) for view in VIEWS)
    obedient = tuple(told for _ in range(2) for told, _ in VIEWS)
    assert {world.traitor for world in WORLDS if world.breaks(careful)} == {1, 2}
    assert {world.traitor for world in WORLDS if world.breaks(obedient)} == {0}
    assert len(surviving_laws(frozenset())) == 256


# rule-forge

TRIO = (LawWorld(2, ATTACK, RETREAT), LawWorld(0, ATTACK, RETREAT), LawWorld(1, RETREAT, ATTACK))


def test_three_worlds_refute_every_rule_in_any_order() -> None:
    at = playing("rule-forge")
    for order in permutations(TRIO):
        run = at.begin()
        for world in order:
            law = next(law for law in surviving_laws(frozenset(run.now.struck)) if world.breaks(law))
            run = struck(at, run, law, world)
        assert isinstance(run.now, LawState)
        assert run.now.fell == (128, 64, 64)
        assert at.judge(run).reached


def test_one_cell_would_need_both_values() -> None:
    fixed = cell(1, ATTACK, RETREAT)
    torn = cell(2, RETREAT, ATTACK)
    assert {law[fixed] for law in surviving_laws(frozenset(TRIO[:1]))} == {ATTACK}
    assert {law[torn] for law in surviving_laws(frozenset(TRIO[:2]))} == {ATTACK}
    assert {law[torn] for law in surviving_laws(frozenset(TRIO[2:]))} == {RETREAT}


# count-the-notes


# three-all


def test_all_six_attack_whatever_traitor_l7_relays() -> None:
    at = playing("three-all", 0)
    ends = list(every_end(at, at.begin()))
    assert len(ends) == 3**6
    assert {end.now.decisions[1:7] for end in ends} == {(ATTACK,) * 6}


def every_end(at: PlayableStage, run: Run[Any]) -> Iterator[Run[Any]]:
    pending = run.pending
    if pending is None:
        yield run
        return
    for option in range(len(pending.options)):
        yield from every_end(at, at.settle(run.then(option)))


def test_only_a_seat_from_the_majority_decides_every_tent() -> None:
    at = playing("three-all", 1)
    for seat in (1, 2, 3, 4):
        start, loyal = at.dispatch(at.begin(), {0: f"L{seat}"}), [p for p in range(1, 8) if p != seat]
        for order in ORDERS:
            end = at.dispatch(start, dict.fromkeys(range(6), order))
            assert {end.now.decisions[p] for p in loyal} == {order if seat == 3 else RETREAT}


@pytest.mark.soak
def test_a_close_vote_is_not_enough_beside_a_hasty_friend() -> None:
    at = playing("three-all", 2)
    ends = {seat: every_end(at, at.dispatch(at.begin(), {0: f"L{seat}"})) for seat in range(1, 6)}
    assert [seat for seat, runs in ends.items() if any(at.judge(run).reached for run in runs)] == [2, 5]


def test_one_relay_round_never_tolerates_two_traitors() -> None:
    for generals in range(4, 13):
        for order in ORDERS:
            inputs = (order, *(None,) * (generals - 1))
            model = Rounds(OralMessages(generals, 1), inputs, Faults((0, 1)))
            assert fewest_lies(model).verdict == "winnable"


# columns-of-truth


def test_no_cell_of_the_bottom_row_changes() -> None:
    columns = table("columns-of-truth", 0)
    voters = set(columns.root.voters) - {columns.of, columns.crosses}
    assert {len({columns.majority(voter, word) for word in ORDERS}) for voter in voters} == {1}
    assert predicted("columns-of-truth") == "none"
    for column in (2, 3, 4, 6):
        ballot = columns.ballots[0, column]
        loyal = [vote for voter, vote in zip(ballot.voters, ballot.votes, strict=True) if voter != 1]
        assert (len(ballot.votes), len(loyal), len(set(loyal))) == (5, 4, 1)
    own = columns.ballots[0, 1]
    assert (own.attacks, set(own.voters)) == (3, set(range(2, 7)))


def test_all_bottom_rows_are_equal_and_all_five_attack() -> None:
    columns = table("columns-of-truth", 0)
    now, machine = columns.dealt.now, columns.protocol.machine
    rows = {machine.ballots(p, now.states[p])[0].votes for p in range(2, 7)}
    assert rows == {(ATTACK, ATTACK, RETREAT, ATTACK, RETREAT, ATTACK)}
    assert now.decisions[2:] == (ATTACK,) * 5


def test_a_wrong_cell_is_not_enough() -> None:
    at = playing("columns-of-truth")
    right = dict(enumerate((ATTACK, ATTACK, RETREAT, ATTACK, ATTACK, ATTACK), 1))
    run = at.dispatch(at.begin(), right | {1: RETREAT})
    assert isinstance(run.now, TableState)
    assert (run.now.right, run.now.checks) == (False, 1)
    assert at.judge(at.dispatch(run, right)).reached


def test_the_majority_of_every_column_is_blank() -> None:
    columns = table("columns-of-truth", 0)
    blank = {cell.voter for cell in columns.blanks if cell.kind == "majority"}
    assert blank == set(columns.root.voters) - {columns.of}


# another-round


def test_two_rounds_of_notes_never_tolerate_a_chain_of_three() -> None:
    for generals in range(5, 11):
        model = Rounds(OralMessages(generals, 2), (ATTACK, *(None,) * (generals - 1)), Faults((0, 1, 2)))
        assert fewest_lies(model).verdict == "winnable"
