"""What `test_cluster.py` shares with other tests."""

from levels.game import moves
from levels.war_room.cluster import is_waiting, moment_of


def now(session):
    return moment_of(session.step.position)


def wait(session, time, piece=1_000):
    end = now(session).time + time
    while now(session).time < end and not is_waiting(session.step.position):
        session.play(moves.RunTo(min(end, now(session).time + piece)))
