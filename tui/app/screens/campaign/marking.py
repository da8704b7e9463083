"""Replays a homework's games in the background, so that the level list can show their marks."""

from collections.abc import Callable
from contextlib import suppress

from textual.widget import Widget
from textual.worker import Worker, get_current_worker

from engine.oracle.question import SearchLimits
from levels.stage.turns import Stopped
from levels.store.home import Home
from levels.store.progress import Progress
from tui.platform import run_job, yield_to_ui


def start_marking(owner: Widget, home: Home, show: Callable[[Progress], None]) -> Worker[object]:
    def work() -> None:
        from levels.course.own_marks import marked_progress

        job = get_current_worker()

        def stop() -> bool:
            yield_to_ui()
            return job.is_cancelled

        with suppress(Stopped):
            owner.call_later(show, marked_progress(home, SearchLimits(stop=stop)))

    return run_job(owner, work, group="session")
