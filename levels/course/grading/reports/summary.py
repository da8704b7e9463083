"""The summary that `grade` prints: counts, rows to review, and the likely cause of mass failures."""

import re
from collections import Counter
from collections.abc import Iterator, Sequence

from engine.util.grammar import join_names, quantity
from levels.course.columns import PARTICIPANT
from levels.course.grading.graded import Graded
from levels.course.grading.homework import Homework
from levels.course.grading.marking.lateness import CLOCK, NO_SUBMISSION
from levels.course.grading.marking.marks import Mark, Marks
from levels.course.grading.marking.results import Result
from levels.course.grading.platforms.downloads import parse_path
from levels.course.grading.platforms.ledger import Enrollment, Ledger
from levels.course.grading.platforms.publishing import first_few
from levels.course.grading.platforms.uploads import EmailUpload, WorksheetUpload
from levels.course.identity import values
from levels.course.numbers import points_text
from levels.course.roster import Roster
from levels.format.io.sanitize import clean


def needs_review(row: Mark) -> bool:
    """Whether the lecturer should look at a row. An unreadable file counts once, not once per level."""
    if (row.level and not row.plays) or row.decision not in ("", "undecided"):
        return False
    return row.verdict not in ("ok", "unfinished", "missing") or bool(row.same_as or row.suspicion)


def head_count(rows: Sequence[Mark]) -> str:
    """How many students there are, how many submitted nothing, and how many nothing readable."""
    students = {row.student for row in rows if row.student}
    missing = students - {row.student for row in rows if row.verdict != "missing"}
    unreadable = students - missing - {row.student for row in rows if row.verdict != "unreadable"}
    text = f"{quantity(len(students), 'student')}, {len(missing)} without a submission"
    return text + (f", {len(unreadable)} with an unreadable one" if unreadable else "")


def class_summary(homework: Homework, rows: Sequence[Mark], to_review: Sequence[Mark]) -> Iterator[str]:
    """The head count, then each row to review."""
    yield f"{homework.title}: {head_count(rows)}"
    for row in to_review:
        yield f"  {row.student or row.file}{f', {row.level}' if row.level else ''}: {row.verdict}: {row.reason}"


def exceptions_summary(results: Sequence[Result], decisions: str | None) -> Iterator[str]:
    """The marks that were adjusted or withheld, and those whose late penalty rests on weak evidence."""
    for each in results:
        adjusted = each.penalty or each.omits_late_work or each.decisions.extension
        if each.total is not None and (adjusted or each.status == "overridden"):
            yield f"Adjusted: {each.student}: {each.text}"
    unpenalized = [each for each in results if each.per_day and each.status == "graded" and not each.late_days]
    if students := [each.student for each in unpenalized if each.late.source == CLOCK]:
        yield f"On time according to their own clock only: {first_few(students)}"
    if pending := [each.student or each.label for each in results if each.is_pending]:
        marks = quantity(len(pending), "mark")
        yield f"{marks} not graded yet: {join_names(pending)}. The “pending” rows say why"
    if failed := [each.student for each in results if each.has_failed_oral]:
        yield f"Failed the oral check, and lost that level's points: {join_names(failed)}"
    asked: dict[str, list[str]] = {}
    for each in results:
        for doubt in each.doubts:
            asked.setdefault(doubt.problem, []).append(each.student)
    yield from (f"Question about {first_few(students)}: {problem}" for problem, students in asked.items())
    if withheld := [each.student for each in results if any(row.decision == "undecided" for row in each.rows)]:
        fix = f"Fill in the open rows of {clean(decisions)}" if decisions else "To decide, add --decisions FILE"
        yield f"{quantity(len(withheld), 'mark')} withheld: {join_names(withheld)}. {fix}"


def group_warning(rows: Sequence[Mark], roster: Roster) -> str:
    """Warn if a submitter may be a group, and a student without work may be one of its members."""
    credited = {}
    for row in rows:
        download = parse_path(row.file) if row.source == "hand-in" else None
        if download and download.name and not PARTICIPANT.match(download.name):
            named = values(roster.directory.people.get(row.student, ()), "name")
            if not named or download.platform == "blackboard":
                credited[row.student] = f"“{download.name}” to {row.student}"
    enrolled = {each.id for each in roster.students if not each.has_left}
    if not credited or enrolled <= {row.student for row in rows if row.plays}:
        return ""
    return (
        f"Credited only to the player, but the submitter may be a group: "
        f"{first_few(list(credited.values()))}. "
        "Add the students' names to the roster, and a “group” column if there are groups"
    )


