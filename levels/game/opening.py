"""Starts, resumes and replays attempts at levels."""

import os
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final

from engine.model.machine import CARD_RULES, RULES
from engine.model.versions import WITH_CANCELLED_TIMERS, WITHOUT_CANCELLED_TIMERS, RulesVersion
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from engine.util.grammar import quantity
from levels.format.level import Level
from levels.format.play_digest import play_digest
from levels.format.play_id import new_play_id
from levels.format.upgrade.archived_levels import version_for_game
from levels.game.homework import deal_of, had_help, hinted_stages, saved_moves
from levels.game.level_cache import LevelCache
from levels.game.move_rules import Refused
from levels.game.moves import Helped, HintedBefore
from levels.game.position import Position, Step
from levels.game.saved_runs import Results, overturned_win, replay_move, save_run, saved_runs
from levels.game.session import LevelSession, Session
from levels.game.stars import Score
from levels.stage.turns import Stopped
from levels.store.home import Home
from levels.store.recorder import Busy, Recorder
from levels.store.transcript import Header, Transcript, TranscriptError

if TYPE_CHECKING:
    from levels.format.verdict_store import VerdictStore


Record = Mapping[str, Any]
Write = Callable[[dict[str, Any]], None]
Watch = Callable[[Position], None]


def open_session(
    level: Level,
    *,
    seed: int = 0,
    student: str = "",
    home: Home | None = None,
    chapter: str = "",
    limits: SearchLimits = DEFAULT_LIMITS,
) -> LevelSession:
    """Start a new attempt at a level. It is saved in `home`, if given, from the first move on.

    A blank page that has been won is resumed instead, since its game goes on for the records.

    Raises `Stopped` if `limits` cancels an agent's first move.
    """
    if home is None:
        return LevelSession(level, seed, chapter, limits=limits, cache=LevelCache(level, seed))
    for path in _won_games(level, home) if level.is_page else ():
        with suppress(Refused, Busy, TranscriptError):
            return resume(path, level, home, chapter, limits)
    header = Header(level.id, level.play_digest or level.digest, seed, student or home.student)
    header = replace(header, play=new_play_id(level))
    if home.pack:
        level = level.as_homework()
    if level.counts_lines:
        header = replace(header, rules=CARD_RULES)
    header = replace(header, nights=level.set_nights)
    if level.dealer:
        deal = deal_of(level.dealer, header.student or header.play)
        header, level = replace(header, pack=level.dealer, deal=deal), level.with_deal(deal)
    level, recorder = with_verdicts(level, home.verdicts), home.begin(header)
    session = recording_session(lambda record: LevelSession(level, seed, chapter, record, limits), recorder)
    _carry_help(session, home)
    return session


def _won_games(level: Level, home: Home) -> list[Path]:
    """Newest first."""
    won = (
        (play.stamp[1], path)
        for path, play in home.plays().items()
        if play.won and play.header.level == level.id
    )
    return [path for _, path in sorted(won, reverse=True)]


def with_verdicts(level: Level, store: "VerdictStore | None", rough: bool = False) -> Level:
    """The level, with the verdicts on its standing orders cached in `store`, which it trusts."""
    if (store is not None or rough) and level.is_page:
        from levels.format.page.page import PageTask, page_of

        task = PageTask.of(page_of(level), store, rough)
        return replace(level, stages=(level.stages[0].model_copy(update={"task": task}),))
    if store is None or not level.has_nights:
        return level
    from levels.cards.verdicts import with_store

    return with_store(level, store)


def _carry_help(session: LevelSession, home: Home) -> None:
    position = session.step.position
    level, score = session.level, position.score
    if level.is_marked_by_night:
        for stage in sorted(hinted_stages(home, level.id) - score.hinted):
            if len(score.spent) <= stage < len(level.stages):
                session.play(HintedBefore(stage))
    elif level.deal and "attack" in level.data:
        from levels.game.attack_moves import carried_hint

        if move := carried_hint(position, saved_moves(home, level.id)):
            session.play(move)
    elif level.deal and not position.over and position.asking_costs and had_help(home, level.id):
        session.play(Helped())


