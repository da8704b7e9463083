"""Lets one decision settle a copied file, whose case has a row for each of the students who submitted it."""

from collections.abc import Mapping, Sequence
from typing import Final, NamedTuple

from levels.course.grading.marking.decisions import Decisions
from levels.course.grading.marking.marks import Mark

_SOUND: Final = ("ok", "unfinished")


class Suspect(NamedTuple):
    """A student's part in a case of copying: the rows of the shared attempts, and the lecturer's decisions."""

    rows: Sequence[Mark]
    decisions: Decisions


def is_released(student: str, code: str, suspects: Mapping[str, Suspect]) -> bool:
    """Whether the decisions about the others in a case have settled this student's empty row.

    They must all be confirmed. If the attempts bear this student's ID in every file, any decision will do.
    """
    own = suspects[student]
    others = [suspects[id] for id in own.rows[0].same_as if id in suspects]
    if own.decisions.cases.get(code) or not others or any(row.suspicion for row in own.rows):
        return False
    are_copies = all(row.verdict == "other-student" for each in others for row in each.rows)
    is_original = are_copies and all(row.verdict in _SOUND for row in own.rows)
    enough = ("accepted", "confirmed", "mark") if is_original else ("confirmed",)
    return all(each.decisions.ruling(code) in enough for each in others)
