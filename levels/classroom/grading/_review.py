"""Compares a run's suspicions with the decisions file, and adds the new ones to it."""

from collections.abc import Sequence

from levels.classroom.grading._decisions_file import DecisionsFile
from levels.classroom.grading._results import Result
from levels.io.sanitize import clean
from levels.phrases import count


def record_cases(file: DecisionsFile, results: Sequence[Result]) -> list[str]:
    """Append the cases that the file lacks, and return notes for the lecturer.

    Raises:
        LevelErrors: a decision cannot be applied, or the file cannot be written.
    """
    notes, added, errors = [], [], {}
    for result in results:
        own, cases = result.decisions, {case.code: case for case in result.cases}
        for code, case in cases.items():
            row = case.row
            if code not in own.cases:
                added.append(
                    {
                        "student": row.student,
                        # An empty cell would let the earlier mark settle this case unseen.
                        "decision": "" if own.mark is None else "undecided",
                        "name": row.name,
                        "problem": ": ".join(filter(None, (row.level or row.file, row.reason))),
                        "case": code,
                    }
                )
            elif own.cases[code] == "accepted" and not case.replayed and own.mark is None:
                errors[own.lines[code]] = (
                    "this attempt cannot be replayed, so its points are unknown: write “mark” and the total"
                )
        notes += [
            f"{clean(file.path)}:{own.lines[code]}: “{word}” was not used: that case no longer occurs"
            for code, word in own.cases.items()
            if word in ("accepted", "confirmed") and code not in cases
        ]
        notes += [
            f"{clean(file.path)}:{own.lines[code]}: {result.student} gets a mark despite this case. "
            "Grade all submissions together, or delete the row if it is resolved"
            for code in result.dropped_cases
        ]
    if errors:
        raise file.error(errors)
    file.append(added)
    if file.is_new:
        notes.append(f"{clean(file.path)}: created, so no earlier decisions were applied")
    return [*notes, f"{clean(file.path)}: added {count(len(added), 'case')}"] if added else notes
