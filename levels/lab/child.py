"""A child process that answers each line with a line. Threads handle its pipes, which Windows cannot poll."""

import atexit
import os
import signal
import subprocess
import sys
from collections import deque
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from io import BufferedReader, RawIOBase
from math import ceil
from queue import Empty, SimpleQueue
from select import select
from subprocess import PIPE
from threading import Thread

MAX_LINE = 4_096
_POLL_SECONDS = 0.05
_MARK = b"\0end of output\0\n"
_KEPT_LINES = 20
"""How many lines are kept from each end of a long output."""


class Child:
    """Starts `command`, and appends the lines of its standard error to `log`. Always call `close`."""

    def __init__(self, command: Sequence[str], env: Mapping[str, str], log: deque[bytes]) -> None:
        self._requests: SimpleQueue[bytes] = SimpleQueue()
        self._replies: SimpleQueue[bytes] = SimpleQueue()
        self._outputs: SimpleQueue[list[bytes]] = SimpleQueue()
        errors, self._stderr = os.pipe()
        # Most programs print nothing, and then `output` need not wait for a thread. Windows cannot tell.
        self._errors, self._silent = errors, sys.platform != "win32"
        try:
            self._process = process = subprocess.Popen(
                command,
                bufsize=0,
                stdin=PIPE,
                stdout=PIPE,
                stderr=self._stderr,
                env={**os.environ, **env},
                start_new_session=True,
            )
        except OSError:
            os.close(errors)
            os.close(self._stderr)
            raise
        atexit.register(self.close)
        self._threads = (
            Thread(target=self._exchange, args=(process.stdin, process.stdout), daemon=True),
            Thread(target=self._collect, args=(errors, log), daemon=True),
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

    def output(self) -> list[bytes]:
        """The standard error since the last call. A mark written into the same pipe shows where it ends."""
        # `_collect` clears the flag before it empties the pipe, so check the flag again afterwards.
        if self._silent and not select([self._errors], [], [], 0)[0] and self._silent:
            return []
        os.write(self._stderr, b"\n" + _MARK)
        return self._outputs.get()

    def end_input(self) -> None:
        assert self._process.stdin
        self._process.stdin.close()

    def end_requests(self) -> None:
        """Stop sending requests. `receive` then returns any unsolicited line."""
        self._requests.put(b"")

    def exit_code(self) -> int | None:
        """Wait briefly for the program to exit; None if it does not."""
        with suppress(subprocess.TimeoutExpired):
            self._process.wait(1)
        return self._process.returncode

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
        self.end_requests()
        os.close(self._stderr)
        for thread in self._threads:
            thread.join(1)

    def _exchange(self, stdin: RawIOBase, stdout: RawIOBase) -> None:
        with suppress(OSError), stdin, BufferedReader(stdout) as replies:
            while request := self._requests.get():
                with suppress(OSError, ValueError):  # Read the reply even if the program has already exited.
                    stdin.write(request)
                self._replies.put(replies.readline(MAX_LINE))
            self._replies.put(replies.readline(MAX_LINE))

    def _collect(self, errors: int, log: deque[bytes]) -> None:
        head: list[bytes] = []
        tail: deque[bytes] = deque(maxlen=_KEPT_LINES)
        count = 0
        with open(errors, "rb") as stream:
            if self._silent:
                select([errors], [], [])
                self._silent = False
            while line := stream.readline(MAX_LINE):
                if line == _MARK:
                    omitted = count - len(head) - len(tail)
                    self._outputs.put(
                        [*head, *([b"(%d lines omitted)" % omitted] if omitted > 0 else []), *tail]
                    )
                    head, count = [], 0
                    tail.clear()
                elif line.strip():
                    log.append(line)
                    (head if count < _KEPT_LINES else tail).append(line)
                    count += 1
