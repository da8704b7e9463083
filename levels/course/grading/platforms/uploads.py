"""The files that Canvas and Moodle import: which column takes the marks, and which marks they would skip."""

import re
from collections.abc import Mapping, Sequence
from typing import Final, Protocol

from levels.course.columns import PARENTHESIZED, holds_dates
from levels.course.grading.reports.cells import Cell, table
from levels.course.identity import plain_words, same_id
from levels.course.roster import Roster, Student
from levels.course.sheet import MAX_BYTES, Row
from levels.format.io.errors import LevelErrors, file_error
from levels.format.io.sanitize import clean

_RESERVED: Final = re.compile(r"(Current|Final|Override) (Score|Points|Grade|Status)")
"""Canvas ignores any column whose header contains this. The test is case-sensitive."""
_ASSIGNMENT_ID: Final = re.compile(r"\s*\(\d+\)\Z")
_GRADE: Final = re.compile("grade|bewertung|note|calificacion|valutazione|nota|cijfer|karakter|betyg|ocena")
_YES: Final = re.compile("yes|ja|oui|s[íìi]|sim|tak|ano|kyllä|igen|evet|да|是|はい", re.IGNORECASE)
_NO: Final = re.compile("no|nein|non|não|nee|nej|nei|nie|ne|ei|nem|hayır|нет|否|いいえ", re.IGNORECASE)


class Upload(Protocol):
    """A gradebook column that receives marks.

    Attributes:
        title: the column's header.
        maximum: what the assignment is worth there; None if unknown.
        advice: what the lecturer must do for the import to work; usually "".
    """

    platform: str
    gradebook: Roster
    title: str
    maximum: float | None
    advice: str

    def current(self, student: Student) -> str:
        """What a student's cell holds now."""

    def refusal(self, student: Student, points: float) -> str:
        """Why this mark cannot go in the student's cell; "" if it can."""

    def render(self, marks: Mapping[str, float]) -> str:
        """The file to import, given the new marks by the gradebook's main IDs."""


def parse_number(text: str) -> float | None:
    """A number as Canvas reads it: the last comma or point is the decimal separator."""
    found = re.fullmatch(r"(-?\d[\d., ]*?)(?:[.,](\d+))?", text)
    return float(f"{re.sub('[., ]', '', found[1])}.{found[2] or 0}") if found else None


class CanvasUpload:
    """Canvas treats every cell as a change, so it gets only one assignment, and only the rows with a mark."""

    platform = "Canvas"
    advice = ""

    def __init__(self, gradebook: Roster, title: str, column: str) -> None:
        header = gradebook.header.cells
        names = [plain_words(cell) for cell in header]
        if gradebook.kind != "canvas" or "section" not in names:
            raise _error(
                gradebook,
                "this is not a Canvas gradebook: export one (Grades, Export, Export Entire Gradebook) "
                "and pass it with --gradebook",
            )
        if header[:2] != ("Student", "ID") and header[:3] != ("LastName", "FirstName", "ID"):
            raise _error(
                gradebook, "Canvas needs “Student” and “ID” as the first columns: use an unedited export"
            )
        self.gradebook = gradebook
        self._width = names.index("section") + 1
        assignments = {
            index: cell
            for index, cell in enumerate(header)
            if index >= self._width
            and (_ASSIGNMENT_ID.search(cell) or (column and not _RESERVED.search(cell)))
            and not any(PARENTHESIZED.fullmatch(row[index]) and row[0] for row in gradebook.above)
        }
        self._column = _find_column(gradebook, assignments, column or title, subtitles=not column)
        self.title = header[self._column]
        self.maximum = parse_number(gradebook.above[-1][self._column]) if gradebook.above else None

    def current(self, student: Student) -> str:
        return student.row[self._column]

    def refusal(self, student: Student, points: float) -> str:
        if self.maximum is None:
            return "the row “Points Possible” has no maximum for this column; use an unedited export"
        return {
            "EX": "excused (EX) in Canvas; clear that cell to give a mark",
            "N/A": "Canvas shows N/A: the student is not assigned this work, or it is still anonymous",
        }.get(self.current(student).upper(), "")

    def render(self, marks: Mapping[str, float]) -> str:
        def line(row: Row, value: Cell) -> Sequence[Cell]:
            return [*(row[index] for index in range(self._width)), value]

        book = self.gradebook
        # Canvas finds the assignment by the number in its header, and does not rename it.
        rows = [line(book.header, _RESERVED.sub(lambda found: found[0].lower(), self.title))]
        rows += [line(row, row[self._column]) for row in book.above]
        rows += [line(each.row, marks[each.id]) for each in book.students if each.id in marks]
        return table(rows, keep_numbers=True)


