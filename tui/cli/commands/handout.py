"""Writes the files for distributing assignments: instructions, a mail merge table and a zip for Moodle."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from engine.util.grammar import quantity
from levels.course.assignment_folder import StudentFile
from levels.course.grading.platforms.ledger import Enrollment
from levels.course.grading.reports.cells import table
from levels.course.identity import names_differ
from levels.course.instructions import INSTRUCTIONS, Access, Terms, course_instructions
from levels.course.moodle_zip import HANDOUT_ZIP, feedback_zip, participant_number
from levels.course.pack import Pack
from levels.course.roster import Roster, Student, read_roster
from levels.format.io.errors import file_error, line_errors
from levels.store.outputs import HANDOUT, REPLACED, Outputs

MAIL_MERGE = "mail-merge.csv"
_GET_WORKSHEET = (
    "enable “Offline grading worksheet” in the Moodle assignment, download the worksheet, "
    "and pass it as --gradebook"
)


def moodle_enrollment(roster: Roster, gradebook: str | None, *, must_be_moodle: bool) -> Enrollment | None:
    """Join the roster with Moodle's grading worksheet, which may be the roster itself; None without one."""
    worksheet = read_roster(gradebook) if gradebook else roster
    if any(map(participant_number, worksheet.students)):
        return Enrollment(roster, worksheet)
    if gradebook and must_be_moodle:
        raise file_error(gradebook, f"has no Moodle participant numbers: {_GET_WORKSHEET}")
    return None


def refuse_shared_addresses(roster: Roster) -> None:
    """A mail merge would send one student's assignment to another."""
    first: dict[str, Student] = {}
    problems = {
        each.row.line: f"{each.label} has the e-mail address of {other.label} in line {other.row.line}: "
        "give each their own"
        for each in roster.students
        if each.email
        and names_differ(each.identifiers, (other := first.setdefault(each.email, each)).identifiers)
    }
    if problems:
        raise line_errors(roster.file, problems)


@dataclass(frozen=True)
class Handout:
    """`shared` is the pack's file, if it suits everybody. Then there may be no `files`."""

    folder: Path
    pack: Pack
    files: Sequence[StudentFile]
    access: Access
    terms: Terms
    moodle: Enrollment | None
    shared: bytes | None

    def write(self, outputs: Outputs) -> list[str]:
        """Write the files into `folder`, and return a report."""
        public = self.folder / HANDOUT
        instructions, common = public / INSTRUCTIONS, public / f"{self.pack.id}.pack"
        text = course_instructions(
            self.pack, self.access, file=common.name if self.shared else "", terms=self.terms
        )
        outputs.write(instructions, text.encode())
        if self.shared:
            outputs.write(common, self.shared)
        has_address = self.access.page or self.access.install
        advice = "" if has_address else ". To say where to get the game, set page or install"
        # Earlier releases left these in the shared folder.
        private = (public / MAIL_MERGE, public / HANDOUT_ZIP)
        return [
            f"{instructions}: instructions for students{advice}",
            *(_write_mail_merge(outputs, self.folder / MAIL_MERGE, self.files) if self.files else ()),
            *self._write_moodle_zip(outputs),
            *_remove(outputs, *([] if self.shared else [common]), *private),
            *_move_copies_out(outputs, public / REPLACED),
        ]

    def _write_moodle_zip(self, outputs: Outputs) -> list[str]:
        path, moodle = self.folder / HANDOUT_ZIP, self.moodle
        if moodle is None or not self.files:
            return _remove(outputs, path)
        entries, skipped = [], []
        for file in self.files:
            row = moodle.row_of(file.student.id, ())
            if isinstance(row, str) or not participant_number(row):
                why = row if isinstance(row, str) else "no participant number"
                skipped.append(f"  left out {file.student.label}: {why}")
                continue
            text = course_instructions(self.pack, self.access, file.student.id, file.path.name, self.terms)
            entries += [(row, file.path.name, file.content), (row, "instructions.txt", text.encode())]
        if not entries:
            return [
                "no zip for Moodle, because the worksheet matches nobody in the roster. "
                "Check that it is this course's; if it is anonymous, use the mail merge",
                *_remove(outputs, path),
            ]
        outputs.write(path, feedback_zip(entries))
        return [f"{path}: feedback files for {quantity(len(self.files) - len(skipped), 'student')}", *skipped]


def _write_mail_merge(outputs: Outputs, path: Path, files: Sequence[StudentFile]) -> list[str]:
    rows = [("id", "name", "email", "file", "attachment", "status")]
    missing = []
    for file in files:
        student = file.student
        email = student.email or next((id for id in student.ids if "@" in id), "")
        rows.append((student.id, student.name, email, file.path.name, str(file.path.absolute()), file.status))
        if not email:
            missing.append(student.label)
    # Word and Excel need the byte order mark to recognize UTF-8.
    outputs.write(path, table(rows).encode("utf-8-sig", "replace"))
    if len(missing) == len(files):
        return [f"{path}: no e-mail addresses. For a mail merge, add an “email” column to the roster"]
    return [
        f"{path}: a mail merge for {quantity(len(files), 'student')}",
        *(f"  {label} has no e-mail address" for label in missing),
    ]


def _remove(outputs: Outputs, *paths: Path) -> list[str]:
    return [f"  removed the previous run's {path}" for path in paths if outputs.remove(path)]


def _move_copies_out(outputs: Outputs, folder: Path) -> Iterator[str]:
    """Release 1.0.0 could keep an old pack, with its solutions, in the shared folder."""
    if folder.is_dir():
        for file in sorted(folder.iterdir()):
            outputs.remove(file, keep=True)
        folder.rmdir()
        yield f"  moved {folder} out of the shared folder"
