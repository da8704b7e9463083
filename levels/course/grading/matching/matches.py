"""Finds work that matches a classmate's, or a protocol that comes with a level. No mark depends on it."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from html import escape
from typing import Any, Final

from engine.util.grammar import join_names, quantity
from levels.course.grading.graded import Graded
from levels.course.grading.homework import Homework
from levels.course.grading.marking.marks import Mark
from levels.course.grading.marking.results import Result
from levels.course.grading.matching.known_protocols import KnownProtocols
from levels.course.grading.matching.signatures import Signature, too_short
from levels.course.grading.platforms.publishing import first_few
from levels.course.identity import same_id
from levels.course.night_marks import has_attack, has_fix
from levels.format import campaign
from levels.format.io.sanitize import clean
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


# Describes matching work for the terminal, the HTML report and JSON. It states facts, and accuses nobody.

_IN_TERMINAL: Final = 20

_CAUTION: Final = (
    "A match with a classmate is not evidence of cheating, and it changes no mark. "
    "Students may have worked together, used the "
    "same source, or had the same idea. A real change hides a match. Work is not compared among students who "
    "were graded as one team, and statements of the starter are not counted."
)
_SHORT: Final = "Independent students can arrive at the same short protocol, so a match says little."


def match_summary(homework: Homework, found: Comparison, results: Iterable[Result]) -> Iterator[str]:
    """A line for each match, and one for each level's protocols that are too short to tell."""
    labels = _labels(results)
    matches = [each for each in found.matches if not each.is_short]
    if matches:
        yield "Matching work (a match with a classmate is not evidence of cheating, and changes no mark):"
    for each in matches[:_IN_TERMINAL]:
        yield f"  {each.level}: {first_few([labels.get(id, id) for id in each.students])}: {_shared(each)}"
    if len(matches) > _IN_TERMINAL:
        yield f"  and {len(matches) - _IN_TERMINAL} more, which --html and --json list"
    for level, students in found.short.items():
        short = {id for each in found.matches if each.is_short and each.level == level for id in each.students}
        same = first_few([labels.get(id, id) for id in students if id in short])
        yield (
            f"{level}: not checked for copying, as a protocol this short is often written the same way: "
            f"{quantity(len(students), 'student')}"
            + (same and f". With the same protocol as a classmate or the level's author: {same}")
        )
    yield from _without_solutions(homework, found)


def match_html(homework: Homework, found: Comparison, results: Iterable[Result]) -> Iterator[str]:
    results = list(results)
    notes = [*_uncompared_fixes(homework, results), *_without_solutions(homework, found)]
    if not (found.matches or found.short or notes):
        return
    labels = _labels(results)
    rows = {True: list[tuple[str, Iterable[str], str]](), False: []}
    for each in found.matches:
        rows[each.is_short].append((each.level, each.students, _shared(each)))
    for level, students in found.short.items():
        listed = {id for each in found.matches if each.level == level for id in each.students}
        if rest := [id for id in students if id not in listed]:
            notes.append(
                f"{homework.title_of(level)}: {quantity(len(rest), 'student')} wrote a protocol that matches "
                "no other, but is too short to tell a copy from independent work"
            )
    yield f"<section><h2>Matching work</h2><p>{_CAUTION if found.matches else 'No match was found.'}</p>"
    for is_short, start in ((False, ""), (True, f"<h3>Too short to tell</h3><p>{_SHORT}</p>")):
        if rows[is_short]:
            yield f'{start}<div class="wide"><table class="matches">'
            yield "<thead><tr><th>Level</th><th>Students</th><th>They have</th></tr></thead><tbody>"
            for level, ids, what in rows[is_short]:
                cells = homework.title_of(level), join_names([labels.get(id, id) for id in ids]), what
                yield f"<tr>{''.join(f'<td>{escape(cell)}</td>' for cell in cells)}</tr>"
            yield "</tbody></table></div>"
    yield from (f"<p>{escape(note)}.</p>" for note in notes)
    yield "</section>"


def match_fields(found: Comparison, results: Iterable[Result]) -> dict[Mark, dict[str, Any]]:
    """The JSON fields of each row that has a match, or a protocol that is too short to tell."""
    rows = {(row.level, _key(row)): row for each in results for row in each.rows}
    ids = {key: row.student or row.file for (_, key), row in rows.items()}
    fields: dict[tuple[str, str], dict[str, Any]] = {}
    for match in found.matches:
        for id in match.students:
            record = {
                "students": [ids.get(other, other) for other in match.students if other != id],
                "source": match.source or None,
                "same": {each.kind: each.size for each in match.signatures},
                "too_short": match.is_short,
            }
            fields.setdefault((match.level, id), {}).setdefault("matches", []).append(record)
    for level, students in found.short.items():
        for id in students:
            fields.setdefault((level, id), {})["too_short_to_tell"] = True
    return {rows[key]: own for key, own in fields.items() if key in rows}


def _key(row: Mark) -> str:
    return same_id(row.student) or row.file


def _labels(results: Iterable[Result]) -> Mapping[str, str]:
    return {same_id(each.student): each.label for each in results}


def _shared(match: Match) -> str:
    """What the students have in common, as the end of “They have”."""
    sizes = {each.kind: each.size for each in match.signatures}
    other, parts = match.source and f" as {match.source}", []
    if "text" in sizes:
        parts.append(f"the same text{other}, comments included: {quantity(sizes['text'], 'statement')}")
    if sizes.get("protocol", -1) > sizes.get("text", -1):
        parts.append(
            f"the same protocol{other} if names are ignored: {quantity(sizes['protocol'], 'statement')}"
        )
    if "history" in sizes:
        parts.append(f"the same history of edits, with {sizes['history']} wrong turns")
    return "; ".join(parts)


def _uncompared_fixes(homework: Homework, results: Iterable[Result]) -> Iterator[str]:
    levels = map(homework.level, dict.fromkeys(row.level for each in results for row in each.rows if row.plays))
    if titles := [level.title for level in levels if level and has_attack(level) and has_fix(level)]:
        yield (
            f"{join_names(titles)}: independent fixes often look alike, so they are compared only by their "
            "history of edits, and by their text if it has new comments. A copy with other names is not found"
        )


def _without_solutions(homework: Homework, found: Comparison) -> Iterator[str]:
    if found.without_solutions:
        yield (
            f"Work on {join_names(found.without_solutions)} was not compared with your solutions, because "
            f"{clean(homework.path or '')} has none. To compare it, pass your source folder with --levels"
        )
