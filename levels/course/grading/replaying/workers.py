"""Grades submissions in worker processes, with limits on CPU time and memory.

Searches are limited by their work, so these limits only guard against a hang or a hostile file. They apply
to each step: the replay of one attempt, or the search of one try. A step that exceeds a limit or crashes Python
ends its worker. Another then grades the submission without that step, and reports what is left pending.
So is a step whose enemy is unavailable. A worker's CPU time includes that of its one Deno process.

The workers share their verdicts on standing orders through the parent, which keeps them in memory. The first
worker that needs a verdict searches for it. Others wait for it, and leave their cores to other submissions.
"""

import gc
import os
import signal
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field, replace
from math import inf
from multiprocessing import get_context
from multiprocessing.connection import Connection, wait
from pathlib import Path
from threading import Thread
from time import monotonic, sleep
from typing import Any, Final

from engine.language.run.interpreter import forget_handler_runs
from engine.simulator.deno_host import cpu_seconds
from engine.simulator.host import JUDGE_BYTES, SimulatorUnavailableError
from engine.simulator.workers import use_one_worker
from engine.util.resources import START_METHOD, processes_that_fit
from levels.course.grading.graded import Graded
from levels.course.grading.ownership.submissions import Submission
from levels.course.grading.replaying.grader import NOT_GRADED, Grader, as_clause
from levels.course.grading.replaying.searches import Guard, Interrupted
from levels.format.io.sanitize import clean

SECONDS: Final = 300.0
MEMORY: Final = 2 * 2**30
"""The CPU time for one step, and the memory of a worker. Most steps need a few milliseconds and 100 MiB."""
SEARCH_FACTOR: Final = 10
"""A submission may use this many time limits on each level, and as many again for the report."""
MAX_VERDICTS: Final = 2_000
"""The parent keeps the verdicts that were used last, so that its memory does not grow with the class."""

_WORKERS_PER_CORE: Final = 2
"""The limit on workers, including those that wait for a verdict."""
_YOUNG_OBJECTS: Final = 100_000
_START_SECONDS: Final = 120.0
_EXIT_SECONDS: Final = 2.0
"""How long a worker may take to start, and to exit before it is killed."""
_WALL_FACTOR: Final = 20
"""A worker that is blocked uses no CPU time. It is stopped after this many time limits by the wall clock."""
_NEEDS_MEMORY: Final = f"replaying it needs more than {MEMORY // 2**30} GiB of memory"
_WATCH_SECONDS: Final = 0.05
_OUT_OF_TIME: Final = 75
_OUT_OF_MEMORY: Final = 76
"""The exit codes of a worker that ends itself."""


@dataclass(frozen=True)
class _Job:
    """`failed` has the steps that ended a worker, each with the reason. `used` is each account's CPU time."""

    number: int
    submission: Submission
    seconds: float
    failed: Mapping[str, str] = field(default_factory=dict)
    used: Mapping[str, float] = field(default_factory=dict)


@dataclass(frozen=True)
class _GradingStep:
    """A worker begins or continues a step. Its `name` is "" outside any attempt. For `used`, see `_Job`."""

    name: str = ""
    account: str = ""
    is_timed: bool = True
    used: Mapping[str, float] = field(default_factory=dict)


@dataclass(frozen=True)
class _Failure:
    reason: str
    is_timeout: bool = False


@dataclass(frozen=True)
class _Wanted:
    """A worker asks for a verdict. If the reply is None, it must search and send `_Found`."""

    key: str


@dataclass(frozen=True)
class _Found:
    key: str
    data: Any


class _ParentStore:
    """The `VerdictStore` of a worker."""

    def __init__(self, pipe: Connection) -> None:
        self._pipe = pipe

    def get(self, key: str) -> Any:
        self._pipe.send(_Wanted(key))
        return self._pipe.recv()

    def put(self, key: str, data: Any) -> None:
        self._pipe.send(_Found(key, data))


