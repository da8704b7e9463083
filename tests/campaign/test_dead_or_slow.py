"""Checks the texts of `dead-or-slow`."""

from itertools import product

from engine.checker.liveness.typed_runs import board_run
from engine.checker.world.transitions import World
from engine.language.setup import HandlerId, Line
from levels.cards.explain.diagnosis import diagnose
from levels.cards.explain.victory import victory_runs
from levels.cards.tricks import kept_held, tricks
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of

LUNCH, RIDERS, MUSHROOMS, CONTRACT = nights_of(shipped().level("dead-or-slow"))


def winning_holds(night):
    """The letters that give Rome two emperors if they are held."""
    world = World(night.setups[0], night.solution)
    calm, found = board_run(world), set()
    for hold in (each for each in tricks(calm) if each.move.kind == "hold"):
        run = hold.applied_to(calm)
        for wait in kept_held(calm, hold):
            run = wait.applied_to(run)
        if run.failure:
            found.add(world.envelope(calm.states[hold.at].in_flight[hold.move.subject]).payload.kind)
    return found


def test_one_rider_can_be_kept_at_lunch_but_three_fail_only_at_the_bathroom_door():
    assert winning_holds(LUNCH) == {"ASK", "FINE"}
    assert winning_holds(RIDERS) == {"KNOCK", "GRUNT"}
    assert winning_holds(MUSHROOMS) == set()


def test_no_single_mushroom_leaves_nero_waiting_for_a_dead_man():
    calm = board_run(World(MUSHROOMS.setups[0], MUSHROOMS.solution))
    assert not any(each.applied_to(calm).failure for each in tricks(calm))
    end = (attack := MUSHROOMS.verdict(MUSHROOMS.solution).attack).world.view(attack.states[-1])
    assert [name for name in ("Butler", "Claudius", "Nero") if end[name].fields["alive"]] == ["Nero"]


def test_nero_is_in_the_same_state_whether_claudius_is_dead_or_slow():
    runs = victory_runs(MUSHROOMS, MUSHROOMS.solution, None)
    dead, slow = (run.world.view(run.states[-1]) for run in runs)
    assert dead["Nero"].fields == slow["Nero"].fields
    assert (dead["Claudius"].fields["alive"], slow["Claudius"].fields["alive"]) == (False, True)


def test_no_hourglass_wins_without_a_heartbeat():
    asked = CONTRACT.wrong["time for one ride"]
    for glass, card in product(range(3), ("crown", "sigh")):
        start, timer = (Line("ask"), Line("glass", glass)), (Line(card),)
        orders = asked | {HandlerId("heir", "start"): start, HandlerId("heir", "timer"): timer}
        assert CONTRACT.verdict(orders).holds is False


def test_claudius_has_two_tempting_cards_and_each_fails_in_its_own_way():
    for design, cause in (("three riders", "no faster than one"), ("his own obituary", "his own death")):
        assert cause in diagnose(CONTRACT, CONTRACT.verdict(CONTRACT.wrong[design]).attack).cause


def test_the_obituary_gets_its_joke_wherever_it_is_added():
    opening = CONTRACT.opening(MUSHROOMS.solution)
    for event, card in product(("start", "ASK"), ("sigh", "crown")):
        block = HandlerId("emperor", event)
        orders = opening | {
            block: (*opening[block], Line("obituary")),
            HandlerId("heir", "timer"): (Line(card),),
        }
        cause = diagnose(CONTRACT, CONTRACT.verdict(orders).attack).cause
        assert "whether he was dead" in cause or "his own death" in cause
