"""Turns graded submissions into one row per student and level."""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from functools import partial
from itertools import groupby
from math import inf
from operator import itemgetter
from typing import Final, NamedTuple

from engine.util.grammar import join_names, quantity
from levels.course.grading.graded import Attempt, Graded, Verdict
from levels.course.grading.homework import Homework
from levels.course.grading.ownership.owners import Source
from levels.course.grading.platforms.downloads import UNREADABLE_TIME, parse_path
from levels.course.grading.replaying.attempt_result import TESTED, after_earlier_help, stars_text
from levels.course.identity import Identifier, same_id
from levels.course.night_marks import (
    ATTACK,
    halved_remark,
    has_attack,
    has_fix,
    is_fixed,
    parts_text,
    progress_text,
)
from levels.course.numbers import points_text
from levels.course.pack import round_points
from levels.course.roster import Roster
from levels.format.level import Level
from levels.game.stars import NightWin


@dataclass(frozen=True, slots=True)
class Mark:
    """One row: a student's result at one level, or a file that cannot be graded.

    Attributes:
        student, name: the ID and the name of the student; "" if they are not known.
        level: the ID of the level; "" if the row is about a whole file.
        verdict, reason: how it is judged, and why in a sentence.
        solved, stars, points, moves: the result of the attempt that counts.
        late: "late" if the learning platform says so, "late, as reported" if only the attempt does, else "".
        plays: how many attempts at this level the student has submitted.
        same_as: the IDs of other students who have submitted the same attempt.
        began, seconds, help: what the student's computer reported; see `Attempt`.
        file: where the attempt is; "" if it is missing.
        source: what identified the student.
        decision: for a suspicion in `grade`'s output, "undecided", "accepted", "confirmed" or "mark".
        nights: in a level that is marked by night, or by attack and fix, a line on the points of each.
        tested: whether it was won with a protocol that is tested, not proved.
        suspicion: the kind of the attempt's `Suspicion`, or of the dispute; "" if it has none.
    """

    student: str
    name: str
    level: str
    verdict: Verdict
    reason: str
    solved: bool = False
    stars: int = 0
    points: int | float = 0
    moves: int = 0
    late: str = ""
    plays: int = 0
    same_as: tuple[str, ...] = ()
    began: str = ""
    seconds: int | None = None
    help: int | None = None
    file: str = ""
    source: Source = ""
    decision: str = ""
    nights: tuple[str, ...] = ()
    tested: bool = False
    suspicion: str = ""


class MarkEntry(NamedTuple):
    """An attempt and its submission. `number` identifies the submission, and `when` orders it by time.

    If the attempt combines an attack and a fix, `partner` is the other entry that it comes from.
    """

    attempt: Attempt
    graded: Graded
    number: int
    when: tuple[bool, float, tuple[int, ...]]
    partner: MarkEntry | None = None


@dataclass(slots=True)
class Person:
    id: str
    accounts: set[Identifier] = field(default_factory=set)
    teammates: set[str] = field(default_factory=set)
    entries: list[MarkEntry] = field(default_factory=list)
    files: list[tuple[int, Mark]] = field(default_factory=list)
    foreign: list[tuple[int, Mark]] = field(default_factory=list)

    def oldest_first(self) -> list[MarkEntry]:
        """The entries, in an order that depends on file names only between copies of one attempt."""
        return sorted(
            self.entries,
            key=lambda each: (
                each.when[:2],
                start_time(each.attempt),
                each.attempt.fingerprint,
                each.graded.file,
            ),
        )


