"""The students of a class, read from the lecturer's own table or from a learning platform's export."""

import os
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Any, Final

from levels.course.columns import NUMBERED, ColumnTable, Kind, table_of
from levels.course.identity import (
    Directory,
    Identifier,
    Identity,
    IdType,
    contradict,
    name_key,
    plain_words,
    same_id,
)
from levels.course.sheet import BAD_QUOTES, Row, Sheet, read_sheets
from levels.format.io.errors import LevelError, LevelErrors, file_error, line_errors
from levels.format.io.sanitize import clean, without_joiners
from levels.store.transcript import STUDENT

# The roster.

_ID_COLUMNS: Final[Mapping[Kind, Sequence[str]]] = {
    "table": ("id", "login", "number", "email", "sid", "name"),
    "canvas": ("login", "number", "id"),
    "moodle": ("login", "number", "email", "id"),
}
"""The columns that can supply a student's main ID, best first. Variants depend on it, so keep the order."""
_TYPES: Final[Mapping[str, IdType]] = {"login": "login", "number": "number", "sid": "number", "email": "email"}


_SCIENTIFIC: Final = re.compile(r"\d[.,]\d+E\+\d+\Z")
_REMARK: Final = re.compile(r"\s|\(")
"""Distinguishes a remark that is alone in its row from an ID."""
_TOTALS: Final = re.compile(
    r"(totals?|sum|average|mean|median|count|summe|gesamt|durchschnitt|mittelwert|anzahl|moyenne|suma|media)\Z"
)
LATE_STATUS: Final = re.compile(
    r" - [^-]*\b(late|spät|später|verspätet|retard|tard|tarde|después|ritardo|atrasado|laat)\b", re.IGNORECASE
)
"""Moodle's status for a late submission: “Submitted for grading - 2 hours late”."""
_NAME_SUFFIX: Final = re.compile(r"(?i:jn?r|sn?r|esq|ph\.? ?d|[bm]\.? ?sc)\.?|II|III|IV|M\.?D\.?|MBA")
"""What follows a comma without being a given name."""
_NO_GROUP: Final = re.compile(
    # What people type, and what programs write for a missing value. A cell of punctuation has no words.
    r"|n ?[adv]|k a|nan|null?|nil|none|no|not? (\w+ )*(groups?|teams?|applicable|assigned|set|yet)( yet)?"
    r"|(un|not )(assigned|grouped|allocated|decided|known)|without (a )?(group|team)|tb[acd]|pending|false"
    r"|blank|empty|solo|alone|individual(ly)?|(keine?|ohne)( gruppen?| team)?|einzeln|allein"
    r"|(aucune?|sans|pas de)( groupes?)?|ninguno|(sin|sem) grupos?|nenhum|nessuno|senza gruppo|geen( groep)?"
    # Moodle's `defaultteam`, `noteam` and `multipleteams`.
    r"|default (group|team)|standard ?gruppe|groupe par defaut|grupo (por defecto|predefinido|padrao)"
    r"|.*\b(kein(er)? (mitglied|gruppe)|d’aucun groupe|ningun grupo|nenhum grupo|nessun gruppo)\b.*"
    r"|member of more than one group.*"
)
"""The cells that mean "no group", as `plain_words`."""
_FORMULA_ERROR: Final = re.compile(r"#([A-Z]+|DIV/0)[!?]|#NV")
STATUS_HEADERS: Final = ("status", "statut", "estado", "estat", "stato")


@dataclass(frozen=True, slots=True)
class Student:
    """A student in a roster.

    Attributes:
        id: the main ID, which assignments and saved games use.
        name: “First Last”; "" if the roster has no names.
        email: in lower case; "" if the roster has none.
        ids: all of the student's IDs as plain text, `id` first.
        row: the student's row in the file.
        identifiers: the IDs, names and groups, each with its type.
        late: whether Moodle's worksheet lists the student's submission as late.
        has_left: whether the student is only remembered from an earlier roster.
        enrolled_later: if so, the IDs that were added since. One may be a correction of this one.
    """

    id: str
    name: str
    email: str
    ids: tuple[str, ...]
    row: Row
    identifiers: Identity = ()
    late: bool = False
    has_left: bool = False
    enrolled_later: frozenset[str] = frozenset()

    @property
    def label(self) -> str:
        """The student in a message: “Ada Lovelace (ada)”."""
        return f"{self.name} ({self.id})" if self.name and self.name != self.id else self.id

    @property
    def anonymous(self) -> bool:
        """Whether blind marking has left only a participant number."""
        return {each.type for each in self.identifiers} - {"group"} == {"participant"}


