"""A night with a fixed world: the attack must show the victim what he sees there."""

import pytest

from engine.checker.liveness.fault_free import play
from engine.checker.world.transitions import World
from levels.cards.attack_edits import with_tricks
from levels.cards.tricks import tricks
from levels.cards.worlds import fixed_run, giveaway, seen
from levels.certification.reference_play import follow
from levels.fates import journeys_of, reactions_of
from levels.format.campaign import shipped
from levels.format.io.errors import LevelErrors
from levels.format.load import loads
from levels.format.orders.stages import nights_of
from levels.game.move_rules import Refused
from levels.game.session import LevelSession

TEXT = shipped().source("long-lunch").read_text("utf-8")
NIGHT = nights_of(shipped().level("long-lunch"))[0]
WORLD = World(NIGHT.setups[0], NIGHT.solution)


def holding(*kinds):
    trace = play(WORLD)
    for kind in kinds:
        steps = [e.ended for e in journeys_of(trace, reactions_of(trace)) if e.envelope.payload.kind == kind]
        trace = with_tricks(trace, next(e for e in tricks(trace) if (e.at, e.move.kind) == (steps[0], "hold")))
    return trace


def every_run(moves=()):
    trace = play(WORLD, moves)
    state = trace.states[len(moves)]
    onward = [] if WORLD.violation(state) else WORLD.moves(state)
    if not onward:
        yield trace
    for move in onward:
        yield from every_run((*moves, move))


def test_in_the_fixed_world_claudius_is_dead():
    trace = fixed_run(NIGHT, NIGHT.solution)
    assert [WORLD.machine.names[each] for each in trace.states[-1].down] == ["Claudius"]
    assert seen(NIGHT, trace) == ["SOUP", "silence", "DEAD"]


def test_nero_takes_the_crown_exactly_if_he_sees_a_death_and_that_takes_two_changes():
    runs = list(every_run())
    assert all(bool(each.failure) != bool(giveaway(NIGHT, each)) for each in runs)
    assert min(each.fault_count for each in runs if each.failure) == 2


@pytest.mark.parametrize(
    ("kinds", "clue"),
    [
        (["SOUP"], "silence, and in the other SOUP"),
        (["KNOCK"], "FINE, and in the other silence"),
        (["ASK"], "FINE, and in the other DEAD"),
    ],
)
def test_holding_the_wrong_letters_shows(kinds, clue):
    assert giveaway(NIGHT, holding(*kinds)) == f"Nero can tell the two worlds apart: in yours he gets {clue}."


def test_breaking_the_goal_does_not_win_while_the_victim_can_tell():
    """This Nero is also crowned without the SOUP, but in the fixed world he gets it."""
    hasty = TEXT.replace("if clues == 2 and not heard", "if not heard").replace(
        'never = "Nero.crowned"', 'never = "Nero.crowned and Nero.clues == 1"'
    )
    with pytest.raises(Refused):
        follow(LevelSession(loads(hasty)))


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ('victim = "Nero"', 'victim = "Nerro"', "Nerro"),
        ('goal = "succession"', 'goal = "success"', "success"),
        ("attack_wins = true\n", "", "a fixed world needs"),
    ],
)
def test_a_mistake_in_a_fixed_world_is_reported(old, new, message):
    with pytest.raises(LevelErrors, match=message):
        loads(TEXT.replace(old, new))
