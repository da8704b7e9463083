"""The marks of a class in each format: for the terminal, a spreadsheet, a program, Canvas or Moodle."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass

from levels.course.folder.week import Style
from levels.course.grading.class_marks import ClassMarks
from levels.course.grading.class_work import ClassWork
from levels.course.grading.marking.results import Result
from levels.course.grading.matching.matches import Comparison, match_fields
from levels.course.grading.platforms.ledger import Ledger
from levels.course.grading.platforms.uploads import CanvasUpload, Upload, moodle_upload
from levels.course.grading.reports.formats import formatted
from levels.course.grading.reports.summary import ledger_summary, lock_warnings
from levels.format.io.errors import LevelErrors, file_error


@dataclass(frozen=True)
class MarkTable:
    """`needs_review` says that a mark is missing from an import file, or that the platform may skip one."""

    style: Style
    text: str
    notes: Sequence[str] = ()
    needs_review: bool = False

    @property
    def content(self) -> bytes:
        # Excel needs a byte order mark to read accents. It breaks JSON, and Canvas's test for “LastName”.
        is_plain = self.style == "json" or self.text.isascii() or self.text.startswith("LastName,")
        return self.text.encode("utf-8" if is_plain else "utf-8-sig")


class MarkTables:
    """Raises `LevelErrors` if the gradebook does not suit one of the `styles`."""

    def __init__(self, work: ClassWork, styles: Collection[Style]) -> None:
        self._uploads = {style: _upload(work, style) for style in styles if style in ("canvas", "moodle")}
        self.uploads, self.has_upload = list(self._uploads.values()), bool(self._uploads)

    def table(self, style: Style, marked: ClassMarks, comparison: Comparison) -> MarkTable:
        results, enrollment = marked.results, marked.work.enrollment
        if style not in self._uploads or enrollment is None:
            return MarkTable(style, formatted(results, style, match_fields(comparison, results)))
        totals = {result.student: result.total for result in results if result.total is not None}
        ledger = Ledger(
            self._uploads[style], enrollment, totals, marked.marks.accounts(), _common_maximum(results)
        )
        warnings = list(lock_warnings(ledger))
        needs_review = bool(warnings) or any(entry.reason for entry in ledger.entries)
        return MarkTable(style, ledger.render(), [*warnings, *ledger_summary(results, ledger)], needs_review)

    def text_of_submitters(self, marked: ClassMarks) -> str:
        """The table for the terminal, without the students who have no file."""
        return formatted([each for each in marked.results if any(row.file for row in each.rows)], "text")


def _upload(work: ClassWork, style: Style) -> Upload:
    book, options = work.book, work.options
    if book is None:
        message = f"this format needs the list of students: export it from {style.title()} and pass --gradebook"
        raise file_error("", message)
    if style == "moodle":
        return moodle_upload(book, options.column)
    try:
        return CanvasUpload(book, work.homework.title, options.column)
    except LevelErrors:
        if options.week is None or options.gradebook:
            raise
    # The roster cannot stand in for it.
    fix = "export Canvas's gradebook (Grades, Export, Export Entire Gradebook), and save it there"
    raise file_error(str(options.week.gradebook), f"there is no such file: {fix}")


def _common_maximum(results: Sequence[Result]) -> float:
    """What the marks are out of. Without a pack, that depends on the levels that each student submitted."""
    first, *others = {each.maximum for each in results if each.total is not None and each.maximum} or {0}
    if others:
        message = "students have submitted different levels, so their marks have no common scale"
        raise file_error("", f"no marks were written: {message}. Pass the homework with --levels")
    return first
