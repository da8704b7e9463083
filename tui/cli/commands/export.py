"""`strategikon export`: writes a student's best attempts to one file for submission."""

import os
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import Any, TextIO

from engine.util.grammar import quantity
from levels.course.export import NothingPlayed, NotWritten, RankedGame, best_attempt, write_submission
from levels.course.homework import last_opened, open_homework, select_homework
from levels.format import campaign
from levels.format.io.errors import LevelErrors, file_error, whole_file_error
from levels.format.io.files import reason, replace_bytes
from levels.format.io.sanitize import clean
from levels.store.home import Home
from levels.store.records import same_student
from tui.cli.commands.output import print_errors, print_json
from tui.cli.common import open_home


class _NotExported(Exception):
    """The export failed and nothing was written. The message explains why."""

    def __init__(self, why: str | LevelErrors, code: int = 2) -> None:
        super().__init__(str(why))
        self.errors = why.errors if isinstance(why, LevelErrors) else (whole_file_error("", str(why)),)
        self.code = code


def export_pack(
    file: str | None, output: str | None, *, student: str = "", as_json: bool = False, out: TextIO, err: TextIO
) -> int:
    """Export the attempts at each level of `file`, solved or not. Returns 1 if none was started.

    `file` defaults to the homework opened last. The student's earlier export of it is overwritten.
    """
    return _export(lambda home: _write_pack(home, file, output, student), student, as_json, out, err)


def export_levels(
    ids: Sequence[str], output: str, *, student: str = "", as_json: bool = False, out: TextIO, err: TextIO
) -> int:
    """Export the best attempt at each level (ID or file). Returns 1 for an unsolved level or unstarted exam.

    Attempts are ranked by replaying them, since a recorded result could have been edited.
    """
    return _export(lambda home: _write_levels(home, ids, output), student, as_json, out, err)


ExportSummary = tuple[Path, Mapping[str, RankedGame | None], Sequence[str]]
"""The exported file, the attempt at each level, and the lines of the report."""


def _export(
    write: Callable[[Home], ExportSummary], student: str, as_json: bool, out: TextIO, err: TextIO
) -> int:
    home = open_home(student)
    try:
        file, attempts, lines = write(home)
    except _NotExported as why:
        print(why, file=err)
        if home.warning not in str(why):
            print(home.warning, file=err)
        if as_json:
            print_errors(why.errors, as_json, out, err)
        return why.code
    if home.warning:
        print(home.warning, file=err)
    if as_json:
        for id, attempt in attempts.items():
            print_json(_json_record(file, home.student, id, attempt), out)
    else:
        print(*lines, sep="\n", file=out)
    return 0


def _json_record(file: Path, student: str, level: str, attempt: RankedGame | None) -> dict[str, Any]:
    begun, won = attempt is not None, attempt is not None and attempt.won
    stars = 0 if attempt is None else attempt.stars
    return {"file": str(file), "level": level, "student": student, "begun": begun, "won": won, "stars": stars}


def _write_pack(home: Home, file: str | None, output: str | None, student: str) -> ExportSummary:
    path = file or last_opened(home)
    _default_to_only_student(home)
    path = path or last_opened(home)
    if not path:
        raise _NotExported("you have not opened a pack yet; specify what to export: strategikon export PACK")
    try:
        homework = open_homework(path)
    except LevelErrors as errors:
        if file is None:
            moved = "this is the file you opened last; if it has moved, run: strategikon export FILE"
            errors = LevelErrors([*errors.errors, whole_file_error("", moved)])
        raise _NotExported(errors) from None
    if student and homework.student and not same_student(student, homework.student):
        mismatch = f"this assignment is for {homework.student}, not {clean(student)}"
        raise _NotExported(f"{clean(homework.file)}: {mismatch}")
    select_homework(home, homework)
    try:
        submission = write_submission(homework, home, output)
    except NothingPlayed as nothing:
        raise _NotExported(f"{nothing}: strategikon play {clean(homework.file)}", 1) from None
    except NotWritten as problem:
        raise _NotExported(str(problem)) from None
    return submission.file, submission.attempts, (*submission.results, submission.total, submission.told)


def _write_levels(home: Home, ids: Sequence[str], output: str) -> ExportSummary:
    _default_to_only_student(home)
    named = clean(output)
    if Path(output).exists():
        raise _NotExported(f"{named}: already exists; nothing was written")
    try:
        best = {id: _best(id, home) for id in ids}
    except LevelErrors as errors:
        raise _NotExported(errors) from None
    # An exam can be submitted unfinished.
    ready = {
        id: attempt for id, attempt in best.items() if attempt and (attempt.won or attempt.right is not None)
    }
    if len(ready) < len(best):
        if home.warning:
            raise _NotExported(home.warning)
        missing = [clean(id) for id in best if id not in ready]
        why = f"not won yet{f' by {home.student}' if home.student else ''}: {', '.join(missing)}"
        if any(id in best and home.progress().won(id) for id in missing):
            why += "; a win counts only if you finish every series of cases"
        others = home.progress().others
        if others and not home.student:
            why += f"; if you are {' or '.join(others)}, add --student ID"
        elif "" in others:
            why += f"; to claim games saved without an ID: strategikon whoami {home.student} --mine"
        raise _NotExported(why, 1)
    try:
        replace_bytes(Path(output), b"".join(attempt.text(home.student) for attempt in ready.values()))
    except OSError as error:
        raise _NotExported(f"{named}: {reason(error)}") from None
    return Path(output), best, [f"{named}: {quantity(len(ready), 'attempt')}"]


def _default_to_only_student(home: Home) -> None:
    """If no ID is set and all saved games belong to one student, use that student."""
    names = tuple(home.count_plays())
    if not home.student and len(names) == 1:
        home.student = names[0]


def _best(id: str, home: Home) -> RankedGame | None:
    """The student's best attempt at a built-in level or level file."""
    shipped = campaign.shipped()
    if shipped.has(id):
        home.pack, home.digests = "", frozenset()
        return best_attempt(shipped.level(id), home.plays(), home)
    if not (id.endswith(".toml") or os.path.exists(id)):
        raise file_error("", shipped.unknown_level_message(id))
    homework = open_homework(id)
    if not homework.single:
        raise file_error(id, f"a pack must be exported on its own: export {id}")
    select_homework(home, homework)
    return best_attempt(homework.levels[0], home.plays(), home)
