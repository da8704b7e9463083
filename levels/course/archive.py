"""Reads a pack's text files from a folder or zip file, with size limits, and writes them to a zip file.

The output is reproducible on every computer: files are sorted by name, have no timestamps, and are not
compressed, because compression depends on the zlib version.
"""

import hashlib
import os
import zipfile
import zlib
from collections.abc import Iterator, Mapping
from io import BytesIO
from pathlib import Path
from typing import Final

from levels.format.io.errors import file_error
from levels.format.io.files import Unreadable, read_bytes, reason
from levels.format.io.toml_source import BYTES

# Keeps solutions out of sight in the files that students get. This is not encryption: there is no secret.
#
# `NAME.toml` has what anybody may read. `NAME.scrambled` beside it has the
# complete text. The first is the key to the second, so a `NAME.toml` that somebody has edited counts as it is.

SCRAMBLED_SUFFIX: Final = ".scrambled"
CHECKSUM_BYTES: Final = 16


def scrambled_name(name: str) -> str:
    return name.removesuffix(".toml") + SCRAMBLED_SUFFIX


def with_scrambled(name: str, readable: str, complete: str) -> dict[str, bytes]:
    """The files, by name, that show `readable` in an editor and give `complete` to the game."""
    shown, hidden = readable.encode(), complete.encode()
    if shown == hidden:
        return {name: shown}
    return {name: shown, scrambled_name(name): _xor(_checksum(hidden) + hidden, shown)}


def unscrambled(readable: bytes, scrambled: bytes) -> bytes:
    """The complete text; `readable` if the two do not belong together."""
    content = _xor(scrambled, readable)
    checksum, text = content[:CHECKSUM_BYTES], content[CHECKSUM_BYTES:]
    return text if checksum == _checksum(text) else readable


def _checksum(text: bytes) -> bytes:
    return hashlib.sha256(text).digest()[:CHECKSUM_BYTES]


def _xor(content: bytes, key: bytes) -> bytes:
    # Readers cut off oversized files.
    stream = hashlib.shake_256(key[:BYTES]).digest(len(content))
    return (int.from_bytes(content) ^ int.from_bytes(stream)).to_bytes(len(content))


# Reading and writing.

MAX_BYTES: Final = 8 * 2**20
MAX_FILES: Final = 152
"""Limits: bytes per zip file, and TOML files per pack. Each file may be as large as a level."""

SUFFIX: Final = ".toml"
_READ_BYTES: Final = BYTES + CHECKSUM_BYTES
_SIGNATURE: Final = b"PK"
_ENCRYPTED: Final = 1
_TIMESTAMP: Final = (1980, 1, 1, 0, 0, 0)
"""The timestamp of every entry: the earliest that the zip format allows."""


def is_archive(path: str | os.PathLike[str]) -> bool:
    """Whether a path is a zip file, whatever its name."""
    try:
        return read_bytes(path, 1) == _SIGNATURE
    except Unreadable:
        return False


def text_files(path: str | os.PathLike[str], main: str, remedy: str = "") -> Mapping[str, bytes]:
    """The TOML files of a folder or a zip file, by name. Other files, and hidden ones, are ignored.

    A file with a scrambled copy has that copy's text. Each file is cut off just past the level size limit, so
    that the reader can detect oversized files.

    Args:
        main: the required file. In a zip file, it and the others may be in a folder.
        remedy: what to do if it is missing.

    Raises:
        LevelErrors: this is neither a folder nor a zip file, has too many files, or lacks `main`.
    """
    file = os.fspath(path)
    try:
        found = (
            _in_folder(Path(path)) if os.path.isdir(path) else _in_archive(read_bytes(path, MAX_BYTES), main)
        )
    except Unreadable as unreadable:
        raise file_error(file, str(unreadable)) from None
    except OSError as error:
        raise file_error(file, f"cannot be read: {reason(error)}") from None
    if main not in found:
        hidden = next((name for name in found if name.startswith(main)), None)
        message = f"there is no {main} in it"
        if hidden is not None:
            message += f", but there is {hidden}: rename it to {main}"
        elif remedy:
            message += f": {remedy}"
        raise file_error(file, message)
    return {
        name: unscrambled(raw, found.get(scrambled_name(name), b""))
        for name, raw in found.items()
        if name.endswith(SUFFIX)
    }


