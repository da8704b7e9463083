"""The app behind `play --watch`: reloads a level or scenario file whenever it is saved.

It polls the file, which works with every editor and operating system. Editors may replace a file, write it
in parts or briefly delete it, so a change counts only once the content is stable.
"""

import json
import os
import sys
from asyncio import create_subprocess_exec
from asyncio.subprocess import DEVNULL, PIPE
from collections.abc import Callable, Sequence
from functools import partial
from typing import Any

from textual import work
from textual.app import ComposeResult
from textual.containers import Vertical, VerticalScroll
from textual.content import Content
from textual.screen import Screen
from textual.widgets import Static

from engine.oracle.question import SearchLimits
from engine.util.grammar import quantity
from levels.format.io.errors import LevelError, LevelErrors, whole_file_error
from levels.format.io.files import Unreadable, read_bytes
from levels.format.io.toml_source import source_of
from levels.format.load import is_scenario, level_in
from levels.format.nicknames import with_nicknames
from levels.game.opening import Record, replay_after_edit
from levels.game.session import LevelSession, Session
from levels.war_room import InvalidSetting, Sandbox, setting_of_file
from tui.app.look.rich_text import keys_line
from tui.app.main import StrategikonApp
from tui.app.screens.base import GameScreen
from tui.app.screens.board.briefing import BriefingScreen
from tui.app.screens.board.play import PlayScreen
from tui.app.screens.dialogs import Notice
from tui.app.screens.loading import load_game
from tui.app.screens.window import titled_box

POLL_SECONDS = 0.25

MAX_MISSING_POLLS = 8
"""A file that is missing for this many polls counts as deleted, not as being replaced."""


MAX_BYTES = 2**20
"""The read limit. It is above the size limit for levels, so validation reports oversized files."""


