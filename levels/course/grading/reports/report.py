"""The report for a lecturer: a single, self-contained HTML page."""

from base64 import b64encode
from collections.abc import Iterable, Iterator, Mapping, Sequence
from html import escape
from typing import Final

from engine.util.grammar import plural
from levels.course.grading.homework import Homework
from levels.course.grading.marking.marks import Mark
from levels.course.grading.reports.insights import SPREAD_STYLE, Insight
from levels.course.grading.reports.mistake_report import MISTAKE_STYLE
from levels.course.grading.reports.summary import head_count, needs_review
from levels.course.night_marks import has_attack, has_fix
from levels.course.numbers import points_text
from levels.format.page.page import page_of
from levels.typed.caveats import proof_scope

_STYLE: Final = """
:root { color-scheme: light dark; --line: #8886; --good: #2e7d4f; --some: #b07a1e; --bad: #c2452f }
body { font: 16px/1.5 system-ui, sans-serif; max-width: 72rem; margin: 2rem auto; padding: 0 1rem }
h1 { font-size: 1.7rem; margin-bottom: 0 }
h2 { font-size: 1.25rem; margin-top: 2.5rem }
table { border-collapse: collapse; width: 100% }
th, td { text-align: left; padding: .3rem .6rem; vertical-align: top }
tbody tr { border-top: 1px solid var(--line) }
.matches td:first-child { width: 10rem }
.matches td:last-child { width: 50% }
td.mark { white-space: nowrap }
.wide { overflow-x: auto }
.bar { display: flex; height: .9rem; border-radius: .45rem; overflow: hidden; margin: .6rem 0 }
.solved { background: var(--good) }
.stuck { background: var(--some) }
.missing { background: var(--line) }
.odd { color: var(--bad); font-weight: 600 }
figure { margin: 1rem 0 }
figcaption { margin-bottom: .4rem }
img { width: 100%; border: 1px solid var(--line); border-radius: .4rem }
small { opacity: .75 }
"""

_REPORTED: Final = "Marks come from replaying the moves. The number of tries is taken from each student's file."
_REVIEW_LINK: Final = '<p><a class="odd" href="#review">Some of this work needs your review.</a></p>'
_VERDICTS: Final = ("other-student", "other-level", "edited", "unreadable")


def report(
    homework: Homework,
    marks: Sequence[Mark],
    levels: Sequence[Insight],
    pictures: Mapping[str, str],
    totals: Mapping[str, str] | None = None,
    overview: Iterable[str] = (),
    head: str = "",
) -> str:
    """Render the report.

    `pictures` maps level IDs to an SVG of the board after the most common losing move. `totals` replaces the
    sum of each student's points with a text. `overview` is HTML about the whole class, and `head` more tags.
    """
    title = _text(homework.title[:1].upper() + homework.title[1:])
    parts = [
        "<!doctype html>",
        '<html lang="en">',
        '<head><meta charset="utf-8"><meta name="viewport" content="width=device-width">',
        f"<title>{title}</title><style>{_STYLE}{SPREAD_STYLE}{MISTAKE_STYLE}</style>{head}</head>",
        f"<body><h1>{title}</h1>",
        f"<p>{head_count(marks)}.</p>",
        *([_REVIEW_LINK] if any(map(needs_review, marks)) else []),
        *_students(homework, marks, levels, totals or {}),
        *_review_table(marks),
        *overview,
        *(part for level in levels for part in _level(homework, level, pictures.get(level.level))),
        f"<p><small>{_REPORTED}</small></p>",
        "</body></html>",
    ]
    return "\n".join(parts) + "\n"


def _text(text: str) -> str:
    return escape(text, quote=True)


def _student_label(mark: Mark) -> str:
    """The name with the ID, since two students can have the same name."""
    return _text(f"{mark.name} ({mark.student})" if mark.name else mark.student or mark.file)


def _review_table(marks: Sequence[Mark]) -> Iterator[str]:
    odd = [mark for mark in marks if needs_review(mark)]
    if not odd:
        return
    yield '<a id="review"></a><h2>Needs your review</h2><div class="wide"><table><tbody>'
    for mark in odd:
        where = _text(mark.level or mark.file)
        yield (
            f'<tr><td>{_student_label(mark)}</td><td>{where}</td><td class="odd">{mark.verdict}</td>'
            f"<td>{_text(mark.reason)}</td></tr>"
        )
    yield "</tbody></table></div>"