def resume(
    path: str | os.PathLike[str],
    level: Level,
    home: Home,
    chapter: str = "",
    limits: SearchLimits = DEFAULT_LIMITS,
) -> LevelSession:
    """Resume a saved game, with the version of the level that it was started with.

    Raises:
        levels.stage.turns.Stopped: `limits.stop` cancelled an agent's move or a search.
        Refused: the game does not match the level or the rules, or a recorded move cannot be made.
        levels.store.recorder.Busy: the game is open in another window.
        levels.store.transcript.TranscriptError: the transcript cannot be read.
    """
    if limits.stopped:
        # Another window may have continued the game by now, so its file is not even opened.
        raise Stopped
    transcript, recorder = home.resume(path)
    try:
        form, seed = level_for_transcript(transcript.header, level), transcript.header.seed
        if transcript.header.pack and any(stage.rules_in_doubt for stage in form.stages):
            form = form.with_stage_rules(
                _replay_as_played(transcript, form, LevelCache, limits=limits)[1].stage_rules
            )
        form = with_verdicts(form, home.verdicts)
        session = recording_session(
            lambda record: LevelSession(form, seed, chapter, record, limits), recorder, transcript.moves, limits
        )
    except Refused, Stopped:
        recorder.close()
        raise
    # Other predictions are not worth a notice.
    if play_digest(form.data, form.bet) != play_digest(level.data, level.bet):
        session.update_position(feedback=EARLIER)
    session.overturned = overturned_win(session, transcript.moves)
    _carry_help(session, home)
    return session


def recording_session[C: Session](
    make: Callable[[Write], C],
    recorder: Recorder,
    moves: Sequence[Record] = (),
    limits: SearchLimits = DEFAULT_LIMITS,
) -> C:
    """Create a session with `make(on_move)`, replay `moves`, and record all further ones.

    Raises `Refused` if one of the moves is illegal.
    """
    replaying = True

    def record(move: dict[str, Any]) -> None:
        if replaying:
            return
        recorder.write(move)
        if move["move"] == "dispatch":
            save_run(session.step.position, recorder)
        if session.status in END_STATES:
            recorder.write(_end_of(session))

    session = make(record)
    level = session.step.position.level
    results = saved_runs(level, moves) if level and moves else None
    for at, move in enumerate(moves):
        replay_move(session, at, move, results, limits)
    replaying = False
    # Loading is finished, so the caller's `limits` no longer applies.
    session.set_default_limits(DEFAULT_LIMITS)
    if session.status in END_STATES and moves and moves[-1]["move"] != "end":
        # The game was killed before it recorded the result.
        recorder.write(_end_of(session))
    return session


EARLIER: Final = "This level has changed since you started. You are continuing the old version."

OTHER_NIGHTS: Final = "The homework now sets different nights from those that were played."

END_STATES: Final = ("won", "over")
"""The states in which a result is recorded. Moves can still be undone."""


def _end_of(session: Session) -> dict[str, Any]:
    earned = sum(star.earned for star in session.stars)
    end = {"move": "end", "won": session.status == "won", "stars": earned}
    small_star = session.step.position.small_star
    return {**end, "predicted": True} if small_star and small_star.earned else end


def level_for_transcript(header: Header, level: Level) -> Level:
    """The version of a level that a transcript was made with.

    Raises:
        Refused: the transcript is of another level, or its rules or version of the level are not available.
    """
    if header.level != level.id:
        raise Refused(f"This is a saved game of {header.level}, not of {level.id}.")
    newest = CARD_RULES if level.has_nights or level.is_page else RULES
    if not 1 <= header.rules <= newest:
        raise Refused(
            f"This game was saved with version {header.rules} of the rules; this is version {newest}."
        )
    form = version_for_game(level, header.digest, header.play)
    if form is None:
        raise Refused("The level has changed since this was played.")
    if header.nights != level.set_nights and (level.dealer or level.set_nights):
        raise Refused(OTHER_NIGHTS)
    if header.nights:
        from levels.format.orders.stages import with_nights

        if (header.nights[0] > 1 and not form.has_nights) or header.nights[1] > len(form.stages):
            raise Refused(OTHER_NIGHTS)
        form = with_nights(form, *header.nights)
    form = form.with_rules(header.rules).with_deal(header.deal)
    if not level.move_hints:
        form = replace(form, move_hints=False)
    if form.has_nights:
        form = replace(form, counts_lines=RulesVersion(header.rules).scores_lines_and_tests)
    if level.is_page:
        from levels.format.page.page import page_of
        from levels.typed.proofs import with_scheme

        page = page_of(level)
        form = with_scheme(form, page.proofs, page.has_par, page.win_earns_all)
    return form.as_homework() if level.homework or header.pack else form


def mismatch_reason(header: Header, level: Level) -> str:
    """Why a transcript does not match a level, in one sentence; "" if it does."""
    try:
        level_for_transcript(header, level)
    except Refused as refused:
        return str(refused)
    return ""


@dataclass(frozen=True, slots=True)
class Replayed:
    """The result of replaying a transcript.

    Attributes:
        session: the session after the last move that could be made, or at a better win before a `Retry`.
        line: the first line of the file with an illegal move or a false result; 0 if there is none.
        reason: what is wrong with it, in one sentence; "" if nothing is.
        won, stars: the real result.
        whole: whether all moves could be made.
        scores: the score at the moment when each stage was won.
        last_score: the score after the last move, even if `session` is at an earlier win.
    """

    session: Session
    line: int
    reason: str
    won: bool
    stars: int
    whole: bool = True
    scores: tuple[Score, ...] = ()
    last_score: Score = field(default=Score(()), compare=False)


