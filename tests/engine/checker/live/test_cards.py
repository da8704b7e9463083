"""Standing orders in the war room's cluster."""

import pytest

from engine.checker.liveness.fault_free import play
from engine.checker.world.transitions import World
from engine.language.setup import HandlerId, Line
from levels.format.orders.stages import nights_of
from levels.game import moves
from levels.war_room.cluster import moment_of, next_time
from levels.war_room.own_clusters import open_cluster
from tests.levels.cards.text_helpers import BUILT_IN, level
from tui.view.game_board import board_of


def run(session, *pokes, until=5_000):
    """Make the pokes, and let time pass until the cluster is idle or stops."""
    for poke in pokes:
        session.play(moves.Interfere(poke))
    while next_time(session.step.position) is not None and not session.refusal("clock"):
        if moment_of(session.play(moves.RunTo(until)).position).time >= until:
            break
    return moment_of(session.step.position)


def urn(session, process):
    return dict(session.turns.model.machine.facts(process, session.run.now.states[process]))["urn"]


def night(id, number):
    return nights_of(level(id))[number - 1]


@pytest.mark.parametrize("id", BUILT_IN)
def test_every_solution_meets_its_goals_when_it_is_left_alone(id):
    for each in (each for each in nights_of(level(id)) if not each.impossible):
        if not play(World(each.setups[0], each.solution)).moves:
            continue  # Nothing happens until the traitor writes.
        if each.attack_wins and each.setups[0].clock:
            continue  # The cluster's own latencies can make the attack.
        moment = run(session := open_cluster(each, each.solution))
        if (id, each.number) == ("one-vote-each", 5):  # Heartbeats never end.
            assert (moment.time, list(moment.violations)) == (5_000, [])
            continue
        assert board_of(session).status == "Nothing is left to happen. This one run has met every goal.", (
            each.number
        )


def test_with_a_clock_a_timer_has_the_length_that_the_orders_give_it():
    reign = night("one-vote-each", 5)
    timers = moment_of(open_cluster(reign, reign.solution).step.position).timers
    assert [span.end for _, span in sorted(timers.items())] == [60, 120, 180]  # 20, 40 and 60 minutes
    assert not run(open_cluster(reign, reign.solution), until=1_000).violations
    for name in ("too slow", "no heartbeat"):
        moment = run(open_cluster(reign, reign.wrong[name]), until=1_000)
        assert moment.violations[0].name == "deposed"


def test_a_lost_answer_makes_a_clerk_without_a_check_pay_twice():
    first = night("paymaster", 1)
    for orders, broken in ((first.wrong["a repeat is paid again"], ["twice"]), (first.solution, [])):
        session = open_cluster(first, orders)
        session.play(moves.RunTo(next_time(session.step.position)))
        assert [each.name for each in run(session, "drop 2").violations] == broken


def test_a_held_answer_arrives_after_the_timer_and_the_clerk_pays_twice():
    first = night("paymaster", 1)
    session = open_cluster(first, first.wrong["a repeat is paid again"])
    session.play(moves.RunTo(next_time(session.step.position)))
    moment = run(session, "hold 2")
    assert [each.name for each in moment.violations] == ["twice"]
    assert moment.now.taken == 0


def test_a_run_that_ends_without_meeting_a_goal_says_so_in_its_header():
    first = night("paymaster", 1)
    run(session := open_cluster(first, first.solution | {HandlerId("client", "timer"): ()}), "drop 1")
    assert board_of(session).header.par == "× goal missed"


def test_a_restart_erases_memory_but_not_what_is_kept():
    for number, broken in ((3, ["twice"]), (6, [])):
        session = open_cluster(each := night("paymaster", number), each.solution)
        session.play(moves.RunTo(next_time(session.step.position)))
        assert [v.name for v in run(session, "drop 2", "crash Clerk", "restart Clerk").violations] == broken


def test_a_letter_that_is_passed_on_waits_for_the_next_round():
    session = open_cluster(first := night("urn", 1), first.solution)
    run(session, until=199)
    assert [urn(session, 1), urn(session, 2)] == ["attack"] * 2
    run(session, until=399)
    assert [urn(session, 1), urn(session, 2)] == ["attack, attack"] * 2


def test_the_player_can_lie_as_the_traitor():
    session = open_cluster(first := night("urn", 1), first.solution)
    [label] = [
        each.label for each in session.batch[0].options if "retreat" in each.label and "Primus" in each.label
    ]
    session.play(moves.Draft(0, label))
    session.play(moves.Dispatch())
    run(session)
    assert urn(session, 1) == "attack, attack, retreat"


def test_orders_that_multiply_their_letters_stop_the_clock():
    first = night("paymaster", 1)
    echo = {HandlerId("client", "DONE"): (Line("ask"),) * 4, HandlerId("server", "PAY"): (Line("done"),) * 4}
    session = open_cluster(first, first.solution | echo)
    assert "jam" in [each.name for each in run(session).violations]
    assert "the clock has stopped" in session.refusal("clock")


def test_code_that_fails_is_reported_and_not_raised():
    first = night("paymaster", 1)
    endless = {
        HandlerId("client", "DONE"): (Line("ask"),),
        HandlerId("server", "PAY"): (Line("pay"),) * 9 + (Line("done"),),
    }
    moment = run(open_cluster(first, first.solution | endless))
    assert "Clerk's orders fail: a value grows beyond 200 items" in moment.violations[-1].why
