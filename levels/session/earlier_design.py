"""Lets a script or a program go on in the version of a level that it was written for.

Release 0.4.0 changed some levels under the same IDs, mostly by giving them stronger enemies. That renumbered
the steps of a run and the enemy's moves, and a script does not say which release it is for. So today's version
always comes first, and the earlier one is tried only if the script does not fit. Orders must still hold
against today's enemy.
"""

from collections.abc import Callable
from dataclasses import replace
from typing import Final

from levels.cards.verdicts import verdicts_of
from levels.format.earlier_versions import earlier_design
from levels.format.level import Level
from levels.format.orders.stages import nights_of
from levels.session import moves
from levels.session.level_game import LevelGame
from levels.session.move_rules import Refused
from levels.session.position import History, Position, Step

_WRONG_WIN: Final = "These orders held in an earlier release, but they do not hold against today's enemy."

_Play = Callable[[Position, moves.Move], Step]


def is_wrong_win(today: Level, position: Position) -> bool:
    """Whether a night of an earlier version has just been won with orders that do not win it today."""
    assert position.level is not None
    if position.status not in ("between", "won") or position.stage >= len(nights_of(today)):
        return False
    earlier, night = nights_of(position.level)[position.stage], nights_of(today)[position.stage]
    if earlier.attack_wins or earlier.impossible:
        return False
    # Every card and setting has kept its place, so these are the orders that the same moves would write today.
    orders = position.run.now.orders
    orders = night.opening(orders) | {block: orders[block] for block in night.open}
    return not verdicts_of(night)(orders).holds


def play_where_possible(position: Position, history: History, move: moves.Move, play: _Play) -> Step:
    """Make a move. If it is refused, go on in the earlier version if that accepts it and all moves before."""
    try:
        step = _play_checked(history.level, position, move, play)
    except Refused:
        found = _in_earlier_design(position, history, move, play) if move.record else None
        if found is None:
            raise
        step = found
    if step.record is not None:
        history = History(history.level, history.seed, (*history.records, step.record))
    if step.position.history is history:
        return step
    return replace(step, position=step.position.updated(history=history))


def _in_earlier_design(position: Position, history: History, move: moves.Move, play: _Play) -> Step | None:
    version = earlier_design(history.level)
    if version is None or version is position.level:
        return None
    there = LevelGame(version, history.seed).start(position.chapter)
    try:
        for record in history.records:
            there = _play_checked(history.level, there, moves.from_record(record), play).position
        return _play_checked(history.level, there, move, play)
    except Refused:
        return None


def _play_checked(today: Level, position: Position, move: moves.Move, play: _Play) -> Step:
    step = play(position, move)
    if step.position.level is not today and is_wrong_win(today, step.position):
        raise Refused(_WRONG_WIN)
    return step
