"""Runs a program in a pseudo terminal and measures its output, latency and memory from outside."""

import os
import re
import select
import subprocess
import sys
import tempfile
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import pairwise
from math import inf
from pathlib import Path
from statistics import median
from time import perf_counter

ROOT = Path(__file__).parent.parent
_UNSET = ("NO_COLOR", "SSH_CONNECTION", "SSH_TTY", "TEXTUAL_ANIMATIONS")
_ESCAPES = re.compile(rb"\x1b\[[0-9;?<>$]*[a-zA-Z]|\x1b\][^\x07\x1b]*(\x07|\x1b\\)")


@dataclass(frozen=True, slots=True)
class Repaint:
    """The effect of one key: milliseconds until its last byte was written, and the number of bytes."""

    took: float
    written: int


class Terminal:
    """A child process on a pseudo terminal. POSIX only.

    Args:
        arguments: of Python.
        home: the player's folder; None for an empty one.
        size: columns and lines.

    Raises:
        OSError, ImportError: the system has no pseudo terminals.
    """

    def __init__(
        self,
        arguments: Sequence[str],
        home: str | None = None,
        size: tuple[int, int] = (80, 24),
    ) -> None:
        import fcntl
        import pty
        import struct
        import termios

        self._home = tempfile.TemporaryDirectory(prefix="strategikon-bench-")
        environment = {name: value for name, value in os.environ.items() if name not in _UNSET}
        environment.update(
            STRATEGIKON_HOME=home or self._home.name, TERM="xterm-256color", COLORTERM="truecolor"
        )
        self._master, slave = pty.openpty()
        fcntl.ioctl(slave, termios.TIOCSWINSZ, struct.pack("HHHH", size[1], size[0], 0, 0))
        self._began = perf_counter()
        self._process = subprocess.Popen(
            [sys.executable, *arguments],
            stdin=slave,
            stdout=slave,
            stderr=slave,
            cwd=ROOT,
            env=environment,
            start_new_session=True,
        )
        os.close(slave)

    def __enter__(self) -> Terminal:
        return self

    def __exit__(self, *_: object) -> None:
        self._process.terminate()
        try:
            self._process.wait(5)
        except subprocess.TimeoutExpired:
            self._process.kill()
            self._process.wait()
        os.close(self._master)
        self._home.cleanup()

    def _read(self, seconds: float) -> bytes:
        ready, _, _ = select.select([self._master], [], [], seconds)
        try:
            return os.read(self._master, 1 << 16) if ready else b""
        except OSError:
            return b""

    def shows(self, words: str, within: float = 20) -> float:
        """Seconds from the start until the screen shows this text.

        Raises:
            TimeoutError: it does not show them in `within` seconds.
        """
        seen = b""
        while perf_counter() - self._began < within:
            seen += self._read(0.1)
            if words.encode() in _ESCAPES.sub(b"", seen):
                return perf_counter() - self._began
        raise TimeoutError(f"“{words}” never came: {_ESCAPES.sub(b'', seen)[-200:]!r}")

    def rest(self, quiet: float = 0.5, at_most: float = inf) -> None:
        """Wait until nothing has been written for `quiet` seconds."""
        end = perf_counter() + at_most
        while self._read(quiet) and perf_counter() < end:
            pass

    def fileno(self) -> int:
        """The terminal's file descriptor, for an event loop."""
        return self._master

    def press(self, key: bytes, quiet: float = 0.08) -> Repaint:
        """Press a key, and wait until the program has written its response."""
        began = perf_counter()
        os.write(self._master, key)
        last, written, wait = began, 0, 1.0
        while chunk := self._read(wait):
            last, wait = perf_counter(), quiet
            written += len(chunk)
        return Repaint((last - began) * 1000, written)

    def send(self, keys: bytes) -> None:
        os.write(self._master, keys)

    def bursts(self, seconds: float) -> int:
        """How often the program writes in this time. Output with gaps of under 10 ms counts once."""
        end, count = perf_counter() + seconds, 0
        while (left := end - perf_counter()) > 0 and self._read(left):
            self.rest(0.01)
            count += 1
        return count

    def cpu(self) -> float:
        """The CPU time of the process so far, in milliseconds. Linux only."""
        threads = Path(f"/proc/{self._process.pid}/task").iterdir()
        return sum(int((thread / "schedstat").read_bytes().split()[0]) for thread in threads) / 1e6

    def key_cost(self, key: bytes) -> float:
        """Press a key, and return the CPU time until its response is written, in milliseconds."""
        before = self.cpu()
        self.send(key)
        self.rest(0.15, at_most=1)
        return self.cpu() - before

    def frames(self, key: bytes) -> list[float]:
        """Press a key, and return the CPU time of each repaint that follows, in milliseconds."""
        readings = [self.cpu()]
        os.write(self._master, key)
        while self._read(0.4):
            self.rest(0.04)
            readings.append(self.cpu())
        return [after - before for before, after in pairwise(readings)]

    def idle(self, seconds: float = 3) -> float:
        """The CPU time per second without input, in milliseconds."""
        self.rest(1.5)
        before = self.cpu()
        self.rest(seconds)
        return (self.cpu() - before) / seconds

    def memory(self) -> float:
        """The memory that the process uses now, in megabytes."""
        status = Path(f"/proc/{self._process.pid}/status")
        if status.exists():
            found = re.search(r"VmRSS:\s+(\d+) kB", status.read_text(encoding="utf-8"))
            assert found is not None
            return int(found[1]) / 1024
        told = subprocess.run(
            ["ps", "-o", "rss=", "-p", str(self._process.pid)], capture_output=True, text=True, check=True
        )
        return int(told.stdout) / 1024


def typical(repaints: Sequence[Repaint]) -> Repaint:
    """The median time and the median number of bytes."""
    return Repaint(median(r.took for r in repaints), round(median(r.written for r in repaints)))
