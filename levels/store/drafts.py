"""The text on a blank page, as a plain file that any editor can change."""

import glob
import os
import weakref
from collections import deque
from collections.abc import Callable
from contextlib import suppress
from itertools import count
from pathlib import Path
from typing import Final

from levels.format.io.files import Unreadable, read_bytes, read_open, reason, replace_bytes, set_aside
from levels.format.io.text_encoding import decode_lossy, encoding_of, newline_of, with_plain_newlines

DRAFTS: Final = "drafts"
_MAX_BYTES: Final = 2**20
_MAX_WATCHED: Final = 4


def keep_copy(draft: Path, content: bytes) -> Path:
    """Save another version beside a draft, unless a copy of it exists. Raises `OSError`."""
    draft.parent.mkdir(parents=True, exist_ok=True)
    for number in count(1):
        copy = draft.with_stem(f"{draft.stem.partition('.copy-')[0]}.copy-{number}")
        try:
            with copy.open("xb") as stream:
                stream.write(content)
            break
        except FileExistsError:
            with suppress(Unreadable):
                if read_bytes(copy, len(content)) == content:
                    break
    return copy


def merge_draft(draft: Path, content: bytes, modified: float) -> bool:
    """Add a version from elsewhere. The older of the two becomes a copy. Returns whether this one is newer."""
    if draft.exists():
        is_newer = modified > draft.stat().st_mtime
        keep_copy(draft, draft.read_bytes() if is_newer else content)
        if not is_newer:
            return False
    replace_bytes(draft, content)
    os.utime(draft, (modified, modified))
    return True


def move_draft(draft: Path, target: Path) -> None:
    """Merge a draft and its copies into another. Raises `OSError`."""
    for copy in _copies(draft):
        keep_copy(target, copy.read_bytes())
        copy.unlink()
    content = draft.read_bytes()
    if not target.exists() or target.read_bytes() != content:
        merge_draft(target, content, draft.stat().st_mtime)
    draft.unlink()


def _copies(draft: Path) -> list[Path]:
    """Oldest first."""
    files = draft.parent.glob(f"{glob.escape(draft.stem)}.copy-*{draft.suffix}")
    return sorted(files, key=lambda each: (len(each.name), each.name))


class _ReplacedFile:
    """Keeps a file open after a save has replaced it, because another program may still be writing to it."""

    def __init__(self, path: Path, content: bytes, copy: Path | None) -> None:
        self.descriptor = os.open(path, os.O_RDONLY)
        self.content, self.copy = content, copy
        weakref.finalize(self, os.close, self.descriptor)


