"""Records what a week's outputs were derived from, so that `grade` can skip the weeks that are up to date."""

import os
from collections.abc import Iterable, Iterator
from contextlib import suppress
from hashlib import sha256
from pathlib import Path

from pydantic import BaseModel

from levels.course.folder.former_students import enrolled_file
from levels.course.folder.week import Week
from levels.course.grading.replaying.result_cache import judge_digest
from levels.course.oral.sheets import EXAMINER, STUDENTS
from levels.format.io.errors import write_file
from levels.store.outputs import REPLACED


class LastRun(BaseModel):
    """It only saves work, and tells the lecturer what has changed. No mark depends on it.

    Attributes:
        inputs, decisions, outputs: the digests of the files.
        overrides: the options that replaced a setting.
        needs_review: whether the run exited with 1.
        is_pending: whether another run may grade more.
        totals: each student's mark in words.
    """

    inputs: str = ""
    decisions: str = ""
    outputs: str = ""
    overrides: list[str] = []
    needs_review: bool = False
    is_pending: bool = False
    totals: dict[str, str] = {}

    def is_current(self, week: Week) -> bool:
        decisions = decisions_digest(week.decisions.read_bytes() if week.decisions.is_file() else b"")
        return (self.inputs, self.decisions, self.outputs) == (
            inputs_digest(week),
            decisions,
            outputs_digest(week),
        )

    def save(self, week: Week) -> None:
        write_file(_file(week), self.model_dump_json().encode())


def last_run(week: Week) -> LastRun | None:
    """None if the week has not been derived from stored submissions yet."""
    try:
        return LastRun.model_validate_json(_file(week).read_bytes())
    except FileNotFoundError:
        return None
    except ValueError:
        return LastRun()


def _file(week: Week) -> Path:
    return week.folder / ".last-run.json"


def inputs_digest(week: Week) -> str:
    course, settings = week.course, week.settings
    named = (course.tables.roster, course.tables.key, *settings.earlier)
    small = (course.file, enrolled_file(course), week.settings_file, week.gradebook)
    digest = sha256(judge_digest().encode())
    for file in (*small, *map(course.path, named)):
        # A quick edit may change neither the size nor the time.
        with suppress(OSError):
            digest.update(file.read_bytes())
        digest.update(b"\0")
    packs = (
        file for folder in (course.root, week.folder) for file in sorted(folder.glob(f"{REPLACED}/*.pack"))
    )
    digest.update(_stamps((Path(week.levels), week.submissions, *map(course.path, named), *packs)).encode())
    return digest.hexdigest()


def decisions_digest(content: bytes) -> str:
    """It is apart from the other inputs, because a run adds to that file."""
    return sha256(content).hexdigest()


def outputs_digest(week: Week) -> str:
    settings, path = week.settings, week.course.path
    sheets = (path(folder) / name for folder in settings.oral for name in (STUDENTS, EXAMINER))
    return _stamps((week.marks, *map(path, (*settings.feedback, *settings.html, *settings.tables)), *sheets))


def _stamps(paths: Iterable[Path]) -> str:
    return sha256(ascii([list(_stamp(each.resolve())) for each in paths]).encode()).hexdigest()


def _stamp(path: Path) -> Iterator[object]:
    """The name, size and time of a file, or of all that a folder holds."""
    with suppress(OSError):
        if path.is_dir() and not path.is_symlink():
            for name in sorted(os.listdir(path)):
                yield from () if name.startswith(".") else _stamp(path / name)
        else:
            found = path.stat()
            yield path.name, found.st_size, found.st_mtime_ns
