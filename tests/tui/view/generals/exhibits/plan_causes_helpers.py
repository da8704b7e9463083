"""What `test_plan_causes.py` shares with other tests."""

from levels.format import campaign
from levels.format.load import load
from levels.game.moves import Draft, NextStage
from levels.game.session import LevelSession
from tests.earlier_levels import earlier_file
from tests.tui.snapshots.states import solved

ROLLOUT = str(earlier_file("one-administrator"))


def drafted(where, drafts):
    """A game of a level file, or of a shipped level at a stage ("id/2"), with these drafts."""
    id, _, stage = ("", "", "") if where.endswith(".toml") else where.partition("/")
    session = LevelSession(campaign.shipped().level(id) if id else load(where))
    for _ in range(1, int(stage or 1)):
        solved(session)
        session.play(NextStage())
    for place, label in drafts.items():
        session.play(Draft(place, label))
    return session
