"""Runs each worker in a Deno process without permissions. js/deno_host.js is the other end of the pipes."""

import os
import re
import shutil
import subprocess
from collections import deque
from contextlib import suppress
from functools import cache
from queue import Empty, SimpleQueue
from threading import Lock, Thread
from time import process_time
from typing import Final

from engine.simulator.host import SCRIPTS, Reply, SimulatorUnavailableError, simulator_bug, workers_for
from engine.util.resources import address_space_limit, usable_cores, usable_memory

FLAGS: Final = (
    *("--quiet", "--no-prompt", "--no-config", "--no-lock", "--no-remote", "--no-npm", "--no-code-cache"),
    # In MiB. With the young generation and Deno itself, the process stays below `WORKER_BYTES`.
    "--v8-flags=--max-old-space-size=224,--max-semi-space-size=8",
)
IGNORED_VARIABLES: Final = ("DENO_", "NODE_", "NPM_", "JSR_", "OTEL_", "RUST_", "FORCE_COLOR", "SSLKEYLOGFILE")
"""The prefixes of the environment variables that would configure Deno."""
REPLY_MARK: Final = "\x1e"
"""The character that begins each reply. It is also defined in js/deno_host.js."""
EXIT_CODE_OF_EXCEPTION: Final = 70
"""A worker's exit code after an exception in the JavaScript. It is also defined in js/deno_host.js."""
ADDRESS_SPACE: Final = 128 * 2**30
"""A limit on virtual memory that is enough for Deno."""
REINSTALL: Final = "reinstall Strategikon, or run `pip install --force-reinstall deno` in its environment."

_children_seconds = 0.0
_children_seconds_lock = Lock()


def cpu_seconds() -> float:
    """The CPU time of this process, plus that of all its workers up to their latest replies."""
    return process_time() + _children_seconds


class DenoHost:
    """The `Host` that runs each worker as a Deno process. It is used everywhere but in a browser."""

    def __init__(self, capacity: int | None = None) -> None:
        self._capacity = capacity
        self._children: list[_Child] = []
        self._replies = SimpleQueue[Reply]()

    def capacity(self) -> int:
        return self._capacity or workers_for(usable_cores(), usable_memory())

    def start(self) -> int:
        number = len(self._children)
        self._children.append(_Child(number, self._replies))
        return number

    def send(self, worker: int, message: str) -> None:
        self._children[worker].messages.put(message)

    def receive(self, seconds: float) -> list[Reply]:
        replies: list[Reply] = []
        with suppress(Empty):
            while True:
                replies.append(self._replies.get(timeout=0 if replies else seconds))
        return replies

    def close(self) -> None:
        for child in self._children:
            child.kill()
        for child in self._children:
            child.join()
        self._children, self._replies = [], SimpleQueue()


class _Child(Thread):
    """A Deno process, and the thread that waits on its pipes, since Windows cannot poll them."""

    def __init__(self, number: int, replies: SimpleQueue[Reply]) -> None:
        super().__init__(name=f"deno-{number}", daemon=True)
        self.messages = SimpleQueue[str | None]()
        self._number, self._replies = number, replies
        self._process = _start_deno()
        self._printed = deque[str](maxlen=100)
        self._seconds = 0.0
        self.start()

    def kill(self) -> None:
        self._process.kill()
        self.messages.put(None)

    def run(self) -> None:
        # Closing a broken pipe raises too.
        with suppress(OSError), self._process:
            while (message := self.messages.get()) is not None and (reply := self._ask(message)) is not None:
                self._replies.put((self._number, reply))
        self._replies.put((self._number, _why_it_ended(self._process.wait(), list(self._printed))))

    def _ask(self, message: str) -> str | None:
        """Send a message, and wait for the reply. None if the process has ended."""
        assert self._process.stdin is not None
        assert self._process.stdout is not None
        with suppress(OSError):  # If it has ended, its output says why.
            self._process.stdin.write(f"{message}\n")
            self._process.stdin.flush()
        for line in self._process.stdout:
            if line.startswith(REPLY_MARK) and line.endswith("\n"):
                seconds, _, reply = line[1:].partition(" ")
                self._charge(float(seconds))
                return reply
            if text := "".join(filter(str.isprintable, line[:200])).strip():
                self._printed.append(text)
        return None

    def _charge(self, seconds: float) -> None:
        global _children_seconds
        with _children_seconds_lock:
            _children_seconds += seconds - self._seconds
        self._seconds = seconds