class Marks:
    """Collects submissions in any order, and selects the attempts that count.

    With `last`, a student's last submission counts instead of their best attempt at each level.
    """

    def __init__(self, homework: Homework, roster: Roster | None = None, last: bool = False) -> None:
        self.homework, self.roster, self.last = homework, roster, last
        self.combines = True
        self.people: dict[str, Person] = {}
        for student in roster.students if roster is not None else ():
            self.people[same_id(student.id)] = Person(student.id)
        if homework.student:
            self.people.setdefault(same_id(homework.student), Person(homework.student))
        self._unowned: list[tuple[int, Mark]] = []
        self._players: dict[str, set[str]] = {}

    def add(self, number: int, graded: Graded) -> None:
        """Count a submission for each of its owners. `number` is its position among all submissions."""
        if graded.candidates and graded.attempts:
            # Each of them gets a case, in which the lecturer says whether the file is theirs.
            graded = replace(
                graded, student=graded.candidates[0], teammates=graded.candidates[1:], account=None
            )
        if not graded.student and (self.roster is not None or not graded.attempts):
            self._unowned += [(number, mark) for mark in self._file_rows(graded)]
            return
        when = (graded.late, _submission_time(graded, self.homework.due), graded.time)
        team = (graded.student, *graded.teammates)
        for id in team:
            # Without a roster, files that name nobody are kept apart.
            person = self.people.setdefault(same_id(id) or f"\n{number}", Person(id))
            person.teammates.update(team)
            if graded.account is not None and graded.attempts:
                person.accounts.add(graded.account)
            notes = person.foreign if graded.foreign else person.files
            notes += [(number, mark) for mark in self._file_rows(graded)]
            for attempt in graded.attempts:
                for trait in attempt.traits:
                    self._players.setdefault(trait, set()).add(person.id)
                person.entries.append(MarkEntry(attempt, graded, number, when))
            attempts = [each.attempt for each in person.entries]
            person.entries = [
                each._replace(attempt=after_earlier_help(each.attempt, attempts)) for each in person.entries
            ]

    def _file_rows(self, graded: Graded) -> Iterator[Mark]:
        """The rows for problems with a file as a whole."""
        row = partial(Mark, graded.student, "", "", file=graded.file, source=graded.source)
        if graded.problem:
            yield row("pending" if graded.pending else "unreadable", graded.problem)
        if graded.attempts:
            if graded.doubt or (self.roster is not None and not graded.student):
                yield row("other-student", graded.doubt or "it matches nobody in the roster")
        elif graded.others:
            reason = f"it has {quantity(graded.others, 'attempt')}, but none for {self.homework.title}"
            fix = ": pass the pack you set with --levels" if self.homework.path is None else ""
            yield row("other-level", reason + fix)
        elif not graded.problem:
            yield row("other-level", "it has only games from the war room")

    def choose(self, entries: Iterable[MarkEntry]) -> dict[str, MarkEntry]:
        """The attempt that counts at each level. Ties go to the first."""
        levels: dict[str, list[MarkEntry]] = {}
        for each in entries:
            levels.setdefault(each.attempt.level, []).append(each)
        return {id: self._counted(own) for id, own in levels.items()}

    def _counted(self, entries: Sequence[MarkEntry]) -> MarkEntry:
        latest = max(each.when for each in entries)
        pool = [each for each in entries if not self.last or each.when == latest]
        attempts = [each.attempt for each in pool]
        mark = level_mark(self.homework, attempts, lambda at: self._is_suspect(pool[at]), self.combines)
        main, *others = (pool[at] for at in mark.sources)
        return main._replace(attempt=mark.attempt, partner=others[0] if others else None)

    def _is_suspect(self, entry: MarkEntry) -> bool:
        """Whether it has a suspicion, its file may be another student's, or another team has it too."""
        owners = 1 + len(entry.graded.teammates)
        return bool(entry.graded.doubt or entry.attempt.suspicion) or any(
            len(self._players[each]) > owners for each in entry.attempt.traits
        )

    def _sharers(self, attempt: Attempt) -> set[str]:
        return set[str]().union(*(self._players.get(trait, ()) for trait in attempt.traits))

    def copy_evidence(self, attempt: Attempt) -> list[str]:
        """The students who have submitted an attempt, and the fingerprints of all that exactly they share."""
        students = self._sharers(attempt)
        entries = (
            (each for id in students for each in self.people[same_id(id)].entries) if all(students) else ()
        )
        shared = {each.attempt.fingerprint for each in entries if self._sharers(each.attempt) == students}
        return [*sorted(students), *sorted({attempt.fingerprint, *shared})]

    def _points(self, attempt: Attempt) -> int | float:
        return self.homework.points_of(attempt) if attempt.counts else 0

    def _may_beat(self, rejected: Attempt, chosen: Attempt) -> bool:
        """An attempt that was not replayed may have every star. Nights earn points, whatever the stars."""
        stars = 3 if rejected.verdict in ("unreadable", "other-level") else rejected.stars
        by_night = rejected.wins is not None
        return stars > chosen.stars or (by_night and self.homework.points_of(rejected) > self._points(chosen))

    def _is_beaten(self, pending: MarkEntry, chosen: MarkEntry) -> bool:
        """Whether an attempt that is not graded yet cannot change the mark, whatever its result."""
        best, beaten_by = chosen.attempt, pending.attempt.beaten_by
        if beaten_by and self.last and pending.when < chosen.when:
            return True
        if not (beaten_by and best.counts and best.solved):
            return False
        return beaten_by == "a win" or self._points(best) == self.homework.max_points_of(best.level)

    # The rows.

    def rows(self) -> Iterator[Mark]:
        """All rows: by student in the order of the roster, and by level in the order of the homework."""
        for person in self.people.values():
            yield from (row for row, _ in self.rows_of(person, person.oldest_first()))
        for rows in self.unowned_rows():
            yield from rows

    def unowned_rows(self) -> Iterator[list[Mark]]:
        for _, rows in groupby(sorted(self._unowned, key=itemgetter(0)), itemgetter(0)):
            yield [row for _, row in rows]

    def rows_of(self, person: Person, entries: Sequence[MarkEntry]) -> Iterator[tuple[Mark, Attempt | None]]:
        """A student's rows if only these entries count, with the attempt that each is about."""
        name, levels = self._name(person.id), self.choose(entries)
        # Each export repeats the attempts of the one before.
        distinct = {(each.attempt.level, each.attempt.fingerprint) for each in person.entries}
        plays = Counter(level for level, _ in distinct)
        files = person.files if levels else [*person.files, *person.foreign]
        for _, mark in sorted(files, key=itemgetter(0)):
            yield replace(mark, student=person.id, name=name), None
        if len(person.accounts) > len({account.type for account in person.accounts}):
            numbers = join_names(sorted(account.value for account in person.accounts))
            reason = f"files from the accounts {numbers} all match this student: check whose they are"
            yield Mark(person.id, name, "", "other-student", reason), None
        for entry in entries:
            attempt, graded, chosen = entry.attempt, entry.graded, levels[entry.attempt.level].attempt
            if attempt.verdict == "pending":
                if chosen.verdict != "pending" and not self._is_beaten(entry, levels[attempt.level]):
                    reason = f"an attempt at {attempt.level} is {attempt.reason}"
                    yield Mark(person.id, name, "", "pending", reason, file=graded.file), attempt
            elif not attempt.counts and chosen.counts and self._may_beat(attempt, chosen):
                reason = f"an attempt at {attempt.level} was not counted: {attempt.reason}"
                yield Mark(person.id, name, "", attempt.verdict, reason, file=graded.file), attempt
        yield from self._disputes(person, name, entries, levels)
        others = [id for id in plays if id not in self.homework.expected]
        if not self.homework.expected and not others and not files:
            yield Mark(person.id, name, "", "missing", "nothing was submitted"), None
        for id in (*self.homework.expected, *sorted(others)):
            if id in levels:
                yield self.row(person, name, levels[id], plays[id]), levels[id].attempt
            else:
                yield _missing_row(person, name, id, files), None

    def _disputes(
        self, person: Person, name: str, entries: Sequence[MarkEntry], levels: dict[str, MarkEntry]
    ) -> Iterator[tuple[Mark, Attempt]]:
        """A row for each level at which the files record more points than the judge gives."""
        claims = {each.attempt.level: each.attempt.claim for each in entries if each.attempt.claim}
        claimed = [each._replace(attempt=each.attempt.as_claimed()) for each in entries] if claims else []
        for id, chosen in self.choose(claimed).items():
            attempt, judged = chosen.attempt, levels[id].attempt
            if id in claims and self._points(attempt) > self._points(judged):
                is_bound = (attempt.claim or claims[id]).is_bound
                theirs, ours = (points_text(self._points(each)) for each in (attempt, judged))
                says = f"may have earned up to {theirs}" if is_bound else f"earned {theirs}"
                reason = f"points for {id}: the saved game {says}, and today's judge gives {ours}"
                row = Mark(person.id, name, "", "disputed", reason, file=chosen.graded.file)
                yield replace(row, suspicion="old-game" if is_bound else "enemy"), attempt

    def totals(self) -> dict[str, int | float]:
        """The points of each student who has submitted an attempt, by ID."""
        return {
            person.id: round_points(
                sum(self._points(chosen.attempt) for chosen in self.choose(person.entries).values())
            )
            for person in self.people.values()
            if person.entries
        }

    def accounts(self) -> dict[str, set[Identifier]]:
        """The Canvas or Moodle accounts that each student's work came from, by ID."""
        return {person.id: person.accounts for person in self.people.values()}

    def _name(self, id: str) -> str:
        student = None if self.roster is None else self.roster.find(id)
        return "" if student is None or student.name == id else student.name

    def row(self, person: Person, name: str, chosen: MarkEntry, plays: int) -> Mark:
        attempt, graded = chosen.attempt, chosen.graded
        same = sorted(self._sharers(attempt) - {person.id} - person.teammates)
        nights = self.homework.nights_of(attempt)
        parts = f"; {text}" if (text := parts_text(nights)) else halved_remark(nights)
        kind, suspicion = attempt.suspicion or ("", "")
        copy = f"same file as {join_names(same)}" if same else ""
        reason = "; ".join(filter(None, (attempt.reason + parts, suspicion, copy)))
        return Mark(
            person.id,
            name,
            attempt.level,
            attempt.verdict,
            reason,
            attempt.solved,
            attempt.stars,
            self._points(attempt),
            attempt.moves,
            self._late(person, attempt, graded),
            plays,
            tuple(same),
            attempt.began,
            attempt.seconds,
            _total_help(person, attempt) if attempt.stages else attempt.help,
            graded.file,
            graded.source,
            nights=tuple(each.text for each in nights),
            tested=attempt.tested,
            suspicion=kind,
        )

    def _late(self, person: Person, attempt: Attempt, graded: Graded) -> str:
        student = None if self.roster is None else self.roster.by_id.get(person.id)
        if graded.late or (student is not None and student.late):
            return "late"
        due = self.homework.due
        if due is None or not attempt.began:
            return ""
        return "late, as reported" if start_time(attempt) + (attempt.seconds or 0) > due.timestamp() else ""