def ledger_summary(results: Sequence[Result], ledger: Ledger) -> Iterator[str]:
    upload, students = ledger.upload, ledger.enrollment.roster.by_id
    if ledger.maximum and upload.maximum and upload.maximum != ledger.maximum:
        yield (
            f"The marks are scaled from {points_text(ledger.maximum)} points to {points_text(upload.maximum)}, "
            f"which the assignment in {upload.platform} is worth"
        )
    elif ledger.maximum and isinstance(upload, EmailUpload):
        yield (
            f"These marks are out of {points_text(ledger.maximum)}: give Moodle's grade item that maximum, "
            "or pass the assignment's grading worksheet with --gradebook to have them scaled"
        )
    if upload.advice:
        yield upload.advice
    rows = [row for result in results for row in result.rows]
    unpenalized = (row for each in results if each.status == "graded" and not each.penalty for row in each.rows)
    if late := list(dict.fromkeys(row.student for row in unpenalized if row.late == "late")):
        yield f"Late, with no points deducted: {join_names(late)}"
    written = [entry for entry in ledger.entries if entry.row]
    if by_name := [entry.student for entry in written if entry.student in ledger.enrollment.by_name]:
        yield f"Found in the gradebook by name only: {join_names(by_name)}"
    replaced, unplaced = [], []
    for entry in ledger.entries:
        who = students[entry.student].label if entry.student in students else entry.student
        if entry.replaced:
            replaced.append(f"  replaced: {who}: {entry.replaced} is now {points_text(entry.points)}")
        elif entry.reason:
            unplaced.append(f"  not placed: {who}, mark {points_text(entry.points)}: {entry.reason}")
    unowned = (row for row in rows if not row.student and row.verdict == "other-student")
    unplaced += [f"  not placed: {row.file}: student unknown" for row in unowned]
    withheld = sum(result.status == "withheld" for result in results)
    yield (
        f"Column “{upload.title}”: {quantity(len(written), 'mark')} written, "
        f"{len(replaced)} replaced, {len(unplaced)} not placed" + (f", {withheld} withheld" if withheld else "")
    )
    yield from (*replaced, *unplaced)


def lock_warnings(ledger: Ledger) -> Iterator[str]:
    """Warn about marks that Moodle may skip, because the worksheet is in a language that we cannot read."""
    upload = ledger.upload
    if isinstance(upload, WorksheetUpload):
        words = Counter(
            upload.unknown_lock(upload.gradebook.by_id[each.row]) for each in ledger.entries if each.row
        )
        for word in filter(None, words):
            yield (
                f"Cannot tell whether “{word}” means that a grade is locked. "
                f"If it means “no”, Moodle will skip {quantity(words[word], 'mark')}"
            )


def lateness_warnings(book: Roster, enrollment: Enrollment, marks: Marks) -> Iterator[str]:
    """Quote each status in a translated worksheet that mentions a time but has no known word for “late”."""
    if book.kind != "moodle" or "Identifier" in book.header.cells:
        return
    accounts = marks.accounts()
    for id in marks.totals():
        student = enrollment.row_of(id, accounts[id])
        if not isinstance(student, str) and not student.late:
            status = next((cell for cell in student.row.cells if " - " in cell), "")
            if re.search(r"\d", status):
                yield f"Cannot tell whether {id} was late: the worksheet says “{status[:120]}”"


def outdated_worksheet_warning(enrollment: Enrollment, marks: Marks) -> str:
    """Warn if Moodle's worksheet seems older than the submissions, as the one used for `assign` is."""
    uploaded = {id: accounts for id, accounts in marks.accounts().items() if accounts}
    if students := [id for id, status in enrollment.statuses(uploaded).items() if NO_SUBMISSION.match(status)]:
        return (
            f"The worksheet shows no submission from {first_few(students)}: download it again. "
            "An old one has no late days, and Moodle may skip its marks"
        )
    return ""


class CommonFailure:
    """Notices when most submissions fail in the same way, which points to a wrong or missing option."""

    def __init__(self, homework: Homework) -> None:
        self._homework = homework
        self._files = self._attempts = self._rejected = self._unowned = 0
        self._packs: Counter[str] = Counter()
        self._unknown_players: list[str] = []

    def add(self, graded: Graded) -> None:
        if not graded.attempts and not graded.others:
            return
        self._files += 1
        self._attempts += len(graded.attempts)
        verdicts = [attempt.verdict for attempt in graded.attempts]
        unowned = bool(graded.doubt and not graded.student)
        self._rejected += verdicts.count("other-student")
        self._unowned += unowned
        # With --levels, skipping some of a file's levels may be intended.
        skipped = graded.others and (self._homework.path is None or not verdicts)
        if graded.other_pack and (skipped or "other-level" in verdicts):
            self._packs[graded.other_pack] += 1
        if graded.unknown_player and (unowned or "other-student" in verdicts):
            self._unknown_players.append(graded.unknown_player)

    def likely_cause(self, *, roster: bool, key: bool) -> str:
        """The likely mistake, given whether `--roster` and `--key-file` were used; "" if there is none."""
        if 2 * self._packs.total() > self._files:
            pack = max(sorted(self._packs), key=self._packs.__getitem__)
            fix = "pass that pack with --levels, or run this in the folder of its course"
            return f"most submissions are from the pack {pack}: {fix}"
        fix = "is --roster the list" if roster else "--roster is missing: pass the list"
        fix += f" that you made the assignments from{'?' if roster else ''}"
        if 2 * len(self._unknown_players) > self._files:
            return f"most submissions name unknown students, such as “{min(self._unknown_players)}”; {fix}"
        if 4 * self._unowned > 3 * self._files:
            return f"almost no submission matches a student; {fix}"
        if key and self._rejected > 2 and 2 * self._rejected > self._attempts:
            return "most attempts do not match --key-file: is this the key that the assignments were made with?"
        return ""
