"""Writes a game to its transcript after each move, so that nothing is lost if the game is killed.

Each line is handed to the operating system before the move is drawn. If the file cannot be written, the game
continues in memory, and each move retries the missing lines. So does leaving the game.
"""

import os
import time
import weakref
from collections.abc import Callable, Mapping
from pathlib import Path
from threading import Lock
from typing import Any

from levels.format.io.files import read_open, reason, try_lock
from levels.store.transcript import (
    MAX_BYTES,
    MAX_ELAPSED_SECONDS,
    MAX_MOVES,
    Header,
    Transcript,
    move_line,
    transcript_of,
)

_BINARY = getattr(os, "O_BINARY", 0)


class Busy(Exception):
    """The game is open in another window."""


class Recorder:
    """Writes one game's transcript. `path` is None before the first move; `warning` says why saving fails."""

    def __init__(self, header: Header, create: Callable[[], Path] | None) -> None:
        """`create` makes an empty file at the first move and returns its path; None saves nothing."""
        self.header = header
        self.path: Path | None = None
        self.warning = ""
        self._create = create
        self._descriptor: int | None = None
        self._closer: weakref.finalize[Any, Recorder] | None = None
        self._saved = 0
        """The number of bytes that are saved, in complete lines."""
        self._pending = header.line().encode()
        self._moves = 0
        self._closed = False
        self.on_failure: Callable[[Recorder], object] = lambda recorder: None
        self._lock = Lock()
        """Moves are saved in a worker thread, while the screen may retry."""
        self._began = header.began_at
        self._at = 0
        """When the last move was made, in seconds since the game began."""

    @classmethod
    def resume(cls, path: Path) -> tuple[Transcript, Recorder]:
        """Continue a saved game. An incomplete last line is dropped.

        Raises:
            Busy: the game is open in another window.
            OSError: the file cannot be opened for writing.
            TranscriptError: the transcript is not valid.
        """
        descriptor = os.open(path, os.O_RDWR | _BINARY)
        try:
            if not try_lock(descriptor):
                raise Busy("This game is open in another window.")
            transcript = transcript_of(read_open(descriptor, MAX_BYTES), str(path))
        except BaseException:
            os.close(descriptor)
            raise
        recorder = cls(transcript.header, None)
        recorder._attach(path, descriptor)
        recorder._saved = transcript.length
        recorder._pending = b"\n" if transcript.unended else b""
        recorder._moves = len(transcript.moves)
        recorder._at = max((time for time in transcript.times if time is not None), default=0)
        recorder.save()
        return transcript, recorder

    @property
    def size(self) -> int:
        """The bytes of the transcript so far."""
        return self._saved + len(self._pending)

    def write(self, move: Mapping[str, Any]) -> None:
        """Save a move; raises `ValueError` if it is invalid. A disk error only sets `warning`."""
        line = move_line(self._timed(move)).encode()
        if self._closed:
            return
        if self._moves >= MAX_MOVES:
            self.warning = f"Only the first {MAX_MOVES:,} moves of a game are saved."
            return
        if self.size + len(line) > MAX_BYTES:
            # A larger file could not be read at all. No later move may follow the gap.
            self.save()
            self._closed, self.warning = True, f"Only the first {MAX_BYTES // 2**20} MiB of a game are saved."
            return
        with self._lock:
            self._moves += 1
            self._pending += line
        self.save()

    def _timed(self, move: Mapping[str, Any]) -> Mapping[str, Any]:
        """Add the elapsed time to a move, if the header has a start time."""
        if self._began is None:
            return move
        # The system clock may be set back, but move times must never decrease.
        self._at = min(max(self._at, int(time.time()) - self._began), MAX_ELAPSED_SECONDS)
        return {**move, "at": self._at}

    def close(self) -> None:
        """Close the file. Later moves are not saved."""
        self._closed = True
        self._descriptor = None
        if self._closer is not None:
            self._closer()

    def _attach(self, path: Path, descriptor: int) -> None:
        self.path = path
        self._descriptor = descriptor
        self._closer = weakref.finalize(self, os.close, descriptor)

    def save(self) -> None:
        """Write the lines that are not in the file yet. A disk error only sets `warning`."""
        try:
            with self._lock:
                if self._descriptor is None and not self._closed:
                    self._open()
                if self._descriptor is not None:
                    self._flush(self._descriptor)
                    self.warning = ""
        except OSError as error:
            self.warning = f"This game is not being saved: {reason(error)}."
            self.on_failure(self)

    def _open(self) -> None:
        if self._create is None:
            return
        path = self._create()
        descriptor = os.open(path, os.O_RDWR | _BINARY)
        try_lock(descriptor)
        self._attach(path, descriptor)

    def _flush(self, descriptor: int) -> None:
        os.ftruncate(descriptor, self._saved)
        if not self._pending:
            return
        os.lseek(descriptor, self._saved, os.SEEK_SET)
        rest = memoryview(self._pending)
        while rest:
            rest = rest[os.write(descriptor, rest) :]
        self._saved += len(self._pending)
        self._pending = b""
