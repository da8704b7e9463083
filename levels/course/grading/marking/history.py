"""Records the decisions that a run applied, in a hidden file beside each output and the decisions file."""

import os
import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Final

from pydantic import BaseModel, ValidationError

from levels.course.grading.marking.decisions_file import DecisionsFile
from levels.course.grading.marking.results import Result
from levels.course.grading.platforms.publishing import first_few
from levels.format.io.errors import LevelErrors, file_error, write_file
from levels.format.io.sanitize import clean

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
        work: the attempts that each decision was made for; see `Decisions.bound`.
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

    def save(self, results: Sequence[Result], *, penalty: bool) -> None:
        """Record this run, once its outputs are written. `penalty` says that an option has set one."""
        record = _Record(
            homework=self._homework,
            file=str(self._file or ""),
            decisions=list(_decided(results)),
            penalty=penalty and any(each.penalty for each in results),
            work={key: sorted(work) for each in results for key, work in each.decisions.bound.items()},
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
