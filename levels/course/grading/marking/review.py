"""Adds a row to the decisions file for each new suspicion and doubt."""

from collections import Counter
from collections.abc import Sequence

from engine.util.grammar import join_names, quantity
from levels.course.grading.marking.decisions import KINDS
from levels.course.grading.marking.decisions_file import DecisionsFile
from levels.course.grading.marking.results import Result, ReviewCase
from levels.format.io.sanitize import clean


def record_cases(file: DecisionsFile, results: Sequence[Result], homework: str = "") -> list[str]:
    """Append the cases that the file lacks and the ID of its `homework`, and return notes for the lecturer.

    Raises:
        LevelErrors: a decision cannot be applied, or the file cannot be written.
    """
    notes, added, errors = list[str](), list[dict[str, str]](), {}
    for result in results:
        own, cases = result.decisions, {case.code: case for case in result.cases}
        for doubt in result.doubts:
            if doubt.code not in own.cases and doubt.code not in own.for_all:
                who = (
                    {"student": "all"} if doubt.is_for_all else {"student": result.student, "name": result.name}
                )
                if (record := {**who, "problem": doubt.problem, "case": doubt.code}) not in added:
                    added.append(record)
        for code, case in cases.items():
            row = case.row
            if code not in own.cases:
                added.append(
                    {
                        "student": row.student,
                        # An empty cell would let the earlier mark settle this case unseen.
                        "decision": "" if own.mark is None else "undecided",
                        "name": row.name,
                        "problem": _problem([each for each in result.cases if each.code == code]),
                        "case": code,
                    }
                )
            elif own.cases[code] == "accepted" and not case.replayed and own.mark is None:
                errors[own.lines[code]] = (
                    "this attempt cannot be replayed, so its points are unknown: write “mark” and the total"
                )
        notes += [
            f"{clean(file.path)}:{own.lines[code]}: “{word}” was not used: that case no longer occurs"
            for code, word in own.suspicions.items()
            if word in ("accepted", "confirmed") and code not in cases
        ]
    kinds = Counter(kind for each in results for kind in {case.kind for case in each.cases})
    rows_for_all = [
        {"student": "all", "problem": f"{whom}, unless their own row is decided", "case": kind}
        for kind, whom in KINDS.items()
        if kinds[kind] > 1 and kind not in results[0].decisions.for_all
    ]
    unlabelled = homework if not file.homeworks() else ""
    listed = {code: each.decisions.lines[code] for each in results for code in each.decisions.suspicions}
    if unlabelled and listed and not any(case.code in listed for each in results for case in each.cases):
        errors[min(listed.values())] = (
            f"none of these cases occurs: if the file is for this homework, add “# homework: {homework}”"
        )
    if errors:
        raise file.error(errors)
    file.append([*added, *rows_for_all], unlabelled)
    return [*notes, f"{clean(file.path)}: added {quantity(len(added), 'case')}"] if added else notes


def _problem(parts: Sequence[ReviewCase]) -> str:
    """Describes a case, which has a part for each level of a copied file."""
    row = parts[0].row
    if row.verdict == "disputed":
        return f"{row.reason}. Write accepted for the first figure, or confirmed for the second"
    if len(parts) == 1:
        return ": ".join(filter(None, (row.level or row.file, row.reason)))
    edited = [each.row.level for each in parts if each.row.verdict == "edited"]
    text = f"{quantity(len(parts), 'level')}: same file as {join_names(row.same_as)}"
    return f"{text}; edited: {join_names(edited)}" if edited else text
