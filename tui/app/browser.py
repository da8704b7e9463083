"""The entry point in a browser: runs the game in Pyodide, and handles requests from `page.js`."""

import asyncio
import gc
import io
import json
import re
import time
import traceback
from collections.abc import Callable
from contextlib import chdir, redirect_stdout, suppress
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import TYPE_CHECKING, Any, cast

from engine.simulator.workers import register_host
from levels.format.io.errors import LevelErrors
from levels.format.io.files import replace_bytes
from levels.store.backup import HOMEWORK, BackupError, is_backup, load_backup, save_backup
from levels.store.home import Home
from levels.store.records import same_student
from tui.app.main import StrategikonApp
from tui.cli.common import CommandError
from tui.cli.launch import load_setting, open_friend_code, open_game
from tui.textual_internals import crash_of
from tui.view.campaign.homework import homework_of
from tui.web.page.buttons import Buttons, buttons_of, disabled_keys
from tui.web.page.driver import PageDriver
from tui.web.page.enemy_host import BrowserHost

if TYPE_CHECKING:
    from levels.course.pack import Pack


class BrowserTab:
    """One app at a time. `post` sends a JSON message to the page, and `show` sends terminal output."""

    def __init__(self, post: Callable[[str], object], show: Callable[[str], object]) -> None:
        register_host(BrowserHost)
        self._post, self._show = post, show
        self._home = Home.default().path
        self._files = self._home / HOMEWORK
        self._name = ""
        """The file being played; "" for the campaign."""
        self._size = 80, 24
        self._page: PageDriver | None = None
        self._buttons: tuple[Buttons, list[str]] | None = None
        self._running: tuple[StrategikonApp, asyncio.Task[None]] | None = None

    async def handle(self, request: str, *arguments: Any) -> None:
        """Call the method `on_REQUEST`, and report bad input to the player."""
        try:
            await getattr(self, f"on_{request}")(*arguments)
        except (CommandError, LevelErrors, BackupError) as error:
            self._send("problem", str(error))
            if self._running is None:
                await self.on_play("")

    async def on_keys(self, keys: str, pressed_at: float) -> None:
        if self._page is not None:
            self._page.feed(keys, age=max(0, time.time() - pressed_at))

    async def on_press(self, key: str, pressed_at: float) -> None:
        """Handle a tap on one of the buttons for a key."""
        if self._page is not None:
            self._page.press(key, age=max(0, time.time() - pressed_at))

    async def on_resize(self, columns: int, rows: int) -> None:
        self._size = columns, rows
        if self._page is not None:
            self._page.resize(columns, rows)

    async def on_play(self, name: str) -> None:
        """Play a stored file, or the campaign."""
        await self._open(str(self._files / name) if name else None, name)

    async def on_start(self, id: str) -> None:
        """Play a level of the campaign or one of the war room's situations."""
        await self._open(id, "")

    async def _open(self, what: str | None, name: str) -> None:
        self._send("opening")
        await self._stop()
        # As in `play_game`, the app enables collection after its first frame.
        gc.disable()
        with redirect_stdout(io.StringIO()) as printed:
            app = open_game(what)
        if isinstance(app, int):
            # A friend's reply has no level to play.
            self._send("notice", printed.getvalue())
            await self.on_play("")
            return
        # Opening a scenario again would start a new game, while the war room can resume this one.
        self._name = name if app.first_setting is None else ""
        app.driver_class = cast("type[PageDriver]", self._connect)
        self._running = app, asyncio.create_task(self._run(app))

    async def on_add(self, name: str, content: bytes) -> None:
        """Store one of the site's own packs, and tell the player if it has been republished."""
        file = self._files / name
        if file.exists():
            if file.read_bytes() == content:
                return
            self._send("notice", f"{name} has been updated. Check its levels and its due date.")
        replace_bytes(file, content)

    async def on_open(self, name: str, content: bytes) -> None:
        """Open a file that the player chose or dropped."""
        if is_backup(content):
            await self.on_load(name, content)
            return
        if name.endswith(".jsonl"):
            raise CommandError(f"{name} is a submission. To play, open an .assignment or .pack file.")
        with TemporaryDirectory() as folder, chdir(folder):
            Path(name).write_bytes(content)
            name = _checked_name(name)
        replace_bytes(self._files / name, content)
        await self.on_play(name)

    async def on_student(self, id: str) -> None:
        from tui.cli.commands.whoami import set_student

        error, before = io.StringIO(), Home(self._home).student
        if set_student(id, out=io.StringIO(), err=error):
            raise CommandError(error.getvalue())
        await self.on_play(self._name)
        self._offer_work_of(before)

    async def on_bring(self, old: str) -> None:
        """Move the work of another ID to the current one."""
        from levels.course.changed_id import bring_work

        await self._stop()
        is_complete = bring_work(self._home, old, student := Home(self._home).student, self._packs())
        await self.on_play(self._name)
        rest = "" if is_complete else ", except for what could not move"
        self._send("notice", f"The work of {old} now belongs to {student}{rest}.")

    def _offer_work_of(self, old: str, notice: str = "") -> None:
        """Offer to move another ID's work. Shows `notice`, with the reason if none of the work can move."""
        from levels.course.changed_id import work_of

        student = Home(self._home).student
        if old and student and not same_student(old, student):
            work = work_of(self._home, old, student, self._packs())
            if work.movable:
                self._send("offer", old, student, work.staying)
            elif work.staying:
                notice = "\n".join((notice, f"This work of {old} cannot move to {student}:", *work.staying))
        if notice:
            self._send("notice", notice.strip())

    def _packs(self) -> "list[Pack]":
        from levels.course.homework import open_homework

        packs = []
        for file in sorted(self._files.glob("*")):
            with suppress(LevelErrors):  # A scenario or a friend's code.
                packs.append(open_homework(file))
        return packs

    async def on_save(self) -> None:
        self._send("download", "strategikon-progress.json", save_backup(self._home))

    async def on_load(self, name: str, content: bytes) -> None:
        loaded = load_backup(self._home, name, content)
        await self.on_play(self._name)
        text = f"Progress loaded. Games added or updated: {loaded.games}."
        if loaded.drafts:
            text += f" Drafts added or updated: {loaded.drafts}."
        if loaded.older_drafts:
            text += f" Drafts kept as copies, under “protocols” in the editor: {loaded.older_drafts}."
        self._offer_work_of(loaded.student, text)

    def _send(self, *message: object) -> None:
        self._post(json.dumps(message))

    def _connect(self, app: StrategikonApp, **options: Any) -> PageDriver:
        self._page = PageDriver(app, **options)
        self._page.show = partial(self._show_frame, app)
        return self._page

    def _show_frame(self, app: StrategikonApp, text: str) -> None:
        self._show(text)
        if (buttons := buttons_of(app)) and (buttons, disabled := disabled_keys(app)) != self._buttons:
            self._buttons = buttons, disabled
            self._send("buttons", *buttons, disabled)

    async def _stop(self) -> None:
        if self._running is not None:
            (app, task), self._running = self._running, None
            app.exit()
            await task

    async def _run(self, app: StrategikonApp) -> None:
        async def ready(_: object) -> None:
            homework = homework_of(app.pack)
            state = {
                "name": self._name,
                "files": sorted(file.name for file in self._files.glob("*")),
                "student": app.home.student,
                "assigned": bool(homework and homework.student),
                "needsId": bool(homework and not homework.single and not app.home.student),
            }
            self._send("playing", state)

        await app.run_async(size=self._size, auto_pilot=ready)
        self._page = None
        if (crash := crash_of(app)) is not None:
            self._send("crashed", "".join(traceback.format_exception(crash)))
        elif self._running is not None:
            self._send("quit")
        self._running = None


def _checked_name(file: str) -> str:
    """Check that a file can be played, and return the name to store it under."""
    from levels.course.assignment import submission_name
    from levels.course.homework import open_homework
    from levels.format.scenario_file import kind_of

    if kind_of(file) == "scenario":
        load_setting(file)
    elif open_friend_code(file, Home.default()) is None:
        try:
            homework = open_homework(file)
        except LevelErrors as errors:
            advice = "Choose an .assignment, .pack or level file, or download yours again."
            # The error's own advice may be a shell command.
            cause = re.sub(r"[;:][^;:]*`strategikon .*", "", str(errors.errors[0]))
            raise CommandError(f"{file} cannot be played. {advice}\n{cause}") from None
        if not homework.single:
            # A student's assignment has the same file name every week.
            suffix = ".assignment" if homework.student else ".pack"
            return Path(submission_name(homework.id, homework.student)).stem + suffix
    return file
