"""What `grade` checks after marking: new suspicions, the decisions that it applied, and doubtful times."""

import os
import re
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Final
from zoneinfo import ZoneInfo

from pydantic import BaseModel, ValidationError

from levels.course.grading.marking.decisions import KINDS, work_code
from levels.course.grading.marking.decisions_file import DecisionsFile
from levels.course.grading.marking.lateness import CLOCK, GRADESCOPE, LECTURER, LOCAL_TIMES, MOODLE, Lateness
from levels.course.grading.marking.results import Case, Result
from levels.course.grading.platforms.publishing import first_few
from levels.format.io.errors import LevelErrors, file_error, write_file
from levels.format.io.sanitize import clean
from levels.phrases import count, join_names


def record_cases(file: DecisionsFile, results: Sequence[Result], homework: str = "") -> list[str]:
    """Append the cases that the file lacks and the ID of its `homework`, and return notes for the lecturer.

    Raises:
        LevelErrors: a decision cannot be applied, or the file cannot be written.
    """
    notes, added, errors = [], [], {}
    for result in results:
        own, cases = result.decisions, {case.code: case for case in result.cases}
        for word, message in _outdated(result):
            # An old `late` is still right for the old submissions, if this run has any.
            if word == "late" and any(each.source == LECTURER for each in result.times):
                notes.append(f"{clean(file.path)}:{own.lines[word]}: {message}")
            else:
                errors[own.lines[word]] = message
        for code, case in cases.items():
            row = case.row
            if code not in own.cases:
                added.append(
                    {
                        "student": row.student,
                        # An empty cell would let the earlier mark settle this case unseen.
                        "decision": "" if own.mark is None else "undecided",
                        "name": row.name,
                        "problem": _problem([each for each in result.cases if each.code == code]),
                        "case": code,
                    }
                )
            elif own.cases[code] == "accepted" and not case.replayed and own.mark is None:
                errors[own.lines[code]] = (
                    "this attempt cannot be replayed, so its points are unknown: write “mark” and the total"
                )
        notes += [
            f"{clean(file.path)}:{own.lines[code]}: “{word}” was not used: that case no longer occurs"
            for code, word in own.suspicions.items()
            if word in ("accepted", "confirmed") and code not in cases
        ]
        notes += [
            f"{clean(file.path)}:{own.lines[code]}: {result.student} gets a mark despite this case. "
            "Grade all submissions together, or delete the row if it is resolved"
            for code in result.dropped_cases
        ]
    kinds = Counter(kind for each in results for kind in {case.kind for case in each.cases})
    rows_for_all = [
        {"student": "all", "problem": f"{whom}, unless their own row is decided", "case": kind}
        for kind, whom in KINDS.items()
        if kinds[kind] > 1 and kind not in results[0].decisions.for_all
    ]
    unlabelled = homework if not file.homeworks() else ""
    listed = {code: each.decisions.lines[code] for each in results for code in each.decisions.suspicions}
    if unlabelled and listed and not any(case.code in listed for each in results for case in each.cases):
        errors[min(listed.values())] = (
            f"none of these cases occurs: if the file is for this homework, add “# homework: {homework}”"
        )
    if errors:
        raise file.error(errors)
    file.append([*added, *rows_for_all], unlabelled)
    if file.is_new:
        notes.append(f"{clean(file.path)}: created, so no earlier decisions were applied")
    return [*notes, f"{clean(file.path)}: added {count(len(added), 'case')}"] if added else notes


def _problem(parts: Sequence[Case]) -> str:
    """Describes a case, which has a part for each level of a copied file."""
    row = parts[0].row
    if row.verdict == "disputed":
        return f"{row.reason}. Write accepted for the first figure, or confirmed for the second"
    if len(parts) == 1:
        return ": ".join(filter(None, (row.level or row.file, row.reason)))
    edited = [each.row.level for each in parts if each.row.verdict == "edited"]
    text = f"{count(len(parts), 'level')}: same file as {join_names(row.same_as)}"
    return f"{text}; edited: {join_names(edited)}" if edited else text


def _outdated(result: Result) -> Iterator[tuple[str, str]]:
    """Each decision that was made before some of the student's work, with a message."""
    for word, known in result.decisions.work.items():
        if not result.work <= known and (word == "mark" or result.decisions.mark is None):
            message = (
                f"this “{word}” does not cover the work that {result.student} has submitted since. "
                f"Change or delete it, or write {work_code(result.work)} in its comment to cover that too"
            )
            yield word, message


