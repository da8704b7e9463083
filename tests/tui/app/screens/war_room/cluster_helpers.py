"""What `test_cluster.py` shares with other tests."""

from levels.war_room.ready_made import situation
from tests.tui.app.screens.player import player


def live(home, id="raft-cluster"):
    return player(home, setting=situation(id).setting)
