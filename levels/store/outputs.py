"""Writes a command's files without destroying any. What somebody may still need is first copied to `replaced`.

The data folder has a checksum of each file that a command has written, to tell whether it was edited since.
Without that record, as on another computer, a file counts as edited.
"""

import filecmp
import os
import shutil
from collections.abc import Callable
from contextlib import suppress
from hashlib import file_digest, sha256
from itertools import count
from pathlib import Path
from typing import Final, Self

from levels.format.io.errors import file_error, write_file
from levels.format.io.files import reason, replace_bytes, replace_text
from levels.format.io.sanitize import clean
from levels.store.home import Home

REPLACED: Final = "replaced"
HANDOUT: Final = "handout"
"""The subfolder of `assign` for what the whole class may see. Nothing in it names a student."""
_PUBLISHED: Final = (("site.json", "index.html"), ("autograder.py", "game.zip"))
"""The files by which a site and a Classroom 50 autograder are known."""
_HANDED_OUT: Final = (".pack", ".assignment")
_MAX_NAMED: Final = 3


class Outputs:
    """The files of one command. At the end of a `with` block, `say` gets a line on each copy that was made."""

    def __init__(self, say: Callable[[str], object]) -> None:
        self._say, self._records = say, Home.default().path / "outputs"
        self._kept: list[tuple[Path, Path]] = []
        self._edited: set[Path] = set()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *error: object) -> None:
        for folder in dict.fromkeys(copy.parent for _, copy in self._kept):
            own = [(file, copy) for file, copy in self._kept if copy.parent == folder]
            if len(own) > _MAX_NAMED:
                self._say(clean(f"The earlier versions of {len(own)} files are kept in {folder}"))
            else:
                for file, copy in own:
                    edits = ". The new file does not have the edits made to it" if file in self._edited else ""
                    self._say(clean(f"The earlier {file} is kept as {copy}{edits}"))

    def write(
        self, file: str | Path, content: bytes, *, copies: Path | None = None, keep: bool = False
    ) -> None:
        """Write a file, or raise `LevelErrors`. For the options, see `protect`."""
        self.protect(Path(file), content, copies=copies, keep=keep)
        write_file(file, content)
        self.record(Path(file), content)

    def protect(
        self,
        file: Path,
        content: bytes | None = None,
        *,
        copies: Path | None = None,
        keep: bool = False,
        is_edited: bool = False,
    ) -> None:
        """Copy a file that is about to be removed or to get other `content`, if it is edited or is homework.

        Args:
            copies: the folder in which `replaced` is made, if not the file's own. It is never a shared one.
            keep: copy it in any case.
            is_edited: the caller knows that it is.

        Raises:
            LevelErrors: it cannot be copied, and so must stay.
        """
        if not os.path.isfile(file):
            return
        try:
            with open(file, "rb") as stream:
                checksum = file_digest(stream, sha256).hexdigest()
            if checksum in (_checksum(b""), content is not None and _checksum(content)):
                return
            recorded = self._recorded(file)
            if is_edited or recorded not in ("", checksum):
                self._edited.add(file)
            if keep or is_edited or file.suffix in _HANDED_OUT or checksum != recorded:
                self._kept.append((file, _copy(file, private_folder(copies or file.parent) / REPLACED)))
        except OSError as error:
            message = f"was not replaced, because no copy of it could be kept: {reason(error)}"
            raise file_error(str(file), message) from None

    def remove(self, file: Path, *, keep: bool = False) -> bool:
        """Remove a file that is out of date, or raise `LevelErrors`. Returns whether there was one."""
        self.protect(file, keep=keep)
        try:
            file.unlink()
        except FileNotFoundError:
            return False
        except OSError as error:
            raise file_error(str(file), f"is out of date and cannot be removed: {reason(error)}") from None
        return True

    def record(self, file: Path, content: bytes) -> None:
        """Remember what was written. If that fails, the next run only makes a needless copy."""
        with suppress(OSError):
            replace_text(self._record(file), _checksum(content))

    def _recorded(self, file: Path) -> str:
        with suppress(OSError, ValueError):
            return self._record(file).read_text("ascii")
        return ""

    def _record(self, file: Path) -> Path:
        return self._records / _checksum(os.fsencode(os.path.realpath(file)))[:32]


def private_folder(folder: Path) -> Path:
    """The folder itself, or the nearest one above it that is not part of anything shared or published."""
    whole = Path(os.path.realpath(folder))
    shared = [each for each in (whole, *whole.parents) if _is_shared(each)]
    if not shared:
        return folder
    steps = len(whole.parts) - len(shared[-1].parts) + 1
    above = Path(os.path.normpath(folder.joinpath(*[os.pardir] * steps)))
    return above if os.path.realpath(above) == str(shared[-1].parent) else shared[-1].parent


def _is_shared(folder: Path) -> bool:
    return folder.name == HANDOUT or any(all(os.path.exists(folder / e) for e in names) for names in _PUBLISHED)


def _checksum(content: bytes) -> str:
    return sha256(content).hexdigest()


def _copy(file: Path, folder: Path) -> Path:
    """`NAME.1.csv`, `NAME.2.csv` and so on. An identical copy is used again."""
    copies = (folder / f"{file.stem}.{number}{file.suffix}" for number in count(1))
    copy = next(each for each in copies if not os.path.lexists(each) or filecmp.cmp(file, each, shallow=False))
    if not copy.exists():
        replace_bytes(copy, file.read_bytes(), mode=file.stat().st_mode)
        shutil.copystat(file, copy)
    return copy
