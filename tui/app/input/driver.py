"""Textual's Unix driver, with workarounds for input, resizing and signals.

Each workaround cites its Textual issue or pull request, if any, and can be removed once that is fixed.
"""

import os
import signal
import sys
import termios
from codecs import getincrementaldecoder
from collections.abc import Iterable, Iterator
from contextlib import suppress
from re import compile
from select import select
from threading import Lock
from time import monotonic
from types import FrameType
from typing import TYPE_CHECKING, Any

from textual import events
from textual.constants import ESCAPE_DELAY
from textual.drivers.linux_driver import LinuxDriver
from textual.keys import Keys
from textual.message import Message

from tui.app.input.terminal import terminal_size
from tui.textual_internals import Parser, XTermParser, get_time

if TYPE_CHECKING:
    from textual.app import App

RESTORE_TERMINAL = (
    "\x1b[?2026l\x1b[0m"  # end any partial frame, and reset the colours
    "\x1b[?2004l\x1b[?7h\x1b[?2048l"  # no bracketed paste, line wrap, no size reports
    "\x1b[?1000l\x1b[?1003l\x1b[?1015l\x1b[?1006l\x1b[?1016l\x1b[?1004l"  # no mouse or focus reports
    "\x1b[<u\x1b[?1049l\x1b[?25h"  # the shell's keyboard protocol, its screen, and a cursor
)
"""Escape codes that restore the terminal for the shell."""

EXIT_SIGNALS = (signal.SIGHUP, signal.SIGINT, signal.SIGQUIT, signal.SIGTERM)
"""Signals that end the game. The terminal is restored first."""

HANGUP_EXIT_CODE = 128 + signal.SIGHUP
"""The exit code after the terminal is closed, as a shell would report SIGHUP."""

WRITE_TIMEOUT = 0.5
"""Seconds that a signal handler waits for the terminal to accept output."""

POLL = 0.1
"""The input thread's poll interval, in seconds."""

_KEY = compile(r"\x1b\[(\d*)[\d:]*;(\d*)(?::(\d*))?((?:;[\d:]*)?[u~ABCDEFHPQRS])")
"""A key in the kitty protocol: key code (and alternates); modifiers (and event type); text."""

_RELEASED = "3"

_REPLY = compile(
    r"\x1b[]P_^X][^\x07\x1b]*(?:\x07|\x1b\\)"  # colours, versions, the clipboard
    r"|\x1b\[[?>=]?[\d;]*[cn]"  # device attributes and status
    r"|\x1b\[\?\d*u"  # keyboard protocol flags
    r"|\x1b\[(?!48;)[\d;]*t"  # window reports; 48 is a resize event
)
"""Terminal replies to an earlier program's queries. Textual would read them as key presses."""


_PARTIAL_REPLY = compile(r"\x1b(?:[]P_^X][^\x07\x1b]*\x1b?|\[[?>=]?[\d;]*)?\Z")
"""The start of such a reply at the end of the input. It may also be a key, such as escape."""

_ESCAPE_THEN_KEY = compile(r"\x1b(?=[\r\n\t ])")
"""Escape, quickly followed by enter, tab or space. Textual would drop the escape."""

_ESCAPE_KEY = "\x1b[27u"
"""The escape key in the kitty protocol, which cannot be mistaken for the start of a sequence."""


