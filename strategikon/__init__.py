"""Strategikon's Python API; see docs/reference/api.md. Each name is imported on first use."""

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from engine.model import agents, events, play_out
    from engine.model.faults import Faults
    from engine.model.machine import Machine, Timing
    from engine.model.properties import find_property
    from engine.model.run import Run
    from engine.model.timing.asynchronous import Asynchronous
    from engine.model.timing.synchronous import Rounds
    from engine.model.verdict import Property
    from engine.oracle.ask import ask
    from engine.oracle.question import Answer, Question, SearchLimits
    from engine.protocols import PROTOCOLS, machine
    from levels.course.pack import open_pack
    from levels.format.campaign import shipped
    from levels.format.level import Level
    from levels.format.load import load, loads
    from levels.game import moves
    from levels.game.move_rules import Refused
    from levels.game.opening import replay
    from levels.game.play import play, start
    from levels.game.position import Position, Step
    from levels.game.session import LevelSession
    from levels.stage.turns import Stopped
    from levels.store.transcript import read_transcript
    from tui.view.game_board import board_of
else:
    _EXPORTS = {
        "engine.model": "agents events play_out",
        "engine.model.machine": "Machine Timing",
        "engine.model.faults": "Faults",
        "engine.oracle.ask": "ask",
        "engine.oracle.question": "Answer Question SearchLimits",
        "engine.model.properties": "find_property",
        "engine.model.verdict": "Property",
        "engine.protocols": "PROTOCOLS machine",
        "engine.model.run": "Run",
        "engine.model.timing.asynchronous": "Asynchronous",
        "engine.model.timing.synchronous": "Rounds",
        "levels.course.pack": "open_pack",
        "levels.format.campaign": "shipped",
        "levels.format.level": "Level",
        "levels.format.load": "load loads",
        "levels.store.transcript": "read_transcript",
        "levels.game": "moves",
        "levels.game.session": "LevelSession",
        "levels.game.move_rules": "Refused",
        "levels.game.opening": "replay",
        "levels.game.play": "play start",
        "levels.game.position": "Position Step",
        "levels.stage.turns": "Stopped",
        "tui.view.game_board": "board_of",
    }
    _HOMES = {name: module for module, names in _EXPORTS.items() for name in names.split()}

    def __getattr__(name):
        if name not in _HOMES:
            raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
        try:
            return getattr(__import__(_HOMES[name], fromlist=[name]), name)
        except ImportError as error:
            from strategikon.packages import stranger

            raise ImportError(stranger() or str(error)) from error

    def __dir__():
        return __all__


__all__ = [
    "PROTOCOLS",
    "Answer",
    "Asynchronous",
    "Faults",
    "Level",
    "LevelSession",
    "Machine",
    "Position",
    "Property",
    "Question",
    "Refused",
    "Rounds",
    "Run",
    "SearchLimits",
    "Step",
    "Stopped",
    "Timing",
    "agents",
    "ask",
    "board_of",
    "events",
    "find_property",
    "load",
    "loads",
    "machine",
    "moves",
    "open_pack",
    "play",
    "play_out",
    "read_transcript",
    "replay",
    "shipped",
    "start",
]
