"""Protects the marks that release 1.0.0 wrote. It stored no submissions, so they cannot be derived again."""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from pathlib import Path

from levels.course.grading.marking.results import Result
from levels.course.grading.platforms.uploads import Upload, parse_number
from levels.course.roster import Roster, read_roster
from levels.course.sheet import read_sheets
from levels.format.io.errors import LevelErrors


def marks_lost(
    file: Path, results: Sequence[Result], roster: Roster | None, uploads: Sequence[Upload]
) -> list[str]:
    """The students who have a mark in this table of marks, and nothing in `results` to derive one from."""
    absent = {each.student for each in results if each.status == "none"}
    with suppress(LevelErrors):
        if found := list(_graded_in_plain_table(file)):
            known = {each.student for each in results}
            return [id for id in dict.fromkeys(found) if id in absent or (roster is None and id not in known)]
        if uploads and roster is not None:
            marks = dict(mark for upload in uploads for mark in _marks_in_upload(file, roster, upload))
            lost = [id for id in marks if id in absent]
            # The file also repeats the marks that were entered on the platform itself.
            return lost if 2 * len(lost) >= len(marks) else [id for id in lost if marks[id]]
    return []


def _graded_in_plain_table(file: Path) -> Iterator[str]:
    for sheet in read_sheets(file):
        records = (dict(zip(sheet.rows[0].cells, row.cells, strict=False)) for row in sheet.rows[1:])
        for record in records:
            if record.get("total_status") and record.get("student") and record.get("plays") != "0":
                yield record["student"].removeprefix("'")


def _marks_in_upload(file: Path, roster: Roster, upload: Upload) -> Iterator[tuple[str, bool]]:
    """Each student with points, and whether the gradebook lacks them."""
    table = read_roster(file)
    titles = [cell.lower() for cell in table.header.cells]
    for row in table.students if upload.title.lower() in titles else ():
        points, row_in_book = (
            parse_number(row.row[titles.index(upload.title.lower())]),
            upload.gradebook.find(row.id),
        )
        for student in roster.matching(*row.identifiers) if points else ():
            yield student.id, row_in_book is None or parse_number(upload.current(row_in_book)) != points