# Records the decisions that a run applied, in a hidden file beside each output and the decisions file.

_SUFFIX: Final = ".applied"
_TRACE: Final = re.compile(
    rb"((set|accepted|reviewed) by|according to) the lecturer|-day extension"
    rb"|,(accepted|confirmed|overridden|the lecturer),"
)
"""The traces of a decision in the output of release 7db26e8c, which kept no record."""


class _Record(BaseModel):
    """What one run applied. `file` is the decisions file's path, and `work` is `History.work`."""

    homework: str = ""
    file: str = ""
    decisions: list[str] = []
    penalty: bool = False
    work: dict[str, list[str]] = {}


class History:
    """The earlier runs for one homework.

    Attributes:
        work: the attempts that each `mark` and `late` decision was made for, by `Decisions.key`.
        knows_file: whether the decisions file was used for this homework before.
    """

    def __init__(self, homework: str, file: DecisionsFile | None, outputs: Sequence[str | None]) -> None:
        self._homework, self._outputs = homework, [Path(each) for each in outputs if each]
        self._file = None if file is None else Path(os.path.realpath(file.path))
        self._in_use = "" if file is None or file.is_new else str(self._file)
        earlier = _read(_record_path(Path(self._in_use))) if self._in_use else _Record()
        self.knows_file = earlier.homework == homework
        self.work = earlier.work if self.knows_file else {}
        # If the course folder was moved, the records still hold the decisions file's old path.
        self._paths = {self._in_use, earlier.file} if self.knows_file else {self._in_use}
        if file is not None and earlier.homework and not self.knows_file and not file.homeworks():
            fix = f"if it is for this homework now, add “# homework: {homework}”"
            raise file_error(file.path, f"this file was used for {clean(earlier.homework)}: {fix}")

    def check(self, results: Sequence[Result], *, penalty: bool) -> Iterator[str]:
        """Yield notes, or raise `LevelErrors` if a forgotten option would undo an earlier run's decisions."""
        current = set(_decided(results))
        for output in filter(os.path.exists, self._outputs):
            earlier = self._earlier(_record_path(output))
            lost = first_few([each for each in earlier.decisions if each not in current])
            if lost and earlier.file in self._paths:
                yield f"No longer in the decisions file: {lost}"
            elif lost or (not self._in_use and not _record_path(output).exists() and _has_traces(output)):
                undone = f"earlier decisions ({lost})" if lost else "earlier decisions"
                fix = f"pass --decisions {clean(earlier.file) or 'FILE'}, or choose another output"
                if lost and not (os.path.isfile(earlier.file) and os.path.getsize(earlier.file)):
                    fix = (
                        f"{clean(earlier.file)} is missing or empty. Restore it or pass its new name with "
                        f"--decisions, or move {output} away to start again"
                    )
                raise file_error(str(output), f"this run would undo {undone}: {fix}")
            if earlier.penalty and not penalty:
                fix = "pass --late-penalty again, or --late-penalty 0"
                raise file_error(str(output), f"this run would undo earlier late penalties: {fix}")
        for path in () if self._in_use else sorted(Path().glob(f".*{_SUFFIX}")):
            # This run does not depend on these files, and they may belong to another program.
            with suppress(LevelErrors):
                if (earlier := self._earlier(path)).decisions:
                    yield f"The earlier decisions in {clean(earlier.file)} were not applied: use --decisions"

    def save(self, results: Sequence[Result]) -> None:
        """Record this run, once its outputs are written."""
        record = _Record(
            homework=self._homework,
            file=str(self._file or ""),
            decisions=list(_decided(results)),
            penalty=any(each.penalty for each in results),
            work={
                each.decisions.key(each.student, word): sorted(work)
                for each in results
                for word, work in each.decisions.work.items()
            },
        )
        for target in (*self._outputs, *filter(None, [self._file])):
            path = _record_path(target)
            needed = record.decisions or record.penalty or target == self._file or path.exists()
            if needed and (target.is_file() or target.is_dir()):
                write_file(path, record.model_dump_json().encode())

    def _earlier(self, path: Path) -> _Record:
        record = _read(path)
        return record if record.homework == self._homework else _Record()


def _read(path: Path) -> _Record:
    try:
        return _Record.model_validate_json(path.read_bytes()) if os.path.exists(path) else _Record()
    except OSError, ValidationError:
        raise file_error(str(path), "this record of an earlier run cannot be read: delete it") from None