class TerminalParser(XTermParser):
    """Turns terminal input into events. Input that cannot be parsed is skipped."""

    _partial = ""
    """Buffered input that may be the start of a reply. On a slow connection, the rest arrives later."""
    _until = 0.0
    """When to stop waiting for the rest."""

    def feed(self, data: str) -> Iterator[Message]:
        if self._partial == "\x1b" and data[:1] not in "[]OP_^X\\":
            # Alt and a key would have arrived together, so these are two presses.
            self._partial = _ESCAPE_KEY
        data = _ESCAPE_THEN_KEY.sub(_ESCAPE_KEY, _REPLY.sub("", self._partial + data))
        partial = _PARTIAL_REPLY.search(data)
        self._partial, self._until = partial.group() if partial else "", monotonic() + ESCAPE_DELAY
        yield from self._parsed(data[: partial.start()] if partial else data)

    def tick(self) -> Iterator[Message]:
        """Yield the events for an escape sequence that was not completed in time."""
        if self._partial and monotonic() >= self._until:
            partial, self._partial = self._partial, ""
            yield from self._parsed(partial)
            # Otherwise Textual would start its own timeout on top of ours.
            self._timeout_time = 0.0
        yield from self._recovering(super().tick())

    def _parsed(self, data: str) -> Iterator[Message]:
        for character in data:
            yield from self._recovering(super().feed(character))

    def _recovering(self, found: Iterable[Message]) -> Iterator[Message]:
        try:
            yield from found
        except Exception:
            # The exception killed the parser's generator. Start a new one, keeping the terminal sizes.
            Parser.__init__(self)

    def parse_mouse_code(self, code: str) -> Message | None:
        """Return a mouse event. If the terminal reports no size in pixels, its coordinates are cells.

        Textual would divide by zero in that case (Textualize/textual#6706).
        """
        if not (self.terminal_size and self.terminal_pixel_size):
            self.mouse_pixels = False
        return super().parse_mouse_code(code)

    # Textual's method is wrapped in `lru_cache`, so its type is not that of a method.
    def _parse_extended_key(self, sequence: str) -> list[events.Key] | None:  # type: ignore[override]
        """Return the keys for a sequence of the kitty protocol; None if it is not one.

        An earlier program may have left the terminal reporting event types and alternate keys. Textual raises a
        ValueError for them: "1:3" (no modifiers, key released) is not a number.
        """
        if ":" in sequence and (found := _KEY.fullmatch(sequence)) is not None:
            code, modifiers, event, rest = found.groups()
            if event == _RELEASED:
                return [events.Key(Keys.Ignore, sequence)]
            sequence = f"\x1b[{code};{modifiers}{rest}"
        return super()._parse_extended_key(sequence)


class Output:
    """The file for Textual's writer thread. Output is discarded once the terminal has been closed.

    An exception would end that thread. Its queue would then fill up, and the game would block.
    """

    def __init__(self, file: int) -> None:
        self._file = file
        self._closed = False
        self._writing = Lock()

    def fileno(self) -> int:
        return self._file

    def flush(self) -> None:
        """Do nothing: there is no buffer."""

    def write(self, text: str) -> None:
        rest = memoryview(text.encode("utf-8", "replace"))
        while rest:
            with self._writing:
                if self._closed:
                    return
                try:
                    rest = rest[os.write(self._file, rest) :]
                    continue
                except BlockingIOError:
                    pass
                except OSError:
                    self._closed = True
                    return
            # Another program has set the terminal to non-blocking.
            select([], [self._file], [])

    def end(self, text: str) -> None:
        """Write a final text, and discard all later output.

        This is for signal handlers. It gives up if the terminal does not accept output.
        """
        self._closed = True
        if self._writing.acquire(timeout=WRITE_TIMEOUT):
            with suppress(OSError):
                if select([], [self._file], [], WRITE_TIMEOUT)[1]:
                    os.write(self._file, text.encode())


