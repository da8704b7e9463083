"""Grades one homework, and writes each of its outputs from the same results."""

import os
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import TextIO

from levels.course.folder.unstored_marks import marks_lost
from levels.course.folder.week import Week
from levels.course.grading.class_marks import ClassMarks, mark_class, with_owners
from levels.course.grading.class_work import ClassWork
from levels.course.grading.graded import Graded
from levels.course.grading.marking.decisions_file import DecisionsFile
from levels.course.grading.marking.history import History
from levels.course.grading.marking.lateness import UNKNOWN
from levels.course.grading.marking.results import Result
from levels.course.grading.marking.review import record_cases
from levels.course.grading.ownership.submissions import Submission, count_submissions
from levels.course.grading.platforms.publishing import first_few
from levels.course.grading.replaying.class_replay import ClassReplay
from levels.course.grading.replaying.workers import raise_enemy_error
from levels.course.grading.reports.class_notes import ClassNotes
from levels.course.grading.reports.feedback_folder import refuse_other_files
from levels.course.grading.reports.mark_tables import MarkTables
from levels.course.grading.reports.misconceptions import Misconceptions
from levels.format.io.errors import LevelErrors, file_error
from levels.format.io.sanitize import clean
from tui.cli.commands.class_reports import write_class_feedback, write_reports
from tui.cli.commands.oral_sheets import OralSheets
from tui.cli.commands.output import output_files
from tui.cli.commands.overwrites import protect_files, require_outside, require_private
from tui.cli.commands.wanted import Targets
from tui.cli.progress import show_progress, with_progress


@dataclass(frozen=True)
class Storage:
    """What a run knows of the runs before it.

    Attributes:
        week: the week whose stored submissions are graded; None for files that are only given.
        is_complete: whether the submissions are all that there are so far.
        is_first: whether the week has marks that were not derived from stored submissions.
        is_dry: whether the decisions file must be left as it is.
        new_files: the names of the submissions that were stored just now.
    """

    week: Week | None = None
    is_complete: bool = False
    is_first: bool = False
    is_dry: bool = False
    new_files: Collection[str] = ()


@dataclass(frozen=True)
class Outcome:
    """`summary` has the notes on the class, and `written` those on the outputs. `code` is the exit code.

    `decisions` is the content of the decisions file that the results follow from.
    """

    files: Sequence[Graded]
    results: Sequence[Result] = ()
    summary: Sequence[str] = ()
    written: Sequence[str] = ()
    needs_review: bool = False
    code: int = 0
    decisions: bytes = b""

    def print_notes(self, err: TextIO) -> None:
        for note in dict.fromkeys(filter(None, (*self.summary, *self.written))):
            print(note, file=err)

    def exit_code(self) -> int:
        """Raises `SimulatorUnavailableError` if some work is pending for lack of the enemy."""
        raise_enemy_error(self.files)
        return self.code


