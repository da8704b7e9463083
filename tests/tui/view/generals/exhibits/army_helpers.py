"""What `test_army.py` shares with other tests."""

from levels.format import campaign
from levels.game.moves import Draft
from levels.game.session import LevelSession


def drafted(level: str, drafts: dict[int, str]) -> LevelSession:
    session = LevelSession(campaign.shipped().level(level))
    for place, label in drafts.items():
        session.play(Draft(place, label))
    return session
