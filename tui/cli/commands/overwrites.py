"""Checks that a command's output will neither destroy one of the lecturer's files, nor be published."""

import os
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path

from levels.course.grading.marking.decisions_file import DecisionsFile
from levels.course.instructions import INSTRUCTIONS
from levels.format.io.errors import LevelErrors, file_error
from levels.store.outputs import HANDOUT
from levels.store.transcript import Transcript, transcripts_in
from tui.web.page.build import refuse_inside_site

_COURSE_SUFFIXES = (".toml", ".pack", ".assignment", ".key", ".zip")


def protect_files(output: str | None, option: str, inputs: Sequence[str | None]) -> None:
    """Refuse to overwrite an input, or any other course file."""
    if output is not None and (
        any(same_file(output, each) for each in inputs if each)
        or (os.path.isfile(output) and _is_course_file(output))
    ):
        raise file_error(output, f"the output would overwrite this file: choose another name with {option}")


def require_outside(output: str | None, option: str, submissions: Sequence[str]) -> None:
    """Refuse an output that the next run would grade as a submission."""
    if output == "":
        raise file_error("", f"{option} needs a name")
    if output and any(
        Path(os.path.realpath(output)).is_relative_to(os.path.realpath(each)) for each in submissions
    ):
        raise file_error(
            output, f"would be graded as a submission: give {option} a place outside the submissions"
        )


def require_private(option: str, file: str | None, assignments: Path | None = None) -> None:
    """Refuse a path in a site, or in the shared folder of `assign`, which is about to write `assignments`."""
    refuse_inside_site(file)
    path = Path(file or "").resolve()
    for folder in (path, *path.parents) if file else ():
        is_planned = assignments is not None and folder.parent == assignments.resolve()
        if folder.name == HANDOUT and (is_planned or (folder / INSTRUCTIONS).exists()):
            raise file_error(file or "", f"the whole class may see {folder}: give {option} a place outside it")


def same_file(first: str, second: str) -> bool:
    """Whether two paths refer to the same file. On macOS they may differ in case."""
    with suppress(OSError):
        return os.path.samefile(first, second)
    return os.path.realpath(first) == os.path.realpath(second)


def _is_course_file(path: str) -> bool:
    if path.lower().endswith(_COURSE_SUFFIXES):
        return True
    with suppress(OSError), open(path, "rb") as stream:
        first = stream.readline()
        # Searching a large report or table for the header of a decisions file would take a second.
        if first.startswith(b"<!doctype html>") or b",total_status," in first:
            return False
        if isinstance(next(iter(transcripts_in(first, path)), None), Transcript):
            return True
    with suppress(LevelErrors):
        return not DecisionsFile(path).is_new
    return False