class DraftFile:
    """A save keeps the file's encoding and line endings. What it would destroy is first saved as a copy.

    Problems go to `warn`. A file that cannot be read is never overwritten.

    Attributes:
        text: the file's text, when it was last read or written.
        problem: why the last save failed; "" if it did not.
        note: says that a copy was made, and why. Whoever shows it clears it.
    """

    def __init__(self, path: Path, warn: Callable[[str], None]) -> None:
        self.path, self._warn = path, warn
        self.problem = self.note = self._wanted = ""
        self.text: str | None = None
        self._content: bytes | None = None
        """The bytes of `text`."""
        self._encoding, self._newline = "utf-8", "\n"
        self._written: bytes | None = None
        self._replaced: deque[_ReplacedFile] = deque(maxlen=_MAX_WATCHED)

    def changed(self) -> str | None:
        """The file's text, unless it is missing, or the same as when it was last read or written."""
        self._rescue_late_writes()
        try:
            found = self._read()
        except Unreadable as unreadable:
            self._warn(f"Your draft is not being saved: {self.path} {unreadable}.")
            return None
        if found is None or found == self._content:
            return None
        if len(found) > _MAX_BYTES:
            self._warn(f"{self.path} is too large for a protocol, so it was not opened.")
            return None
        before, self._content = self.text, found
        text, self._encoding = decode_lossy(found), encoding_of(found)
        self.text, self._newline = with_plain_newlines(text), newline_of(text)
        return None if self.text == before else self.text

    def save(self, text: str) -> None:
        self.problem, self._wanted = "", text
        if text == self.text:
            return
        try:
            self._write(self._encoded(text))
            self.text = text
        except Unreadable as unreadable:
            self.problem = f"Your draft is not being saved: {self.path} {unreadable}."
        except OSError as error:
            self.problem = f"Your draft is not being saved: {reason(error)}."
        if self.problem:
            self._warn(self.problem)

    def save_again(self) -> None:
        if self.problem:
            self.save(self._wanted)

    def create(self, text: str) -> None:
        """Save the text only if there is no file."""
        if not os.path.lexists(self.path):
            self.text = None
            self.save(text)

    def keep(self, text: str) -> None:
        """Save a text as a copy. Unless it is the file's text, the file's encoding may not suit it."""
        content = self._content if text == self.text else None
        try:
            keep_copy(self.path, content or text.encode(errors="replace"))
        except OSError as error:
            self._warn(f"Your previous text could not be saved: {reason(error)}.")

    def copies(self) -> dict[str, str]:
        """File name -> text, newest first."""
        found = {}
        for file in reversed(_copies(self.path)):
            with suppress(Unreadable):
                if len(content := read_bytes(file, _MAX_BYTES)) <= _MAX_BYTES:
                    found[file.name] = with_plain_newlines(decode_lossy(content))
        return found

    def _encoded(self, text: str) -> bytes:
        text = text.replace("\n", self._newline)
        try:
            return text.encode(self._encoding)
        except UnicodeEncodeError:  # The player has typed a character that Windows's code page lacks.
            return text.encode(errors="replace")

    def _read(self) -> bytes | None:
        if not os.path.lexists(self.path):
            return None
        return read_bytes(self.path, max(_MAX_BYTES, len(self._content or b"")))

    def _write(self, content: bytes) -> None:
        found, replaced = self._read(), None
        if found is not None and found != self._written:
            if len(found) > _MAX_BYTES:
                self._set_aside()
            else:
                copy = self._copy_if_lost(found, content)
                if os.name != "nt":  # Windows does not replace a file that is open.
                    replaced = _ReplacedFile(self.path, found, copy)
        if found is not None and self.path.exists() and self.path.stat().st_nlink > 1:
            self.path.write_bytes(content)  # The player edits it under its other name too.
        else:
            replace_bytes(self.path, content)
        self._content = self._written = content
        with suppress(OSError):
            # A file with hard links was written in place.
            if replaced and not os.fstat(replaced.descriptor).st_nlink:
                self._replaced.append(replaced)

    def _set_aside(self) -> None:
        if (aside := set_aside(self.path)) is None:
            raise Unreadable("is too large for a protocol")
        self.note = f"The draft's file was too large for a protocol, and is now called {aside.name}."

    def _copy_if_lost(self, found: bytes, content: bytes) -> Path | None:
        """Copy another program's file, unless the text that replaces it was edited from exactly that."""
        if found in (b"", content):
            return None
        if found != self._content:
            why = "Another program changed the draft at the same time. Its version"
        elif found != self._encoded(self.text or ""):
            why = "The draft had mixed line endings or unusual characters. The original"
        else:
            return None
        copy = keep_copy(self.path, found)
        self.note = f"{why} is saved as {copy.name}."
        return copy

    def _rescue_late_writes(self) -> None:
        for file in self._replaced:
            with suppress(OSError):
                content = read_open(file.descriptor, _MAX_BYTES)
                if content == file.content:
                    continue
                if file.copy and content.startswith(file.content):
                    replace_bytes(file.copy, content)
                else:
                    file.copy = keep_copy(self.path, content)
                file.content = content
                self.note = (
                    f"Another program was still writing the draft. Its version is saved as {file.copy.name}."
                )
