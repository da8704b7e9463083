"""Accounts for every mark: it goes in exactly one cell that the platform accepts, or it has a reason not to."""

from collections import Counter
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, replace

from levels.course.grading.platforms.uploads import Upload, parse_number
from levels.course.identity import BestFit, Identifier, link, names_differ, same_id, values
from levels.course.pack import round_points
from levels.course.roster import STATUS_HEADERS, Roster, Student
from levels.format.io.errors import line_errors


class Enrollment:
    """A roster joined with a gradebook. `by_name` lists the students who were matched by name alone."""

    def __init__(self, roster: Roster, gradebook: Roster) -> None:
        self._gradebook = gradebook
        if roster.students == gradebook.students:
            self._matches = {id: BestFit((id,)) for id in roster.by_id}
        else:
            self._matches = link(roster.directory, gradebook.directory)
        claims = Counter(key for match in self._matches.values() for key in match.keys)
        self._rows = {
            id: gradebook.by_id[match.keys[0]]
            for id, match in self._matches.items()
            if len(match.keys) == 1 and claims[match.keys[0]] == 1
        }
        if problems := dict(self._mix_ups(roster)):
            raise line_errors(roster.file, problems)
        self.by_name = {id for id in self._rows if self._matches[id].by_name}
        self.roster = replace(roster, students=tuple(map(self._merged, roster.students)))

    def _mix_ups(self, roster: Roster) -> Iterator[tuple[int, str]]:
        """The roster's lines whose ID or address leads to one gradebook row, and whose name to another."""
        for id, row in self._rows.items():
            student = roster.by_id[id]
            if names_differ(student.identifiers, row.identifiers):
                for namesake in self._gradebook.matching(Identifier("name", student.name))[:1]:
                    yield (
                        student.row.line,
                        (
                            f"{student.name} has the ID or e-mail address of {row.name} in "
                            f"{self._gradebook.file} "
                            f"(lines {namesake.row.line} and {row.row.line}): correct one of the two files"
                        ),
                    )

    def _merged(self, student: Student) -> Student:
        row = self._rows.get(student.id)
        if row is None or row == student:
            return replace(student, late=row is not None and row.late)
        # The gradebook knows this assignment's groups; the roster may list others.
        own = [
            each for each in student.identifiers if each.type != "group" or not values(row.identifiers, "group")
        ]
        return replace(student, identifiers=(*own, *row.identifiers), late=row.late)

    def choose_rows(self, answers: Mapping[str, str]) -> None:
        """Give namesakes the rows that the lecturer has named, by any ID in them."""
        for id, answer in answers.items():
            for row in self._candidates(id) if answer else ():
                if same_id(answer) in map(same_id, row.ids):
                    self._rows[id] = row
                    self.by_name.discard(id)

    def rivals(self, id: str, accounts: Collection[Identifier]) -> list[Student]:
        """The rows that may be a student's, if it is not known which one is, or whether the only one is."""
        return [] if id in self._rows or self._submitters_row(id, accounts) else self._candidates(id)

    def _candidates(self, id: str) -> list[Student]:
        return [self._gradebook.by_id[key] for key in self._matches.get(id, BestFit()).keys]

    def _submitters_row(self, id: str, accounts: Collection[Identifier]) -> Student | None:
        """Of the rows of namesakes, that of the account from which the work came."""
        rows = [row for row in self._candidates(id) if any(each in row.identifiers for each in accounts)]
        return rows[0] if len(rows) == 1 else None

    def is_late(self, account: Identifier | None) -> bool:
        """Whether the gradebook lists an account's submission as late, even if its row is anonymous."""
        return account is not None and any(row.late for row in self._gradebook.matching(account))

    def moodle_rows(self, accounts: Mapping[str, Collection[Identifier]]) -> dict[str, Student]:
        """Each student's row in Moodle's worksheet; empty for any other gradebook."""
        rows = {id: self.row_of(id, accounts[id]) for id in accounts if self._gradebook.kind == "moodle"}
        return {id: row for id, row in rows.items() if isinstance(row, Student)}

    def statuses(self, accounts: Mapping[str, Collection[Identifier]]) -> dict[str, str]:
        """Each student's submission status in Moodle's worksheet."""
        columns = [
            index for index, cell in enumerate(self._gradebook.header.cells) if cell.lower() in STATUS_HEADERS
        ]
        return {id: each.row[columns[0]] for id, each in self.moodle_rows(accounts).items() if columns}

    def row_of(self, id: str, accounts: Collection[Identifier]) -> Student | str:
        """The gradebook row of a student who submitted from these accounts, or the reason there is none."""
        if len(accounts) > len({account.type for account in accounts}):
            return "submitted from more than one account"
        row = self._rows.get(id) or self._submitters_row(id, accounts)
        for account in accounts:
            if account.type == "participant" and self._gradebook.kind == "moodle":
                found = self._gradebook.matching(account)
                if row is None and len(found) == 1 and found[0].anonymous:
                    return found[0]
                if row is not None and row not in found:
                    return (
                        f"submitted as participant {account.value}, which is not this student's number; "
                        "is the worksheet from another assignment?"
                    )
        if row is None and self._candidates(id):
            return "the gradebook does not tell this student from a namesake"
        return row or "no row in the gradebook matches this student; if they enrolled late, export it again"


@dataclass(frozen=True, slots=True)
class LedgerEntry:
    """What happened to one mark.

    Attributes:
        student, points: the student's ID in the roster, and the mark on the gradebook's scale.
        row: the ID of the gradebook row that received it; "" if it was not placed.
        replaced: the different mark that was in that cell; "" if none.
        reason: why it was not placed.
    """

    student: str
    points: float
    row: str = ""
    replaced: str = ""
    reason: str = ""


class Ledger:
    """Places marks in a gradebook column. The file and the summary are both made from its `entries`.

    `totals` and `accounts` give each student's mark and platform accounts, by ID. The marks are out of
    `maximum`, and are scaled to the column's.
    """

    def __init__(
        self,
        upload: Upload,
        enrollment: Enrollment,
        totals: Mapping[str, float],
        accounts: Mapping[str, Collection[Identifier]],
        maximum: float = 0,
    ) -> None:
        self.upload, self.enrollment, self.maximum = upload, enrollment, maximum
        # A column that is worth nothing is for extra credit.
        if maximum and upload.maximum and upload.maximum != maximum:
            totals = {
                id: round_points(round(each * upload.maximum / maximum, 2)) for id, each in totals.items()
            }
        rows = {id: enrollment.row_of(id, accounts.get(id, ())) for id in totals}
        self._claims = Counter(rows.values())
        self.entries = tuple(self._entry(id, points, rows[id]) for id, points in totals.items())

    def _entry(self, student: str, points: float, row: Student | str) -> LedgerEntry:
        if isinstance(row, str):
            return LedgerEntry(student, points, reason=row)
        if self._claims[row] > 1:
            return LedgerEntry(student, points, reason=f"{row.label} submitted the work of several students")
        if reason := self.upload.refusal(row, points):
            return LedgerEntry(student, points, reason=reason)
        current = self.upload.current(row)
        return LedgerEntry(student, points, row.id, "" if parse_number(current) == points else current)

    def render(self) -> str:
        """The file to import."""
        return self.upload.render({entry.row: entry.points for entry in self.entries if entry.row})
