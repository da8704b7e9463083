"""Statistics over a class: where students are stuck, what they try, and the spread of each score."""

from bisect import bisect_left, bisect_right
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from html import escape
from itertools import count as counting
from statistics import median
from typing import Final

from engine.util.grammar import quantity
from levels.course.assignment_folder import played_versions
from levels.course.grading.graded import Attempt, Graded
from levels.course.grading.homework import Homework
from levels.course.grading.marking.marks import Mark
from levels.course.grading.marking.results import Result
from levels.course.grading.replaying.assigned_variants import VariantLookup
from levels.course.grading.replaying.attempt_analysis import Loss
from levels.course.identity import same_id
from levels.course.variants import variants
from levels.format.level import Level
from levels.game.session import LevelSession


@dataclass(frozen=True, slots=True)
class CommonLosingMove:
    """The most common losing move.

    `students` made it, out of `lost` who lost at all. `told` describes it; `student` and `loss` are the example
    shown.
    """

    told: str
    students: int
    lost: int
    student: str
    loss: Loss


@dataclass(slots=True)
class _LevelStats:
    """A level's predictions, tries and losing moves, by student ID."""

    bets: dict[str, bool] = field(default_factory=dict)
    tries: Counter[str] = field(default_factory=Counter)
    losses: dict[tuple[str, int, tuple[int, ...]], dict[str, Loss]] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class Insight:
    """The statistics for one level.

    Attributes:
        solved, stuck, missing: the rows of those who have solved it, who have not, and who submitted nothing.
        tries: the median number of tries per student; None if nobody tried.
        right, wrong: how many bet right and wrong.
        commonest: the most common losing move; None if nobody lost.
    """

    level: str
    solved: tuple[Mark, ...]
    stuck: tuple[Mark, ...]
    missing: tuple[Mark, ...]
    tries: float | None
    right: int
    wrong: int
    commonest: CommonLosingMove | None


class Insights:
    def __init__(self) -> None:
        self._levels: dict[str, _LevelStats] = {}
        self._seen: set[tuple[str, str]] = set()

    def add(self, graded: Graded) -> None:
        """Count a submission's attempts, except those by other students."""
        student = same_id(graded.student) or graded.file
        for attempt in graded.attempts:
            if attempt.counts and (student, attempt.fingerprint) not in self._seen:
                self._seen.add((student, attempt.fingerprint))
                self._count(same_id(attempt.player) or student, attempt)

    def _count(self, student: str, attempt: Attempt) -> None:
        stats = self._levels.setdefault(attempt.level, _LevelStats())
        if attempt.bet is not None:
            stats.bets.setdefault(student, attempt.bet)
        if attempt.course is None:
            return
        stats.tries[student] += attempt.course.tries
        for loss in attempt.course.losses:
            stats.losses.setdefault((loss.told, loss.stage, loss.picks), {}).setdefault(student, loss)

    def levels(self, marks: Iterable[Mark]) -> Iterator[Insight]:
        rows: dict[str, list[Mark]] = {}
        for mark in marks:
            if mark.level:
                rows.setdefault(mark.level, []).append(mark)
        for level, level_rows in rows.items():
            stats = self._levels.get(level, _LevelStats())
            tries = [count for count in stats.tries.values() if count]
            yield Insight(
                level,
                tuple(mark for mark in level_rows if mark.plays and _is_solved(mark)),
                tuple(mark for mark in level_rows if mark.verdict != "missing" and not _is_solved(mark)),
                tuple(mark for mark in level_rows if mark.verdict == "missing"),
                median(tries) if tries else None,
                sum(stats.bets.values()),
                len(stats.bets) - sum(stats.bets.values()),
                _most_common_loss(stats.losses),
            )


def _is_solved(mark: Mark) -> bool:
    """Whether the student has solved the level themselves, as far as that is known."""
    own = mark.verdict in ("ok", "edited") or mark.decision == "accepted"
    return mark.solved and own and mark.decision != "confirmed"


def _most_common_loss(
    losses: Mapping[tuple[str, int, tuple[int, ...]], Mapping[str, Loss]],
) -> CommonLosingMove | None:
    if not losses:
        return None
    lost = {student for made in losses.values() for student in made}
    (description, _, _), made = min(losses.items(), key=lambda pair: (-len(pair[1]), pair[0]))
    student = min(made)
    return CommonLosingMove(description, len(made), len(lost), student, made[student])


def board_of(level: Level, given: VariantLookup | None, found: CommonLosingMove) -> LevelSession:
    """A student's session right after the most common losing move, to draw its board."""
    every = (each for version in played_versions(level) for each in variants(version))
    played = next((each for each in every if each.play_digest == found.loss.digest), None)
    session = LevelSession(played or (level if given is None else given(level, found.student)))
    for move in found.loss.moves:
        session.move(move)
    return session


