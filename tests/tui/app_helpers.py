"""What `test_app.py` shares with other tests."""

from typing import Any

from tui.app.main import StrategikonApp
from tui.app.screens.board.play import PlayScreen
from tui.app.widgets.status import StatusLine

SMALL, LARGE = (80, 24), (120, 36)


def status(app: StrategikonApp) -> str:
    """What the status line says."""
    return app.screen.query_one(StatusLine).text


def match_of(app: StrategikonApp) -> Any:
    """The match that is played."""
    assert isinstance(app.screen, PlayScreen)
    return app.screen.session


async def settled(app: StrategikonApp, pilot: Any) -> None:
    """Until slow moves are made and everything is drawn."""
    await app.workers.wait_for_complete()
    await pilot.pause()
