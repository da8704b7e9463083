"""`strategikon replay`: replays saved games and checks their results."""

import os
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path
from typing import Any, TextIO

from engine.oracle.question import SearchLimits
from engine.util.grammar import quantity
from levels.course.level_finder import LevelFinder
from levels.format.io.errors import LevelErrors, error_object
from levels.format.io.sanitize import clean
from levels.format.level import Level
from levels.format.nicknames import with_nicknames
from levels.format.upgrade.archived_levels import version_for_game
from levels.game.level_cache import SharedLevelCache
from levels.game.move_rules import Refused
from levels.game.opening import Replayed, level_for_transcript, replay
from levels.game.recording import RecordedPlay
from levels.game.replays import open_replay
from levels.game.saved_runs import overturned_at
from levels.game.session import LevelSession, Session
from levels.store.transcript import Transcript, TranscriptError, read_transcripts
from tui.cli.commands.output import print_errors, print_json
from tui.cli.progress import counted

COMMITTING_MOVES = ("bet", "dispatch", "empty", "finish", "argue", "next", "restart", "poke", "honest")
"""The moves after which `moments` yields. The others only edit drafts or browse the history."""


def report(transcript: Transcript, replayed: Replayed) -> dict[str, Any]:
    """Build the JSON object that `--json` prints for a game."""
    session = replayed.session
    return {
        "file": clean(transcript.file),
        "level": transcript.header.level,
        "student": transcript.header.student,
        "moves": len(transcript.moves),
        "status": session.status,
        "won": replayed.won,
        "stars": replayed.stars,
        "spent": list(session.spent_by_stage) if isinstance(session, LevelSession) else [],
        "diverges": {"line": _divergence_line(transcript, replayed), "why": replayed.reason}
        if replayed.line
        else None,
        "overturned": _overturned(transcript, replayed),
    }


def _overturned(transcript: Transcript, replayed: Replayed) -> str | None:
    """Explain a divergence at a recorded win that another release may have given; None for any other."""
    if not (replayed.line and replayed.whole):
        return None
    ruling = overturned_at(replayed.session, transcript.moves, replayed.line - 2)
    if ruling is None:
        return None
    from tui.view.typed.notes import verdict_today

    return f"An earlier release may have accepted this protocol. {verdict_today(ruling)}"


def _report_error(
    problem: TranscriptError | LevelErrors, level: str, as_json: bool, out: TextIO, err: TextIO
) -> int:
    """Print why a game cannot be replayed, and return the exit code."""
    if as_json and isinstance(problem, TranscriptError):
        found = error_object(
            problem.message, file=problem.file, line=problem.line, level=level, error=str(problem)
        )
        print_json(found, out)
    elif as_json and isinstance(problem, LevelErrors):
        print_errors(problem.errors, as_json, out, err)
    print(problem, file=err)
    return 2


def _divergence_line(transcript: Transcript, replayed: Replayed) -> int:
    """Return the line of the first divergence in the file. `replayed.line` is relative to the game's header."""
    return transcript.lines[replayed.line - 1] if transcript.lines else replayed.line


def replay_files(
    paths: Sequence[str], *, levels: Sequence[str] = (), as_json: bool = False, out: TextIO, err: TextIO
) -> int:
    """Replay every game in `paths`. Returns 1 for an illegal move or wrong result, 2 if one is unreadable."""
    try:
        finder = LevelFinder(levels)
    except LevelErrors as wrong:
        return _report_error(wrong, "", as_json, out, err)
    files = transcripts(paths)
    # Share the cache so that each stage is built and solved only once.
    cache = SharedLevelCache()
    code = 0
    for file in counted(files, "files"):
        name = f"{clean(file)}: " if len(files) > 1 else ""
        try:
            if os.path.isdir(file):
                raise TranscriptError(file, 0, "there are no saved games (.jsonl files) in this folder")
            plays = read_transcripts(file)
        except TranscriptError as error:
            code = _report_error(error, "", as_json, out, err)
            continue
        for play in plays if files[1:] else counted(plays, "games"):
            code = max(code, _replay_one(play, finder, cache, name, as_json, out, err))
    return code


def transcripts(paths: Sequence[str]) -> list[str]:
    """Expand folders into their saved games. An empty folder stays in the list, to be reported later."""
    found = []
    for path in paths:
        inside = sorted(Path(path).glob("*.jsonl")) if os.path.isdir(path) else []
        found += [str(file) for file in inside] or [path]
    return found