@dataclass(frozen=True)
class Roster:
    """The students of a class, in file order.

    Attributes:
        kind: the platform that exported it; "table" for any other list.
        above: the rows between the header and the first student, such as Canvas's “Points Possible”.
        notes: a sentence for everything that was assumed or skipped.
        teams: whether each group works as a team, so that a member's submission counts for all.
        id_column: what the column of the main IDs holds, such as "login" or "email".
    """

    file: str
    kind: Kind
    students: tuple[Student, ...]
    header: Row
    above: tuple[Row, ...] = ()
    notes: tuple[str, ...] = ()
    teams: bool = False
    id_column: str = "id"

    def __getstate__(self) -> dict[str, Any]:
        # The index cannot be pickled; worker processes rebuild it.
        return {name: value for name, value in vars(self).items() if name != "directory"}

    @cached_property
    def by_id(self) -> dict[str, Student]:
        return {student.id: student for student in self.students}

    @cached_property
    def directory(self) -> Directory:
        """The index for typed lookups. Its keys are the main IDs."""
        return Directory({each.id: each.identifiers or _default_identity(each) for each in self.students})

    @cached_property
    def _by_normalized_id(self) -> dict[str, Student]:
        return {same_id(student.id): student for student in self.students}

    def matching(self, *identity: Identifier) -> tuple[Student, ...]:
        """The students who fit these identifiers best."""
        return tuple(self.by_id[key] for key in self.directory.match(identity).keys)

    def candidates(self, text: str) -> tuple[Student, ...]:
        """The students who fit an ID or name that a person typed. Nobody types a platform's internal number."""
        student = self._by_normalized_id.get(same_id(text))
        if student is not None:
            return (student,)
        return self.matching(Identifier("id", text)) or self.matching(Identifier("name", text))

    def find(self, said: str) -> Student | None:
        """The student with this ID, email address or name; None unless exactly one fits."""
        found = self.candidates(said) or self.matching(
            Identifier("canvas", said), Identifier("participant", said)
        )
        return found[0] if len(found) == 1 else None


def roster_of(ids: Iterable[str]) -> Roster:
    """A roster for a class of which only the IDs are known."""
    return Roster("", "table", tuple(Student(id, "", "", (), Row(0, ())) for id in ids if id), Row(0, ()))


def read_roster(path: str | os.PathLike[str]) -> Roster:
    """Read a list of students.

    Raises:
        LevelErrors: the file is unreadable, has no column that identifies students, or repeats an ID.
    """
    file = os.fspath(path)
    tables = [(table_of(sheet), sheet) for sheet in read_sheets(path)]
    table, sheet = max(tables, key=lambda each: len(each[0].columns), default=(None, Sheet(())))
    if sheet.bad_line:
        raise line_errors(file, {sheet.bad_line: BAD_QUOTES})
    if table is None or not table.rows:
        raise file_error(file, "there are no students in this list")
    if not table.columns:
        found = ", ".join(f"“{cell[:40]}”" for cell in table.rows[0].cells[:6] if cell)
        message = f"no column is called “id”, “email” or “name”: rename one; the first row has {found}"
        raise file_error(file, message)
    return _roster(file, sheet, table)


def _default_identity(student: Student) -> Identity:
    """The identity of a student who has no typed identifiers, such as those of `roster_of`."""
    ids = (Identifier("id", each) for each in (student.id, *student.ids))
    return (*ids, Identifier("email", student.email), Identifier("name", student.name))


