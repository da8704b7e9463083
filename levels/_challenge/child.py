"""A child process that answers each line with a line. Threads serve its pipes, which Windows cannot poll."""

import atexit
import os
import signal
import subprocess
import sys
from collections import deque
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from math import ceil
from queue import Empty, SimpleQueue
from subprocess import PIPE
from threading import Thread
from typing import IO

MAX_LINE = 4_096
_POLL_SECONDS = 0.05


class Child:
    """Starts `command`, and appends the lines of its standard error to `log`. Always call `close`."""

    def __init__(self, command: Sequence[str], env: Mapping[str, str], log: deque[bytes]) -> None:
        self._requests: SimpleQueue[bytes] = SimpleQueue()
        self._replies: SimpleQueue[bytes] = SimpleQueue()
        self._process = process = subprocess.Popen(
            command, stdin=PIPE, stdout=PIPE, stderr=PIPE, env={**os.environ, **env}, start_new_session=True
        )
        atexit.register(self.close)
        self._threads = (
            Thread(target=self._exchange, args=(process.stdin, process.stdout), daemon=True),
            Thread(target=_collect, args=(process.stderr, log), daemon=True),
        )
        for thread in self._threads:
            thread.start()

    def send(self, line: str) -> None:
        self._requests.put(line.encode() + b"\n")

    def receive(self, seconds: float, poll: Callable[[], None]) -> bytes | None:
        """The next reply: empty if the program has exited, None on timeout. `poll` may raise to stop early."""
        for _ in range(ceil(seconds / _POLL_SECONDS)):
            poll()
            with suppress(Empty):
                return self._replies.get(timeout=_POLL_SECONDS)
        return None

    def close(self) -> None:
        """Kill the process and those that it started."""
        with suppress(OSError):
            if sys.platform == "win32":
                subprocess.run(["taskkill", "/F", "/T", "/PID", str(self._process.pid)], capture_output=True)
            else:
                os.killpg(self._process.pid, signal.SIGKILL)
        self._process.kill()
        atexit.unregister(self.close)
        self._process.wait()
        self._requests.put(b"")
        for thread in self._threads:
            thread.join(1)

    def _exchange(self, stdin: IO[bytes], stdout: IO[bytes]) -> None:
        with suppress(OSError), stdin, stdout:
            while request := self._requests.get():
                with suppress(OSError):  # Read the reply even if the program has already exited.
                    stdin.write(request)
                    stdin.flush()
                self._replies.put(stdout.readline(MAX_LINE))


def _collect(stream: IO[bytes], log: deque[bytes]) -> None:
    with stream:
        while line := stream.readline(MAX_LINE):
            log.append(line)
