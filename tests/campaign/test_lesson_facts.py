"""Checks the texts of the first lesson against the engine.

No prose is parsed here. Each number in a text is computed by the engine, under the name of the level that
uses it; if you change a text, update its test.
"""

from collections.abc import Iterator
from itertools import combinations, permutations
from typing import Any

import pytest

from engine.model.configuration import Configuration
from engine.model.orders import ATTACK, ORDERS, RETREAT, majority
from engine.model.properties import find_property
from engine.model.run import Run
from engine.model.scripted_agents import Says, Script
from engine.model.timing.synchronous import Rounds
from engine.model.transitions import Faults, Model
from engine.oracle.epistemic.worlds import behaviours, refuting_world
from engine.oracle.oral.solver import fewest_lies
from engine.protocols.oral.oral_messages import OralMessages
from levels.format.campaign import shipped
from levels.format.level import Level
from levels.format.upgrade.archived_levels import released_versions
from levels.generals.tasks.dawn import Dawn
from levels.generals.tasks.law import VIEWS, WORLDS, LawState, LawWorld, cell, surviving_laws
from levels.generals.tasks.table import Table, TableState
from levels.stage.playable import PlayableStage


def level(id: str) -> Level:
    return shipped().level(id)


def playing(id: str, number: int = 0) -> PlayableStage:
    return PlayableStage(level(id).stages[number])


def table(id: str, number: int) -> Table:
    model = playing(id, number).model
    assert isinstance(model, Table)
    return model


def dawn() -> Dawn:
    model = playing("three-tents", 1).model
    assert isinstance(model, Dawn)
    return model


def predicted(id: str) -> str:
    """The answer to the level's prediction, which only an audience may still be asked."""
    (prediction,) = level(id).predictions or next(released_versions(level(id))).predictions
    return prediction.answer


def walked(at: PlayableStage, script: Script) -> Run[Any]:
    """The run of a stage in which the player follows a script."""
    run = at.begin()
    while (pending := run.pending) is not None:
        run = at.settle(run.then(script.pick(run, pending)))
    return run


def struck(at: PlayableStage, run: Run[Any], law: tuple[Any, ...], world: LawWorld) -> Run[Any]:
    labels = {**dict(enumerate(law)), 8: ("C", "L1", "L2")[world.traitor], 9: world.first, 10: world.second}
    batch = at.batch(run)
    picks = tuple(choice.index(labels[place]) for place, choice in enumerate(batch))
    assert all(pick is not None for pick in picks)
    assert at.model.conflict(run.now, tuple(pick or 0 for pick in picks)) is None
    return at.dispatch(run, labels)


# the-last-word


@pytest.mark.parametrize("number", [0, 1])
def test_only_losing_the_last_letter_splits_the_armies(number: int) -> None:
    at = playing("the-last-word", number)
    length = at.stage.scenario.depth
    assert length == 1 + number
    ends = {taken: walked(at, Script.of(capture=[taken])) for taken in range(1, length + 1)}
    alone = {taken: end.now.decisions for taken, end in ends.items() if at.judge(end).reached}
    # First Belisarius marches alone, then Narses.
    assert alone == {length: (RETREAT, ATTACK) if number == 1 else (ATTACK, RETREAT)}
    assert [ends[taken].now.decisions for taken in range(1, length)] == [(RETREAT, RETREAT)] * number
    assert at.begin().finish_honestly().now.decisions == (ATTACK, ATTACK)


def test_the_last_three_letters_of_the_cunning_plan_are_decoys() -> None:
    at = playing("last-word", 2)
    ends = [walked(at, Script.of(capture=[taken])).now.decisions for taken in range(1, 7)]
    assert ends == [*[(RETREAT, RETREAT)] * 2, (ATTACK, RETREAT), *[(ATTACK, ATTACK)] * 3]
    assert predicted("last-word") == "Narses", "with two letters"


def test_only_one_pair_of_captures_beats_the_spare_copies() -> None:
    at = playing("the-last-word", 2)
    tries = [taken for count in (0, 1, 2) for taken in combinations(range(1, 12), count)]
    ends = {taken: walked(at, Script.of(capture=taken)).now.decisions for taken in tries}
    assert {taken: end for taken, end in ends.items() if end[0] != end[1]} == {(3, 7): (RETREAT, ATTACK)}
    assert {end for taken, end in ends.items() if len(taken) < 2} == {(ATTACK, ATTACK)}, "any one can be spared"


# the-order


