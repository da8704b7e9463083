"""Updates a folder of feedback files without losing the lecturer's edits or an earlier run's feedback."""

from collections.abc import Collection, Mapping
from hashlib import sha256
from pathlib import Path

from levels.course.assignment import file_names
from levels.format.io.errors import LevelErrors, whole_file_error
from levels.format.io.file_errors import file_error, write_file
from levels.format.io.files import reason

_CONFLICT = "was edited or is not feedback, and would be overwritten: move it, or use another --feedback folder"


def update_folder(
    folder: Path,
    texts: Mapping[str, bytes],
    absent: Collection[str],
    results: Mapping[str, bytes] | None = None,
) -> dict[str, bytes]:
    """Write each student's text, whose first two lines name the homework and the student.

    Returns the files that were kept instead, by ID: edited ones whose text is still current, and those of
    students who are `absent` from this run. If an edit would be lost, raises `LevelErrors` before writing.
    `results` are the parts of the texts that do not depend on classmates. Only they must still be current.
    """
    index = folder / ".checksums"
    written = dict(line.partition(" ")[::2] for line in _read(index).decode(errors="replace").splitlines())
    kept, pending, conflicts = {}, {}, []
    for id, name in file_names(texts).items():
        path = (folder / name).with_suffix(".txt")
        old, new = _read(path), texts[id]
        result, known = _checksum((results or texts)[id]), written.get(path.name, "").split()
        if old in (b"", new):
            pending[path] = new, result
        elif id in absent and _has_earlier_work(old, new):
            kept[id] = old
        elif _checksum(old) in known:
            pending[path] = new, result
        elif result in known:
            kept[id] = old
        else:
            conflicts.append(whole_file_error(str(path), _CONFLICT))
    if conflicts:
        raise LevelErrors(conflicts)
    try:
        for path, (text, result) in pending.items():
            write_file(path, text)
            written[path.name] = " ".join(dict.fromkeys([_checksum(text), result]))
    finally:
        write_file(index, "".join(f"{name} {checksum}\n" for name, checksum in written.items()).encode())
    return kept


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