def _total_help(person: Person, attempt: Attempt) -> int:
    """The help in all attempts at a level. One that was submitted again, perhaps longer, counts once."""
    help: Counter[object] = Counter()
    for each, *_ in person.entries:
        if each.level == attempt.level:
            help[each.traits[:1]] = max(help[each.traits[:1]], each.help or 0)
    return help.total()


def _missing_row(person: Person, name: str, level: str, files: Sequence[tuple[int, Mark]]) -> Mark:
    """The row for a level without an attempt. It is only missing if everything submitted could be read."""
    if any(mark.verdict == "pending" for _, mark in files):
        return Mark(person.id, name, level, "pending", "not graded yet")
    if any(mark.verdict == "unreadable" for _, mark in files):
        return Mark(person.id, name, level, "unreadable", "no readable attempt at this level")
    reason = "no attempt at this level was submitted" if person.entries or files else "nothing was submitted"
    return Mark(person.id, name, level, "missing", reason)


def _submission_time(graded: Graded, due: datetime | None) -> float:
    """The platform's time in seconds, or else when the newest attempt began. Copying changes a file's time."""
    if graded.submitted not in ("", UNREADABLE_TIME):
        return datetime.fromisoformat(graded.submitted).timestamp()
    if (download := parse_path(graded.file)) and (moment := download.moment(due.tzinfo if due else UTC)):
        return moment.timestamp()
    return max((start_time(attempt) for attempt in graded.attempts if attempt.began), default=0)


