"""The levels on traitors accept the right orders and only those, and their attacks can be played."""

from dataclasses import replace
from random import Random

import pytest

from engine.checker.liveness.fault_free import play
from engine.checker.search.verdicts import verdict
from engine.checker.world.transitions import World
from engine.language.setup import FaultModel, HandlerId, Line
from levels.cards.explain.diagnosis import diagnose
from levels.cards.explain.victory import victory_runs
from levels.cards.task import CLAIM, StandingOrders
from levels.cards.tricks import tricks
from levels.format.campaign import shipped
from levels.format.orders.night import Night
from levels.format.orders.stages import nights_of
from tests.levels.cards.examples import against, random_orders
from tests.soak import exhaustive
from tui.view.cards.picture import first_picture

FOUR, CHEAT, THREE, WORLDS = nights_of(shipped().level("the-urn"))
WINNABLE = (FOUR, CHEAT)


def title(value):
    return value.title if isinstance(value, Night) else None


def changed(night, **blocks):
    """The solution with other lines, each a card and perhaps the index of its setting, as in "late:1"."""

    def line(word):
        card, _, setting = word.partition(":")
        return Line(card, int(setting or 0))

    return night.solution | {
        HandlerId("lieutenant", event): tuple(map(line, words.split())) for event, words in blocks.items()
    }


@pytest.mark.soak
@pytest.mark.parametrize(
    ("night", "blocks"),
    [
        (FOUR, {"ORDER": "late:1 tell drop"}),
        (CHEAT, {"ORDER": "twice late:1 tell drop", "NOTE": "late:0 twice drop"}),
    ],
    ids=title,
)
def test_other_correct_orders_are_accepted(night, blocks):
    assert night.verdict(changed(night, **blocks)).holds


def stronger(night):
    """One more lie than the search covers, if it has a bound. The other setups only rename the traitors."""
    for setup in (each for each in night.setups[:3] if each.searched):
        yield against(setup, replace(setup.faults, lies=setup.searched.faults.lies + 1))


@pytest.mark.soak
@pytest.mark.parametrize(
    ("night", "count"),
    [*((each, 10) for each in WINNABLE), *(exhaustive("the-urn", each, 60) for each in WINNABLE)],
    ids=title,
)
def test_random_orders_get_a_diagnosis_or_survive_a_stronger_enemy(night, count):
    rng = Random(count)
    for orders in dict.fromkeys((night.solution, *(random_orders(night, rng) for _ in range(count)))):
        if attack := night.verdict(orders).attack:
            assert 0 < len(diagnose(night, attack).cause) <= 150, orders
        else:
            assert verdict(list(stronger(night)), orders).holds, orders


@pytest.mark.parametrize("count", [30, exhaustive("the-urn", 1000)])
def test_no_orders_save_three_generals_without_seals(count):
    rng = Random(count)
    failed = {THREE.verdict(random_orders(THREE, rng)).attack.failure.goal for _ in range(count)}
    assert failed >= {"disobey", "split"}


def letters_to(name, trace):
    world = trace.world
    arrivals = (world.reaction(state, move) for state, move in zip(trace.states, trace.moves, strict=False))
    return [
        each.envelope
        for each in arrivals
        if each and each.envelope and world.machine.names[each.process] == name
    ]


def test_the_three_worlds_look_alike_to_the_lieutenants():
    first, second, third = runs = victory_runs(WORLDS, WORLDS.solution, None)
    assert [each.world.faults.traitors for each in runs] == [("Secundus",), ("Caesar",), ("Primus",)]
    assert letters_to("Primus", first) == letters_to("Primus", second)
    assert letters_to("Secundus", second) == letters_to("Secundus", third)


def test_a_split_is_no_proof_unless_it_looks_like_the_other_worlds():
    trace = play(WORLDS.verdict(WORLDS.solution).attack.world)
    trace = after(WORLDS, trace, 0, "Caesar sends ORDER attack to Primus")
    assert not trace.failure
    assert diagnose(WORLDS, trace).cause.startswith("These orders split, but")
    assert after(WORLDS, trace, 0, "Caesar sends ORDER retreat to Secundus").failure


def test_the_urn_never_takes_a_line_from_the_player():
    assert THREE.opening(CHEAT.solution) == CHEAT.solution


def test_the_impossible_night_ends_with_a_claim_after_both_kinds_of_defeat_and_gives_the_orders_back():
    task = StandingOrders(THREE, CHEAT.solution)
    now = task.initial()
    assert CLAIM not in task.actions(now)
    now, _ = task.advance(now, 0)
    assert CLAIM not in task.actions(now)
    now, _ = task.advance(replace(now, orders=THREE.wrong["obey Caesar"]), 0)
    now, _ = task.advance(now, task.actions(now).index(CLAIM))
    assert (now.phase, now.orders) == ("won", CHEAT.solution)


def test_the_claim_is_accepted_once_both_tie_rules_have_failed():
    task = StandingOrders(THREE, CHEAT.solution)
    now = task.initial()
    for _ in range(2):
        now, _ = task.advance(now, 0)
        assert not task.may_claim(now)
    now, _ = task.advance(replace(now, orders=THREE.wrong["a tie means attack"]), 0)
    assert now.failed == {"disobey"}
    assert task.may_claim(now)
    assert not task.suggests_claim(now)


def after(night, trace, at, text):
    [trick] = (each for each in tricks(trace) if each.at == at and each.text(night, trace) == text)
    return trick.applied_to(trace)


def lies_in(trace):
    steps = zip(trace.states, trace.moves, strict=False)
    return [(state.round, trace.world.actor(state, move)) for state, move in steps if move.kind == "lie"]


def test_the_same_lie_can_be_told_twice_in_one_step():
    trace = play(World(CHEAT.setups[0], FOUR.solution))
    for _ in range(2):
        assert not trace.failure
        trace = after(CHEAT, trace, 1, "Tertius sends NOTE retreat to Primus")
    assert trace.failure.goal == "disobey"


def test_later_lies_stay_in_their_round_when_an_earlier_one_is_added_or_taken_back():
    trace = play(World(CHEAT.setups[2], CHEAT.solution))
    trace = after(CHEAT, trace, 1, "Caesar sends ORDER attack to Secundus")
    trace = after(CHEAT, trace, 0, "Caesar sends ORDER attack to Primus")
    assert lies_in(trace) == [(1, 1), (2, 2)]
    assert lies_in(after(CHEAT, trace, 0, "Take back this letter")) == [(2, 2)]


def test_the_board_does_not_name_a_traitor_before_the_run():
    assert first_picture(FOUR).world.faults == FaultModel()


def test_a_guard_below_the_vote_is_diagnosed_as_too_late():
    attack = CHEAT.verdict(CHEAT.wrong["count, then check"]).attack
    assert "stopped too late" in diagnose(CHEAT, attack).cause
