"""The base of the apps that phones connect to."""

import asyncio
from pathlib import Path
from typing import TYPE_CHECKING, Any, Generic, TypeVar

from textual.screen import Screen

from levels._room.address import Address, AddressError
from levels._room.room import Room
from levels._room.saving import SaveError, save
from levels._room.server import Server
from tui.app import StrategikonApp

if TYPE_CHECKING:
    from tui.screens._host import HostScreen
    from tui.screens._present_phones import PhonePresentScreen

TICK_SECONDS = 0.2

Projector = TypeVar("Projector", bound="HostScreen | PhonePresentScreen")


class RoomApp(StrategikonApp, Generic[Projector]):
    """Serves a room and saves it in `file`. If it cannot listen, it exits and sets `error`."""

    def __init__(self, room: Room, address: Address, file: Path | None, **options: Any) -> None:
        super().__init__(**options)
        self.server, self._room_file = Server(room, address), file
        self.error = ""
        self._saved_revision = -1

    def _projector(self, url: str) -> Projector:
        """Create the screen, once the server is listening."""
        raise NotImplementedError

    def tick(self) -> None:
        """Called several times a second, to save and redraw."""
        raise NotImplementedError

    def get_default_screen(self) -> Screen[None]:
        return Screen(id="_default")

    def on_mount(self) -> None:
        self.run_worker(self._serve())

    async def _serve(self) -> None:
        try:
            async with self.server:
                url = self.server.address.join_url(self.server.room.code)
                self.projector = self._projector(url)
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

    def _save_room(self) -> None:
        room = self.server.room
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