def _start_deno() -> subprocess.Popen[str]:
    program, script = find_deno(), SCRIPTS / "deno_host.js"
    environment = {name: value for name, value in os.environ.items() if not name.startswith(IGNORED_VARIABLES)}
    environment |= {"DENO_NO_UPDATE_CHECK": "1", "DENO_NO_PACKAGE_JSON": "1", "NO_COLOR": "1"}
    # No folder can be made inside a file, so Deno keeps its caches in memory.
    environment["DENO_DIR"] = str(script / "no-cache")
    # Despite --no-npm it reads ~/.npmrc, and stops if that is unreadable.
    environment["HOME"] = environment["USERPROFILE"] = str(SCRIPTS)
    # Without a terminal or console, it does not get the player's Ctrl+C.
    no_console = getattr(subprocess, "CREATE_NO_WINDOW", 0)
    try:
        return subprocess.Popen(
            [program, "run", *FLAGS, str(script)],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            encoding="utf-8",
            errors="replace",
            cwd=SCRIPTS,
            env=environment,
            start_new_session=True,
            creationflags=no_console,
        )
    except OSError as error:
        raise SimulatorUnavailableError(
            f"The enemy runs in Deno, but {program} cannot start ({error.strerror}). To fix it, {REINSTALL}"
        ) from error


def _why_it_ended(exit_code: int, printed: list[str]) -> SimulatorUnavailableError:
    if exit_code == EXIT_CODE_OF_EXCEPTION:
        return simulator_bug("\n".join(printed[-12:]))
    if (limit := address_space_limit()) and limit < ADDRESS_SPACE:
        return SimulatorUnavailableError(
            f"The enemy runs in Deno, which stopped: `ulimit -v` limits its address space to "
            f"{limit / 2**30:.3g} GiB. Deno uses little memory, but reserves far more. "
            f"Ask for a limit of {ADDRESS_SPACE // 2**30} GiB, or none."
        )
    how = f"signal {-exit_code}" if exit_code < 0 else f"exit code {exit_code}"
    text = (
        f"The enemy runs in Deno, which stopped unexpectedly ({how}). Try again. "
        f"If it keeps stopping, {REINSTALL}"
    )
    v8_errors = [line[2:] for line in printed if line.startswith("# ")]
    return SimulatorUnavailableError("\n".join([text, *(v8_errors or printed)[:4]]))


# Finds the program `deno`: in the PyPI package, or else on the PATH.

OLDEST: Final = (2, 9, 0)
"""Before this version, a worker needs a permission to kill itself, and so outlives a game that is killed.

Any later Deno 2 will do.
"""


def find_deno() -> str:
    """The program's path. Raises `SimulatorUnavailableError` if there is no suitable one."""
    with suppress(ImportError, FileNotFoundError):
        from deno import find_deno_bin

        return str(find_deno_bin())
    problem = "which is not installed"
    # A relative path would run a file from the current folder, which may be a student's.
    if (program := shutil.which("deno")) and os.path.isabs(program):
        version = _version_of(program)
        if OLDEST <= version < (3,):
            return program
        problem = f"but {program} " + (f"is version {_dotted(version)}" if version else "does not start")
    raise SimulatorUnavailableError(
        f"The enemy runs in Deno, {problem}. To fix it, run `pip install deno` in the game's environment.\n"
        f"If pip has no Deno for this system, put Deno 2 ({_dotted(OLDEST)} or later) on the PATH."
    )


@cache
def _version_of(program: str) -> tuple[int, ...]:
    """The version that a program reports; empty if it reports none."""
    with suppress(OSError, subprocess.SubprocessError):
        printed = subprocess.check_output(
            [program, "--version"], stdin=subprocess.DEVNULL, stderr=subprocess.DEVNULL, timeout=30
        )
        if found := re.match(rb"deno (\d+)\.(\d+)\.(\d+)", printed):
            return tuple(map(int, found.groups()))
    return ()


def _dotted(version: tuple[int, ...]) -> str:
    return ".".join(map(str, version))