class GradingRun:
    """Checks the targets at once, before anybody has waited. `paths` are the files and folders given."""

    def __init__(
        self, work: ClassWork, targets: Targets, paths: Sequence[str], out: TextIO, err: TextIO
    ) -> None:
        _check_targets(work, targets, paths)
        self.work, self._targets, self._paths, self._out, self._err = work, targets, paths, out, err
        self._total = 0
        """The number of submissions, for the progress bar."""
        self._skipped = ""
        """Why the optional table cannot be written."""
        try:
            self._tables = MarkTables(work, targets.styles)
        except LevelErrors as error:
            if not targets.optional:
                raise
            tables = {file: style for file, style in targets.tables.items() if file != targets.optional}
            self._targets, self._skipped = replace(targets, tables=tables), str(error)
            self._tables = MarkTables(work, self._targets.styles)

    def grade(self, submissions: Iterable[Submission], storage: Storage) -> Outcome:
        """Raises `LevelErrors`."""
        work, targets = self.work, self._targets
        if self._err.isatty():
            self._total = count_submissions([storage.week.submissions] if storage.week else self._paths)
        plain = ClassReplay(work, submissions, storage.week.cache if storage.week else None)
        if targets.asked_sheets and storage.week is None:
            sheets = OralSheets(work, targets.asked_sheets)
            files = self._replayed(sheets.replayed(plain))
            return self._with_sheets(Outcome(files, summary=work.notes), files)
        mistakes = Misconceptions(work.homework, work.students)
        replay = replace(plain, feedback=bool(targets.feedback), report=bool(targets.html))
        files = self._replayed((number, mistakes.take(graded)) for number, graded in replay)
        outcome = self._write(files, mistakes, storage)
        if targets.oral:
            # The searches for the feedback and the report may find other winners, but the questions must stay.
            outcome = self._with_sheets(
                outcome, self._replayed(plain) if replay.feedback or replay.report else files
            )
        return outcome

    def _replayed(self, results: Iterable[tuple[int, Graded]]) -> list[Graded]:
        return with_owners(self.work, with_progress(results, self._total, "submissions"))

    def _write(self, files: Sequence[Graded], mistakes: Misconceptions, storage: Storage) -> Outcome:
        work, targets, options = self.work, self._targets, self.work.options
        # Read it again, because the lecturer may have saved it during grading.
        file = None if options.decisions is None else DecisionsFile(options.decisions)
        history = History(work.homework.id, file, (*targets.tables, *targets.html, *targets.feedback))
        marked = mark_class(work, files, file, history.work, is_complete=storage.is_complete)
        everybody = [*marked.results, *marked.former]
        show_progress("Comparing the submissions...")
        notes = ClassNotes(marked, storage.week, storage.new_files)
        self._refuse_wrong_marks(marked, notes.cause, storage)
        recorded = list(history.check(everybody, penalty=work.penalty is not None))
        records = not (notes.cause or storage.is_dry)
        if file is not None and records:
            recorded += record_cases(file, marked.results, "" if history.knows_file else work.homework.id)
            if file.is_new and not (storage.week and storage.week.settings.decisions is None):
                recorded.append(f"{clean(file.path)}: created, so no earlier decisions were applied")
        tables = {style: self._tables.table(style, marked, notes.comparison) for style in targets.styles}

        written = []
        for folder in targets.feedback:
            written += write_class_feedback(folder, marked, is_complete=storage.is_complete, err=self._err)
        written += write_reports(targets.html, marked, notes.comparison, mistakes, self._err)
        written += (note for table in tables.values() for note in table.notes)
        with output_files(self._err) as outputs:
            for path, style in targets.tables.items():
                outputs.write(path, tables[style].content, keep=self._is_only_record(path, marked, storage))
                written.append(f"The marks are in {clean(path)}")
            if self._skipped:
                done = "was removed" if outputs.remove(Path(targets.optional), keep=True) else "was not written"
                written.append(f"{clean(targets.optional)} {done}: {self._skipped}")
        if targets.printed:
            is_trial = storage.is_dry and targets.printed == "text" and not storage.is_complete
            self._out.write(
                self._tables.text_of_submitters(marked) if is_trial else tables[targets.printed].text
            )
            self._out.flush()
        if records:
            history.save(everybody, penalty=options.late_penalty is not None and storage.week is None)
        lines = notes.lines(recorded, has_rows=targets.printed == "text", has_upload=self._tables.has_upload)
        if storage.is_dry:
            written.append("This was a dry run: no submission and no case was stored")
        review = notes.needs_review or any(each.needs_review for each in tables.values())
        decided = b"" if file is None else file.saved
        return Outcome(
            files, marked.results, list(lines), [*written, notes.cause], review, int(review), decided
        )

    def _refuse_wrong_marks(self, marked: ClassMarks, cause: str, storage: Storage) -> None:
        work, week = self.work, storage.week
        if cause and (self._targets.feedback or self._tables.has_upload):
            other = f" (or delete the files that do not belong from {week.submissions})" if week else ""
            raise file_error("", f"no marks were written: {cause}{other}")
        has_no_time = (each.status == "graded" and each.late.source == UNKNOWN for each in marked.results)
        if work.per_day and not work.homework.due and any(has_no_time):
            raise file_error(
                "", "no marks were written: --late-penalty needs a deadline. Add `due` to pack.toml"
            )
        if week and storage.is_first and (lost := self._marks_lost(str(week.marks), marked)):
            message = (
                f"has marks for {first_few(lost)}, whose submissions the earlier version did not store. "
                "Give `grade` those downloads once more, or move this file away to go on without them"
            )
            raise file_error(str(week.marks), message)

    def _is_only_record(self, path: str, marked: ClassMarks, storage: Storage) -> bool:
        """Whether a table that is about to be replaced may have marks that cannot be derived again."""
        if storage.week:
            return storage.is_first and path == str(storage.week.marks)
        return bool(self._marks_lost(path, marked))

    def _marks_lost(self, path: str, marked: ClassMarks) -> list[str]:
        if not Path(path).is_file():
            return []
        return marks_lost(Path(path), marked.results, self.work.students, self._tables.uploads)

    def _with_sheets(self, outcome: Outcome, files: Sequence[Graded]) -> Outcome:
        raise_enemy_error(files)
        targets = self._targets
        for folder in targets.oral:
            sheets = OralSheets(self.work, folder)
            if folder != targets.asked_sheets:
                outcome = replace(outcome, written=[*outcome.written, *sheets.update(files, self._err)])
                continue
            written = sheets.write(files, self._err)
            outcome.print_notes(self._err)
            code = sheets.report(files, written, as_json=targets.prints_questions, out=self._out, err=self._err)
            outcome = replace(outcome, summary=(), written=(), code=code)
        return outcome


def _check_targets(work: ClassWork, targets: Targets, paths: Sequence[str]) -> None:
    options = work.options
    inputs = (*paths, options.levels, options.roster, options.key_file, options.gradebook, options.decisions)
    inputs += tuple(each.path for each in work.homework.earlier)
    files = [*(("-o", each) for each in targets.tables), *(("--html", each) for each in targets.html)]
    files += (("--feedback", each) for each in targets.feedback)
    for at, (option, path) in enumerate(files):
        protect_files(path, option, (*inputs, *(other for _, other in files[at + 1 :])))
    folders = [*(("--feedback", each) for each in targets.feedback), *(("-o", each) for each in targets.oral)]
    for option, place in (*folders, ("--decisions", options.decisions)):
        require_outside(place, option, paths)
    for option, place in (*files, *folders, ("--decisions", options.decisions)):
        require_outside(place, option, [str(options.week.submissions)] if options.week else [])
        require_private(option, place)
    for folder in targets.feedback:
        refuse_other_files(Path(folder), work.homework.title, work.students.by_id if work.students else ())
    for folder in filter(os.path.isfile, targets.oral):
        raise file_error(folder, "is a file: give -o a folder")
