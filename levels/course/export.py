"""Exports a student's attempts at the levels of a pack. `grading` reads the result."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Final
from weakref import WeakKeyDictionary

from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from engine.util.grammar import quantity
from levels.course.assignment import submission_name
from levels.course.grading import graded
from levels.course.grading.homework import Homework
from levels.course.grading.marking.marks import LevelMark, level_mark
from levels.course.grading.replaying.attempt_result import (
    FOR_FUN,
    after_earlier_help,
    format_mismatch,
    with_result,
)
from levels.course.night_marks import has_attack, parts_text, progress_text
from levels.course.numbers import out_of
from levels.course.pack import Pack
from levels.format.exam_file import QUESTIONS
from levels.format.io.errors import LevelErrors
from levels.format.io.sanitize import clean
from levels.format.level import Level
from levels.format.page.page import page_of
from levels.format.upgrade.formats import PackFormat
from levels.game.move_rules import Refused
from levels.game.opening import mismatch_reason, replay
from levels.game.saved_runs import saved_runs
from levels.game.stars import NightWin
from levels.key_text import KeyText
from levels.store.home import Home
from levels.store.outputs import Outputs
from levels.store.progress import SELECTED, GameSummary, OwnMark, Progress, with_marks
from levels.store.records import same_student
from levels.store.transcript import (
    MAX_BYTES,
    STUDENT,
    Transcript,
    TranscriptError,
    read_transcript,
    read_transcripts,
)

MAX_ATTEMPTS: Final = 20
"""How many of the latest attempts at a level are exported besides the best, so that grading stays quick."""


class NothingPlayed(Exception):
    """The student has not played any level of the pack. The message is the start of a sentence."""


class NotWritten(Exception):
    """The submission cannot be written. The message is one sentence."""


@dataclass(frozen=True, slots=True)
class ExportResult:
    """The result of an export.

    `results` describes each level, and `told` the file. `attempts` maps level IDs to the exported attempt, or
    None. Its `won` and `stars` are those of the level's mark. `total` has the sum of the marks, in a sentence.
    """

    file: Path
    results: tuple[str, ...]
    told: str
    attempts: Mapping[str, RankedGame | None]
    total: str = ""


@dataclass(frozen=True, slots=True)
class RankedGame:
    """One of the student's own saved games, replayed to rank it for export.

    Attributes:
        won, stars: its real result.
        reached: the stage that was reached, and the number of moves, to compare attempts that did not win.
        right: how many answers are right, if the level is an exam.
        stages, stage_stars: in a pack of format 2, the number of stages, and the stars after each that was won.
        wins: see `Score`; None unless the level is marked by night, or by attack and fix.
    """

    transcript: Transcript
    won: bool
    stars: int
    reached: tuple[int, int]
    ended: bool
    right: int | None = None
    stages: int = 0
    stage_stars: tuple[int, ...] = ()
    wins: tuple[NightWin, ...] | None = None
    _graded: graded.Attempt | None = field(default=None, compare=False, repr=False)

    @property
    def recorded_stars(self) -> int:
        """The stars that the game showed, which today's judge may not confirm."""
        ends = (move for move in self.transcript.moves if move["move"] == "end" and move["won"])
        return max((move["stars"] for move in ends), default=0)

    @property
    def told(self) -> str:
        if self.right is not None:
            return f"{self.right} of {QUESTIONS} answers right{'' if self.won else ' so far'}"
        if self.won:
            return f"solved, {self.stars} of 3 stars"
        if self.stage_stars:
            return f"{len(self.stage_stars)} of {self.stages} stages won"
        return "not solved" if self.ended else "not finished"

    def text(self, student: str) -> bytes:
        """The complete lines of the transcript. If the student had no ID yet, the header gets it now."""
        header, *moves = Path(self.transcript.file).read_bytes()[: self.transcript.length].splitlines()
        if student and not self.transcript.header.student:
            header = replace(self.transcript.header, student=student).line().strip().encode()
        return b"\n".join([header, *moves, b""])


