"""The app behind `challenge --watch`."""

from typing import Any

from levels.format.level import Level
from levels.game.opening import open_session
from tui.app.main import StrategikonApp
from tui.app.modes.challenge_watcher import FileWatcher, stamp
from tui.app.screens.playback import PlaybackScreen
from tui.app.screens.typed.watched_page import WatchedPage

POLL_SECONDS = 0.2


class ChallengeApp(StrategikonApp):
    OPENS_OWN_SCREEN = True

    def __init__(self, watcher: FileWatcher, **options: Any) -> None:
        super().__init__(**options)
        self.watcher = watcher

    def on_mount(self) -> None:
        self.playback = PlaybackScreen(self.watcher.poll())
        self.push_screen(self.playback, lambda _: self.exit())
        self.set_interval(POLL_SECONDS, self.poll)

    def poll(self) -> None:
        # Opening a level from the palette ends the watch.
        if self.is_running and self.playback in self.screen_stack and (slides := self.watcher.poll()):
            self.playback.load(slides)

    def kill_children(self) -> None:
        """Also called by the terminal driver, before a signal ends the process."""
        self.watcher.close()

    def on_unmount(self) -> None:
        self.kill_children()

    def action_help_quit(self) -> None:
        """Ctrl+C quits, as it does without --watch."""
        self.exit()


# The app behind `challenge LEVEL FILE --watch` for a blank page.


class PageWatchApp(StrategikonApp):
    """The game is not saved, and the player's draft of the level is left alone."""

    OPENS_OWN_SCREEN = True

    def __init__(self, level: Level, file: str, **options: Any) -> None:
        super().__init__(**options)
        self._session, self._file = open_session(level), file
        self._seen = self._attacked = stamp(file)

    def on_mount(self) -> None:
        self.page = WatchedPage(self._session, self._file)
        self.push_screen(self.page)
        self.set_interval(POLL_SECONDS, self.poll)

    def poll(self) -> None:
        """Editors save in several steps, so two polls must agree. Opening another level ends the watch."""
        before, self._seen = self._seen, stamp(self._file)
        if before == self._seen != self._attacked and self.is_running and self.page in self.screen_stack:
            self._attacked = self._seen
            self.page.call_later(self.page.attack_again)

    def action_help_quit(self) -> None:
        """Ctrl+C quits, as it does without --watch."""
        self.exit()
