"""The sentence below a running cluster, and the suggestions of the ready-made situations."""

from itertools import product

import pytest

from engine.model.cluster.moment import RECENT_POKES
from levels.game import moves
from levels.game.play import play
from levels.war_room import Sandbox, cluster
from levels.war_room.cluster import is_waiting, moment_of, next_time
from levels.war_room.ready_made import situation
from tests.levels.war_room.cluster_helpers import now, wait
from tests.tui.app.screens.war_room.cluster_story_helpers import after
from tui.view.draw.lines import wrap
from tui.view.game_board import board_of


def story(session):
    """The story, which must fit the two lines that it has at 80 columns."""
    text = board_of(session).status
    assert len(wrap(text, 78)) <= 2, text
    return text


def step_until(session, condition):
    while not condition(now(session)):
        for move in cluster.to_next_event(session.step.position):
            session.play(move)


def test_a_leader_that_steps_down_is_named_for_a_while():
    session = after("raft-cluster", 500, "timeout S3")
    assert "stepped down" not in story(session)
    step_until(session, lambda moment: moment.now.states[0].role != "leader")
    assert story(session).startswith("S1 saw term 2 and stepped down. After a forced timeout, S3 asks")
    wait(session, 200)
    assert "stepped down" not in story(session)


def test_a_leader_that_restarts_has_not_stepped_down():
    assert "stepped down" not in story(after("raft-cluster", 500, "crash S1", "restart S1"))


def test_an_overwritten_entry_does_not_hide_that_its_leader_stepped_down():
    session = after("raft-cluster", 500, "split S1", "write S1", 1_000, "write S2", 100, "heal")
    step_until(session, lambda moment: moment.now.states[0].log == moment.now.states[1].log)
    assert story(session).startswith("S1 saw term 2 and stepped down. S1 overwrites A1")


@pytest.mark.parametrize(
    ("id", "split", "ending"),
    [
        ("raft-cluster", "split S4 | S5", "timers. S4 and S5 each lack a quorum."),
        ("raft-cluster", "split S1 S2 | S5", "S1 + S2 and S5 each lack a quorum. S1 still acts as leader."),
        ("raft-cluster", "split S2 | S3 | S4 | S5", "1 of 5 servers. S2, S3, S4 and S5 each lack a quorum."),
        ("paxos-cluster", "split P1 | A3", "is chosen. P1 and A3 each lack a quorum."),
        ("pbft-traitor", "split 2 | 3", "3 replicas. R2 and R3 each lack a quorum."),
    ],
)
def test_the_story_covers_every_side_of_a_partition(id, split, ending):
    session = after(id)
    while now(session).time < 500:  # The clock stops for each of a traitor's messages.
        session.play(moves.Dispatch() if is_waiting(session.step.position) else moves.RunTo(500))
    session.play(moves.Interfere(split))
    assert story(session).endswith(ending)


def test_an_election_is_blamed_on_the_timeout_that_started_it():
    session = after("raft-cluster")
    step_until(session, lambda moment: moment.now.wire)
    assert story(session).startswith("After hearing no leader in time, S1 asks")
    session = after("raft-cluster", 500, "timeout S3", 5, "heal")
    assert story(session).startswith("After a forced timeout, S3 asks")
    for _ in range(RECENT_POKES):
        session.play(moves.Interfere("heal"))
    assert story(session).startswith("S3 asks")


@pytest.mark.parametrize("acceptor", ["A1", "A2", "A3"])
def test_the_paxos_suggestion_can_be_followed_at_any_time_once_all_is_quiet(acceptor):
    assert situation("paxos-cluster").suggestion.startswith("When all is quiet, crash an acceptor and write")
    session = after("paxos-cluster", 5_000)
    assert next_time(session.step.position) is None
    assert story(session).startswith("P1 wanted ATTACK")
    assert story(session).endswith("A write starts a new ballot.")
    ballot = now(session).now.states[0].ballot
    session.play(moves.Interfere(f"crash {acceptor}"))
    session.play(moves.Interfere("write P1"))
    wait(session, 1_000)
    loser = now(session).now.states[0]
    assert (loser.ballot > ballot, loser.phase, loser.value) == (True, "learned", "retreat")


def test_the_broadcast_suggestion_describes_what_conflicting_orders_do():
    assert "never act on different ones" in situation("broadcast-traitor").suggestion
    start, outcomes = after("broadcast-traitor").step.position, set()
    for orders in product(range(3), repeat=3):
        position = start
        for place, pick in enumerate(orders):
            position = play(position, moves.Draft(place, start.batch[place].options[pick].label)).position
        while is_waiting(position) or next_time(position) is not None:
            position = play(position, moves.Dispatch() if is_waiting(position) else moves.RunTo(9_000)).position
        outcomes.add(frozenset(moment_of(position).now.decisions[1:]))
    assert outcomes == {frozenset([each]) for each in ("attack", "retreat", None)}


def test_the_broadcast_traitor_can_tell_an_order_from_its_echo():
    rows = board_of(after("broadcast-traitor")).scene.exhibit.letters.rows
    assert [row.cells[1] for row in rows] == ["my order ATTACK"] * 3 + ["echo ATTACK"] * 3


def test_only_the_write_to_the_majority_survives_the_raft_suggestion():
    session = after("raft-cluster", 500, "split S1", "write S1", 1_000, "write S2", 100, "heal", 500)
    logs = {tuple(entry.command for entry in state.log) for state in now(session).now.states}
    assert len(logs) == 1
    assert len(log := logs.pop()) == 1
    assert log != ("A1",)


def outcomes_of(position):
    """The decisions at the end of every way to play a situation that has no clock."""
    if not position.batch:
        yield position.run.now.decisions
        return
    for options in product(*(choice.options for choice in position.batch)):
        drafted = position
        for place, option in enumerate(options):
            drafted = play(drafted, moves.Draft(place, option.label)).position
        yield from outcomes_of(play(drafted, moves.Dispatch()).position)


@pytest.mark.parametrize(("id", "pair"), [("byzantine-traitor", (1, 2)), ("two-generals", (0, 1))])
def test_a_suggested_disagreement_can_be_brought_about(id, pair):
    start = Sandbox(situation(id).setting).step.position
    assert any({decisions[p] for p in pair} == {"attack", "retreat"} for decisions in outcomes_of(start))