def write_submission(
    pack: Pack, home: Home, output: str | None = None, limits: SearchLimits = DEFAULT_LIMITS
) -> ExportResult:
    """Write the student's best attempt at each level of a pack to one file, whether or not it won.

    With a pack of format 2, the file has the other attempts too, except at an exam.

    Args:
        home: the student's saved games, with this pack selected.
        output: the file to write; None to name it after the pack and the student, in the current folder.
            An earlier export by this student for this pack is replaced.

    Raises:
        NothingPlayed: there is nothing to submit.
        NotWritten: the file cannot be written, or exists already.
        Stopped: `limits` cancelled the replay of the attempts.
    """
    plays = home.plays()
    replayed = {level.id: _attempts(level, plays, home, limits) for level in pack.levels}
    attempts = {level.id: _best(level, replayed[level.id]) for level in pack.levels}
    marks = {id: _mark(pack, every) for id, every in replayed.items() if every}
    started = [each for id, (_, sources) in marks.items() for each in _to_export(pack, replayed[id], sources)]
    every = home.plays(outdated=True) if PackFormat(pack.format).is_separate else {}
    outdated = [each for level in pack.levels for each in _outdated(level, every, attempts[level.id])]
    started[:0] = outdated
    by_student = f" by {home.student}" if home.student else ""
    earlier = {play.header.level for play in (plays | every).values() if play.moves}
    if not started and earlier & attempts.keys():
        raise NothingPlayed(f"“{pack.title}” has changed since it was played{by_student}")
    if not started:
        raise NothingPlayed(f"“{pack.title}” has not been played yet{by_student}")
    started = _within_size_limit(started, [each for _, sources in marks.values() for each in sources])
    file = Path(output or submission_name(pack.id, home.student))
    named = clean(str(file))
    if file.exists() and not _is_earlier_export(file, pack, home.student):
        raise NotWritten(f"{named}: already exists; nothing was written")
    kept: list[str] = []
    try:
        with Outputs(kept.append) as outputs:
            outputs.write(file, b"".join(attempt.text(home.student) for attempt in started))
    except LevelErrors as errors:
        raise NotWritten(str(errors)) from None
    none = {id: "has changed since you played it" if id in earlier else "not started" for id in attempts}
    also = {each.transcript.header.level: "; your work on the earlier version is included" for each in outdated}
    results = tuple(
        f"{pack.level(id).title}: {none[id] if attempt is None else _told(pack, *marks[id])}"
        + _unconfirmed_note(pack.level(id), replayed[id])
        + also.get(id, "")
        for id, attempt in attempts.items()
    )
    message = f"{named}: {quantity(len(started), 'attempt')} at {pack.title}{by_student}. Submit this file."
    if not home.student:
        message = KeyText(
            f"{message} It has no student ID: set one with strategikon whoami ID, "
            "then {press} {hand-in} or run export again."
        )
    total = f"Total: {out_of(sum(mark.points for mark, _ in marks.values()), pack.max_points)} points"
    counted = attempts | {id: _counted(*each) for id, each in marks.items()}
    return ExportResult(file, (*results, *kept), message, counted, total)


def _within_size_limit(attempts: Sequence[RankedGame], counted: Sequence[RankedGame]) -> list[RankedGame]:
    """Leave out the longest attempts that earn nothing, until `grade` can read the file."""
    kept = list(attempts)
    spare = sorted((each for each in kept if each not in counted), key=lambda each: each.transcript.length)
    while sum(each.transcript.length + 4 * STUDENT for each in kept) > MAX_BYTES:
        if not spare:
            raise NotWritten(f"your best attempts take more than {MAX_BYTES // 2**20} MiB: ask your lecturer")
        kept.remove(spare.pop())
    return kept


