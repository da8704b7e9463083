"""The status line, which shows on a terminal what a slow command is doing, and for how long.

`status` opens the line, and `show_progress` and `counted` change its text. A thread draws it, so its clock also
runs during a search that reports nothing.
"""

import os
import sys
from collections.abc import Callable, Collection, Iterable, Iterator
from contextlib import ExitStack, contextmanager, redirect_stderr, redirect_stdout, suppress
from functools import wraps
from shutil import get_terminal_size
from threading import Event, RLock, Thread
from time import monotonic
from typing import Any, Final, TextIO, cast

from tui.view.draw.cells import set_cell_size

Command = Callable[..., int]

DELAY_SECONDS: Final = 1.0
"""A command that ends sooner shows nothing."""
_REDRAW_SECONDS: Final = 0.2
_BAR_WIDTH: Final = 20

_line: _Line | None = None
_writing: Final = RLock()
if sys.platform != "win32" and hasattr(os, "register_at_fork"):
    # A worker that was forked in the middle of a redraw would inherit a locked stream.
    os.register_at_fork(
        before=_writing.acquire, after_in_parent=_writing.release, after_in_child=_writing.release
    )


@contextmanager
def status(text: str, err: TextIO | None) -> Iterator[None]:
    """Show `text` during this block, if `err` is a terminal. Blocks can be nested."""
    global _line
    if line := _line:
        outer, line.text = line.text, text
        try:
            yield
        finally:
            line.text = outer
    elif err is not None and err.isatty():
        _line = _Line(text, err)
        try:
            with _line.running():
                yield
        finally:
            _line = None
    else:
        yield


def with_status(text: str) -> Callable[[Command], Command]:
    """Run a whole command within `status`, unless `--watch` gives the terminal to an app."""

    def decorate(command: Command) -> Command:
        @wraps(command)
        def run(*arguments: Any, **options: Any) -> int:
            with status(text, None if options.get("watch") else sys.stderr):
                return command(*arguments, **options)

        return run

    return decorate


def show_progress(text: str) -> None:
    """Replace the text of the status line, if there is one."""
    if _line is not None:
        _line.text = text


def show_count(done: int, total: int, noun: str) -> None:
    """Show a progress bar, as in `[#####.....] 2 of 4 files`. A single item needs none."""
    if (total := max(total, done)) > 1:
        bar = "#" * (done * _BAR_WIDTH // total)
        show_progress(f"[{bar:.<{_BAR_WIDTH}}] {done:,} of {total:,} {noun}")


def counted[T](items: Collection[T], noun: str) -> Iterator[T]:
    """Yield the items, and show how many the caller has finished."""
    before = _line.text if _line else ""
    for done, item in enumerate(items):
        show_count(done, len(items), noun)
        yield item
    show_progress(before)


def with_progress[T](results: Iterable[T], total: int, noun: str) -> Iterator[T]:
    """Pass results through as they arrive, and count them."""
    show_count(0, total, noun)
    for done, each in enumerate(results, 1):
        show_count(done, total, noun)
        yield each


class _Line:
    """Draws `text` on the cursor's line. It uses no escape codes, which old Windows consoles would print."""

    def __init__(self, text: str, terminal: TextIO) -> None:
        self.text, self._terminal = text, terminal
        self._drawn = ""
        self._is_mid_line = False
        self._stopped = Event()

    @contextmanager
    def running(self) -> Iterator[None]:
        with ExitStack() as stack:
            stack.callback(self._stop)
            stack.enter_context(redirect_stdout(cast(TextIO, _Stream(sys.stdout, self))))
            stack.enter_context(redirect_stderr(cast(TextIO, _Stream(sys.stderr, self))))
            with suppress(RuntimeError):  # The command still works where no thread can be started.
                Thread(target=self._tick, name="status line", daemon=True).start()
            yield

    def write(self, text: str, stream: TextIO) -> int:
        """Make way for the command's own output, and write it."""
        with _writing:
            if text and stream.isatty():
                self._draw("")
                self._is_mid_line = not text.endswith("\n")
            elif text and not stream.seekable():
                self._stop()  # From now on, the reader of this pipe may print at any time.
            return stream.write(text)

    def _stop(self) -> None:
        with _writing:
            self._stopped.set()
            self._draw("")

    def _tick(self) -> None:
        start, pause = monotonic(), DELAY_SECONDS
        while not self._stopped.wait(pause):
            minutes, seconds = divmod(int(monotonic() - start), 60)
            with _writing:
                if not (self._stopped.is_set() or self._is_mid_line):
                    self._draw(f"{minutes}:{seconds:02} {self.text}")
            pause = _REDRAW_SECONDS

    def _columns(self) -> int:
        with suppress(OSError):
            if columns := os.get_terminal_size(self._terminal.fileno()).columns:
                return columns
        return get_terminal_size().columns

    def _draw(self, text: str) -> None:
        if text != self._drawn:
            width = self._columns() - 1
            with suppress(OSError):  # A command may outlive its terminal.
                self._terminal.write(f"\r{set_cell_size(text, width)}\r")
                self._terminal.flush()
            self._drawn = text


class _Stream:
    """Standard output or error while there is a status line."""

    def __init__(self, stream: TextIO, line: _Line) -> None:
        self._stream, self._line = stream, line

    def write(self, text: str) -> int:
        return self._line.write(text, self._stream)

    def __getattr__(self, name: str) -> Any:
        return getattr(self._stream, name)
