"""Makes one case of all the attempts that the same students have submitted, so that one decision settles it."""

from collections.abc import Collection, Sequence
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from levels.classroom.grading.results import Result

_SOUND = ("ok", "unfinished")


def _is_original(result: "Result", code: str, results: Sequence["Result"]) -> bool:
    """Whether the shared attempts are this student's, and bear that ID in everyone else's file."""
    others = [
        case.row.verdict for each in _others(result, code, results) for case in each.cases if case.code == code
    ]
    own = (case.row.verdict for case in result.cases if case.code == code)
    return (
        bool(others) and all(each == "other-student" for each in others) and all(each in _SOUND for each in own)
    )


def released_cases(result: "Result", results: Sequence["Result"]) -> set[str]:
    """The student's open cases that the decisions about the other students have settled."""
    codes = {case.code for case in result.cases if case.row.same_as}
    return {
        code
        for code in codes
        if not result.decisions.cases.get(code)
        and (others := _others(result, code, results))
        and _all_decided(
            others,
            code,
            ("accepted", "confirmed", "mark") if _is_original(result, code, results) else ("confirmed",),
        )
    }


def _all_decided(results: Sequence["Result"], code: str, rulings: Collection[str]) -> bool:
    return all(each.decisions.ruling(code) in rulings for each in results)


def _others(result: "Result", code: str, results: Sequence["Result"]) -> list["Result"]:
    """The results of the students in a case, except this student and their team."""
    named = {id for case in result.cases if case.code == code for id in case.row.same_as}
    return [each for each in results if each.student in named and any(case.code == code for case in each.cases)]
