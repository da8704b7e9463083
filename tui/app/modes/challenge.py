"""The app behind `challenge --watch`."""

from typing import Any

from tui.app.main import StrategikonApp
from tui.app.modes.challenge_watcher import FileWatcher
from tui.app.screens.playback import PlaybackScreen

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
