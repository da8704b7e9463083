"""Finds submissions: files, folders, and the zip files downloaded from a learning platform.

Files are read one at a time, so a whole course needs no more memory than one submission.
"""

import json
import os
import re
import time
import zipfile
import zlib
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from hashlib import sha256
from io import BytesIO
from itertools import accumulate
from pathlib import Path
from typing import IO, Final

from levels.course.grading.platforms.downloads import (
    BLACKBOARD_RECEIPT,
    GRADESCOPE_METADATA,
    parse_path,
    path_parts,
)
from levels.course.identity import Identity
from levels.format.io.errors import file_error
from levels.format.io.files import Unreadable, read_bytes, reason
from levels.format.io.sanitize import clean
from levels.format.io.text_encoding import decode_lossy
from levels.store.backup import is_backup
from levels.store.transcript import MAX_BYTES, MAX_HEADER

MAX_FILES: Final = 20_000
MAX_ZIP_ENTRIES: Final = 100
"""Limits: files across all submissions, and files in a zip file that a student submitted."""

_IGNORED: Final = frozenset(("thumbs.db", "desktop.ini", "__macosx"))
_ZIP: Final = b"PK\x03\x04"
_EMPTY_ZIP: Final = b"PK\x05\x06"
_ENCRYPTED: Final = 1
_UTF8: Final = 0x800
_OTHER_FORMATS: Final = {
    b"%PDF": "this is a PDF file",
    b"{\\rtf": "this is a rich text file",
    b"\x89PNG": "this is an image",
    b"\xff\xd8\xff": "this is an image",
    b"\xd0\xcf\x11\xe0": "this is an old Office file",
    b"Rar!": "this is a RAR file",
    b"7z\xbc\xaf": "this is a 7z file",
    b"\x1f\x8b": "this is a gzip file",
}
_WANTED: Final = "the file to submit is the one that `strategikon export` writes"

NOT_EXPORTED: Final = (
    "this is the text of a protocol or of orders, not the export of your saved games: play it in the game, run "
    "`strategikon export FILE` with your .assignment or .pack file, and submit the .jsonl file that it writes"
)
_HEADING: Final = re.compile(r"(?m)^[ \t]*(\w+[ \t]*,[ \t]*)?(on[ \t]+\w+[ \t]*\(|(disk|memory)[ \t]*:)")
"""The first line of a handler or of declarations, in a protocol or a file of orders."""

_Submitters = dict[str, tuple[tuple[Identity, ...], str]]
"""The submitters of each folder of a Gradescope export, and the time of its submission."""


@dataclass(frozen=True, slots=True)
class Submission:
    """A submitted file.

    Attributes:
        name: where it was found, for messages: `submissions.zip/lovelaceada_47_98_week-3.jsonl`.
        raw: its content; empty if it cannot be read.
        time: when it was last changed, from the year to the second, by the clock of this computer.
        problem: why it cannot be graded, in a sentence without a full stop; "" if grading can be attempted.
        foreign: whether it is a file of another kind, such as an image that a student attached.
        submitters, submitted: who submitted it and when (in ISO format), if it comes from a Gradescope export.
        is_misplaced: whether it came with a Canvas or Moodle download that may be another homework's. Its
            account there does not count, and neither does “on time”.
    """

    name: str
    raw: bytes = b""
    time: tuple[int, ...] = ()
    problem: str = ""
    foreign: bool = False
    submitters: tuple[Identity, ...] = ()
    submitted: str = ""
    is_misplaced: bool = False

    @property
    def own_name(self) -> str:
        """Its name without that of the platform's download, so that it is the same in the next one."""
        parts, download = path_parts(self.name), parse_path(self.name)
        if self.submitters:
            return parts[-1]
        return "/".join(parts[download.depth :]) if download else self.name

    @property
    def changed(self) -> tuple[int, ...]:
        """The time in the platform's name for it, or else `time`."""
        return download.time if (download := parse_path(self.name)) and download.time else self.time

    @property
    def digest(self) -> str:
        """Identifies the content, and what the platform says about it."""
        facts = self.own_name, self.problem, self.submitters, self.submitted, self.is_misplaced
        return sha256(json.dumps(facts).encode() + self.raw).hexdigest()


def find_submissions(paths: Sequence[str | os.PathLike[str]]) -> Iterator[Submission]:
    """All submissions under these paths, sorted by name.

    Raises:
        LevelErrors: a path does not exist, cannot be read, or has no files or too many.
    """
    count = 0
    for path in paths:
        before = count
        for found in _without_index(_in_path(Path(path))):
            count += 1
            if count > MAX_FILES:
                raise file_error(os.fspath(path), f"there are more than {MAX_FILES:,} files")
            yield found
        if count == before:
            raise file_error(os.fspath(path), "there are no files in this folder")