class WatchingApp(StrategikonApp):
    """Plays a level or scenario file that is being edited, and may be invalid or missing. Saves nothing."""

    OPENS_OWN_SCREEN = True

    def __init__(self, file: str, **kwargs: Any) -> None:
        super().__init__(**kwargs)
        self.file = file
        self._opened: bytes | str | None = None
        """The loaded content, or the error from reading it."""
        self._seen: bytes | str | None = None
        """The content at the last poll."""
        self._stamp: tuple[int, int, int] | None = None
        """The file's modification time, size and inode when it was last read."""
        self._stable_polls = 0
        """The number of consecutive polls that saw this content."""
        self._play: Session | None = None
        self._moves: Sequence[Record] = ()

    def on_mount(self) -> None:
        """Load the file and start polling. Textual also calls the base class's handler."""
        self._opened = self._content()
        self._open_file()
        self.set_interval(POLL_SECONDS, self.poll_file)

    def _content(self) -> bytes | str:
        """The file's content, or an error message. An unchanged file is not read again."""
        try:
            found = os.stat(self.file)
            stamp = (found.st_mtime_ns, found.st_size, found.st_ino)
        except OSError, ValueError:
            stamp = None
        unchanged = stamp is not None and stamp == self._stamp
        if unchanged and self._stable_polls > MAX_MISSING_POLLS and self._seen is not None:
            return self._seen
        self._stamp = stamp
        try:
            return read_bytes(self.file, MAX_BYTES)
        except Unreadable as unreadable:
            return str(unreadable)

    def poll_file(self) -> None:
        """Poll the file once, and reload it if it has changed and is stable."""
        content = self._content()
        self._stable_polls = self._stable_polls + 1 if content == self._seen else 1
        self._seen = content
        settled = self._stable_polls >= (MAX_MISSING_POLLS if isinstance(content, str) else 2)
        if settled and content != self._opened and isinstance(self.screen, GameScreen | FileErrors):
            self._opened = content
            self._open_file()

    def _open_file(self) -> None:
        """Load the file and replay the moves made so far, or show its errors."""
        # The problems of the last version may have been fixed.
        self.workers.cancel_group(self, "check")
        self.notices.remove_outdated()
        if isinstance(self._opened, str):
            self._show_errors(LevelErrors([whole_file_error(self.file, self._opened)]))
            return
        begin: Callable[..., Session]
        try:
            source = source_of(self._opened or b"", self.file)
            if is_scenario(source):
                begin = partial(Sandbox, setting_of_file(self.file))
            else:
                begin = partial(LevelSession, with_nicknames(level_in(source)), self.seed)
        except LevelErrors as problems:
            self._show_errors(problems)
            return
        except InvalidSetting as problems:
            self._show_errors(LevelErrors([whole_file_error(self.file, f"this cannot be played: {problems}")]))
            return
        moves = self._moves
        self.check()

        def make(limits: SearchLimits) -> Session:
            play, self._moves = replay_after_edit(lambda record: begin(record=record, limits=limits), moves)
            return play

        load_game(self, make, partial(self._show_reloaded, len(moves)))

    def _show_errors(self, problems: LevelErrors) -> None:
        if isinstance(self.screen, FileErrors):
            self.screen.show(problems.errors)
        else:
            self.push_screen(FileErrors(problems.errors), lambda _: self._errors_closed())

    def _errors_closed(self) -> None:
        """Fall back to the campaign if the file has never loaded."""
        if type(self.screen) is Screen and self._play is None:
            self.show_campaign()

    def _show_reloaded(self, before: int, play: Session) -> None:
        """Show the reloaded game at the player's previous position."""
        first, self._play = self._play is None, play
        if isinstance(self.screen, FileErrors):
            self.screen.dismiss(None)
        screen = next((each for each in self.screen_stack if isinstance(each, GameScreen)), None)
        before_start = (first or isinstance(screen, BriefingScreen)) and not self._moves
        if isinstance(screen, PlayScreen) and play.status == screen.session.status:
            screen.replace_session(play)
        elif before_start and play.level and not play.level.intro:
            self.show_screen(BriefingScreen(play))
        else:
            self.show_board(play)
        lost = before - len(self._moves)
        if lost > 0 or screen is self.screen:
            again = f"{lost} of your {before} moves are no longer valid." if lost > 0 else ""
            # Wait until a new screen has set its own status, so as to override it.
            self.screen.call_later(self._show_status, f"Reloaded the file. {again}".strip())

    @work(exclusive=True, group="check", exit_on_error=False)
    async def check(self) -> None:
        """Run `strategikon check` on the file, and report any problems.

        It runs in a separate process, so that the oracle does not delay input.
        """
        # Without -P, a `levels` folder in the current directory would shadow our package.
        command = (sys.executable, "-P", "-m", "strategikon", "check", "--json", "--", self.file)
        process = await create_subprocess_exec(*command, stdin=DEVNULL, stdout=PIPE, stderr=DEVNULL)
        try:
            output, _ = await process.communicate()
        finally:
            if process.returncode is None:
                process.kill()
        found = [json.loads(line) for line in output.decode("utf-8", "replace").splitlines()]
        problems = [f"line {each['line']}: {each['message']}" for each in found if "message" in each]
        if problems and process.returncode == 1:
            text = "\n".join(problems[:4])
            self.notices.toast(text, lambda: self._opened, title="strategikon check", timeout=15)

    def _show_status(self, text: str) -> None:
        self.notices.show(self.screen, text, timed=False)


# Shows a watched file's errors on top of its last valid version.

_RELOAD = "Save the file to reload it.", "$muted"


class FileErrors(Notice):
    """Lists a file's errors with line and column. Closes once the file is valid."""

    def __init__(self, errors: Sequence[LevelError]) -> None:
        super().__init__("", ())
        self._errors = tuple(errors)

    def compose(self) -> ComposeResult:
        with titled_box(self._heading(), "wide"):
            with VerticalScroll(can_focus=False):
                yield Static(self._text(), id="errors")
            yield Static(Content.assemble(keys_line(("enter", "close")), _RELOAD), classes="keys")

    def _heading(self) -> Content:
        return Content(f"{self._errors[0].file}: {quantity(len(self._errors), 'error')}")

    def _text(self) -> Content:
        parts: list[str | tuple[str, str]] = []
        for error in self._errors:
            if error.line:
                parts.append((f"line {error.line}, column {error.column}: ", "$gold"))
            parts.append(f"{error.message}\n")
            if error.source_line.strip():
                before, rest = error.source_line[: error.caret], error.source_line[error.caret :]
                parts += [
                    (f"  {before}", "$muted"),
                    (rest[:1] or " ", "$lie reverse"),
                    (f"{rest[1:]}\n", "$muted"),
                ]
        return Content.assemble(*parts).rstrip()

    def show(self, errors: Sequence[LevelError]) -> None:
        self._errors = tuple(errors)
        self.query_one("#errors", Static).update(self._text())
        self.query_one(".dialog", Vertical).border_title = self._heading()
