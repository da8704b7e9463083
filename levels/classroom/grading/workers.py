"""Grades submissions in worker processes, with time and memory limits.

A submission that exceeds a limit or crashes Python affects only its own worker. It is reported, and grading
continues.

The workers share their verdicts on standing orders through the parent, which keeps them in memory. The first
worker that needs a verdict searches for it. Others wait for it, and leave their cores to other submissions.
"""

import gc
import os
import signal
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, replace
from math import inf
from multiprocessing import get_context
from multiprocessing.connection import Connection, wait
from pathlib import Path
from time import monotonic
from typing import Any, Final

from levels.classroom.grading.graded import Graded
from levels.classroom.grading.grader import Grader
from levels.classroom.grading.submissions import Submission
from levels.io.sanitize import clean

SECONDS: Final = 60.0
MEMORY: Final = 2 * 2**30
"""The limits for one submission. A typical one needs a few milliseconds and 100 MiB."""
SEARCH_FACTOR: Final = 10
"""Each search of standing orders has the full time limit. A submission may use this many limits on them."""
MAX_VERDICTS: Final = 2_000
"""The parent keeps the verdicts that were used last, so that its memory does not grow with the class."""

_WORKERS_PER_CORE: Final = 2
"""The limit on workers, including those that wait for a verdict."""
_YOUNG_OBJECTS: Final = 100_000
_START_SECONDS: Final = 120.0
_EXIT_SECONDS: Final = 2.0
"""How long a worker may take to start, and to exit before it is killed."""


@dataclass(frozen=True)
class _Wanted:
    """A worker asks for a verdict. If the reply is None, it must search and send `_Found`."""

    key: str


@dataclass(frozen=True)
class _Found:
    key: str
    data: Any


@dataclass(frozen=True)
class _Clock:
    """A worker stops its clock, or starts it again."""

    runs: bool


class _ParentStore:
    """The `VerdictStore` of a worker."""

    def __init__(self, pipe: Connection) -> None:
        self._pipe = pipe

    def get(self, key: str) -> Any:
        self._pipe.send(_Wanted(key))
        return self._pipe.recv()

    def put(self, key: str, data: Any) -> None:
        self._pipe.send(_Found(key, data))

    @contextmanager
    def untimed(self) -> Iterator[None]:
        self._pipe.send(_Clock(runs=False))
        try:
            yield
        finally:
            self._pipe.send(_Clock(runs=True))


class _Worker:
    """A process that grades one submission at a time.

    `busy` is the current submission and its number, or None. `started` is set once the game has loaded, which
    does not count towards the time limit. `deadline` is when the next message is due. `wants` is the key of the
    verdict that it waits for, and `searches` that of the one that it searches for; otherwise they are "".
    """

    def __init__(self, grader: Grader, others: "list[_Worker]") -> None:
        context: Any = get_context()
        self.pipe, theirs = context.Pipe()
        # A forked process inherits our ends of all pipes. If it kept them, the others would outlive us.
        ours = [self.pipe, *(other.pipe for other in others)] if context.get_start_method() == "fork" else []
        self.process = context.Process(target=_work, args=(theirs, grader, ours), daemon=True)
        self.process.start()
        theirs.close()
        self.busy: tuple[int, Submission] | None = None
        self.started = False
        self.deadline = 0.0
        self.wants = self.searches = ""
        self._since = self._replay_left = self._search_left = 0.0

    @property
    def running(self) -> bool:
        return self.busy is not None and not self.wants

    def begin(self, number: int, submission: Submission, seconds: float) -> None:
        self.busy = number, submission
        self._replay_left, self._search_left = seconds, seconds * SEARCH_FACTOR
        self.start_clock(seconds)
        self.send(submission)

    def send(self, message: object) -> None:
        # If the worker has died, `_answer` reports it.
        with suppress(OSError):
            self.pipe.send(message)

    def start_clock(self, seconds: float, searches: str = "") -> None:
        self.wants, self.searches, self._since = "", searches, monotonic()
        left = min(seconds, self._search_left) if searches else self._replay_left
        self.deadline = self._since + (left if self.started else _START_SECONDS)

    def stop_clock(self, wants: str = "") -> None:
        if self.searches:
            self._search_left -= monotonic() - self._since
        else:
            self._replay_left -= monotonic() - self._since
        self.wants, self.searches, self.deadline = wants, "", inf

    def timeout_text(self, seconds: float) -> str:
        if not self.started:
            return f"the grading process did not start within {_START_SECONDS:g} s"
        if not self.searches:
            return f"replaying it took longer than {seconds:g} s"
        if self._search_left < seconds:
            return f"checking all of its orders took longer than {seconds * SEARCH_FACTOR:g} s"
        return f"checking one set of its orders took longer than {seconds:g} s"

    def end(self, *, kill: bool = False) -> None:
        self.pipe.close()
        if kill:
            self.process.terminate()
        self.process.join(_EXIT_SECONDS)
        if self.process.is_alive():
            self.process.kill()
            self.process.join()