# The spread of each score in a class: histograms for the report, and a student's place for their feedback.

MIN_CLASS: Final = 10
"""With fewer students or teams, a place would say too much about the others' marks."""
MAX_BARS: Final = 16

_QUARTERS: Final = (
    "Fewer than a quarter of the class did better.",
    "Between a quarter and half of the class did better.",
    "Between half and three quarters of the class did better.",
    "At least three quarters of the class did better.",
)

SPREAD_STYLE: Final = """
.spreads { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(21rem, 100%), 1fr)); gap: 0 2rem }
.histogram { display: flex; align-items: flex-end; gap: 2px; height: 9rem; font-size: .75rem }
.histogram div { flex: 1; min-width: 0; max-width: 3rem; text-align: center }
.histogram span { display: block; background: #4a7fb5; border-bottom: 1px solid var(--line) }
"""


@dataclass(frozen=True)
class Spread:
    """One score, by student ID. Points have a `maximum`; for all other scores, lower is better."""

    title: str
    maximum: float | None = None
    values: dict[str, float] = field(default_factory=dict)


def spreads_of(homework: Homework, results: Sequence[Result], files: Iterable[Graded]) -> list[Spread]:
    """The points of all students with a mark, and then the scores of their attempts that count."""
    attempts = {
        (file.file, each.level, each.began, each.moves): each
        for file in files
        for each in file.attempts
        if each.scores
    }
    marked = [each for each in results if each.student and each.total is not None]
    if not marked:
        return []
    totals = {each.student: each.total or 0 for each in marked}
    spreads = {("", 0, ""): Spread("Points", max(each.maximum for each in marked), totals)}
    for row in (row for each in marked for row in each.rows if _is_solved(row)):
        if attempt := attempts.get((row.file, row.level, row.began, row.moves)):
            level = homework.title_of(row.level)
            if attempt.version:
                level += f" (earlier version {attempt.version})"
            for name, score in attempt.scores:
                spread = spreads.setdefault((row.level, attempt.version, name), Spread(f"{level}, {name}"))
                spread.values[row.student] = score
    order = {id: at for at, id in enumerate(("", *homework.expected))}
    return [spreads[key] for key in sorted(spreads, key=lambda key: (order.get(key[0], len(order)), key[:2]))]


def places(spreads: Sequence[Spread], files: Iterable[Graded]) -> dict[str, str]:
    """The end of each student's feedback, by ID.

    It says only roughly how many did better, out of everyone with a mark. Counting ties, or the students who
    have a score, could reveal everybody's result.
    """
    marked = spreads[0].values if spreads else {}
    teams = {
        same_id(id): min(map(same_id, (file.student, *file.teammates)))
        for file in files
        if file.attempts
        for id in (file.student, *file.teammates)
    }
    texts = {id: "\nYour place in the class\n" for id in marked if same_id(id) in teams}
    if len({teams[same_id(id)] for id in texts}) < MIN_CLASS:
        return {}
    for spread in spreads:
        ranked = sorted(spread.values.values())
        for id in texts.keys() & spread.values.keys():
            own = spread.values[id]
            better = (
                bisect_left(ranked, own) if spread.maximum is None else len(ranked) - bisect_right(ranked, own)
            )
            texts[id] += f"{spread.title}: {own:g}. {_QUARTERS[4 * better // len(marked)]}\n"
    return texts


def spread_section(spreads: Sequence[Spread]) -> Iterator[str]:
    if not spreads:
        return
    yield "<section><h2>Scores</h2><p>Each bar counts students. Withheld marks are left out."
    if spreads[1:]:
        yield "A level's scores count only those who solved it, and lower is better."
    yield '</p><div class="spreads">'
    for spread in spreads:
        yield from _histogram(spread)
    yield "</div></section>"


def _histogram(spread: Spread) -> Iterator[str]:
    values = spread.values.values()
    low, high = (min(values), max(values)) if spread.maximum is None else (0, max(spread.maximum, *values))
    steps = (digit * 10**power for power in counting() for digit in (1, 2, 5))
    step = next(each for each in steps if high // each - low // each < MAX_BARS)
    bars = Counter(int(value // step) for value in values)
    facts = f"{quantity(len(values), 'student')}; median {round(median(values), 2):g}."
    if any(value % step for value in values):
        facts += " A bar includes the values between its label and the next."
    yield f"<figure><figcaption><b>{escape(spread.title)}</b><br><small>{facts}</small></figcaption>"
    yield '<div class="histogram">'
    for bar in range(int(low // step), int(high // step) + 1):
        height = 6 * bars[bar] / max(bars.values())
        yield f'<div><b>{bars[bar] or ""}</b><span style="height:{height:.2f}rem"></span>{bar * step}</div>'
    yield "</div></figure>"
