"""Finds the “groups” in a roster that may be a platform's way to say that somebody has none."""

from collections.abc import Collection, Iterator
from dataclasses import replace
from statistics import median
from typing import Final

from levels.course.identity import values
from levels.course.roster import Roster

_WORDS_OF_A_SENTENCE: Final = 5
_FULL_STOPS: Final = (".", "。")


def doubtful_teams(roster: Roster) -> Iterator[tuple[str, tuple[str, ...], str]]:
    """The name and the members of each group that is far larger than the rest, or is a sentence, and which."""
    names = dict.fromkeys(name for each in roster.students for name in values(each.identifiers, "group"))
    groups = {members: name for name in names if len(members := roster.directory.group(name)) > 1}
    for members, name in groups.items():
        usual = median([len(other) for other in groups if other != members] or [len(members)])
        if len(members) >= max(2 * usual + 1, usual + 3):
            yield name, members, "is far larger than the other teams"
        elif len(name.split()) >= _WORDS_OF_A_SENTENCE or (name.endswith(_FULL_STOPS) and len(name) > 12):
            yield name, members, "reads like a sentence"


def without_groups(roster: Roster, groups: Collection[tuple[str, ...]]) -> Roster:
    """The roster without the groups that have these members."""
    students = []
    for student in roster.students:
        kept = tuple(
            each
            for each in student.identifiers
            if each.type != "group" or roster.directory.group(each.value) not in groups
        )
        students.append(replace(student, identifiers=kept))
    return replace(roster, students=tuple(students))
