"""Checks a program in the background, and starts again whenever one of its files is saved."""

import os
from abc import ABC, abstractmethod
from collections.abc import Callable, Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from threading import Event

from engine.challenge.catalog import Challenge
from levels.format.io.errors import LevelErrors
from levels.lab.report import ChallengeResult
from tui.view.reports.challenge_slides import mistake_slides, progress_slides, result_slides
from tui.view.reports.playback import Slide


class FileWatcher(ABC):
    """Watches those of `paths` that are files. Call `poll` regularly, and always call `close`."""

    def __init__(self, paths: Sequence[str]) -> None:
        self._paths = paths
        # With one thread, a new check waits until the cancelled one has killed its child.
        self._pool, self._stop = ThreadPoolExecutor(1), Event()
        self._seen = list(map(stamp, paths))
        self._checked: object = None
        self._runs = 0
        self.job: Future[list[Slide]] | None = None

    def poll(self) -> list[Slide]:
        """The new slides to show; empty if nothing has changed."""
        before, self._seen = self._seen, list(map(stamp, self._paths))
        # Editors save in several steps, so wait until two polls agree.
        if self._checked is None or before == self._seen != self._checked:
            self._stop.set()
            self._checked, self._stop, self._runs = self._seen, Event(), 0
            self.job = self._pool.submit(self._run, self._stop)
        elif self.job is None:
            return []
        elif self.job.done():
            job, self.job = self.job, None
            return job.result()
        return self._progress_slides(self._runs)

    def close(self) -> None:
        """Cancel the check, and wait until its child process is gone."""
        self._stop.set()
        self._pool.shutdown(cancel_futures=True)

    def _run(self, stop: Event) -> list[Slide]:
        def progress(runs: int) -> None:
            if not stop.is_set():
                self._runs = runs

        return self._result_slides(progress, stop.is_set)

    @abstractmethod
    def _progress_slides(self, done: int) -> list[Slide]: ...

    @abstractmethod
    def _result_slides(self, progress: Callable[[int], None], stopped: Callable[[], bool]) -> list[Slide]:
        """Do the check. This runs in the background."""


class Watcher(FileWatcher):
    """Checks a program, and watches every file named in its `command`.

    `check` is the runner's function, which only the `challenge` command may import.
    """

    def __init__(
        self, challenge: Challenge, command: Sequence[str], check: Callable[..., ChallengeResult]
    ) -> None:
        super().__init__(command)
        self._challenge, self._command, self._check = challenge, command, check

    def _progress_slides(self, done: int) -> list[Slide]:
        return progress_slides(self._challenge.name, done)

    def _result_slides(self, progress: Callable[[int], None], stopped: Callable[[], bool]) -> list[Slide]:
        printed: list[str] = []
        try:
            result = self._check(self._challenge, self._command, progress, stopped, printed.append)
        except LevelErrors as mistake:
            return mistake_slides(self._challenge.name, str(mistake), printed)
        return result_slides(result, printed)


def stamp(path: str) -> tuple[int, int, int] | None:
    try:
        found = os.stat(path)
    except OSError, ValueError:
        return None
    return (found.st_mtime_ns, found.st_size, found.st_ino) if os.path.isfile(path) else None