def _replay_one(
    transcript: Transcript,
    finder: LevelFinder,
    cache: SharedLevelCache,
    name: str,
    as_json: bool,
    out: TextIO,
    err: TextIO,
) -> int:
    """Replay one game and print its result, prefixed with `name`."""
    try:
        replayed = _replayed(transcript, finder, cache)
    except (TranscriptError, LevelErrors, Refused) as error:
        if isinstance(error, Refused):
            # A submission covers several levels, so name this one.
            why = f"{transcript.header.level}: {error}"
            if transcript.header.pack:
                why += " If it was played from an assignment, pass it with --levels FILE"
            error = TranscriptError(transcript.file, 0, why)
        return _report_error(error, transcript.header.level, as_json, out, err)
    if as_json:
        print_json(report(transcript, replayed), out)
    else:
        header = transcript.header
        who = f" by {header.student}" if header.student else ""
        outcome = f"won, {replayed.stars} of 3 stars" if replayed.won else replayed.session.status
        if answers := getattr(replayed.session, "answers", ()):
            outcome = f"{sum(each.right for each in answers)} of {len(answers)} answers right"
        print(f"{name}{header.level}{who}: {quantity(len(transcript.moves), 'move')}, {outcome}", file=out)
        if replayed.line:
            for text in filter(None, (replayed.reason, _overturned(transcript, replayed))):
                print(f"{clean(transcript.file)}:{_divergence_line(transcript, replayed)}: {text}", file=out)
    return 1 if replayed.line else 0


def _replayed(transcript: Transcript, finder: LevelFinder, cache: SharedLevelCache) -> Replayed:
    if transcript.header.setting is None:
        return replay(transcript, _find_level(transcript, finder), cache)
    from levels.war_room.opening import replay_war_room

    return replay_war_room(transcript)


def _start_session(transcript: Transcript, finder: LevelFinder) -> Session:
    if transcript.header.setting is None:
        return LevelSession(
            level_for_transcript(transcript.header, _find_level(transcript, finder)), transcript.header.seed
        )
    from levels.war_room.opening import initial_session

    return initial_session(transcript)


def moments(file: str | Sequence[str], level: str | Sequence[str] | None = None) -> Iterator[Session]:
    """Yield the session of each saved game at its start and after each move in `COMMITTING_MOVES`.

    If a cluster's clock ran after the last of those, the end of the run is yielded too.

    The session is mutated in place, so use it before advancing the iterator. A game stops at its first illegal
    move.

    Raises `TranscriptError` or `LevelErrors` for an unreadable file, and `Refused` if a game doesn't match its
    level or scenario.
    """
    finder = LevelFinder([level] if isinstance(level, str) else level or ())
    for each in transcripts([file] if isinstance(file, str) else file):
        for transcript in read_transcripts(each):
            yield from _moments(transcript, finder)


def _moments(transcript: Transcript, finder: LevelFinder) -> Iterator[Session]:
    session = _start_session(transcript, finder)
    if not session.bet_options:
        yield session
    time_passed = False
    for move in transcript.moves:
        try:
            session.move(move)
        except Refused:
            break
        time_passed |= move["move"] == "clock"
        if move["move"] in COMMITTING_MOVES:
            time_passed = False
            yield session
    if time_passed:
        yield session


GameLoader = Callable[[SearchLimits], RecordedPlay]
"""A function that replays a saved game for viewing."""


def game_loaders(paths: Sequence[str], *, levels: Sequence[str] = (), err: TextIO) -> list[GameLoader]:
    """Return a loader for each saved game in `paths`. Unusable games are skipped and reported to `err`."""
    plays: list[GameLoader] = []
    try:
        finder = LevelFinder(levels)
    except LevelErrors as wrong:
        _report_error(wrong, "", False, err, err)
        return plays
    for file in transcripts(paths):
        try:
            for transcript in read_transcripts(file):
                plays.append(_loader(transcript, finder))
        except (TranscriptError, LevelErrors) as wrong:
            _report_error(wrong, "", False, err, err)
        except Refused as refused:
            print(f"{clean(file)}: {refused}", file=err)
    return plays


def _loader(transcript: Transcript, finder: LevelFinder) -> GameLoader:
    """Return a loader for a saved game. Raise an error now if its level is missing or doesn't match."""
    if transcript.header.setting is None:
        level = _find_level(transcript, finder)
        level_for_transcript(transcript.header, level)
        return lambda limits: open_replay(transcript, with_nicknames(level), limits=limits)
    from levels.war_room.opening import watch_war_room

    return lambda _: watch_war_room(transcript)


def _find_level(transcript: Transcript, finder: LevelFinder) -> Level:
    header = transcript.header
    level = finder.level(header)
    if level is not None and (
        finder.paths or not header.pack or version_for_game(level, header.digest, header.play) is not None
    ):
        return level
    if finder.paths:
        message = f"there is no level called {header.level} in {', '.join(finder.paths)}"
    elif header.pack:
        message = f"{header.level} was played from “{header.pack}”; pass that file with --levels FILE"
    else:
        message = f"there is no built-in level called {header.level}; if it is your own, pass --levels FILE"
    raise TranscriptError(transcript.file, transcript.lines[0] if transcript.lines else 1, message)
