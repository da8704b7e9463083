"""The activities of a `RoomApp`: `host`, `host --demo` and `present --phones`."""

import asyncio

from levels.lecture.room.lecture import Lecture
from tui.app.modes.room import RoomApp
from tui.app.screens.hall.host import ArmyReplay, HostScreen
from tui.app.screens.hall.present_phones import PhonePresentScreen
from tui.web.phones.demo import scripted_class
from tui.web.phones.polling import Polling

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