def grade_all(
    grader: Grader, hand_ins: Iterator[Submission], processes: int = 0, seconds: float = SECONDS
) -> Iterator[tuple[int, Graded]]:
    """Grade submissions, and yield each with its number as soon as it is done.

    `hand_ins` is read lazily. `processes=0` means one per core, and `seconds` is the limit per submission.
    Waiting for a verdict does not count towards it. For searches, see `SEARCH_FACTOR`.
    """
    cores = processes or os.cpu_count() or 1
    workers: list[_Worker] = []
    verdicts: dict[str, Any] = {}
    numbered = enumerate(hand_ins)
    more = True
    try:
        while True:
            _reply_to_waiting(workers, verdicts, cores, seconds)
            while more and sum(worker.running for worker in workers) < cores:
                idle = next((worker for worker in workers if worker.busy is None), None)
                if idle is None and len(workers) == cores * _WORKERS_PER_CORE:
                    break
                following = next(numbered, None)
                if following is None:
                    more = False
                    break
                if idle is None:
                    idle = _Worker(grader, workers)
                    workers.append(idle)
                idle.begin(*following, seconds)
            busy = [worker for worker in workers if worker.busy is not None]
            if not busy:
                return
            left = max(0.0, min(_START_SECONDS, min(worker.deadline for worker in busy) - monotonic()))
            ready = wait([worker.pipe for worker in busy], left)
            for worker in busy:
                if worker.pipe not in ready and monotonic() < worker.deadline:
                    continue
                assert worker.busy is not None
                number, submission = worker.busy
                match _answer(worker) if worker.pipe in ready else worker.timeout_text(seconds):
                    case None:
                        worker.started = True
                        worker.start_clock(seconds)
                    case _Wanted(key):
                        worker.stop_clock(wants=key)
                    case _Found(key, data):
                        verdicts[key] = data
                        if len(verdicts) > MAX_VERDICTS:
                            del verdicts[next(iter(verdicts))]
                        worker.stop_clock()
                        worker.start_clock(seconds)
                    case _Clock(runs=False):
                        worker.stop_clock()
                    case _Clock():
                        worker.start_clock(seconds)
                    case Graded() as graded:
                        worker.busy = None
                        verdicts.setdefault(worker.searches, None)
                        worker.stop_clock()
                        yield number, graded
                    case str(problem):
                        verdicts.setdefault(worker.searches, None)
                        workers.remove(worker)
                        worker.end(kill=True)
                        # The file name can still identify the student.
                        yield number, grader.grade(replace(submission, raw=b"", problem=problem))
    finally:
        for worker in workers:
            worker.end(kill=worker.busy is not None)


def _reply_to_waiting(workers: list[_Worker], verdicts: dict[str, Any], cores: int, seconds: float) -> None:
    """While a core is free, give a worker its verdict, or let it search if no other is doing so.

    A verdict of None marks a search that never finished. Nobody waits for that one again.
    """
    for worker in workers:
        if not (key := worker.wants) or sum(each.running for each in workers) >= cores:
            continue
        if key in verdicts or all(each.searches != key for each in workers):
            worker.start_clock(seconds, searches="" if verdicts.get(key) else key)
            worker.send(verdicts.get(key))
            if key in verdicts:
                verdicts[key] = verdicts.pop(key)


def _answer(worker: _Worker) -> Graded | _Wanted | _Found | _Clock | str | None:
    """The worker's message, the reason why it has no result, or None if it only reports that it has started."""
    try:
        answer: Graded | _Wanted | _Found | _Clock | str | None = worker.pipe.recv()
    except (EOFError, OSError):
        worker.process.join(_EXIT_SECONDS)
        failure = "crashed" if worker.started else "could not start"
        return f"the grading process {failure} (exit code {worker.process.exitcode})"
    return answer


def _work(pipe: Connection, grader: Grader, ours: list[Connection]) -> None:
    """Grade submissions from the pipe until it is closed."""
    for end in ours:
        end.close()
    # Ctrl+C reaches every process in the terminal. The parent stops the workers.
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    _limit_memory()
    # Searches leave many objects that live until the submission is done. Scanning them often is wasted.
    gc.freeze()
    gc.set_threshold(_YOUNG_OBJECTS, 1, 1)
    grader.verdicts = store = _ParentStore(pipe)
    grader.untimed = store.untimed
    with suppress(OSError):
        pipe.send(None)
    while True:
        try:
            submission: Submission = pipe.recv()
        except (EOFError, OSError):
            return
        try:
            answer: Graded | str = grader.grade(submission)
        except MemoryError:
            answer = f"replaying it needs more than {MEMORY // 2**30} GiB of memory"
        except RecursionError:
            answer = "replaying it needs too much memory"
        except Exception as error:
            answer = clean(f"the grader failed with {type(error).__name__}: {error}")
        try:
            pipe.send(answer)
        except OSError:
            return


def _limit_memory() -> None:
    """Limit how much more memory this process may take. Only Linux enforces the limit."""
    try:
        import resource
    except ImportError:
        return
    with suppress(ValueError, OSError):
        # A forked worker starts with its parent's address space, however large that is.
        inherited = int(Path("/proc/self/statm").read_bytes().split()[0]) * resource.getpagesize()
        resource.setrlimit(resource.RLIMIT_AS, (inherited + MEMORY,) * 2)