class _WorkerGuard(Guard):
    """Ends its own process when a step has used up its CPU time, and tells the parent which step is running."""

    def __init__(self, pipe: Connection) -> None:
        self._pipe = pipe
        self._deadline = inf
        Thread(target=self._watch, daemon=True).start()

    def _watch(self) -> None:
        while cpu_seconds() <= self._deadline:
            sleep(_WATCH_SECONDS)
        os._exit(_OUT_OF_TIME)

    def begin(self, job: _Job) -> None:
        self._job, self._used = job, dict(job.used)
        self.enemy_error = ""
        self._step, self._since = _GradingStep(), cpu_seconds()
        self._deadline = self._since + job.seconds

    def finish(self) -> None:
        self._deadline = inf

    @contextmanager
    def step(self, name: str, account: str) -> Iterator[None]:
        job = self._job
        if name in job.failed:
            raise Interrupted(job.failed[name])
        if self._used.get(account, 0) > job.seconds * SEARCH_FACTOR:
            took = f"the work on this level took more than {job.seconds * SEARCH_FACTOR:g} s of CPU time"
            raise Interrupted(f"{took}: {_advice(job.seconds)}")
        try:
            with self._running(_GradingStep(name, account), job.seconds):
                yield
        except SimulatorUnavailableError as error:
            self.enemy_error = self.enemy_error or str(error)
            raise Interrupted(as_clause(clean(str(error).partition("\n")[0]))) from error

    @contextmanager
    def untimed(self) -> Iterator[None]:
        with self._running(_GradingStep(self._step.name, is_timed=False), inf):
            yield

    @contextmanager
    def _running(self, step: _GradingStep, seconds: float) -> Iterator[None]:
        """The outer step's clock stops meanwhile."""
        outer, left = self._step, self._deadline - cpu_seconds()
        self._switch(step, seconds)
        try:
            yield
        except MemoryError:
            os._exit(_OUT_OF_MEMORY)
        finally:
            self._switch(outer, left)

    def _switch(self, step: _GradingStep, seconds: float) -> None:
        now, account = cpu_seconds(), self._step.account
        self._used[account] = self._used.get(account, 0) + now - self._since
        self._step, self._since, self._deadline = step, now, now + seconds
        self._pipe.send(replace(step, used=self._used))


def _advice(seconds: float) -> str:
    return f"run again with --seconds {min(seconds * 4, 86_400):g}"


def _timeout(seconds: float) -> _Failure:
    return _Failure(f"checking it took more than {seconds:g} s of CPU time: {_advice(seconds)}", True)


class _Worker:
    """A process that grades one submission at a time.

    `job` is the current one, or None. `started` is set once the game has loaded. `deadline` is when the next
    message is due, by the wall clock. `wants` is the key of the verdict that it waits for, and `searches` that
    of the one that it searches for; otherwise they are "".
    """

    def __init__(self, grader: Grader, others: list[_Worker]) -> None:
        context: Any = get_context(START_METHOD)
        self.pipe, theirs = context.Pipe()
        # A forked process inherits our ends of all pipes. If it kept them, the others would outlive us.
        ours = [self.pipe, *(other.pipe for other in others)] if context.get_start_method() == "fork" else []
        self.process = context.Process(target=_work, args=(theirs, grader, ours), daemon=True)
        self.process.start()
        theirs.close()
        self.job: _Job | None = None
        self.step = _GradingStep()
        self.started = False
        self.deadline = 0.0
        self.wants = self.searches = ""

    @property
    def running(self) -> bool:
        return self.job is not None and not self.wants

    def begin(self, job: _Job) -> None:
        self.job, self.step = job, _GradingStep()
        self.go_on()
        self.send(job)

    def send(self, message: object) -> None:
        # If the worker has died, `_answer` reports it.
        with suppress(OSError):
            self.pipe.send(message)

    def go_on(self, searches: str = "") -> None:
        assert self.job is not None
        seconds = max(_START_SECONDS, self.job.seconds * _WALL_FACTOR) if self.started else _START_SECONDS
        self.wants, self.searches = "", searches
        self.deadline = monotonic() + seconds if self.step.is_timed else inf

    def wait_for(self, key: str) -> None:
        self.wants, self.searches, self.deadline = key, "", inf

    def overdue(self) -> _Failure:
        if not self.started:
            return _Failure(f"the grading process did not start within {_START_SECONDS:g} s: run again", True)
        return _Failure("the grading process stopped responding: run again", True)

    def without_step(self, reason: str) -> _Job:
        """Its job, for another worker. A crash is charged like a timeout, so that the retries end."""
        assert self.job is not None
        job, step = self.job, self.step
        used = {**step.used, step.account: step.used.get(step.account, 0) + job.seconds}
        return replace(job, failed={**job.failed, step.name: reason}, used=used)

    def end(self, *, kill: bool = False) -> None:
        self.pipe.close()
        if kill:
            self.process.terminate()
        self.process.join(_EXIT_SECONDS)
        if self.process.is_alive():
            self.process.kill()
            self.process.join()