class TerminalDriver(LinuxDriver):
    """Draws on standard output, and restores the terminal however the game ends."""

    def __init__(
        self,
        app: "App[Any]",
        *,
        debug: bool = False,
        mouse: bool = True,
        size: tuple[int, int] | None = None,
    ) -> None:
        super().__init__(app, debug=debug, mouse=mouse, size=size or terminal_size())
        # Textual draws on standard error, which may be redirected to a file (Textualize/textual#4420).
        self._output = Output((sys.__stdout__ or sys.stdout).fileno())
        # `Output` is not a full `TextIO`; it has only the methods that Textual calls.
        self._file = self._output  # type: ignore[assignment]
        self._handlers: dict[signal.Signals, Any] = {}
        """The previous signal handlers, to restore on exit."""
        self._shell_mode: list[Any] = []
        """The terminal attributes that the shell had set."""

    def _get_terminal_size(self) -> tuple[int, int]:
        """Return the terminal's columns and rows.

        Textual prefers COLUMNS and LINES, which may be out of date (Textualize/textual#6153).
        """
        return terminal_size()

    def start_application_mode(self) -> None:
        """Set up the terminal, and handlers for the signals that end the game.

        Textual has none, and leaves the terminal in raw mode (Textualize/textual#5140).
        """
        with suppress(termios.error):
            self._shell_mode = termios.tcgetattr(self.fileno)
        for number in EXIT_SIGNALS:
            if number not in self._handlers and signal.getsignal(number) is not signal.SIG_IGN:
                self._handlers[number] = signal.signal(number, self._end)
        # Textual's method has no type hints.
        super().start_application_mode()  # type: ignore[no-untyped-call]

    def close(self) -> None:
        """Flush the output, and restore the previous signal handlers."""
        super().close()
        while self._handlers:
            signal.signal(*self._handlers.popitem())

    def _end(self, number: int, _frame: FrameType | None) -> None:
        """Restore the terminal, then let the signal end the process.

        This may interrupt Textual while it holds a lock, so it must bypass Textual's writer.
        """
        if kill_children := getattr(self._app, "kill_children", None):
            # A closing terminal sends SIGHUP twice, and the second must not cut this short.
            signal.signal(number, signal.SIG_IGN)
            kill_children()
        signal.signal(number, signal.SIG_DFL)
        self._output.end(RESTORE_TERMINAL)
        if self._shell_mode:
            # If the game is in the background, tcsetattr would stop it instead.
            signal.signal(signal.SIGTTOU, signal.SIG_IGN)
            with suppress(termios.error):
                termios.tcflush(self.fileno, termios.TCIFLUSH)
                termios.tcsetattr(self.fileno, termios.TCSANOW, self._shell_mode)
        signal.raise_signal(number)

    def _sigtstp_application(self, *_: object) -> None:
        """Restore the terminal, and stop the whole job.

        Textual stops only its own process. A parent such as `make play` would keep waiting, and the
        shell would never regain control.
        """
        if self._auto_restart:
            self.suspend_application_mode()
            self._must_signal_resume = True
        os.killpg(os.getpgrp(), signal.SIGSTOP)

    def _sigcont_application(self, *_: object) -> None:
        """Set up the terminal again after the process was stopped.

        SIGSTOP cannot be caught, so the terminal may still be in use here. Textual would start a second input
        thread, and would take the raw mode for the shell's attributes.
        """
        if self._writer_thread is not None and self._writer_thread.is_alive():
            self._loop.call_soon_threadsafe(self._reinitialize)
        else:
            super()._sigcont_application()

    def _reinitialize(self) -> None:
        self.suspend_application_mode()
        self.resume_application_mode()

    def resume_application_mode(self) -> None:
        """Set up the terminal again, and redraw everything, since its contents are lost.

        Textual would only draw what has changed.
        """
        super().resume_application_mode()
        self._loop.call_soon_threadsafe(self._app.refresh)

    def process_message(self, message: Message) -> None:
        """Send an event to the app. Drop a resize to 0, which means that the size is unknown."""
        if not isinstance(message, events.Resize) or message.size:
            super().process_message(message)

    def run_input_thread(self) -> None:
        """Read input until the game ends. If the terminal is closed, end the game.

        In Textual a byte that is not UTF-8 ends this thread (Textualize/textual#6456), and a closed terminal
        makes it loop at full speed (Textualize/textual#6690).
        """
        parser = TerminalParser(self._debug)
        decode = getincrementaldecoder("utf-8")("ignore").decode
        while not self.exit_event.is_set():
            if select([self.fileno], [], [], POLL)[0]:
                try:
                    read = os.read(self.fileno, 4096)
                except BlockingIOError:
                    continue
                except OSError:
                    read = b""
                if not read:
                    self._loop.call_soon_threadsafe(self._app.exit, None, HANGUP_EXIT_CODE)
                    return
                # Keys that arrive together must not look like auto-repeat if this thread is interrupted.
                now = get_time()
                for event in parser.feed(decode(read)):
                    event.time = now
                    self.process_message(event)
            for event in parser.tick():
                self.process_message(event)