def _mark(pack: Pack, every: Sequence[RankedGame]) -> tuple[LevelMark, Sequence[RankedGame]]:
    """The mark that `grade` gives for the attempts at one level, and the attempts that it comes from."""
    level, results = pack.level(every[0].transcript.header.level), []
    if (level.exam or not PackFormat(pack.format).is_separate) and (best := _best(level, every)):
        every = [best]
    for each in every:
        assert each._graded is not None
        reason = format_mismatch(each.transcript.header, level, pack)
        results.append(graded.Attempt(level.id, "other-level", reason) if reason else each._graded)
    homework = Homework(pack.title, pack.ids, pack)
    mark = level_mark(homework, [after_earlier_help(each, results) for each in results])
    return mark, [every[at] for at in mark.sources]


def _counted(mark: LevelMark, sources: Sequence[RankedGame]) -> RankedGame:
    return replace(sources[0], won=mark.attempt.solved, stars=mark.attempt.stars)


def _told(pack: Pack, mark: LevelMark, sources: Sequence[RankedGame]) -> str:
    """A level's result in words, with its points from format 2 on."""
    attempt, told, parts = mark.attempt, _counted(mark, sources).told, ""
    if not PackFormat(pack.format).gives_shares:
        return told
    if not attempt.counts:
        told = "played from an earlier file that does not count"
    elif has_attack(level := pack.level(attempt.level)) and attempt.wins is not None:
        told = told if attempt.solved else progress_text(level, attempt.wins)
        parts = f" ({parts_text(pack.night_marks(level.id, attempt.wins))})"
    elif FOR_FUN in attempt.remarks:
        told, parts = "solved", f" ({FOR_FUN})"
    return f"{told}, {out_of(mark.points, pack.max_points_of(attempt.level))} points{parts}"


def _unconfirmed(level: Level, every: Sequence[RankedGame]) -> list[RankedGame]:
    """The attempt at a blank page that recorded the most stars, if no replay gives as many."""
    best = max(every, key=lambda each: each.recorded_stars, default=None) if level.is_page else None
    return [best] if best and all(best.recorded_stars > each.stars for each in every) else []


def _unconfirmed_note(level: Level, every: Sequence[RankedGame]) -> str:
    if level.is_page and page_of(level).win_earns_all and any(each.won for each in every):
        return ""
    return "".join(
        f"; your game recorded {quantity(each.recorded_stars, 'star')}, which cannot be confirmed here. "
        "If grading does not confirm that either, your lecturer decides"
        for each in _unconfirmed(level, every)
    )


def _to_export(pack: Pack, every: Sequence[RankedGame], sources: Sequence[RankedGame]) -> Sequence[RankedGame]:
    level = pack.level(every[0].transcript.header.level)
    if level.exam or not PackFormat(pack.format).is_separate:
        return [*sources, *(each for each in _unconfirmed(level, every) if each not in sources)]
    needed = *sources, _best(level, every), *_unconfirmed(level, every)
    return [each for at, each in enumerate(every) if each in needed or at >= len(every) - MAX_ATTEMPTS]


def _outdated(
    level: Level, plays: Mapping[Path, GameSummary], current: RankedGame | None
) -> Iterator[RankedGame]:
    """The best and the latest games at other versions of a level, unless the `current` one is as good.

    Only `grade --earlier` can replay them, so they hold up the mark until the lecturer uses it.
    """
    own = (file for file, play in plays.items() if play.header.level == level.id and play.moves)
    files = [file for file in own if plays[file].header.pack and mismatch_reason(plays[file].header, level)]
    best = max(files, key=lambda file: (plays[file].won, 0 if level.exam else plays[file].stars), default=None)
    if (
        current
        and current.won
        and not any(plays[file].won and plays[file].stars > current.stars for file in files)
    ):
        return
    for file in files:
        if file == best or file in files[-MAX_ATTEMPTS:]:
            with suppress(TranscriptError):
                yield RankedGame(read_transcript(file), won=False, stars=0, reached=(0, 0), ended=False)


def _is_earlier_export(file: Path, pack: Pack, student: str) -> bool:
    try:
        headers = [play.header for play in read_transcripts(file)]
    except TranscriptError:
        return False
    return all(
        header.level in pack.ids and header.pack in (pack.id, "") and same_student(header.student, student)
        for header in headers
    )


