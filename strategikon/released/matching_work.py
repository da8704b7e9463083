"""The first interface to matching work. It compares only classmates, and leaves out what is too short."""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from levels.classroom.grading._matching import matches as _matches
from levels.classroom.grading._matching.match_report import match_html
from levels.classroom.grading._matching.matches import COMMON as COMMON
from levels.classroom.grading._matching.signatures import MIN_SIZE as MIN_SIZE
from levels.classroom.grading._matching.signatures import Signature
from levels.classroom.grading.graded import Graded
from levels.classroom.grading.homework import Homework
from levels.classroom.grading.results import Result


class Match(NamedTuple):
    level: str
    signature: Signature
    students: tuple[str, ...]


def matches_in(files: Iterable[Graded]) -> list[Match]:
    found = (each for each in _matches.compare(list(files)).matches if not each.is_short)
    return [Match(each.level, one, each.students) for each in found for one in each.signatures]


def match_section(homework: Homework, matches: Sequence[Match], results: Iterable[Result]) -> Iterator[str]:
    found = [_matches.Match(level, students, (signature,)) for level, signature, students in matches]
    return match_html(homework, _matches.Comparison(found), results) if found else iter(())
