"""Keeps every submitted file of a homework, unchanged, with what its platform said of its owner and time."""

import json
import re
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path, PurePosixPath
from typing import Final

from pydantic import TypeAdapter

from levels.course.grading.ownership.submissions import Submission, loose_submissions
from levels.format.io.errors import file_error, read_file, write_file
from levels.format.io.files import remove_quietly
from levels.store.transcript import MAX_BYTES

ORIGINS: Final = ".origins"
"""The subfolder with a JSON file for each stored file. It has the `Submission` without its content."""
_ORIGIN: Final = TypeAdapter(Submission)
_STEM_BYTES: Final = 100


class StoredSubmissions:
    """A file that the lecturer has put into the folder counts too, under its own name."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder

    def add(self, submission: Submission) -> bool:
        """Returns False if it came in an earlier download too, since it is stored once. Raises `LevelErrors`.

        The origin is written first, so an interrupted run leaves no file without one.
        """
        file, origin = self.folder / stored_name(submission), replace(submission, raw=b"")
        known = self._origin(file) if file.exists() else None
        # Whichever download came first, the same name is kept.
        if known is None or (origin.name, origin.time) < (known.name, known.time):
            write_file(
                self._origin_file(file), json.dumps(_ORIGIN.dump_python(origin, exclude={"raw"})).encode()
            )
        if is_new := not file.exists():
            write_file(file, submission.raw)
        return is_new

    def __iter__(self) -> Iterator[Submission]:
        """In the order of their stored names. Raises `LevelErrors`."""
        origins = {file: origin for file in self.files() if (origin := self._origin(file))}
        readable = {(each.own_name, each.submitters) for each in origins.values() if not each.problem}
        for file, origin in origins.items():
            # A file that was damaged in one download may be whole in another.
            if file.stat().st_size or (origin.own_name, origin.submitters) not in readable:
                yield replace(origin, raw=read_file(str(file), MAX_BYTES))
        if self.folder.is_dir():
            yield from loose_submissions(self.folder, origins.keys())

    def files(self) -> list[Path]:
        return sorted(each for each in self.folder.glob("*") if not each.name.startswith("."))

    def forget_deleted(self) -> None:
        """Remove the origins of the files that the lecturer has deleted. They are personal data too."""
        names = {self._origin_file(each).name for each in self.files()}
        for file in (self.folder / ORIGINS).glob("*.json"):
            if file.name not in names:
                remove_quietly(file)

    def _origin_file(self, file: Path) -> Path:
        return self.folder / ORIGINS / f"{file.name}.json"

    def _origin(self, file: Path) -> Submission | None:
        origin = self._origin_file(file)
        try:
            return _ORIGIN.validate_python(json.loads(origin.read_bytes()))
        except FileNotFoundError:
            return None
        except ValueError:
            fix = f"delete it and {file}, and grade that submission again"
            raise file_error(str(origin), f"this record is damaged: {fix}") from None


def stored_name(submission: Submission) -> str:
    """Its own name, made safe on any file system, with a digest that tells it from other versions."""
    path = PurePosixPath(re.sub(r"[^\w. -]", "_", submission.own_name).strip(". ") or "_")
    suffix = path.suffix if re.fullmatch(r"\.[A-Za-z0-9]{1,8}", path.suffix) else ""
    stem = path.name.removesuffix(suffix).encode()[:_STEM_BYTES].decode(errors="ignore")
    return f"{stem}-{submission.digest[:10]}{suffix}"
