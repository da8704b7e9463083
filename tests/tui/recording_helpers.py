"""What `test_recording.py` shares with other tests."""

from pathlib import Path

from levels.format import campaign
from levels.game.moves import Dispatch, Draft, NextStage
from levels.game.opening import open_session
from levels.store.home import Home


def lost(folder: Path) -> Path:
    """A game of The last word that is lost in the second stage."""
    home = Home(folder / "home")
    session = open_session(campaign.shipped().level("last-word"), home=home, student="ada")
    for move in (Draft(0, "capture"), Dispatch(), NextStage(), *(Draft(0, "let through"), Dispatch()) * 2):
        session.play(move)
    return next(home.transcripts.iterdir())
