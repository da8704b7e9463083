"""The app that phones connect to."""

import asyncio
from pathlib import Path
from typing import Any, Protocol

from levels.lecture.room.lecture import Lecture, SaveError, save
from levels.lecture.room.room import Room
from tui.app.main import StrategikonApp
from tui.app.screens.hall.host import ArmyReplay, HostScreen
from tui.app.screens.hall.phone_present import PhonePresentScreen
from tui.web.phones.address import Address, AddressError
from tui.web.phones.demo import scripted_class
from tui.web.phones.polling import Polling
from tui.web.phones.server import Server

TICK_SECONDS = 0.2


class Activity(Protocol):
    """What the class does in the room."""

    room: Room

    def start(self, app: RoomApp, url: str) -> "HostScreen | PhonePresentScreen":
        """Create the projector's screen, once the server is listening."""

    def tick(self, app: RoomApp) -> None:
        """Called several times a second, to save and redraw."""

    async def run(self, app: RoomApp) -> None:
        """Runs until the app exits. The server stays open meanwhile."""


class RoomApp(StrategikonApp):
    """Serves a room and saves it in `file`. If it cannot listen, it exits and sets `error`."""

    OPENS_OWN_SCREEN = True

    def __init__(self, activity: Activity, address: Address, file: Path | None, **options: Any) -> None:
        super().__init__(**options)
        self.activity = activity
        self.server, self._room_file = Server(activity.room, address), file
        self.error = ""
        self._saved_revision = -1

    def tick(self) -> None:
        self.activity.tick(self)

    def on_mount(self) -> None:
        self.run_worker(self._serve())

    async def _serve(self) -> None:
        try:
            async with self.server:
                url = self.server.address.join_url(self.server.room.code)
                self.projector = self.activity.start(self, url)
                await self.push_screen(self.projector)
                self.set_interval(TICK_SECONDS, self.tick)
                try:
                    await self.activity.run(self)
                finally:
                    self.save_room()
        except AddressError as error:
            self.error = str(error)
            self.exit()

    def publish(self, seconds: float | None = None) -> None:
        """Send the phones their views, with a countdown if given."""
        self.server.publish(seconds)
        self.save_room()

    @property
    def unsaved(self) -> bool:
        return self.server.room.revision != self._saved_revision

    def save_room(self) -> None:
        room = self.server.room
        if self._room_file is None or not self.unsaved:
            return
        self._saved_revision = room.revision
        try:
            save(room, self._room_file)
            self.projector.notice = ""
        except SaveError as error:
            self.projector.notice = str(error)

    def show_campaign(self, level: str = "") -> None:
        """Exit, because there is no campaign to return to."""
        self.exit()

    def action_command_palette(self) -> None:
        """The palette opens levels, which would leave the class without its projector."""
        self.keyboard.explain("The command palette is not available while hosting.")

    def action_help_quit(self) -> None:
        """Ctrl+C quits, as it does with other servers."""
        self.exit()


# The activities of a `RoomApp`: `host`, `host --demo` and `present --phones`.

DEMO_PAGE_SECONDS = 3.5


class Games:
    """The class plays the generals."""

    def __init__(self, lecture: Lecture) -> None:
        self.lecture, self.room = lecture, lecture.room

    def start(self, app: RoomApp, url: str) -> HostScreen:
        return HostScreen(self.lecture, url, lambda: self._publish(app))

    def tick(self, app: RoomApp) -> None:
        if self.lecture.tick():
            self._publish(app)
        app.save_room()
        app.projector.redraw()

    async def run(self, app: RoomApp) -> None:
        await asyncio.Future()

    def _publish(self, app: RoomApp) -> None:
        running = self.lecture.playing and not self.lecture.paused
        app.publish(seconds=self.lecture.seconds_left if running else None)


class Demo(Games):
    """Scripted phones play, and the pages turn by themselves until the final results."""

    async def run(self, app: RoomApp) -> None:
        app.projector.notice = "Demo: scripted phones are playing, on this computer only."
        async with scripted_class(self.room, app.server.address, delay=DEMO_PAGE_SECONDS * 0.8):
            while True:
                await asyncio.sleep(DEMO_PAGE_SECONDS)
                self._turn_page(app)

    def _turn_page(self, app: RoomApp) -> None:
        lecture = self.lecture
        if isinstance(app.screen, ArmyReplay):
            app.screen.action_command("act")
        elif lecture.page == "summary" and lecture.next_game is None:
            app.projector.notice = "The demo is over. To play with a class, run: strategikon host"
        elif isinstance(app.screen, HostScreen) and not lecture.paused:
            app.screen.do_onward()


class Votes:
    """The class votes on a level."""

    def __init__(self, polling: Polling) -> None:
        self.polling, self.room = polling, polling.room

    def start(self, app: RoomApp, url: str) -> PhonePresentScreen:
        return PhonePresentScreen(self.polling, url, app.publish)

    def tick(self, app: RoomApp) -> None:
        if app.unsaved:
            app.save_room()
            app.projector.redraw()

    async def run(self, app: RoomApp) -> None:
        await asyncio.Future()