def _in_folder(folder: Path) -> dict[str, bytes]:
    names = sorted(entry.name for entry in folder.iterdir())
    found = {_normalized(name): folder / name for name in names if _is_relevant(name)}
    _check_count(found)
    return {name: read_bytes(path, _READ_BYTES) for name, path in found.items()}


def _in_archive(raw: bytes, main: str) -> dict[str, bytes]:
    if not raw.startswith(_SIGNATURE):
        raise Unreadable("this is neither a folder nor a zip file")
    if len(raw) > MAX_BYTES:
        raise Unreadable(f"is larger than {MAX_BYTES // 2**20} MiB")
    try:
        with zipfile.ZipFile(BytesIO(raw)) as archive:
            entries = list(_entries(archive, main))
            if len({name for name, _ in entries}) < len(entries):
                raise Unreadable("two files in it have the same name")
            found = dict(entries)
            _check_count(found)
            return {name: _content(archive, entry) for name, entry in found.items()}
    except zipfile.BadZipFile, zlib.error, EOFError, ValueError, NotImplementedError, RuntimeError:
        raise Unreadable("this zip file is damaged: copy or download it again") from None


def _entries(archive: zipfile.ZipFile, main: str) -> Iterator[tuple[str, zipfile.ZipInfo]]:
    """The relevant files by name. If a folder was zipped rather than its contents, they are in that folder."""
    files = [(entry.filename.replace("\\", "/"), entry) for entry in archive.infolist() if not entry.is_dir()]
    places = [name.rpartition("/")[0] for name, _ in files if _normalized(name.rpartition("/")[2]) == main]
    place = min(places, key=len, default="")
    for name, entry in files:
        folder, _, own = name.rpartition("/")
        if folder == place and _is_relevant(own):
            yield _normalized(own), entry


def _content(archive: zipfile.ZipFile, entry: zipfile.ZipInfo) -> bytes:
    if entry.flag_bits & _ENCRYPTED:
        raise Unreadable("this zip file has a password: zip it without one")
    # The size in the archive's directory may be wrong, so the content itself is counted.
    with archive.open(entry) as stream:
        return stream.read(_READ_BYTES + 1)


def _is_relevant(name: str) -> bool:
    return (SUFFIX in name.lower() or name.endswith(SCRAMBLED_SUFFIX)) and not name.startswith(".")


def _normalized(name: str) -> str:
    """Convert a TOML file's name to lower case. Windows writes some names in capitals."""
    return name.lower() if name.lower().endswith(SUFFIX) else name


def _check_count(found: Mapping[str, object]) -> None:
    scrambled = sum(name.endswith(SCRAMBLED_SUFFIX) for name in found)
    for kind, count in (("TOML", len(found) - scrambled), ("scrambled", scrambled)):
        if count > MAX_FILES:
            raise Unreadable(f"has {count:,} {kind} files: at most {MAX_FILES} are allowed")


def archive_of(files: Mapping[str, str | bytes]) -> bytes:
    """A zip file with these contents, by name. Text is stored as UTF-8."""
    buffer = BytesIO()
    with zipfile.ZipFile(buffer, "w", zipfile.ZIP_STORED) as archive:
        for name in sorted(files):
            entry = zipfile.ZipInfo(name, _TIMESTAMP)
            # The default depends on the operating system.
            entry.create_system = 3
            entry.external_attr = 0o644 << 16
            archive.writestr(entry, files[name])
    return buffer.getvalue()
