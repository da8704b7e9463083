"""A Textual driver for xterm.js, without threads or file descriptors."""

import asyncio
from collections.abc import Callable, Iterable
from typing import Any

from textual import constants, events
from textual.app import App
from textual.driver import Driver
from textual.geometry import Size
from textual.keys import key_to_character
from textual.message import Message

from tui.textual_internals import XTermParser

_MODES = "\x1b[?1049;1000;1003;1006;2004"
"""The alternate screen, mouse reports and bracketed paste."""


class PageDriver(Driver):
    """Passes each frame to `show`. The page calls `feed` and `resize`."""

    show: Callable[[str], object]

    def __init__(self, app: App[Any], **options: Any) -> None:
        super().__init__(app, **options)
        self._parser = XTermParser()
        self._timeout: asyncio.TimerHandle | None = None
        self._output: list[str] = []

    def write(self, data: str) -> None:
        if not self._output:
            self._loop.call_soon(self.flush)
        self._output.append(data)

    def flush(self) -> None:
        self.show("".join(self._output))
        self._output.clear()

    def start_application_mode(self) -> None:
        self.write(f"{_MODES}h\x1b[?25l")
        self.resize(*(self._size or (80, 24)))

    def disable_input(self) -> None:
        if self._timeout is not None:
            self._timeout.cancel()

    def stop_application_mode(self) -> None:
        self.write(f"{_MODES}l")
        self.flush()

    def feed(self, keys: str, age: float) -> None:
        """Handle input from `age` seconds ago. The game recognises a held key by its timing."""
        self.disable_input()
        # xterm.js never splits a sequence, so a lone escape byte is the escape key.
        self._send([events.Key("escape", keys)] if keys == "\x1b" else self._parser.feed(keys), age)
        # Alt and a key look like the start of a sequence until this much time has passed.
        self._timeout = self._loop.call_later(
            2 * constants.ESCAPE_DELAY, lambda: self._send(self._parser.tick())
        )

    def press(self, key: str, age: float) -> None:
        """Handle a key by its Textual name."""
        self._send([events.Key(key, key_to_character(key))], age)

    def resize(self, columns: int, rows: int) -> None:
        size = self._size = Size(columns, rows)
        self._app.post_message(events.Resize(size, size))

    def _send(self, messages: Iterable[Message], age: float = 0) -> None:
        for message in messages:
            message.time -= age
            self.process_message(message)
