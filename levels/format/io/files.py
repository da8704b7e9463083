"""Reads and locks files without hanging on pipes and devices, and replaces files atomically."""

import os
import stat
import sys
from collections.abc import Iterator
from contextlib import suppress
from importlib.resources.abc import Traversable
from io import BytesIO, StringIO
from pathlib import Path
from typing import IO, Any

_UNFINISHED = ".strategikon.tmp"


class Unreadable(Exception):
    """A file cannot be read. The message is a short reason."""


def read_bytes(file: str | os.PathLike[str], limit: int) -> bytes:
    """Read a regular file, or raise `Unreadable`. Returns up to `limit` + 1 bytes, to detect large files."""
    try:
        # Opening a pipe without a writer would block forever.
        found = os.stat(file)
        if stat.S_ISDIR(found.st_mode):
            raise Unreadable("is a folder, not a file")
        if not stat.S_ISREG(found.st_mode):
            raise Unreadable("is not a regular file")
        with open(file, "rb") as stream:
            return stream.read(limit + 1)
    except FileNotFoundError:
        raise Unreadable("there is no such file") from None
    except PermissionError:
        raise Unreadable("cannot be read: permission denied") from None
    except OSError as error:
        raise Unreadable(f"cannot be read: {reason(error)}") from None
    except ValueError:
        raise Unreadable("this is not a valid file name") from None


def read_open(descriptor: int, limit: int) -> bytes:
    """Read an open file from the start, up to `limit` + 1 bytes.

    On some systems, a locked file can be read only through the descriptor that holds the lock.
    """
    os.lseek(descriptor, 0, os.SEEK_SET)
    parts = []
    while limit >= 0 and (part := os.read(descriptor, min(limit + 1, 2**20))):
        parts.append(part)
        limit -= len(part)
    return b"".join(parts)


def replace_text(file: Path, text: str) -> None:
    replace_bytes(file, text.encode())


def replace_bytes(file: Path, content: bytes, mode: int | None = None) -> None:
    """Write a file atomically: readers see either the old content or the new one.

    Permissions are preserved unless `mode` gives them, and symbolic links are followed. Other hard links,
    such as those of a backup, keep the old content.

    Raises:
        OSError: the file cannot be written. The old one is unchanged.
    """
    file = Path(os.path.realpath(file))
    file.parent.mkdir(parents=True, exist_ok=True)
    if mode is None and file.exists():
        mode = file.stat().st_mode
    temporary = file.with_name(f".{file.name}.{os.getpid()}{_UNFINISHED}")
    try:
        if mode is not None:
            temporary.touch(0o600)
        temporary.write_bytes(content)
        if mode is not None:
            temporary.chmod(stat.S_IMODE(mode))
        os.replace(temporary, file)
    except BaseException:
        remove_quietly(temporary)
        raise


def remove_unfinished(folder: Path) -> None:
    """Remove what `replace_bytes` has left in a folder because its process was killed."""
    for file in folder.glob(f".*{_UNFINISHED}"):
        remove_quietly(file)


def remove_quietly(file: Path) -> None:
    with suppress(OSError):
        file.unlink(missing_ok=True)


def set_aside(file: Path) -> Path | None:
    """Rename an invalid file so that it is not overwritten. Returns the new path, or None on failure."""
    for number in range(1, 1000):
        aside = file.with_name(f"{file.stem}.corrupt-{number}{file.suffix}")
        try:
            # Unlike a rename, a link never replaces an existing file.
            os.link(file, aside)
        except FileExistsError:
            continue
        except OSError:
            return _rename_aside(file, aside)
        remove_quietly(file)
        return aside
    return None


def _rename_aside(file: Path, aside: Path) -> Path | None:
    """The fallback for `set_aside` on file systems without hard links."""
    if aside.exists():
        return None
    try:
        os.rename(file, aside)
    except OSError:
        return None
    return aside


def reason(error: OSError) -> str:
    """The system's message for an error, starting in lower case."""
    text = error.strerror or "no reason given"
    return text[:1].lower() + text[1:]


# An in-memory text file, for code that expects a `Traversable`.


class TextFile(Traversable):
    def __init__(self, name: str, text: str) -> None:
        self._name, self.text = name, text

    @property
    def name(self) -> str:
        return self._name

    def is_file(self) -> bool:
        return True

    def is_dir(self) -> bool:
        return False

    def iterdir(self) -> Iterator[Traversable]:
        raise NotADirectoryError(self._name)

    def joinpath(self, *descendants: Any) -> Traversable:
        raise NotADirectoryError(self._name)

    def open(self, mode: str = "r", *args: Any, **kwargs: Any) -> IO[Any]:
        return BytesIO(self.read_bytes()) if "b" in mode else StringIO(self.text)

    def read_bytes(self) -> bytes:
        return self.text.encode()

    def read_text(self, encoding: str | None = None, errors: str | None = None) -> str:
        return self.text


# A lock on an open file. The system releases it when the process ends, even if it is killed.

if sys.platform == "win32":
    import msvcrt

    _LOCK_OFFSET = 2**30
    """The offset of the locked byte. Windows blocks reads of it, so it is past the end of any transcript."""

    def try_lock(descriptor: int) -> bool:
        """Lock an open file for this process. Returns False if another process holds the lock."""
        here = os.lseek(descriptor, 0, os.SEEK_CUR)
        os.lseek(descriptor, _LOCK_OFFSET, os.SEEK_SET)
        try:
            msvcrt.locking(descriptor, msvcrt.LK_NBLCK, 1)
        except OSError:
            return False
        finally:
            os.lseek(descriptor, here, os.SEEK_SET)
        return True

else:
    import errno
    import fcntl

    def try_lock(descriptor: int) -> bool:
        """Lock an open file for this process. Returns False if another process holds the lock."""
        try:
            fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except OSError as error:
            # Some network file systems have no locks. The game then works without one.
            return error.errno not in (errno.EWOULDBLOCK, errno.EACCES)
        return True