def loose_submissions(folder: Path, others: Collection[Path]) -> Iterator[Submission]:
    """The submissions in a folder, apart from these `others`."""
    return _without_index(_in_path(folder, others))


def count_submissions(paths: Sequence[str | os.PathLike[str]]) -> int:
    """Estimate the number of submissions, for a progress bar. Nothing is unpacked."""
    count = 0
    for path in paths:
        files = _files(Path(path)) if os.path.isdir(path) else (Path(path),)
        for file in files:
            try:
                with zipfile.ZipFile(file) as archive:
                    count += sum(1 for _ in _entries(archive))
            except OSError, zipfile.BadZipFile, ValueError, NotImplementedError:
                count += 1
    return count


def _in_path(path: Path, skip: Collection[Path] = ()) -> Iterator[Submission]:
    if path.is_dir():
        files = {file.relative_to(path.parent).as_posix(): file for file in _files(path, skip)}
        submitters: _Submitters = {}
        for name in _metadata_files(files):
            with suppress(OSError), open(files[name], "rb") as stream:
                submitters |= _read_submitters(stream, name)
                del files[name]
        for name, file in files.items():
            yield from _attributed(_file(file, name), name, submitters)
    elif path.exists():
        yield from _file(path, path.name)
    else:
        raise file_error(os.fspath(path), "there is no such file or folder")


def _without_index(files: Iterator[Submission]) -> Iterator[Submission]:
    """Skip the table of contents that Brightspace adds after the submissions."""
    brightspace = False
    for file in files:
        download = parse_path(file.name)
        brightspace |= download is not None and download.platform == "brightspace"
        if download or not (brightspace and file.name.endswith("/index.html")):
            yield file


def _metadata_files(files: Mapping[str, object]) -> list[str]:
    """Gradescope's metadata files. One that a student uploaded to another platform does not count."""
    return [name for name in files if name.rpartition("/")[2] == GRADESCOPE_METADATA and not parse_path(name)]


def _read_submitters(stream: IO[bytes], name: str) -> _Submitters:
    from levels.course.grading.platforms.gradescope import read_submitters

    found = read_submitters(stream, name)
    return {name.removesuffix(GRADESCOPE_METADATA) + folder: people for folder, people in found.items()}


def _attributed(files: Iterator[Submission], name: str, submitters: _Submitters) -> Iterator[Submission]:
    """Attach the submitters of the outermost folder that has any."""
    folders = accumulate(name.split("/"), lambda parent, child: f"{parent}/{child}")
    people, when = next((submitters[folder] for folder in folders if folder in submitters), ((), ""))
    return (replace(file, submitters=people, submitted=when) if people else file for file in files)


def _files(folder: Path, skip: Collection[Path] = ()) -> Iterator[Path]:
    """The files in a folder and its subfolders, sorted by name."""
    try:
        entries = sorted(folder.iterdir(), key=lambda entry: entry.name)
    except OSError as error:
        raise file_error(os.fspath(folder), f"cannot be read: {reason(error)}") from None
    for entry in entries:
        if entry not in skip and _is_relevant(entry.name):
            # A link to a folder could lead back here.
            if entry.is_dir() and not entry.is_symlink():
                yield from _files(entry)
            elif not entry.is_dir() or not folder.resolve().is_relative_to(entry.resolve()):
                yield entry


def _is_relevant(name: str) -> bool:
    # Zip entries may start with “./”, and a student with only one name may have “.” as their first name.
    hidden = name.startswith((".", "~$")) and name.partition(" ")[0] != "."
    return not hidden and name.lower() not in _IGNORED


def _file(path: Path, name: str) -> Iterator[Submission]:
    """The submissions in a file: itself, or what a zip file contains."""
    name = clean(name)
    if os.path.isdir(path):
        yield Submission(name, problem="this is a link to a folder: replace it with a copy of that folder")
        return
    try:
        start = read_bytes(path, 3)
        if start in (_ZIP, _EMPTY_ZIP):
            with open(path, "rb") as stream:
                for each in _archive(stream, name, inside=False):
                    yield _with_content(each, read_bytes(path, MAX_BYTES)) if each.name == name else each
            return
        changed = time.localtime(path.stat().st_mtime)[:6]
        yield _from_content(read_bytes(path, MAX_BYTES), name, changed)
    except Unreadable as unreadable:
        yield Submission(name, problem=str(unreadable))
    except OSError as error:
        yield Submission(name, problem=f"cannot be read: {reason(error)}")


