"""Updates a folder of feedback files without losing the lecturer's edits."""

from collections.abc import Collection, Mapping
from hashlib import sha256
from pathlib import Path
from typing import Final

from levels.course.assignment import file_names
from levels.format.io.errors import LevelErrors, file_error, whole_file_error, write_file
from levels.format.io.files import reason
from levels.store.outputs import Outputs

_INDEX: Final = ".checksums"
_FOREIGN: Final = "is not feedback, and would be overwritten: move it, or use another --feedback folder"


class FeedbackFolder:
    """Its index has two checksums for each file: that of its text, and that of the student's own result."""

    def __init__(self, folder: Path, outputs: Outputs) -> None:
        self._folder, self._outputs, self._written = folder, outputs, _read_index(folder)

    def update(
        self, texts: Mapping[str, bytes], results: Mapping[str, bytes], absent: Collection[str]
    ) -> dict[str, bytes]:
        """Write each student's text, whose first two lines name the homework and the student.

        `results` are the parts of the texts that do not depend on classmates. Returns the files that were kept
        instead, by ID: edited ones whose result is still current, and those of students who are `absent` from
        this run. Any other edited file is first copied. Raises `LevelErrors`.
        """
        kept, pending = {}, {}
        for id, name in file_names(texts).items():
            path = (self._folder / name).with_suffix(".txt")
            old, new, known = _read(path), texts[id], self._written.get(path.name, ())
            is_edited = old not in (b"", new) and not self._is_ours(path.name, old)
            if (old not in (b"", new) and id in absent and _has_earlier_work(old, new)) or (
                is_edited and _checksum(results[id]) in known
            ):
                kept[id] = old
            else:
                pending[path] = id, old, is_edited
        # If this run is killed, the next must still know each text for ours.
        for path, (id, _, _) in pending.items():
            self._written.setdefault(path.name, []).append(f"+{_checksum(texts[id])}")
        self._save_index()
        for path, (id, old, is_edited) in pending.items():
            if is_edited:
                self._outputs.protect(path, copies=self._folder.parent, is_edited=True)
            if old != texts[id]:
                write_file(path, texts[id])
            self._written[path.name] = list(dict.fromkeys(map(_checksum, (texts[id], results[id]))))
        self._save_index()
        return kept

    def remove_others(self, ids: Collection[str]) -> list[str]:
        """Remove the feedback of anybody else, and return the names of those files."""
        current = {Path(name).with_suffix(".txt").name for name in file_names(ids).values()}
        names = self._written.keys() - current
        others = [path for path in self._folder.glob("*.txt") if path.name in names]
        for path in others:
            if not self._is_ours(path.name, _read(path)):
                self._outputs.protect(path, copies=self._folder.parent, is_edited=True)
            path.unlink()
        return sorted(path.name for path in others)

    def _is_ours(self, name: str, text: bytes) -> bool:
        return _checksum(text) in (each.removeprefix("+") for each in self._written.get(name, ()))

    def _save_index(self) -> None:
        lines = (f"{name} {' '.join(checksums)}\n" for name, checksums in self._written.items())
        write_file(self._folder / _INDEX, "".join(lines).encode())


def refuse_other_files(folder: Path, title: str, students: Collection[str]) -> None:
    """Raise `LevelErrors` if a student's feedback for this homework would replace a file of another kind."""
    written = _read_index(folder)
    paths = ((folder / name).with_suffix(".txt") for name in file_names(students).values())
    unknown = (each for each in paths if each.name not in written and _read(each))
    if others := [each for each in unknown if not _read(each).startswith(title.encode())]:
        raise LevelErrors(whole_file_error(str(each), _FOREIGN) for each in others)


def _read_index(folder: Path) -> dict[str, list[str]]:
    lines = _read(folder / _INDEX).decode(errors="replace").splitlines()
    return {name: rest.split() for name, _, rest in (line.partition(" ") for line in lines)}


def _has_earlier_work(old: bytes, new: bytes) -> bool:
    """Whether the heading is the same but the levels differ. A total alone may come from a deleted decision."""
    before, after = old.splitlines(), new.splitlines()
    return before[:2] == after[:2] and before[-1] != after[-1]


def _checksum(text: bytes) -> str:
    return sha256(text).hexdigest()


def _read(path: Path) -> bytes:
    try:
        return path.read_bytes()
    except FileNotFoundError:
        return b""
    except NotADirectoryError:
        raise file_error(str(path.parent), "is not a folder: choose another name with --feedback") from None
    except OSError as error:
        raise file_error(str(path), f"cannot be read: {reason(error)}") from None
