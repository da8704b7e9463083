"""Grades homework that was corrected after it was handed out: `grade --earlier`."""

import os
from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import cached_property
from pathlib import Path

from engine.util.grammar import join_names, quantity
from levels.course.archive import is_archive
from levels.course.grading.graded import Attempt, Graded
from levels.course.grading.homework import Homework, homework_of
from levels.course.grading.marking.marks import Mark
from levels.course.grading.replaying.assigned_variants import ByKey
from levels.course.grading.replaying.attempt_result import stars_text
from levels.course.grading.replaying.grader import REWORDED, Grader
from levels.course.grading.replaying.searches import Needs
from levels.course.pack import pack_id
from levels.format.io.errors import LevelErrors, file_error
from levels.format.io.sanitize import clean
from levels.format.level import Level
from levels.store.outputs import REPLACED
from levels.store.transcript import Transcript


def with_earlier_versions(homework: Homework, paths: Sequence[str], home: Path) -> Homework:
    """The homework with these earlier versions, and with those that were kept beside it or in `home`."""
    named = tuple(_earlier_homework(path, homework) for path in paths)
    return replace(homework, earlier=(*named, *_kept_versions(homework, home)))


def _kept_versions(homework: Homework, home: Path) -> Iterator[Homework]:
    """The other packs with its ID: in `replaced`, or made from its folder."""
    if homework.path is None or homework.pack is None or homework.student:
        return
    folders = dict.fromkeys(os.path.normpath(each) for each in (os.path.join(homework.path, os.pardir), home))
    patterns = [f"{REPLACED}/*.pack", *([] if is_archive(homework.path) else [f"{homework.id}.pack"])]
    for file in (file for folder in folders for each in patterns for file in sorted(Path(folder).glob(each))):
        with suppress(LevelErrors):
            # Most are other weeks' packs, whose levels need not be loaded.
            found = homework_of(file) if pack_id(file) == homework.id else None
            if found and not found.student and found.digest != homework.digest:
                yield replace(found, was_found=True)


def _earlier_homework(path: str, homework: Homework) -> Homework:
    """Load an earlier version of the homework. Raises `LevelErrors` if it cannot be one."""
    if homework.path is None:
        raise file_error(path, "--earlier also needs the current version: --levels PACK")
    earlier = homework_of(path)
    if earlier.student != homework.student:
        raise file_error(path, "--earlier and --levels must both be packs, or assignments of the same student")
    if (earlier.pack is None) != (homework.pack is None):
        raise file_error(path, "--earlier and --levels must both be packs, or both be level files")
    if set(earlier.expected).isdisjoint(homework.expected):
        raise file_error(path, f"has no level of {homework.title}: pass the version that students were given")
    return earlier


class CorrectedGrader(Grader):
    """Accepts an attempt that is valid in any version of the homework, with the best result that it has."""

    @cached_property
    def _earlier(self) -> list[Grader]:
        """The report's runs are drawn on the current version, so older attempts are not analyzed."""
        given = self.given
        return [
            Grader(each, self.roster, replace(given, homework=each) if isinstance(given, ByKey) else None)
            for each in self.homework.earlier
        ]

    def _judge_attempt(self, play: Transcript, level: Level, owners: Sequence[str], needs: Needs) -> Attempt:
        current = super()._judge_attempt(play, level, owners, needs)
        found = [current]
        for version, grader in enumerate(self._earlier, 1):
            old = grader.homework.level(level.id)
            # A pack that was only found may be a draft, whose easier par must not raise a valid mark.
            if old and not (_is_valid(current) and (old.digest == level.digest or grader.homework.was_found)):
                grader.verdicts, grader.untimed, grader.compares = self.verdicts, self.untimed, self.compares
                grader.guard = self.guard
                attempt = grader._judge_attempt(play, old, owners, needs)
                found.append(replace(attempt, version=version, overruled=current.verdict))
        # Only the version with the same wording can tell whose variant was played.
        exact = [each for each in found if each.verdict != "other-level" and REWORDED not in each.remarks]
        best = max(exact or found, key=self._rank)
        if pending := next((each for each in found if each.verdict == "pending"), None):
            return replace(best, verdict="pending", reason=pending.reason, beaten_by=pending.beaten_by)
        if best.verdict == "edited" and best.solved and any(map(_is_valid, found)):
            # The par has changed, so the file records the stars of another version.
            best = replace(best, verdict="ok", reason=stars_text(best.stars, best.remarks))
            return replace(best, overruled=current.verdict)
        if best is current or best.verdict == "other-level":
            return best
        remark = "graded on an earlier version"
        return replace(best, reason=f"{best.reason}; {remark}", remarks=(*best.remarks, remark))

    def _rank(self, attempt: Attempt) -> tuple[object, ...]:
        points = self.homework.points_of(attempt) if attempt.counts else 0
        return attempt.counts, points, _is_valid(attempt), attempt.verdict != "other-level"


def _is_valid(attempt: Attempt) -> bool:
    return attempt.verdict in ("ok", "unfinished")


def earlier_work_note(files: Sequence[Graded]) -> str:
    """Say how much work the report's mistakes leave out; "" if none."""
    old = sum(bool(attempt.version) for file in files for attempt in file.attempts)
    return f"The report's mistakes leave out {quantity(old, 'attempt')} at an earlier version" if old else ""


def correction_notes(homework: Homework, rows: Sequence[Mark], files: Sequence[Graded]) -> Iterator[str]:
    """Name the earlier versions that were used and the levels that they lack, and suggest `--earlier`."""
    used = Counter(attempt.version for file in files for attempt in file.attempts if attempt.counts)
    for version, each in enumerate(homework.earlier, 1):
        if each.was_found and not used[version]:
            continue
        if each.was_found:
            yield f"Graded on the earlier pack {clean(each.path or '')}: {quantity(used[version], 'attempt')}"
        if new := [id for id in homework.expected if id not in each.expected]:
            yield (
                f"{clean(each.path or '')} lacks {join_names(new)}: "
                "students who have only that version cannot earn those points"
            )
    suspect = (row for row in rows if row.verdict in ("other-level", "edited"))
    if homework.path is not None and any(row.decision == "undecided" for row in suspect):
        yield (
            f"Some work does not match this version of {homework.title}. If you corrected it after handing "
            "it out, pass each version that students were given: --earlier FILE"
        )
