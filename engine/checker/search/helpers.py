"""Runs the independent searches of a verdict side by side, in other processes.

A helper only saves time. If it cannot be started, or does not answer, the caller searches by itself.
"""

import pickle
import subprocess
import sys
from collections.abc import Callable, Sequence
from concurrent.futures import Future, ThreadPoolExecutor, wait
from contextlib import suppress
from queue import SimpleQueue
from typing import Any, Final

_POLL_SECONDS: Final = 0.05
_PROGRAM: Final = """
import pickle, sys
sys.path[:] = pickle.load(sys.stdin.buffer)
work = pickle.load(sys.stdin.buffer)
while True:
    pickle.dump(work(pickle.load(sys.stdin.buffer)), sys.stdout.buffer)
    sys.stdout.buffer.flush()
"""


class Helpers:
    """Calls `work`, which is pickled, with each of the `jobs` in order, in up to `count` processes."""

    def __init__(self, work: Callable[[int], Any], jobs: Sequence[int], count: int) -> None:
        self._processes: list[subprocess.Popen[bytes]] = []
        self._idle: SimpleQueue[subprocess.Popen[bytes]] = SimpleQueue()
        self._greeting = pickle.dumps(sys.path) + pickle.dumps(work)
        self._greeted = set[int]()
        with suppress(OSError):
            for _ in range(min(count, len(jobs))):
                pipe, command = subprocess.PIPE, (sys.executable, "-P", "-c", _PROGRAM)
                process = subprocess.Popen(command, stdin=pipe, stdout=pipe, stderr=subprocess.DEVNULL)
                self._processes.append(process)
                self._idle.put(process)
        self._threads = ThreadPoolExecutor(len(self._processes) or 1)
        self._answers: dict[int, Future[Any]] = {
            each: self._threads.submit(self._ask, each) for each in jobs if self._processes
        }

    def _ask(self, job: int) -> Any:
        process = self._idle.get()
        assert process.stdin is not None
        assert process.stdout is not None
        try:
            process.stdin.write((b"" if process.pid in self._greeted else self._greeting) + pickle.dumps(job))
            process.stdin.flush()
            self._greeted.add(process.pid)
            return pickle.load(process.stdout)
        except OSError, EOFError, pickle.UnpicklingError:
            return None
        finally:
            self._idle.put(process)

    def answer(self, job: int, should_stop: Callable[[], bool]) -> Any:
        """Wait for the result of a job. None if there is none, or once `should_stop` says so."""
        while job in self._answers and not should_stop():
            if wait([self._answers[job]], _POLL_SECONDS).done:
                return self._answers[job].result()
        return None

    def close(self) -> None:
        self._answers.clear()
        for each in self._processes:
            each.kill()
        self._threads.shutdown(cancel_futures=True)
        for each in self._processes:
            with suppress(OSError), each:
                pass
