"""Runs the simulator's jobs on a pool of JavaScript workers, and returns the replies in order.

A job is a pure function of the greeting and itself, so the replies do not depend on the number of workers.
"""

import json
from collections import deque
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass
from functools import partial
from hashlib import sha256
from typing import Any, Final, Self

from engine.simulator.deno_host import DenoHost
from engine.simulator.host import Host, SimulatorUnavailableError

POLL_SECONDS: Final = 0.025
MAX_JOBS_AHEAD: Final = 1_000
"""How many replies may wait for that of an earlier job."""
RECENT_REPLIES: Final = 1_000
"""How many replies are cached for `reuses_replies`. A win takes a few hundred jobs."""

_new_host: Callable[[], Host] = DenoHost
_recent: deque[tuple[bytes, str]] = deque(maxlen=RECENT_REPLIES)
"""The latest replies in this process, as (digest of the greeting and job, reply)."""


def register_host(new_host: Callable[[], Host]) -> None:
    """Run all workers from now on in this host, instead of Deno."""
    global _new_host
    _new_host = new_host


def use_one_worker() -> None:
    """Set up a process that is one of a pool, whose other processes fill the other cores."""
    register_host(partial(DenoHost, capacity=1))


@dataclass
class _Request:
    """A message to a worker. Its `reply` is JSON, or the reason why the worker has ended."""

    reply: str | SimulatorUnavailableError | None = None


class Workers:
    """A pool whose workers start when there are jobs for them, and end with the `with` block.

    Args:
        size: the most workers to start; by default, as many as the host can run.
        reuses_replies: whether to answer recently run jobs from a cache. A verdict with a proof needs most of
            the jobs that the verdict without one has just run.
    """

    def __init__(
        self,
        greeting: Mapping[str, Any],
        is_cancelled: Callable[[], bool],
        size: int | None = None,
        reuses_replies: bool = False,
    ) -> None:
        self._greeting, self._is_cancelled = _encode(greeting), is_cancelled
        self._host = _new_host()
        self._limit = size or self._host.capacity()
        self._unanswered: dict[int, deque[_Request]] = {}
        """The requests of each live worker, oldest first."""
        self._known = dict(_recent.copy()) if reuses_replies else {}

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._unanswered.clear()
        self._host.close()

    def results(self, jobs: Iterable[Mapping[str, Any]]) -> Iterator[Any]:
        """Yield the reply to each job in order, until the jobs run out or the search is cancelled.

        `jobs` is read lazily, and the caller may stop reading at any time. If a job ends its worker,
        `SimulatorUnavailableError` is raised in place of its reply, so an abandoned job never raises.
        """
        unsent, sent, has_more = iter(jobs), deque[tuple[bytes, _Request]](), True
        while (has_more or sent) and not self._is_cancelled():
            is_ready = bool(sent) and sent[0][1].reply is not None  # The caller may need no job after it.
            while has_more and not is_ready and self._has_room() and len(sent) < MAX_JOBS_AHEAD:
                if (job := next(unsent, None)) is None:
                    has_more = False
                else:
                    sent.append(self._request(_encode(job)))
            if sent and (reply := sent[0][1].reply) is not None:
                if isinstance(reply, SimulatorUnavailableError):
                    raise reply
                digest, _ = sent.popleft()
                _recent.append((digest, reply))
                yield json.loads(reply)
                self._receive(0)
            elif has_more or sent:
                self._receive(POLL_SECONDS)

    def _request(self, job: str) -> tuple[bytes, _Request]:
        """Send a job unless its reply is cached, and return its digest and its request."""
        digest = sha256((self._greeting + job).encode()).digest()
        if digest in self._known:
            return digest, _Request(self._known[digest])
        return digest, self._send(self._idle_worker(), job)

    def _has_room(self) -> bool:
        return len(self._unanswered) < self._limit or not all(self._unanswered.values())

    def _idle_worker(self) -> int:
        """A worker without a job. One is started if there is none."""
        for worker, requests in self._unanswered.items():
            if not requests:
                return worker
        worker = self._host.start()
        self._unanswered[worker] = deque()
        self._send(worker, self._greeting)
        return worker

    def _send(self, worker: int, message: str) -> _Request:
        request = _Request()
        self._unanswered[worker].append(request)
        self._host.send(worker, message)
        return request

    def _receive(self, seconds: float) -> None:
        for worker, reply in self._host.receive(seconds):
            if isinstance(reply, SimulatorUnavailableError):
                for request in self._unanswered.pop(worker, ()):
                    request.reply = reply
            else:
                self._unanswered[worker].popleft().reply = reply


def _encode(message: Mapping[str, Any]) -> str:
    return json.dumps(dict(message), separators=(",", ":"), allow_nan=False)