def _is_student(table: ColumnTable, row: Row) -> bool:
    """Whether a row is a student, rather than a total or a remark."""
    known = [row[column] for column in table.columns.values() if row[column]]
    if not plain_words(" ".join(known)):
        return False
    if _TOTALS.match(plain_words(known[0])):
        # “Suma” and “Sum” are also names. A total has only figures beside it.
        return any(cell[0].isalpha() or "@" in cell for cell in known[1:])
    return len(table.columns) == 1 or sum(map(bool, row.cells)) > 1 or not _REMARK.search(known[0])


def _header_doubt(table: ColumnTable) -> str:
    """A warning if a list of one column may have lost a student to its header, or gained its header as one."""
    header, (first, *others) = table.header, table.rows
    if any(sum(map(bool, row.cells)) > 1 for row in (header, *table.rows)):
        return ""
    if header.cells:
        if header.line == 1 and "sid" not in table.columns:  # Sid is also a name.
            return ""
        return (
            f"warning: line {header.line}, “{''.join(header.cells)}”, is read as the header, so only the lines "
            "below it count. If it is a student, add a first line that says “id”"
        )
    is_numbered = "0" in _shape(first[0]) and any(_shape(first[0]) == _shape(row[0]) for row in others)
    if is_numbered or "@" in first[0] or not _is_student(table, first):
        return ""
    return (
        f"warning: line {first.line}, “{first[0][:60]}”, counts as a student. If it is a header, change it to "
        "“id”; otherwise, add such a line above it"
    )


def _shape(text: str) -> str:
    """The pattern of an ID, such as "a0" for both s123 and ab7."""
    return re.sub(r"\d+", "0", re.sub(r"[^\W\d]+", "a", text))


def _roster(file: str, sheet: Sheet, table: ColumnTable) -> Roster:
    notes = [each for each in (table.note, _header_doubt(table)) if each]
    above: list[Row] = []
    rows: list[Row] = []
    canvas = table.kind == "canvas"
    for row in table.rows:
        name = name_key(_name(_cells(table, row)) or row[0])
        if row.cells == table.header.cells:
            continue
        if canvas and (name == "points possible" or (not rows and not row[table.columns.get("id", 1)])):
            above.append(row)
        elif canvas and name == "student test":
            notes.append("skipped Canvas's test student")
        elif not _is_student(table, row):
            text = next((cell for cell in row.cells if cell), "")
            notes.append(f"skipped line {row.line}, which is not a student: “{text[:60]}”")
        else:
            rows.append(row)
    if not rows:
        raise file_error(file, "there are no students in this list")
    if problems := sheet.problems(table.header, rows) or dict(_run_on_cells(table, rows)):
        raise line_errors(file, problems)
    id_column = _id_column(table, rows)
    students: dict[str, Student] = {}
    errors: list[LevelError] = []
    for row in rows:
        student = _student(table, row, id_column)
        earlier = students.get(same_id(student.id))
        problem = _problem(student, earlier, table.header[table.columns[id_column]])
        if problem:
            errors.append(LevelError(clean(file), row.line, 1, problem))
        elif earlier is None:
            students[same_id(student.id)] = student
        else:
            notes.append(
                f"{student.id} is listed twice, in lines {earlier.row.line} and {row.line}, and counts once"
            )
    if errors:
        raise LevelErrors(errors)
    found = tuple(students.values())
    return Roster(file, table.kind, found, table.header, tuple(above), tuple(notes), id_column=id_column)


def _run_on_cells(table: ColumnTable, rows: Sequence[Row]) -> Iterator[tuple[int, str]]:
    """Two stray quotation marks make one valid cell of all the students between them."""
    for row in rows:
        cells = (cell for column, cell in enumerate(row.raw) if column in table.columns.values())
        if any(re.search(r"\n.*[,;\t|]", cell) for cell in cells):
            yield row.line, BAD_QUOTES