def grade_all(
    grader: Grader,
    hand_ins: Iterator[Submission],
    processes: int = 0,
    seconds: float = SECONDS,
    until: float = inf,
    verdicts: dict[str, Any] | None = None,
) -> Iterator[tuple[int, Graded]]:
    """Grade submissions, and yield each with its number as soon as it is done.

    `hand_ins` is read lazily. `processes=0` means one per core, as far as memory allows. `seconds` is the CPU
    time for each attempt, and for each search. See also `SEARCH_FACTOR`. Raises `TimeoutError` when
    `time.monotonic` reaches `until`. `verdicts` has those of an earlier run, and gets the new ones.
    """
    cores = processes or processes_that_fit(JUDGE_BYTES)
    max_workers = processes * _WORKERS_PER_CORE or processes_that_fit(JUDGE_BYTES, _WORKERS_PER_CORE)
    workers: list[_Worker] = []
    verdicts = {} if verdicts is None else verdicts
    jobs = (_Job(number, submission, seconds) for number, submission in enumerate(hand_ins))
    retries: list[_Job] = []
    try:
        while True:
            _reply_to_waiting(workers, verdicts, cores)
            while sum(worker.running for worker in workers) < cores:
                idle = next((worker for worker in workers if worker.job is None), None)
                if idle is None and len(workers) >= max_workers:
                    break
                following = retries.pop() if retries else next(jobs, None)
                if following is None:
                    break
                if idle is None:
                    idle = _Worker(grader, workers)
                    workers.append(idle)
                idle.begin(following)
            busy = [(worker, worker.job) for worker in workers if worker.job is not None]
            if not busy:
                return
            if monotonic() >= until:
                raise TimeoutError
            left = max(0.0, min(_START_SECONDS, min(until, *(each.deadline for each, _ in busy)) - monotonic()))
            wait([worker.pipe for worker, _ in busy], left)
            for worker, job in busy:
                is_ready = bool(wait([worker.pipe], 0))
                if not is_ready and monotonic() < worker.deadline:
                    continue
                match _answer(worker, seconds) if is_ready else worker.overdue():
                    case None:
                        worker.started = True
                        worker.go_on()
                    case _GradingStep() as step:
                        worker.step = step
                        worker.go_on()
                    case _Wanted(key):
                        worker.wait_for(key)
                    case _Found(key, data):
                        verdicts[key] = data
                        if len(verdicts) > MAX_VERDICTS:
                            del verdicts[next(iter(verdicts))]
                        worker.go_on()
                    case Graded() as graded:
                        verdicts.setdefault(worker.searches, None)
                        worker.job, worker.searches = None, ""
                        yield job.number, graded
                    case _Failure() as failure:
                        verdicts.setdefault(worker.searches, None)
                        workers.remove(worker)
                        worker.end(kill=True)
                        if worker.step.name:
                            retries.append(worker.without_step(failure.reason))
                        else:
                            yield job.number, _failed_file(grader, job.submission, failure)
    finally:
        for worker in workers:
            worker.end(kill=worker.job is not None)