def _record_path(target: Path) -> Path:
    target = Path(os.path.realpath(target))
    return target / _SUFFIX if os.path.isdir(target) else target.with_name(f".{target.name}{_SUFFIX}")


def _decided(results: Sequence[Result]) -> Iterator[str]:
    for each in results:
        own = each.decisions
        yield from (f"{each.student}'s {name}" for name in own.lines if own.cases.get(name, name))
    for each in results[:1]:
        yield from (f"the class's {kind}" for kind, word in each.decisions.for_all.items() if word)


def _has_traces(output: Path) -> bool:
    with suppress(OSError):
        files = output.glob("*.txt") if output.is_dir() else [output]
        return any(file.is_file() and _TRACE.search(file.read_bytes()) for file in files)
    return False


# Reports times that contradict each other, and late days that depend on an unknown time zone.

_DRIFT: Final = timedelta(minutes=10)
"""How far a student's clock may be ahead without a warning."""
_HOUR: Final = timedelta(hours=1)


def _days(result: Result, delay: timedelta) -> int:
    return Lateness(delay).days(result.decisions.extension, result.due)


def _later_by_own_clock(result: Result, time: Lateness) -> bool:
    return time.reported > time.delay + _DRIFT and _days(result, time.reported) > _days(result, time.delay)


def depends_on_zone(result: Result) -> bool:
    """Whether there is evidence that a penalty is wrong because the pack has the wrong time zone, or none."""
    return (result.status == "graded" and result.per_day > 0) and any(
        (each.source in LOCAL_TIMES and _later_by_own_clock(result, each))
        or (_near_end_of_day(result, each) and _clocks_changed_here(result.due, each.delay))
        for each in result.times
    )


def _clocks_changed_here(due: datetime | None, delay: timedelta) -> bool:
    """Whether this computer had the deadline's offset at the deadline, and another one after `delay`."""
    with suppress(OverflowError, OSError, ValueError):
        if due is not None:
            return due.astimezone().utcoffset() == due.utcoffset() != (due + delay).astimezone().utcoffset()
    return False


def _submitted_before_played(_: Result, time: Lateness) -> bool:
    return time.source in (*LOCAL_TIMES, GRADESCOPE) and time.reported > time.delay + _DRIFT


def _other_deadline(result: Result, time: Lateness) -> bool:
    return time.source not in (*LOCAL_TIMES, GRADESCOPE) and _later_by_own_clock(result, time)


def _read_as_utc(result: Result, time: Lateness) -> bool:
    return result.per_day > 0 and time.source in LOCAL_TIMES and getattr(result.due, "tzinfo", None) == UTC


def _near_end_of_day(result: Result, time: Lateness) -> bool:
    if not result.per_day or result.due is None or isinstance(result.due.tzinfo, ZoneInfo):
        return False
    # The original deadline is exact, even as a fixed offset.
    in_doubt = time.delay > _HOUR and time.source in (CLOCK, GRADESCOPE, MOODLE)
    return in_doubt and _days(result, time.delay - _HOUR) != _days(result, time.delay + _HOUR)


def _one_time_for_all(result: Result, time: Lateness) -> bool:
    return result.penalty > 0 and time.source == MOODLE and len(result.times) > 1


_WARNINGS: Final[dict[Callable[[Result, Lateness], bool], str]] = {
    _submitted_before_played: "Submitted before their attempts ended, so a time zone or their clock is wrong: "
    "{}. Check the pack's `time_zone`, or add `late` rows",
    _other_deadline: "Later by their own clock than the platform says: {}. "
    "Check that its deadline and extensions are the ones you meant",
    _read_as_utc: "The times in file names were read as UTC: {}. Name the course's `time_zone` in the pack",
    _near_end_of_day: "A clock change since the deadline would alter their late days: {}. "
    "Name the course's `time_zone` in the pack",
    _one_time_for_all: "Moodle gives only the time of the last upload, so all their files count as late: {}. "
    "If an earlier one earned more, add a `mark` row",
}


def time_warnings(results: Sequence[Result]) -> Iterator[str]:
    """A line for each kind of doubt, with the students it concerns."""
    graded = [each for each in results if each.status == "graded"]
    for applies, text in _WARNINGS.items():
        if students := [each.student for each in graded if any(applies(each, time) for time in each.times)]:
            yield text.format(first_few(students))
