"""Starts, resumes and replays war room games."""

import os
from collections.abc import Callable
from dataclasses import replace
from typing import Any, Final, cast

from engine.model.machine import LEVEL_RULES, RULES
from engine.model.versions import RulesVersion
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.game.move_rules import Refused
from levels.game.opening import Replayed, recording_session, replay_session
from levels.game.recording import RecordedPlay
from levels.game.session import Record, Session, Shorthand
from levels.stage.turns import Stopped
from levels.store.home import Home
from levels.store.transcript import Header, Transcript, TranscriptError, read_transcript
from levels.war_room import free_play
from levels.war_room.cluster import ClusterGame
from levels.war_room.game import WarRoomGame
from levels.war_room.setting import InvalidSetting, Setting

# A session that starts at the first position of a war room setting.

TITLE = "War room"


class Sandbox(Session):
    """A game in the war room. Raises `InvalidSetting` if the setting is invalid.

    See `Session` for `chapter` and `record`. `limits` limits slow agents.
    """

    setting = Shorthand(lambda now: cast("WarRoomGame", now.game).setting)
    model = Shorthand(lambda now: cast("WarRoomGame", now.game).model)

    def __init__(
        self,
        setting: Setting,
        chapter: str = TITLE,
        record: Callable[[dict[str, Any]], None] | None = None,
        limits: SearchLimits = DEFAULT_LIMITS,
    ) -> None:
        by_turns = free_play.FreePlayGame if free_play.is_free_play(setting) else WarRoomGame
        game = by_turns(setting) if setting.clock is None else ClusterGame(setting)
        game.set_default_limits(limits)
        super().__init__(record=record, position=game.start(chapter))


# Opening a game.

ID: Final = "war-room"
"""The level id in transcripts of the war room."""


def open_war_room(
    setting: Setting, *, home: Home | None = None, student: str = "", limits: SearchLimits = DEFAULT_LIMITS
) -> Sandbox:
    """Start a new game. It is saved in `home`, if given, from the first move on.

    Raises `InvalidSetting` for an invalid setting, and `Stopped` if `limits` cancels an agent's first move.
    """
    # The setting may come from a replay of an old game. A new game uses the current rules.
    setting = replace(setting, rules=RULES)
    if home is None:
        return Sandbox(setting, limits=limits)
    rules = max(LEVEL_RULES, setting.checked.scenario.rules) if setting.is_pbft_cluster else LEVEL_RULES
    header = Header(ID, setting.digest, _seed(setting), student, rules, setting.data)
    return recording_session(lambda record: Sandbox(setting, record=record, limits=limits), home.begin(header))


def resume_war_room(path: str | os.PathLike[str], home: Home, limits: SearchLimits = DEFAULT_LIMITS) -> Sandbox:
    """Resume a saved game. The transcript contains the setting.

    Raises:
        levels.stage.turns.Stopped: `limits.stop` cancelled an agent's move.
        Refused: the rules have changed since, or a recorded move cannot be made.
        levels.store.recorder.Busy: the game is open in another window.
        levels.store.transcript.TranscriptError: the transcript cannot be read.
    """
    if limits.stopped:
        # Another window may have continued the game by now, so its file is not even opened.
        raise Stopped
    transcript, recorder = home.resume(path)
    try:
        setting = _setting(transcript.header)
        return recording_session(
            lambda record: Sandbox(setting, record=record, limits=limits), recorder, transcript.moves
        )
    except Refused, Stopped:
        recorder.close()
        raise


def title_of(path: str | os.PathLike[str]) -> str:
    """The title of a saved game; "" if it cannot be read."""
    try:
        header = read_transcript(path).header
        setting = Setting.of(header.setting)
    except TranscriptError, InvalidSetting:
        return ""
    return setting.title or str(setting.scenario["protocol"])


def replay_war_room(transcript: Transcript) -> Replayed:
    """Replay a war room transcript. Raises `Refused` if its rules differ or its setting is invalid."""
    return replay_session(transcript, initial_session(transcript))


def initial_session(transcript: Transcript) -> Sandbox:
    """The session before the first move. Raises `Refused` as `replay_war_room` does."""
    return Sandbox(_setting(transcript.header))


def _setting(header: Header) -> Setting:
    if header.setting is None:
        raise Refused(f"This is a saved game of {header.level}, not of the war room.")
    if not 1 <= header.rules <= RULES:
        raise Refused(f"This game was saved with version {header.rules} of the rules; this is version {RULES}.")
    try:
        setting = Setting.of(header.setting)
    except InvalidSetting as wrong:
        raise Refused(f"This saved game has invalid settings: {wrong}.") from wrong
    if setting.digest != header.digest:
        raise Refused("This game's settings were changed after it was saved.")
    if RulesVersion(header.rules).defers_to_scenario and not setting.is_pbft_cluster:
        return setting
    return replace(setting, rules=header.rules)


def _seed(setting: Setting) -> int:
    seed = setting.scenario.get("seed", 0)
    return seed if isinstance(seed, int) and seed >= 0 else 0


# Read-only replays of war room games.


class RecordedSandbox(RecordedPlay, Sandbox):
    """A replay of `moves` in the new session `played`. There is no goal, so no step is marked as losing."""

    def __init__(self, played: Sandbox, moves: list[Record]) -> None:
        self.load_recording(played, moves)


def watch_war_room(transcript: Transcript) -> RecordedSandbox:
    """Open a saved game as a read-only replay. Raises `Refused` as `replay_war_room` does."""
    return RecordedSandbox(initial_session(transcript), list(transcript.moves))
