"""Plays a script again on the earlier version of a level, if it wins that and not today's."""

import io
from collections.abc import Callable, Sequence
from typing import Any, Final

from levels.format.earlier_versions import earlier_design
from levels.format.level import Level
from levels.player_data.home import Home
from levels.session.earlier_design import is_wrong_win
from levels.session.level_session import LevelSession
from levels.session.move_rules import Refused
from levels.session.opening import with_verdicts
from tui.plain.console import Ended
from tui.plain.game import PlainGame

NOTICE: Final = "This script fits the level as it was in version 0.3.0. Playing it again on that version."


def play_script(game: PlainGame, home: Home, level: Level, open_match: Callable[[Level], LevelSession]) -> str:
    """Like `PlainGame.play`, for a new game."""
    first, match = len(game.script), open_match(level)
    try:
        result = game.play(match)
    except Ended:
        version = _version_won_by(game.script[first:], level, home)
        if version is None:
            raise
    else:
        version = None if result == "won" else _version_won_by(game.script[first:], level, home)
        if version is None:
            return result
    # An unfinished game would make the next run of the script begin with the question whether to resume it.
    home.discard_last()
    game.say(NOTICE)
    game.rewind(first)
    return game.play(open_match(version))


def _version_won_by(lines: Sequence[str], level: Level, home: Home) -> Level | None:
    """The earlier version of a level, if these lines win it with orders that still hold today."""
    version = earlier_design(level) if lines else None
    if version is None:
        return None
    today = with_verdicts(level, home.verdicts)

    def check(_record: dict[str, Any]) -> None:
        if is_wrong_win(today, session.step.position):
            raise Ended

    session = LevelSession(with_verdicts(version, home.verdicts), record=check)
    # A trial must not write files.
    script = "".join(line for line in lines if line.lower().split()[:1] != ["save"])
    try:
        result = PlainGame(io.StringIO(script), io.StringIO(), Refused).play(session)
    except Ended:
        return None
    return version if result == "won" else None