# Works out a student's mark for one level from their attempts, for `grade`, the export and the screens.

_VERDICT_RANK: Final[Sequence[Verdict]] = (
    "unreadable",
    "missing",
    "other-level",
    "other-student",
    "pending",
    "edited",
    "unfinished",
    "ok",
)
"""Of two attempts with equal points, the one whose verdict comes later counts."""

COMBINED: Final = "the attack and the fix are from different attempts"


@dataclass(frozen=True)
class LevelMark:
    """The `attempt` that counts. `sources` has its index, or those of the two that it combines."""

    attempt: Attempt
    points: int | float
    sources: tuple[int, ...]


def level_mark(
    homework: Homework,
    attempts: Sequence[Attempt],
    is_suspect: Callable[[int], bool] = lambda at: False,
    combines: bool = True,
) -> LevelMark:
    """The best attempt, or the best attack with the best fix if they earn more. Ties go to the first.

    A combination takes the identity of a source that `is_suspect`, so that the lecturer's decision applies.
    """
    options: list[tuple[Attempt, tuple[int, ...]]] = [(each, (at,)) for at, each in enumerate(attempts)]
    for version in sorted({each.version for each in attempts}) if combines else ():
        played = (homework, *homework.earlier)[version]
        level = played.level(attempts[0].level)
        own = {at: each for at, each in enumerate(attempts) if each.version == version and _is_sound(each)}
        if level and has_attack(level) and has_fix(level) and (parts := _best_parts(own)):
            sources = sorted(parts, key=lambda at: (is_suspect(at), at), reverse=True)
            options.append((_combined(level, own[sources[0]], own[sources[1]], parts), tuple(sources)))
    marks = (LevelMark(each, homework.points_of(each) if each.counts else 0, at) for each, at in options)
    return max(marks, key=_rank)