def test_the_order_takes_four_letters_and_retreat_violates_both_properties() -> None:
    at = playing("the-order")
    start = at.begin()
    letters = [entry for entry in start.journal if entry.kind == "delivered"]
    assert len(letters) == 4
    assert {entry.payload.order for entry in letters} == {ATTACK}
    end = at.dispatch(start, {0: RETREAT})
    assert end.now.decisions == (ATTACK, RETREAT, ATTACK)
    assert isinstance(at.model, Model)
    assert not find_property(at.model, "agreement").judge(at.model, end.now).holds
    assert not find_property(at.model, "validity").judge(at.model, end.now).holds


# three-tents


def test_both_decisions_fail_on_the_same_view() -> None:
    tents = dawn()
    view = tents.dealt.view(1)
    assert [[m.payload.order for m in event.inbox] for event in view[1:]] == [[ATTACK], [RETREAT]]
    attacked = refuting_world(tents.worlds, 1, ATTACK)
    retreated = refuting_world(tents.worlds, 1, RETREAT)
    assert attacked
    assert retreated
    # C lied: L2 was told RETREAT, held a tie, and stayed.
    assert attacked.traitors == (0,)
    assert attacked.run.now.decisions[2] == RETREAT
    heard = [e.payload.order for e in attacked.run.journal if e.kind == "delivered" and e.peer == 2]
    assert sorted(heard) == [ATTACK, RETREAT]
    # L2 lied, and the order was ATTACK.
    assert (retreated.traitors, retreated.order) == ((2,), ATTACK)
    assert attacked.run.view(1) == retreated.run.view(1) == view
    assert predicted("three-tents") == "neither"
    # In every world one of the two is a traitor, and the rule would retreat.
    assert all(world.traitors for world in tents.worlds)
    assert tents.rule == RETREAT


def test_repeating_one_decision_for_five_nights_misses_the_goal() -> None:
    at = playing("three-tents", 1)
    for order in ORDERS:
        run = at.begin()
        nights = 0
        while not run.over:
            run = at.dispatch(run, {0: order})
            nights += 1
        assert nights == 5
        assert at.judge(run).reached is False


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


def test_with_four_generals_a_lieutenants_own_vote_decides() -> None:
    notes = table("count-the-notes", 0)
    assert notes.root.votes == (ATTACK, ATTACK, RETREAT)
    assert notes.dealt.now.decisions[1] == ATTACK
    others = [vote for voter, vote in zip(notes.root.voters, notes.root.votes, strict=True) if voter != 1]
    assert majority(others, RETREAT) == RETREAT
    assert sorted(others) == [ATTACK, RETREAT]


def test_with_five_generals_one_lieutenant_gets_a_tie() -> None:
    notes = table("count-the-notes", 1)
    assert notes.root.votes == (ATTACK, ATTACK, RETREAT, RETREAT)
    assert notes.dealt.now.decisions[1:4] == (ATTACK, ATTACK, RETREAT)
    attacks = [notes.protocol.machine.ballots(p, notes.dealt.now.states[p])[0].attacks for p in (1, 2, 3)]
    assert attacks == [3, 3, 2]
    assert predicted("count-the-notes") == "no"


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


def test_the_chain_needs_the_deciding_note_split_and_then_tipped() -> None:
    at = playing("another-round", 1)

    def wins(writer: int, misled: int, tipped: bool) -> bool:
        lie = RETREAT if writer == 6 else ATTACK
        says = [Says(writer, (0,), to, lie) for to in range(1, misled + 1)]
        says += [Says(11 - writer, (0, writer), 1, lie)] * tipped
        return bool(at.judge(walked(at, Script.of(says))).reached)

    plans = [(writer, misled, tipped) for writer in (5, 6) for misled in range(4) for tipped in (False, True)]
    assert [plan for plan in plans if wins(*plan)] == [(6, 2, True)]


def test_two_rounds_of_notes_never_tolerate_a_chain_of_three() -> None:
    for generals in range(5, 11):
        model = Rounds(OralMessages(generals, 2), (ATTACK, *(None,) * (generals - 1)), Faults((0, 1, 2)))
        assert fewest_lies(model).verdict == "winnable"


def test_no_two_levels_share_their_orders() -> None:
    ids = ("three-all", "another-round", "count-the-notes", "columns-of-truth")
    orders = [
        tuple((line.to, line.order) for line in level(id).stages[-1].cast["traitor:0"].says) for id in ids
    ]
    assert len(set(orders)) == len(ids)