class WorksheetUpload:
    """Moodle's grading worksheet, without the feedback columns so that Moodle keeps its comments."""

    platform = "Moodle"

    def __init__(self, gradebook: Roster, column: str) -> None:
        header = gradebook.header.cells
        rows = [student.row for student in gradebook.students]
        grade = column or next((cell for cell in header if _GRADE.fullmatch(plain_words(cell))), "Grade")
        self.gradebook = gradebook
        self._column = _find_column(gradebook, dict(enumerate(header)), grade)
        self.title = header[self._column]
        # In every language: grade, maximum or scale, [workflow], can be changed, then the two dates.
        self.maximum = parse_number(rows[0][self._column + 1]) if rows else None
        later = range(self._column + 1, len(header))
        dates = [i for i in later if PARENTHESIZED.match(header[i])] or [
            i for i in later if holds_dates(rows, i)
        ]
        if not dates or header[dates[-1]] == "Last modified (submission)":
            raise _error(
                gradebook, "Moodle needs the column “Last modified (grade)”: use an unedited worksheet"
            )
        self._changeable, self._modified = dates[0] - 1, dates[:2][-1]
        self.advice = ""
        if self.title != "Grade" and any(row[self._modified] != "-" for row in rows):
            self.advice = (
                "Moodle reads only English dates and would skip students who were graded before: when you "
                "upload, allow it to update records that were modified more recently"
            )

    def current(self, student: Student) -> str:
        return student.row[self._column]

    def unknown_lock(self, student: Student) -> str:
        """The student's “Grade can be changed” cell, unless it is a known word for yes or no."""
        word = student.row[self._changeable]
        return (
            "" if _YES.fullmatch(word) or _NO.fullmatch(word) or self._changeable <= self._column + 1 else word
        )

    def refusal(self, student: Student, points: float) -> str:
        if self.maximum is None:
            return "the worksheet has no maximum grade; set the assignment's grade type to “Point”"
        if _NO.fullmatch(student.row[self._changeable]):
            return "the grade is locked or overridden in Moodle"
        if not 0 <= points <= self.maximum:
            return f"Moodle accepts only 0 to {self.maximum:g}; change the assignment's maximum grade"
        return ""

    def render(self, marks: Mapping[str, float]) -> str:
        def line(row: Row) -> list[Cell]:
            cells = (*(row.raw or row.cells), *[""] * self._modified)
            return [clean(cell, MAX_BYTES, lines=True) for cell in cells[: self._modified + 1]]

        rows = [line(self.gradebook.header)]
        for student in self.gradebook.students:
            if student.id in marks:
                rows.append(line(student.row))
                rows[-1][self._column] = marks[student.id]
        return table(rows, keep_numbers=True)


class EmailUpload:
    """Email addresses and marks, for the CSV import of Moodle's gradebook."""

    platform = "Moodle"
    title = "Grade"
    maximum: float | None = None
    advice = ""

    def __init__(self, gradebook: Roster) -> None:
        self.gradebook = gradebook
        self._emails = [student.email for student in gradebook.students]
        if not any(self._emails):
            raise _error(
                gradebook,
                "nobody here has an e-mail address: download the assignment's grading worksheet from Moodle "
                "and pass it with --gradebook",
            )

    def current(self, student: Student) -> str:
        return ""

    def refusal(self, student: Student, points: float) -> str:
        if not student.email:
            return "no e-mail address in the roster"
        return "another student has the same e-mail address" if self._emails.count(student.email) > 1 else ""

    def render(self, marks: Mapping[str, float]) -> str:
        rows = [(each.email, marks[each.id]) for each in self.gradebook.students if each.id in marks]
        return table([("Email address", self.title), *rows])


def moodle_upload(gradebook: Roster, column: str) -> Upload:
    """The upload for a grading worksheet, or for any other list of students."""
    return WorksheetUpload(gradebook, column) if gradebook.kind == "moodle" else EmailUpload(gradebook)


def _find_column(gradebook: Roster, headers: Mapping[int, str], wanted: str, subtitles: bool = False) -> int:
    """The one column with this title. With `subtitles`, “Week 3” also matches the title “Week 3: Paxos”."""
    titles = {index: _ASSIGNMENT_ID.sub("", cell) for index, cell in headers.items()}
    searches = (
        [index for index, cell in cells.items() if form(cell) == form(text)]
        for text in ([wanted, wanted.partition(":")[0]] if subtitles else [wanted])
        for form in (same_id, plain_words)
        for cells in (titles, headers)
    )
    found: list[int] = next((each for each in searches if each), [])
    if len(found) == 1:
        return found[0]
    problem = f"several columns are called “{wanted}”" if found else f"there is no column “{wanted}”"
    options = ", ".join(f"“{name}”" for name in [headers[index] for index in found] or titles.values())
    fixes = [f"choose one of {options} with --column"] if options else []
    if not found and gradebook.kind == "canvas":
        fixes.append("publish the assignment and export the gradebook again")
    raise _error(gradebook, f"{problem}: {', or '.join(fixes)}")


def _error(gradebook: Roster, message: str) -> LevelErrors:
    return file_error(gradebook.file, message)