def start_time(attempt: Attempt) -> float:
    """When an attempt began, in seconds. One without a start time counts as the latest."""
    return datetime.fromisoformat(attempt.began).timestamp() if attempt.began else inf


def _rank(mark: LevelMark) -> tuple[float, ...]:
    attempt = mark.attempt
    # In an exam the earliest attempt counts, because it reveals the answers.
    early = -start_time(attempt) if attempt.right is not None else 0
    return attempt.counts, early, mark.points, _VERDICT_RANK.index(attempt.verdict), attempt.stars


def _is_sound(attempt: Attempt) -> bool:
    return attempt.counts and attempt.verdict in ("ok", "unfinished")


def _best_parts(attempts: dict[int, Attempt]) -> dict[int, NightWin]:
    """The best attack and then the best fix, by the index of their attempts; {} unless those are two."""
    wins = [(at, win) for at, each in attempts.items() for win in each.wins or ()]
    attacks = [each for each in wins if each[1].stage == ATTACK]
    attack = min(attacks, key=lambda each: (each[1].hinted, each[1].is_long), default=None)
    fix = max((each for each in wins if each not in attacks), key=lambda each: each[1].stage, default=None)
    return dict((attack, fix)) if attack and fix and attack[0] != fix[0] else {}


def _combined(level: Level, main: Attempt, other: Attempt, parts: dict[int, NightWin]) -> Attempt:
    attack, fix = wins = tuple(parts.values())
    solved = is_fixed(level, fix)
    missing = ["your attack was longer than par"] if attack.is_long else []
    if attack.hinted:
        missing.append("you took help before you broke the protocol")
    stars = (3 - len(missing)) * solved
    tested = solved and (main.has_tested_winner or other.has_tested_winner)
    result = stars_text(stars, missing) if solved else progress_text(level, wins)
    return replace(
        main,
        verdict="ok" if solved else "unfinished",
        reason="; ".join((result, *([TESTED] if tested else []), COMBINED)),
        solved=solved,
        stars=stars,
        wins=wins,
        tested=tested,
        traits=(*main.traits, *other.traits),
    )
