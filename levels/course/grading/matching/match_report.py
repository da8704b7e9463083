"""Describes matching work for the terminal, the HTML report and JSON. It states facts, and accuses nobody."""

from collections.abc import Iterable, Iterator, Mapping
from html import escape
from typing import Any, Final

from levels.course.attack_marks import has_attack, has_fix
from levels.course.grading.homework import Homework
from levels.course.grading.marking.marks import Mark
from levels.course.grading.marking.results import Result
from levels.course.grading.matching.matches import Comparison, Match
from levels.course.grading.platforms.publishing import first_few
from levels.course.identity import same_id
from levels.format.io.sanitize import clean
from levels.phrases import count, join_names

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
            f"{count(len(students), 'student')}"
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
                f"{homework.title_of(level)}: {count(len(rest), 'student')} wrote a protocol that matches no "
                "other, but is too short to tell a copy from independent work"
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
        parts.append(f"the same text{other}, comments included: {count(sizes['text'], 'statement')}")
    if sizes.get("protocol", -1) > sizes.get("text", -1):
        parts.append(f"the same protocol{other} if names are ignored: {count(sizes['protocol'], 'statement')}")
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
