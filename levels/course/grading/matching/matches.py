"""Finds work that matches a classmate's, or a protocol that comes with a level. No mark depends on it."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Final

from levels.course.grading.graded import Graded
from levels.course.grading.homework import Homework
from levels.course.grading.matching.known_protocols import KnownProtocols
from levels.course.grading.matching.signatures import Signature, too_short
from levels.course.identity import same_id
from levels.format import campaign
from levels.format.page.page import page_of

COMMON: Final = 5
"""Work that this many students or teams share may be the obvious solution, so it must be twice as long."""


@dataclass(frozen=True)
class Match:
    """What `students` have in common: the largest signature of each kind.

    `source` names the level's protocol that they also match, or is "". If the work `is_short`, independent
    students may well arrive at it.
    """

    level: str
    students: tuple[str, ...]
    signatures: tuple[Signature, ...]
    source: str = ""
    is_short: bool = False


@dataclass(frozen=True)
class Comparison:
    """The result for a class. A student is their `same_id`, or the name of a file that has none.

    Attributes:
        short: by level, the students with a protocol that is too short to tell, whether or not it matches.
        without_solutions: the lecturer's own pages whose solutions were not available.
    """

    matches: Sequence[Match] = ()
    short: Mapping[str, Sequence[str]] = field(default_factory=dict)
    without_solutions: Sequence[str] = ()


def compare(files: Sequence[Graded], homework: Homework | None = None) -> Comparison:
    """Compare the submissions with each other, and with the protocols of `homework` and the campaign."""
    teams, known = _teams(files), homework and KnownProtocols(homework)
    holders: dict[tuple[str, Signature], set[str]] = {}
    for level, signature, owners in _work(files):
        holders.setdefault((level, signature), set()).update(owners)
    groups: dict[tuple[str, tuple[str, ...], str], dict[str, Signature]] = {}
    short: dict[str, set[str]] = {}
    long_enough = set()
    for (level, signature), students in sorted(holders.items(), key=lambda each: (each[0][1].size, each[0])):
        parties = len({teams[id] for id in students})
        source = known.source_of(level, signature) if known else ""
        is_short = too_short(signature, 2 if parties >= COMMON and signature.kind != "text" else 1)
        if is_short and signature.kind != "protocol":
            continue
        if is_short:
            short.setdefault(level, set()).update(students)
        if parties > 1 or source:
            key = level, tuple(sorted(students)), source
            groups.setdefault(key, {})[signature.kind] = signature
            long_enough |= set() if is_short else {key}
    matches = [
        Match(*key[:2], tuple(sorted(found.values())), key[2], key not in long_enough)
        for key, found in sorted(groups.items(), key=lambda each: (each[0] not in long_enough, each[0]))
    ]
    for each in (each for each in matches if not each.is_short):
        short.get(each.level, set()).difference_update(each.students)
    pages = sorted({level for level, signature in holders if signature.kind == "protocol"})
    return Comparison(
        matches,
        {level: sorted(students) for level, students in sorted(short.items()) if students},
        [id for id in pages if homework and _lacks_solutions(homework, id)],
    )


def _owners(file: Graded) -> list[str]:
    return [same_id(id) for id in (file.student, *file.teammates)] if file.student else [file.file]


def _teams(files: Sequence[Graded]) -> dict[str, str]:
    """Map each student to the first member of their team. Students who share any submission are one team."""
    teams: dict[str, set[str]] = {}
    for owners in map(_owners, files):
        team = set(owners).union(*(teams.get(id, ()) for id in owners))
        teams |= dict.fromkeys(team, team)
    return {id: min(team) for id, team in teams.items()}


def _work(files: Sequence[Graded]) -> Iterator[tuple[str, Signature, list[str]]]:
    """Each signature with its level and owners. A win supersedes the short work of lost attempts."""
    attempts = [(each, _owners(file)) for file in files for each in file.attempts if each.counts]
    won = {(each.level, id) for each, owners in attempts if each.solved for id in owners}
    for attempt, owners in attempts:
        is_superseded = not attempt.solved and (attempt.level, owners[0]) in won
        for each in attempt.signatures:
            if not (is_superseded and too_short(each)):
                yield attempt.level, each, owners


def _lacks_solutions(homework: Homework, id: str) -> bool:
    level = homework.level(id)
    return bool(level and level.is_page and not page_of(level).solutions and not campaign.shipped().has(id))