def _id_column(table: ColumnTable, rows: Sequence[Row]) -> str:
    """The column of the main IDs: a table's own “id”, or else the first that covers the most students."""
    filled = {
        meaning: [row[table.columns[meaning]] for row in rows if row[table.columns[meaning]]]
        for meaning in _ID_COLUMNS[table.kind]
        if meaning in table.columns
    }
    if not filled:
        return next(meaning for meaning in table.columns if meaning not in ("group", "groups"))
    if table.kind != "table":
        # Two accounts may share an email address, but each needs its own row.
        return max(filled, key=lambda meaning: len(set(filled[meaning])))
    return "id" if filled.get("id") else max(filled, key=lambda meaning: len(filled[meaning]))


def _cells(table: ColumnTable, row: Row) -> dict[str, str]:
    """A row's non-empty cells by meaning, without the “#” that Brightspace puts before IDs."""
    cells = {meaning: row[column] for meaning, column in table.columns.items()}
    cells |= {meaning: cells[meaning].removeprefix("#") for meaning in ("login", "sid") if meaning in cells}
    return {meaning: cell for meaning, cell in cells.items() if cell}


def _student(table: ColumnTable, row: Row, id_column: str) -> Student:
    cells = _cells(table, row)
    name = _name(cells)
    id = without_joiners(name if id_column in ("name", "first", "last") else cells.get(id_column, ""))
    if "@" in id:
        id = id.lower()
    identifiers = tuple(dict.fromkeys(each for each in _identifiers(table, cells) if each.value))
    others = (each.value for each in identifiers if each.type not in ("name", "group"))
    late = table.kind == "moodle" and any(
        LATE_STATUS.search(row[column])
        for column, cell in enumerate(table.header.cells)
        if cell.lower() in STATUS_HEADERS
    )
    ids = tuple(dict.fromkeys((id, *others)))
    email = cells.get("email", "").lower()
    return Student(id, name, email if "@" in email else "", ids, row, identifiers, late)


def _identifiers(table: ColumnTable, cells: Mapping[str, str]) -> Iterator[Identifier]:
    for meaning, id_type in {**_TYPES, "id": table.id_type}.items():
        value = cells.get(meaning, "")
        if not _SCIENTIFIC.match(value):
            yield Identifier(id_type, value)
        if "@" in value:
            yield Identifier("email", value)
        if id_type == "participant" and (numbered := NUMBERED.match(value)):
            yield Identifier(id_type, numbered[2])
    yield Identifier("name", _name(cells))
    for group in (cells.get("group", ""), *cells.get("groups", "").split(",")):
        if not _NO_GROUP.fullmatch(plain_words(group)) and not _FORMULA_ERROR.fullmatch(group.strip()):
            yield Identifier("group", group.strip())


def _name(cells: Mapping[str, str]) -> str:
    first, last, full = (cells.get(part, "") for part in ("first", "last", "name"))
    # Beside a first name, a column called “Name” often holds only the last name.
    if not full or (first and not last and not set(name_key(first).split()) & set(name_key(full).split())):
        return f"{first} {last or full}".strip()
    parts = [part.strip() for part in full.split(",") if part.strip()]
    suffixes = [part for part in parts[1:] if _NAME_SUFFIX.fullmatch(part)]
    family, *given = [part for part in parts if part not in suffixes] or [""]
    return ", ".join([f"{', '.join(given)} {family}", *suffixes]) if given else full


def _problem(student: Student, earlier: Student | None, header: str) -> str:
    """Why a row is not a valid student; "" if it is."""
    column = f"“{header}”" if header else "the id"
    if not student.id:
        return f"{student.name or student.email or 'this student'} has no id: fill in {column}"
    if len(student.id) > STUDENT:
        return f"{column} is too long: at most {STUDENT} characters are allowed"
    if _SCIENTIFIC.match(student.id):
        return f"a spreadsheet has shortened the number {student.id}: format {column} as text and save it again"
    if earlier is not None and name_key(earlier.name) != name_key(student.name):
        return f"{student.name} has the same id as {earlier.name} in line {earlier.row.line}: “{student.id}”"
    is_named_only = student.id == student.name and not student.email
    if (
        earlier
        and student.id == student.name
        and (is_named_only or contradict(earlier.identifiers, student.identifiers))
    ):
        fix = "add an “id” column, or delete one row if they are the same person"
        return f"another student in line {earlier.row.line} is also called {student.name}: {fix}"
    return ""
