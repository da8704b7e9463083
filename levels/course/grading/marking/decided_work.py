"""Applies each decision only to the work that it was made about, and asks again when there is newer work."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from hashlib import sha256

from levels.course.grading.graded import Attempt
from levels.course.grading.marking.decisions import Decisions
from levels.course.grading.marking.doubts import NEWER_WORK, ORAL, Doubt, case_code

Known = Mapping[str, Sequence[str]]
"""The attempts that `grade` first saw with each decision that does not name its work; see `Decisions.bound`."""

_RESULTS = ("accepted", "confirmed")


def fingerprints(attempts: Iterable[Attempt]) -> frozenset[str]:
    return frozenset(each.fingerprint[:16] for each in attempts)


def oral_case(level: str, attempts: Iterable[Attempt]) -> str:
    """The code of the row that has the result of an oral check on a student's winning attempts at a level."""
    return case_code(f"{ORAL}{level}-", sorted(_wins(level, attempts)))


def applied_to(decided: Decisions, student: str, attempts: Sequence[Attempt], known: Known) -> Decisions:
    """A student's decisions, with their `work`, `oral`, `bound` and `doubts` filled in."""
    own = replace(decided, work={}, oral={}, bound={}, doubts=[])
    for word in decided.comments:
        _bind(own, student, word, fingerprints(attempts), known)
    for level in dict.fromkeys(each.level for each in attempts):
        _bind_oral(own, student, level, attempts, known)
    return own


def _bind(own: Decisions, student: str, word: str, work: frozenset[str], known: Known) -> None:
    """A "mark" or "late" is for the attempts of its first run."""
    key = f"{student} {word} {getattr(own, word)}"
    # Release 1.0.0 had the lecturer write this code into the row, to extend the decision to all of `work`.
    is_extended = "work-" + sha256(" ".join(sorted(work)).encode()).hexdigest()[:6] in own.comments[word]
    if key in known and not is_extended:
        covered = frozenset(known[key])
    elif work or word == "mark":
        covered = work.union(known.get(key, ()))
    else:
        return
    own.bound[key] = own.work[word] = covered
    # Beside the work that a `late` is about, a newer submission simply has its own time.
    if work <= covered or (word == "late" and not work.isdisjoint(covered)):
        return
    code = case_code(NEWER_WORK, (key, *sorted(work)))
    if own.cases.get(code) == "confirmed":
        own.work[word] = work
    elif own.cases.get(code) == "accepted":
        setattr(own, word, None)
    else:
        problem = (
            f"new work has arrived since your “{word}” of {getattr(own, word):g}. "
            f"Write accepted to grade it as usual, or confirmed if your “{word}” covers it too"
        )
        own.doubts.append(Doubt(code, problem))


def _bind_oral(own: Decisions, student: str, level: str, attempts: Sequence[Attempt], known: Known) -> None:
    wins, code, unbound = _wins(level, attempts), oral_case(level, attempts), ORAL + level
    result = own.cases.get(code)
    if own.cases.get(unbound) in _RESULTS:
        # The rows of release 1.0.0 do not name the work.
        key = f"{student} {unbound}"
        own.bound[key] = frozenset(known.get(key) or wins)
        if result not in _RESULTS and wins <= own.bound[key]:
            result = own.cases[unbound]
    if result in _RESULTS:
        own.oral[level] = result
        return
    results = (word for other, word in own.cases.items() if unbound in (other, other[: -len("-0123456789")]))
    if wins and own.mark is None and "confirmed" in results:
        problem = (
            f"{level}: a new win has arrived since the failed oral check. "
            "Write passed if it counts, or failed for no points at that level"
        )
        own.doubts.append(Doubt(code, problem))


def _wins(level: str, attempts: Iterable[Attempt]) -> frozenset[str]:
    return fingerprints(each for each in attempts if each.level == level and each.counts and each.winners)