def best_attempt(
    level: Level, plays: Mapping[Path, GameSummary], home: Home | None = None
) -> RankedGame | None:
    """The best of these games when replayed, preferring the latest on a tie; None if there are none.

    For an exam, the first completed attempt counts, because it reveals the answers. `home` caches the verdicts.
    """
    return _best(level, _attempts(level, plays, home, DEFAULT_LIMITS))


def _attempts(
    level: Level, plays: Mapping[Path, GameSummary], home: Home | None, limits: SearchLimits
) -> list[RankedGame]:
    return [attempt for file in _files(level, plays) if (attempt := _attempt(file, level, home, limits))]


def _files(level: Level, plays: Mapping[Path, GameSummary]) -> list[Path]:
    return [file for file, play in plays.items() if play.header.level == level.id and play.moves]


def _best(level: Level, attempts: Sequence[RankedGame]) -> RankedGame | None:
    first = next((each for each in attempts if level.exam and each.won), None)
    return first or max(reversed(attempts), key=_rank, default=None)


def _attempt(file: Path, level: Level, home: Home | None, limits: SearchLimits) -> RankedGame | None:
    """Replay a game; None if it is unreadable or belongs to another version of the level."""
    try:
        transcript = read_transcript(file)
        verdicts, results = (home.verdicts, saved_runs(level, transcript.moves)) if home else (None, None)
        replayed = replay(transcript, level.as_homework(), verdicts=verdicts, results=results, limits=limits)
    except Refused, TranscriptError:
        return None
    began, seconds = transcript.header.began, transcript.times[-1] if transcript.times else None
    result = with_result(graded.Attempt(level.id, "ok", "", began=began, seconds=seconds), replayed)
    reached = (getattr(replayed.session, "stage", 0), len(transcript.moves))
    ended = bool(transcript.moves) and transcript.moves[-1]["move"] == "end"
    skipped = level.first_stage
    return RankedGame(
        transcript,
        result.solved,
        result.stars,
        reached,
        ended,
        result.right,
        max(0, result.stages - skipped),
        result.stage_stars[skipped:],
        result.wins,
        result,
    )


def _rank(attempt: RankedGame) -> tuple[bool, int, int, tuple[int, int]]:
    return attempt.won, attempt.stars, len(attempt.stage_stars), (0, 0) if attempt.won else attempt.reached


# The marks that a student's saved games would get from `grade`, for the screens.

_REPLAYS: Final = WeakKeyDictionary[Pack, dict[Path, tuple[object, RankedGame | None]]]()
"""Each saved game's result, with the stamp that its file had."""


def own_mark(home: Home, id: str, limits: SearchLimits = DEFAULT_LIMITS) -> OwnMark | None:
    """The mark for a level of the selected homework; None without homework or a saved attempt.

    It replays the games that have changed, and raises `Stopped` if `limits` cancel that.
    """
    pack = SELECTED.get(home)
    if not isinstance(pack, Pack) or id not in pack.ids:
        return None
    level, plays, cache = pack.level(id), home.plays(), _REPLAYS.setdefault(pack, {})
    files = _files(level, plays)
    for file in files:
        if file not in cache or cache[file][0] != plays[file].stamp:
            cache[file] = plays[file].stamp, _attempt(file, level, home, limits)
    if not (attempts := [each for file in files if (each := cache[file][1])]):
        return None
    mark, sources = _mark(pack, attempts)
    text = _told(pack, mark, sources) + _unconfirmed_note(level, attempts)
    stars = max((each.recorded_stars for each in _unconfirmed(level, attempts)), default=mark.attempt.stars)
    return OwnMark(mark.attempt.solved or stars > 0, stars, mark.points, text, pack.max_points_of(id))


def marked_progress(home: Home, limits: SearchLimits = DEFAULT_LIMITS) -> Progress:
    """The progress in the selected homework, with its marks."""
    progress = home.progress()
    marks = {id: mark for id in sorted(progress.played) if (mark := own_mark(home, id, limits))}
    return with_marks(progress, marks)
