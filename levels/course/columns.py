"""Finds the header of a roster or gradebook and works out what its columns mean."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Final, Literal

from levels.course.identity import IdType, plain_words
from levels.course.sheet import Row, Sheet

Kind = Literal["canvas", "moodle", "table"]

_HEADINGS: Final[Mapping[str, str]] = {
    "login": """
        sis login id, login id, login, username, user name, user, user id, net id, uniqname, account, kennung,
        benutzername, anmeldename, nutzername, nom d’utilisateur, nombre de usuario, usuario, nome utente
    """,
    "id": """
        id, student id, student, studentid, identifier, identifikator, identifiant, identificador,
        identificatore
    """,
    "number": """
        id number, student number, student no, matriculation number, matriculation no, matric no, sis user id,
        matrikelnummer, matrikel nr, matrikelnr, matr nr, matrnr, id nummer, numero d’etudiant,
        numero d’identification, numero de id, numero de matricula, matricula, matricola, numero id
    """,
    "email": """
        email, e mail, mail, email address, e mail address, e mail adresse, emailadresse, mailadresse, courriel,
        adresse de courriel, correo, correo electronico, direccion de correo, direccion email, indirizzo email,
        e mailadres, endereco de email, e postadress, e postadresse, adres e mail
    """,
    "name": """
        name, full name, student name, display name, vollstandiger name, vor und nachname, nom complet,
        nombre completo, nome completo, volledige naam, naam
    """,
    "first": """
        first name, firstname, given name, given names, forename, vorname, prenom, nombre, nome, voornaam
    """,
    "last": """
        last name, lastname, surname, family name, nachname, familienname, nom, nom de famille, apellido,
        apellidos, apellido s, cognome, achternaam, sobrenome
    """,
    "sid": "sid, orgdefinedid, org defined id",
    "group": "group, group name, group number, project group, team, team name, team number, project team, "
    "gruppe, groupe, grupo, gruppo, groep",
    "groups": "groups, gruppen, groupes, grupos, gruppi, groepen",
}
"""Meaning of a column -> its possible headers, without accents, hyphens or capitals."""
_MEANING: Final = {name.strip(): what for what, names in _HEADINGS.items() for name in names.split(",")}
_HEADER_ROWS: Final = 30

PARTICIPANT: Final = re.compile(
    r"participant|teilnehmer|partecipante|deelnemer|delta[gk]|osallistuja|uczestnik|účastník", re.IGNORECASE
)
"""Moodle's label for a numbered student, in several languages."""
NUMBERED: Final = re.compile(r"(\D+)(\d+)\Z")
PARENTHESIZED: Final = re.compile(r".*[(（].+[)）]\Z")
_EMAIL: Final = re.compile(r"[^@\s,;|]+@[^@\s,;|]+\Z")


@dataclass(frozen=True, slots=True)
class ColumnTable:
    """A sheet with its columns identified.

    Attributes:
        header: the header row; empty if there is none.
        columns: meaning -> the first column with that meaning.
        kind: the platform that exported it.
        note: what had to be assumed to read the sheet.
    """

    header: Row
    rows: tuple[Row, ...]
    columns: Mapping[str, int]
    kind: Kind = "table"
    note: str = ""

    @property
    def id_type(self) -> IdType:
        """What the “ID” column holds. A lecturer's own table may start with “Student, ID” too."""
        if self.kind == "moodle":
            return "participant"
        cells = {cell.lower() for row in (self.header, *self.rows[:2]) for cell in row.cells}
        return "canvas" if cells & {"sis login id", "sis user id", "points possible"} else "id"


def table_of(sheet: Sheet) -> ColumnTable:
    """Interpret a sheet, taking the row that names the most columns as its header."""
    best = ColumnTable(Row(0, ()), sheet.rows, {}, "table", sheet.note)
    for at, header in enumerate(sheet.rows[:_HEADER_ROWS]):
        rows = sheet.rows[at + 1 :]
        kind, columns = _interpret(header, rows)
        if len(columns) > len(best.columns) and columns.keys() - {"group", "groups"}:
            best = ColumnTable(header, rows, columns, kind, sheet.note)
    if not best.columns and all(sum(map(bool, row.cells)) == 1 for row in sheet.rows):
        # A list with one ID per line needs no header.
        return ColumnTable(best.header, sheet.rows, {"id": 0}, "table", sheet.note)
    return best


def _interpret(header: Row, rows: Sequence[Row]) -> tuple[Kind, dict[str, int]]:
    names = [plain_words(cell) for cell in header.cells]
    columns: dict[str, int] = {}
    for column, name in enumerate(names):
        if name in _MEANING:
            columns.setdefault(_MEANING[name], column)
    # “Student” holds names when another column holds the IDs.
    if "student" in names and ("id" in names or "login" in columns):
        columns.setdefault("name", names.index("student"))
        if columns.get("id") == names.index("student"):
            del columns["id"]
            columns |= {"id": names.index("id")} if "id" in names else {}
    if {"sis login id", "sis user id"} & set(names) or names[:2] == ["student", "id"]:
        return "canvas", columns
    if not _is_worksheet(header, rows[:_HEADER_ROWS], columns):
        return "table", columns
    # A worksheet has the same layout in every language.
    columns.setdefault("id", 0)
    email = next((column for column, cell in enumerate(rows[0].cells[:4]) if _EMAIL.match(cell)), 0)
    return "moodle", ({"name": 1, "email": email} if email > 1 else {}) | columns


def _is_worksheet(header: Row, rows: Sequence[Row], columns: Mapping[str, int]) -> bool:
    """Recognize Moodle's grading worksheet by “Participant 7”, or else by its “Last modified (…)” pair."""
    numbered = [NUMBERED.match(row[columns.get("id", 0)]) for row in rows]
    if "id" in columns and any(found and PARTICIPANT.match(found[1]) for found in numbered):
        return True
    dates = [column for column, cell in enumerate(header.cells) if PARENTHESIZED.match(cell)]
    return bool(rows) and all(numbered) and sum(holds_dates(rows, column) for column in dates) >= 2


def holds_dates(rows: Sequence[Row], column: int) -> bool:
    """Whether every cell of a column is a Moodle timestamp or the dash that stands for none."""
    return all(row[column] == "-" or re.search(r"\d{4}.*\d[:.]\d\d", row[column]) for row in rows)
