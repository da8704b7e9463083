"""What `test_cluster_story.py` shares with other tests."""

from levels.game import moves
from levels.war_room import Sandbox
from levels.war_room.cluster import is_waiting
from levels.war_room.ready_made import situation
from tests.levels.war_room.cluster_helpers import wait


def after(id, *actions):
    """A situation after these actions. A string is a poke, and a number is a wait in milliseconds."""
    session = Sandbox(situation(id).setting)
    for action in actions:
        while is_waiting(session.step.position):
            session.play(moves.Dispatch())
        if isinstance(action, int):
            wait(session, action)
        else:
            session.play(moves.Interfere(action))
    return session