def _students(
    homework: Homework, marks: Sequence[Mark], levels: Sequence[Insight], totals: Mapping[str, str]
) -> Iterator[str]:
    """A table with a row for each student and a column for each level."""
    if not levels:
        return
    titles = "".join(f"<th>{_text(homework.title_of(level.level))}</th>" for level in levels)
    yield '<h2>Students</h2><div class="wide"><table>'
    yield f"<thead><tr><th>Student</th>{titles}<th>Points</th></tr></thead><tbody>"
    rows: dict[str, dict[str, Mark]] = {}
    for mark in marks:
        if mark.level:
            rows.setdefault(mark.student or mark.file, {})[mark.level] = mark
    for student, own in rows.items():
        cells = "".join(_cell(homework, own.get(level.level)) for level in levels)
        total = totals.get(student) or points_text(sum(mark.points for mark in own.values()))
        yield f"<tr><td>{_student_label(next(iter(own.values())))}</td>{cells}<td>{_text(total)}</td></tr>"
    yield "</tbody></table></div>"


def _cell(homework: Homework, mark: Mark | None) -> str:
    if mark is not None and mark.verdict in ("unreadable", "pending"):
        return f'<td class="mark odd">{mark.verdict}</td>'
    if mark is None or not mark.plays:
        return '<td class="mark">–</td>'
    stars = f"{'★' * mark.stars}{'☆' * (3 - mark.stars)}" if mark.solved else "not solved"
    odd = f' <span class="odd">{mark.verdict}</span>' if mark.verdict in _VERDICTS else ""
    odd += f" <small>{_text(mark.decision)}</small>" if mark.decision else ""
    points = f" <small>({points_text(mark.points)} {plural(mark.points, 'point')})</small>"
    odd += " <small>tested</small>" if mark.tested else ""
    late = " <small>late</small>" if mark.late else ""
    level = homework.level(mark.level)
    lines = mark.nights if mark.points and level and has_attack(level) else ()
    parts = "".join(f"<br><small>{_text(each.partition(' (')[0])}</small>" for each in lines)
    return f'<td class="mark" title="{_text(mark.reason)}">{stars}{points}{odd}{late}{parts}</td>'


def _level(homework: Homework, level: Insight, picture: str | None) -> Iterator[str]:
    parts = {"solved": level.solved, "stuck": level.stuck, "missing": level.missing}
    yield f"<section><h2>{_text(homework.title_of(level.level))}</h2>"
    pieces = "".join(
        f'<div class="{name}" style="flex:{len(part)}"></div>' for name, part in parts.items() if part
    )
    yield f'<div class="bar">{pieces}</div>'
    facts = [
        f"{len(level.solved)} solved it, {len(level.stuck)} did not, {len(level.missing)} submitted nothing."
    ]
    if tested := sum(mark.tested for mark in level.solved):
        facts.append(f"{tested} won with a protocol that is tested, not proved.")
    played = homework.level(level.level)
    if played and played.is_page and (not has_attack(played) or has_fix(played)):
        page = page_of(played)
        if tested < len(level.solved) or page.proofs != "optional":
            facts.append(escape(proof_scope(page, in_full=True)))
    # A failed run of orders or of a protocol does not end the game, so it is not counted as a try.
    if level.tries is not None and not (played and (played.has_nights or played.is_page)):
        facts.append(f"Median number of tries: {level.tries:g}.")
    if level.right + level.wrong:
        facts.append(f"{level.right} of {level.right + level.wrong} predicted correctly.")
    yield f"<p>{' '.join(facts)}</p>"
    if level.stuck:
        stuck = "".join(f"<li>{_student_label(mark)}: {_text(mark.reason)}</li>" for mark in level.stuck)
        yield f"<p>Not solved:</p><ul>{stuck}</ul>"
    found = level.commonest
    if found is not None:
        caption = (
            f"The most common losing move, made by {found.students} of {found.lost} who lost:"
            f" {_text(found.told)}"
        )
        yield f"<figure><figcaption>{caption}</figcaption>"
        if picture is not None:
            data = b64encode(picture.encode()).decode()
            yield f'<img alt="The board after this move" src="data:image/svg+xml;base64,{data}">'
        yield "</figure>"
    yield "</section>"
