"""The app of `host`: runs the server and the timer, and saves the room."""

import asyncio
from pathlib import Path
from typing import Any

from textual.screen import Screen

from levels._room.address import Address, AddressError
from levels._room.demo import scripted_class
from levels._room.lecture import Lecture
from levels._room.saving import SaveError, save
from levels._room.server import Server
from tui.app import StrategikonApp
from tui.screens._host import ArmyReplay, HostScreen

TICK_SECONDS = 0.2
DEMO_PAGE_SECONDS = 3.5


class HostApp(StrategikonApp):
    """Hosts a lecture, and saves its room in `file`. If it cannot listen, it exits and sets `error`."""

    def __init__(self, lecture: Lecture, address: Address, file: Path | None, **options: Any) -> None:
        super().__init__(**options)
        self.lecture, self._room_file = lecture, file
        self.server = Server(lecture.room, address)
        self.error = ""
        self._saved_revision = -1

    def get_default_screen(self) -> Screen[None]:
        return Screen(id="_default")

    def on_mount(self) -> None:
        self.run_worker(self._serve())

    async def _serve(self) -> None:
        try:
            async with self.server:
                url = self.server.address.join_url(self.lecture.room.code)
                self.projector = HostScreen(self.lecture, url, self.publish)
                await self.push_screen(self.projector)
                self.set_interval(TICK_SECONDS, self.tick)
                try:
                    await self._while_serving()
                finally:
                    self._save_room()
        except AddressError as error:
            self.error = str(error)
            self.exit()

    async def _while_serving(self) -> None:
        await asyncio.Future()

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

    def _save_room(self) -> None:
        room = self.lecture.room
        if self._room_file is None or room.revision == self._saved_revision:
            return
        self._saved_revision = room.revision
        try:
            save(room, self._room_file)
            self.projector.notice = ""
        except SaveError as error:
            self.projector.notice = str(error)

    def action_command_palette(self) -> None:
        """The palette opens levels, which would leave the class without its projector."""
        self.keyboard.explain("The command palette is not available while hosting.")

    def action_help_quit(self) -> None:
        """Ctrl+C quits, as it does with other servers."""
        self.exit()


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