def _archive(stream: IO[bytes], name: str, *, inside: bool) -> Iterator[Submission]:
    """The submissions in a zip file. `inside` means that it is nested in another, so a student made it."""
    try:
        with zipfile.ZipFile(stream) as archive:
            if "xl/workbook.xml" in archive.namelist() or "word/document.xml" in archive.namelist():
                yield Submission(name, problem=f"this is an Office file: {_WANTED}", foreign=True)
                return
            if "assignment.toml" in archive.namelist():
                problem = f"this is the assignment, not the saved games: {_WANTED}"
                yield Submission(name, problem=problem, foreign=True)
                return
            entries = list(_entries(archive))
            if inside and len(entries) > MAX_ZIP_ENTRIES:
                yield Submission(name, problem=f"this zip file has more than {MAX_ZIP_ENTRIES} files")
                return
            if not entries:
                yield Submission(name, problem="this zip file is empty")
            submitters: _Submitters = {}
            metadata = [] if inside or parse_path(name) else _metadata_files(dict(entries))
            for own, entry in entries:
                if own in metadata and not entry.flag_bits & _ENCRYPTED:
                    with archive.open(entry) as lines:
                        submitters |= _read_submitters(lines, own)
            for own, entry in entries:
                if own not in metadata:
                    yield from _attributed(
                        _entry(archive, entry, f"{name}/{clean(own)}", inside), own, submitters
                    )
    except zipfile.BadZipFile, zlib.error, EOFError, ValueError, NotImplementedError:
        yield Submission(name, problem="this zip file is damaged: download it again")


def _entries(archive: zipfile.ZipFile) -> Iterator[tuple[str, zipfile.ZipInfo]]:
    """The files of a zip file by name, without operating system clutter."""
    found = []
    for entry in archive.infolist():
        name = entry.filename.replace("\\", "/")
        if not entry.flag_bits & _UTF8:
            # Python decodes the name as CP437, but macOS writes UTF-8 without setting the flag.
            with suppress(ValueError):
                name = name.encode("cp437").decode("utf-8")
        if not entry.is_dir() and all(map(_is_relevant, name.split("/"))):
            found.append((name, entry))
    yield from sorted(found, key=lambda pair: pair[0])


def _entry(archive: zipfile.ZipFile, entry: zipfile.ZipInfo, name: str, inside: bool) -> Iterator[Submission]:
    if entry.flag_bits & _ENCRYPTED:
        yield Submission(name, problem="it has a password")
        return
    try:
        # The size in the archive's directory may be wrong, so the content itself is counted.
        with archive.open(entry) as stream:
            raw = stream.read(MAX_BYTES + 1)
    except zipfile.BadZipFile, zlib.error, EOFError, ValueError, NotImplementedError, RuntimeError, OSError:
        yield Submission(name, problem="it is damaged in the zip file: download it again")
        return
    if raw[:4] in (_ZIP, _EMPTY_ZIP) and len(raw) <= MAX_BYTES:
        if inside:
            yield Submission(name, raw, problem="this is a zip file in a zip file: unpack it")
        else:
            found = _archive(BytesIO(raw), name, inside=True)
            yield from (_with_content(each, raw) if each.name == name else each for each in found)
        return
    yield _from_content(raw, name, entry.date_time)


def _with_content(archive: Submission, raw: bytes) -> Submission:
    """A zip file that cannot be graded is kept whole, unless it is too large."""
    return replace(archive, raw=raw) if len(raw) <= MAX_BYTES else archive


def _from_content(raw: bytes, name: str, changed: tuple[int, ...]) -> Submission:
    problem = next((description for start, description in _OTHER_FORMATS.items() if raw.startswith(start)), "")
    if not problem and raw.lstrip()[:1] == b"<":
        problem = "this is a web page or a text entry"
    if is_backup(raw[:100]):
        problem = "this is the browser's progress file, not a submission"
    if BLACKBOARD_RECEIPT.search(name):
        problem = "this is only Blackboard's receipt"
    if problem:
        return Submission(name, raw, problem=f"{problem}: {_WANTED}", foreign=True)
    if not raw.strip():
        return Submission(name, problem="this file is empty")
    start = decode_lossy(raw[:MAX_HEADER])
    if _is_mangled(start.partition("\n")[0]):
        # Spreadsheets strip the quotation marks, and word processors make them curly.
        return Submission(
            name, raw, problem=f"a spreadsheet or word processor has changed this file: {_WANTED}"
        )
    if '{"format"' not in start and _HEADING.search(start):
        return Submission(name, raw, problem=NOT_EXPORTED)
    return Submission(name, raw, changed)


def _is_mangled(first: str) -> bool:
    """Whether the first line looks like a transcript header but is no longer valid JSON."""
    if not all(word in first for word in ("format", "engine", "digest")):
        return False
    try:
        json.loads(first)
    except ValueError, RecursionError:
        return True
    return False
