"""The app of `host`: runs the timer and the demo."""

import asyncio
from pathlib import Path
from typing import Any

from levels._room.address import Address
from levels._room.demo import scripted_class
from levels._room.lecture import Lecture
from tui._room_app import RoomApp
from tui.screens._host import ArmyReplay, HostScreen

DEMO_PAGE_SECONDS = 3.5


class HostApp(RoomApp[HostScreen]):
    """Hosts a lecture's games."""

    def __init__(self, lecture: Lecture, address: Address, file: Path | None, **options: Any) -> None:
        super().__init__(lecture.room, address, file, **options)
        self.lecture = lecture

    def _projector(self, url: str) -> HostScreen:
        return HostScreen(self.lecture, url, self.publish)

    def tick(self) -> None:
        """Catch up with the clock and the phones."""
        if self.lecture.tick():
            self.publish()
        self._save_room()
        self.projector.redraw()

    def publish(self) -> None:
        """Send the phase and its countdown to the phones."""
        running = self.lecture.playing and not self.lecture.paused
        self.server.publish(seconds=self.lecture.seconds_left if running else None)
        self._save_room()


class DemoApp(HostApp):
    """Scripted phones play, and the pages turn by themselves until the final results."""

    async def _while_serving(self) -> None:
        self.projector.notice = "Demo: scripted phones are playing, on this computer only."
        async with scripted_class(self.lecture.room, self.server.address, delay=DEMO_PAGE_SECONDS * 0.8):
            while True:
                await asyncio.sleep(DEMO_PAGE_SECONDS)
                self._turn_page()

    def _turn_page(self) -> None:
        lecture = self.lecture
        if isinstance(self.screen, ArmyReplay):
            self.screen.action_command("act")
        elif lecture.page == "summary" and lecture.next_game is None:
            self.projector.notice = "The demo is over. To play with a class, run: strategikon host"
        elif self.screen is self.projector and not lecture.paused:
            self.projector.do_onward()
