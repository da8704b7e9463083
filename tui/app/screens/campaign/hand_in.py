"""Homework on the title screen: replays its games to show the marks, and writes the submission."""

from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass

from textual.content import Content
from textual.message import Message
from textual.widget import Widget
from textual.widgets import Static
from textual.worker import Worker, get_current_worker

from engine.oracle.question import SearchLimits
from levels.course.export import NothingPlayed, NotWritten, write_submission
from levels.course.pack import Pack
from levels.stage.turns import Stopped
from levels.store.home import Home
from levels.store.progress import Progress
from tui.app.look.rich_text import prose
from tui.app.screens.dialogs import Notice
from tui.app.screens.worker import throttled
from tui.platform import IN_BROWSER, SET_ID, run_job, yield_to_ui

_REPLAYING = "Replaying your attempts …"


class HandInScreen(Notice):
    """Shows the result for each level of the homework `pack`, and where the file was saved."""

    @dataclass
    class Written(Message):
        """`lines` holds the progress, the results or the error."""

        lines: Sequence[str]

    def __init__(self, pack: Pack, home: Home) -> None:
        super().__init__("Submit", [_REPLAYING])
        self._pack, self._home = pack, home

    def on_mount(self) -> None:
        # If the result arrived during the first layout, the dialog would stay one line high.
        self.call_after_refresh(run_job, self, self._write, exit_on_error=False, group="session")

    def _write(self) -> None:
        lines: Sequence[str]
        if IN_BROWSER and not self._home.student:
            # A downloaded file cannot be replaced, so the one without an ID might be submitted by mistake.
            self.post_message(self.Written([f"A submission needs your ID. {SET_ID}, then submit again."]))
            return
        thread = get_current_worker()

        def stop() -> bool:
            yield_to_ui()
            return thread.is_cancelled

        def report(states: int) -> None:
            self.post_message(self.Written([f"{_REPLAYING} {states:,} positions"]))

        try:
            limits = SearchLimits(stop=stop, on_progress=throttled(report))
            written = write_submission(self._pack, self._home, limits=limits)
            folder = "your downloads." if IN_BROWSER else written.file.absolute().parent
            lines = (*written.results, written.total, "", written.told, f"It is in {folder}")
        except Stopped:
            return
        except (NothingPlayed, NotWritten) as problem:
            lines = (f"{problem}.",)
        self.post_message(self.Written(lines))

    def on_hand_in_screen_written(self, event: Written) -> None:
        text = Content("\n").join([prose(line) for line in event.lines])
        self.query_one("VerticalScroll > Static", Static).update(text)


# Replays a homework's games in the background, so that the level list can show their marks.


def start_marking(owner: Widget, home: Home, show: Callable[[Progress], None]) -> Worker[object]:
    def work() -> None:
        from levels.course.export import marked_progress

        job = get_current_worker()

        def stop() -> bool:
            yield_to_ui()
            return job.is_cancelled

        with suppress(Stopped):
            owner.call_later(show, marked_progress(home, SearchLimits(stop=stop)))

    return run_job(owner, work, group="session")
