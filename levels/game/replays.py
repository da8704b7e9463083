"""Opens saved games of levels as read-only replays."""

from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.format.level import Level
from levels.game.level_cache import LevelCache
from levels.game.move_rules import Refused
from levels.game.opening import level_for_transcript, with_verdicts
from levels.game.recording import RecordedLevel
from levels.game.session import LevelSession
from levels.store.home import Home
from levels.store.transcript import Transcript, TranscriptError, read_transcript

NONE = "You have not finished an attempt at this level yet."


def open_replay(
    transcript: Transcript,
    level: Level,
    chapter: str = "",
    limits: SearchLimits = DEFAULT_LIMITS,
    quiet: bool = False,
    home: Home | None = None,
) -> RecordedLevel:
    """Open a saved game as a read-only replay. See `Recording` for `quiet`. `home` caches the verdicts.

    Raises `Refused` if the game does not match the level or the rules, and `Stopped` if cancelled.
    """
    form, seed = level_for_transcript(transcript.header, level), transcript.header.seed
    form = with_verdicts(form, home.verdicts if home else None)
    session = LevelSession(form, seed, chapter, limits=limits, cache=LevelCache(form, seed))
    return RecordedLevel(session, transcript.moves, quiet, limits)


def open_last_replay(
    home: Home, level: Level, chapter: str = "", limits: SearchLimits = DEFAULT_LIMITS
) -> RecordedLevel:
    """Open a replay of the student's last finished attempt at a level.

    Until the level is won, the oracle reveals no more than it does after a loss.

    Raises:
        levels.stage.turns.Stopped: `limits.stop` cancelled an agent's move.
        Refused: there is none, or it no longer matches the level.
    """
    plays = [(play.stamp[1], path) for path, play in home.plays().items() if play.header.level == level.id]
    quiet, why = not home.progress().won(level.id), NONE
    for _, path in sorted(plays, reverse=True):
        try:
            found = open_replay(read_transcript(path), level, chapter, limits, quiet, home)
        except (Refused, TranscriptError) as wrong:
            why = str(wrong)
            continue
        if found.ended:
            return found
    raise Refused(why)
