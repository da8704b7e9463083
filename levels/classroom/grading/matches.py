"""Points out students with the same history of edits, or the same typed protocol. No mark depends on it."""

from collections.abc import Iterable, Iterator, Sequence
from html import escape
from typing import Final, NamedTuple

from levels.classroom.grading.edit_history import Signature
from levels.classroom.grading.graded import Graded
from levels.classroom.grading.homework import Homework
from levels.classroom.grading.results import Result
from levels.classroom.identity import same_id
from levels.phrases import join_names

MIN_SIZE: Final = {"history": 4, "protocol": 15}
"""Anything smaller is too easily the same by chance. See `Signature.size`."""
COMMON: Final = 5
"""Work shared by this many students or teams is a common solution, unless it is twice the minimum size."""

_WHAT: Final = {
    "history": "the same history of edits, with {} wrong turns",
    "protocol": "the same protocol if names are ignored, with {} statements that are not in the starter",
}
_CAUTION: Final = (
    "This is not evidence of cheating, and it changes no mark. Students may have worked together, used the "
    "same source, or had the same idea. Short or common solutions are not listed, nor are students who "
    "were graded as one team."
)


class Match(NamedTuple):
    level: str
    signature: Signature
    students: tuple[str, ...]


def matches_in(files: Iterable[Graded]) -> list[Match]:
    """Students who share any submission are one team. One without a student is named after its file."""
    teams: dict[str, set[str]] = {}
    holders: dict[tuple[str, str, str], dict[str, Signature]] = {}
    for file in files:
        owners = [same_id(id) for id in (file.student, *file.teammates)] if file.student else [file.file]
        team = set(owners).union(*(teams.get(id, ()) for id in owners))
        teams |= dict.fromkeys(team, team)
        for attempt in file.attempts:
            for each in attempt.signatures if attempt.counts else ():
                if each.size >= MIN_SIZE[each.kind]:
                    key = attempt.level, each.kind, each.digest
                    holders.setdefault(key, {}).update(dict.fromkeys(owners, each))
    found = []
    for (level, _, _), held in holders.items():
        signature, parties = min(held.values()), len({min(teams[id]) for id in held})
        if parties > 1 and (parties < COMMON or signature.size >= 2 * MIN_SIZE[signature.kind]):
            found.append(Match(level, signature, tuple(sorted(held))))
    return sorted(found, key=lambda each: (each.level, each.students, each.signature))


def match_section(homework: Homework, matches: Sequence[Match], results: Iterable[Result]) -> Iterator[str]:
    if not matches:
        return
    labels = {same_id(each.student): each.label for each in results}
    rows: dict[tuple[str, tuple[str, ...]], dict[str, str]] = {}
    for level, (kind, _, size), students in matches:
        rows.setdefault((level, students), {})[kind] = _WHAT[kind].format(size)
    yield f'<section><h2>Matching work</h2><p>{_CAUTION}</p><div class="wide"><table>'
    yield "<thead><tr><th>Level</th><th>Students</th><th>They have</th></tr></thead><tbody>"
    for (level, students), what in rows.items():
        cells = (
            homework.title_of(level),
            join_names([labels.get(id, id) for id in students]),
            "; ".join(what.values()),
        )
        yield f"<tr>{''.join(f'<td>{escape(cell)}</td>' for cell in cells)}</tr>"
    yield "</tbody></table></div></section>"