def _failed_file(grader: Grader, submission: Submission, failure: _Failure) -> Graded:
    """The result if the worker failed outside any attempt. The file name can still identify the student."""
    problem = NOT_GRADED.format(failure.reason) if failure.is_timeout else failure.reason
    graded = grader.grade(replace(submission, raw=b"", problem=problem))
    return replace(graded, pending=failure.is_timeout, was_cut_short=True)


def _reply_to_waiting(workers: list[_Worker], verdicts: dict[str, Any], cores: int) -> None:
    """While a core is free, give a worker its verdict, or let it search if no other is doing so.

    A verdict of None marks a search that never finished. Nobody waits for that one again.
    """
    for worker in workers:
        if not (key := worker.wants) or sum(each.running for each in workers) >= cores:
            continue
        if key in verdicts or all(each.searches != key for each in workers):
            worker.go_on(searches="" if verdicts.get(key) else key)
            worker.send(verdicts.get(key))
            if key in verdicts:
                verdicts[key] = verdicts.pop(key)


def _answer(worker: _Worker, seconds: float) -> Graded | _Wanted | _Found | _GradingStep | _Failure | None:
    """The worker's message, or why it has ended. None only reports that it has started."""
    try:
        answer: Graded | _Wanted | _Found | _GradingStep | _Failure | None = worker.pipe.recv()
    except EOFError, OSError:
        worker.process.join(_START_SECONDS)
        code = worker.process.exitcode
        if code == _OUT_OF_TIME:
            return _timeout(seconds)
        if code == _OUT_OF_MEMORY:
            return _Failure(_NEEDS_MEMORY)
        return _Failure(
            f"the grading process {'crashed' if worker.started else 'could not start'} (exit code {code})"
        )
    return answer


def _work(pipe: Connection, grader: Grader, ours: list[Connection]) -> None:
    """Grade submissions from the pipe until it is closed."""
    for end in ours:
        end.close()
    # Ctrl+C reaches every process in the terminal. The parent stops the workers.
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    guard = _WorkerGuard(pipe)
    _limit_memory()
    # Searches leave many objects that live until the submission is done. Scanning them often is wasted.
    use_one_worker()
    gc.freeze()
    gc.set_threshold(_YOUNG_OBJECTS, 1, 1)
    grader.verdicts, grader.guard, grader.untimed = _ParentStore(pipe), guard, guard.untimed
    with suppress(OSError):
        pipe.send(None)
    while True:
        try:
            job: _Job = pipe.recv()
        except EOFError, OSError:
            return
        guard.begin(job)
        try:
            graded = grader.grade(job.submission)
            answer: Graded | _Failure = replace(graded, enemy_error=guard.enemy_error)
        except MemoryError:
            answer = _Failure(_NEEDS_MEMORY)
        except RecursionError:
            answer = _Failure("replaying it needs too much memory")
        except Exception as error:
            answer = _Failure(clean(f"the grader failed with {type(error).__name__}: {error}"))
        guard.finish()
        # The next student has other code. The cached runs would keep all of this one's alive.
        forget_handler_runs()
        try:
            pipe.send(answer)
        except OSError:
            return


def _limit_memory() -> None:
    """Limit how much more memory this process may take. Only Linux enforces the limit.

    Deno inherits it, and would not start with a limit on its address space, of which it reserves far more.
    """
    try:
        import resource
    except ImportError:
        return
    with suppress(ValueError, OSError):
        # A forked worker starts with its parent's data, however large that is.
        inherited = int(Path("/proc/self/statm").read_bytes().split()[5]) * resource.getpagesize()
        resource.setrlimit(resource.RLIMIT_DATA, (inherited + MEMORY,) * 2)


# Reports an unavailable enemy once for a whole class.


def raise_enemy_error(files: Iterable[Graded]) -> None:
    """Raise the first `SimulatorUnavailableError` that grading these files met, if any."""
    for file in files:
        if file.enemy_error:
            raise SimulatorUnavailableError(file.enemy_error)
