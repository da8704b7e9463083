"""What `test_war_room.py` shares with other tests."""

from levels.war_room import Sandbox
from tests.tui.app.screens.player import Player
from tui.app.screens.war_room.screen import WarRoomScreen


async def to_the_desk(somebody: Player, protocol: str) -> WarRoomScreen:
    """Open the war room with a protocol selected, and without a clock."""
    somebody.app.show_screen(screen := WarRoomScreen())
    screen._select_protocol(protocol)
    screen.desk = screen.desk.with_clock(False)
    await somebody.settled()
    assert screen.desk.protocol == protocol
    return screen


def sandbox(somebody: Player) -> Sandbox:
    screen = next(screen for screen in reversed(somebody.app.screen_stack) if hasattr(screen, "session"))
    session = screen.session
    assert isinstance(session, Sandbox)
    return session