def replay(
    transcript: Transcript,
    level: Level,
    cache: Callable[[Level, int], LevelCache] = LevelCache,
    verdicts: "VerdictStore | None" = None,
    *,
    rough: bool = False,
    watch: Watch | None = None,
    results: Results | None = None,
    limits: SearchLimits = DEFAULT_LIMITS,
) -> Replayed:
    """Replay a transcript, or raise `Refused` as `level_for_transcript` does.

    To replay many in sequence, pass a `SharedLevelCache` as `cache`. See `with_verdicts` for `verdicts`.
    `rough` gives the same result sooner, with longer runs for failing protocols. `watch` sees each position.
    `results` replaces the searches for the tries that it knows. Raises `Stopped` if `limits` cancel it.
    """
    form = with_verdicts(level_for_transcript(transcript.header, level), verdicts, rough)
    return _replay_as_played(transcript, form, cache, watch, results, limits)[0]


def _replay_as_played(
    transcript: Transcript,
    level: Level,
    cache: Callable[[Level, int], LevelCache],
    watch: Watch | None = None,
    results: Results | None = None,
    limits: SearchLimits = DEFAULT_LIMITS,
) -> tuple[Replayed, Level]:
    """Replay a transcript under the rules that fit it, and return the level with those rules.

    Release 0.2.0 stamped every game with version 4, but played a stage under version 3 if the player's copy had
    a certain kind of reference. So if the replay fails in such a stage, the other version is tried.
    """
    seed = transcript.header.seed
    found = replay_session(
        transcript, LevelSession(level, seed, cache=cache(level, seed)), watch, results, limits
    )
    while found.line and RulesVersion(transcript.header.rules).may_be_misstated:
        stage, rules = found.session.step.position.stage, list(level.stage_rules)
        if not level.stages[stage].rules_in_doubt:
            break
        cancels_timers = RulesVersion(rules[stage]).cancels_timers
        rules[stage] = WITHOUT_CANCELLED_TIMERS if cancels_timers else WITH_CANCELLED_TIMERS
        other = level.with_stage_rules(rules)
        again = replay_session(transcript, LevelSession(other, seed, cache=cache(other, seed)), limits=limits)
        if 0 < again.line <= found.line:
            break
        found, level = again, other
    return found, level


def replay_session(
    transcript: Transcript,
    session: Session,
    watch: Watch | None = None,
    results: Results | None = None,
    limits: SearchLimits = DEFAULT_LIMITS,
) -> Replayed:
    """Replay a transcript in a new session, and compare the results."""
    line, why, whole = 0, "", True
    scores: list[Score] = []
    wins: list[tuple[int, Step, tuple[Score, ...]]] = []
    for number, move in enumerate(transcript.moves, 2):
        if move["move"] == "retry" and session.status == "won":
            wins.append((_end_of(session)["stars"], session.step, tuple(scores)))
        try:
            replay_move(session, number - 2, move, results, limits)
        except Refused as refused:
            whole = False
            if not line:
                line, why = number, str(refused)
            break
        if watch:
            watch(session.step.position)
        score = session.step.position.score
        del scores[len(score.spent) :]
        scores += [score] * (len(score.spent) - len(scores))
        if move["move"] == "end" and not line:
            stated = (bool(move["won"]), int(move["stars"]))
            end = _end_of(session)
            actual = (bool(end["won"]), int(end["stars"]))
            level = session.step.position.level
            # On a blank page, a try that was undecided may win now, and add a star.
            has_gained = level is not None and level.is_page and stated[0] and stated < actual
            if stated != actual and not has_gained:
                line, why = number, f"The file says {_end(*stated)}, but the result is {_end(*actual)}."
    last = session.step.position.score
    if wins and whole and (best := max(wins, key=lambda win: win[0]))[0] > _end_of(session)["stars"]:
        # Going back to shorten a night's orders never costs the win, or a star.
        session.step, scores = best[1], list(best[2])
    end = _end_of(session)
    return Replayed(session, line, why, bool(end["won"]), int(end["stars"]), whole, tuple(scores), last)


def _end(won: bool, earned: int) -> str:
    return f"won with {quantity(earned, 'star')}" if won else "not won"


# Restores a game after its level file was edited, so that authors see a change without starting over.


def replay_after_edit[C: Session](
    make: Callable[[Write], C], moves: Iterable[Record]
) -> tuple[C, list[Record]]:
    """Create a session with `make(on_move)`, and replay `moves` until one is illegal.

    Returns the session and the list of its moves, to which later moves are appended.
    """
    made: list[Record] = []
    session = make(made.append)
    for move in tuple(moves):
        try:
            session.move(move)
        except Refused:
            break
    return session, made
