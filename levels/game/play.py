"""`play` makes every move, whether for the screens, plain mode, replay or grading."""

from collections.abc import Container, Mapping
from dataclasses import replace
from typing import Any

from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.format.level import Level
from levels.format.play_id import current_label
from levels.game import moves, run_moves
from levels.game.level_cache import LevelCache
from levels.game.level_game import LevelGame
from levels.game.move_rules import Refused
from levels.game.position import Position, Step
from levels.stage.preview import possible_forgeries
from levels.stage.task import KnownResult
from levels.stage.turns import Stopped


def start(
    level: Level, seed: int = 0, limits: SearchLimits = DEFAULT_LIMITS, cache: LevelCache | None = None
) -> Position:
    """The first position of a level. Games of the same level and seed can share a `cache`."""
    return LevelGame(level, seed, cache).start(limits=limits)


def play(
    position: Position,
    move: moves.Move,
    limits: SearchLimits = DEFAULT_LIMITS,
    *,
    answers: bool = True,
    known: KnownResult | None = None,
) -> Step:
    """Make a move or answer a query. This changes nothing but caches, and can run in any thread.

    Args:
        limits: cancels a search and receives its progress. Its state limit is ignored, because a saved game
            must replay with the same result everywhere.
        answers: False skips work that is only for display, such as the text of a hint, which then
            always counts as help. `limits.stop` then cancels only a search, so a replay can use saved verdicts.
        known: for `Dispatch`, the result of the try, which is then not searched for.

    Raises:
        Refused: the move is not possible. The message is for the player.
        Stopped: `limits.stop` cancelled it.
    """
    if answers and limits.stopped:
        raise Stopped
    limits = limits.with_states()
    # A move that shares its kind with another, such as Goto, has conditions of its own.
    if move.kind and move.kind == move.name:
        run_moves.require_move(position, move.kind)
    viewed = position.viewing and position.viewing.apply(position, move, limits)
    step = Step(viewed) if viewed else _apply(position, move, limits, answers, known)
    if answers:
        run_moves.judge_plan(step.position, step.position.run, limits, sent=False)
    return step


def play_record(position: Position, record: Mapping[str, Any], limits: SearchLimits = DEFAULT_LIMITS) -> Step:
    """`play` for a line of a transcript."""
    move = recorded_move(in_current_wording(record, position), position.game.kinds)
    return play(position, move, limits, answers=False) if move else Step(position)


def in_current_wording(record: Mapping[str, Any], position: Position) -> Mapping[str, Any]:
    """A line of a transcript, with today's label if it names a knob's choice that has been reworded.

    Raises `Refused` if it names a process by a display name that has changed.
    """
    level = position.game.level
    if level is None or not level.reworded_play or record.get("move") != "set":
        return record
    place, label, batch = record["place"], record["label"], position.batch
    if place >= len(batch) or label in batch[place].labels:
        return record
    if label in possible_forgeries(position.turns.model, position.run.now, batch):
        return record
    if (label := current_label(level, position.stage, place, label)) not in batch[place].labels:
        raise Refused("This move names an option that the level no longer has.")
    return {**record, "label": label}


def recorded_move(record: Mapping[str, Any], kinds: Container[str | None]) -> moves.Move | None:
    """The move in a line of a transcript, which must be of one of these kinds; None for the result line."""
    if record.get("move") == "end":
        return None
    move = moves.from_record(record)
    if move.kind not in kinds:
        raise Refused("That is not a valid move.")
    return move


def _apply(
    position: Position, move: moves.Move, limits: SearchLimits, answers: bool, known: KnownResult | None
) -> Step:
    match move:
        case moves.Draft(place, label):
            return run_moves.draft(position, place, label)
        case moves.Write(text):
            return run_moves.write(position, text)
        case moves.Dispatch():
            after = run_moves.dispatch(position, limits, known)
        case moves.DeliverOld():
            after = run_moves.deliver_old(position, limits)
        case moves.Forge(place):
            after = run_moves.forge(position, place)
        case moves.Undo():
            after = run_moves.undo(position)
        case moves.Redo():
            after = run_moves.redo(position)
        case moves.Goto(node):
            after = run_moves.goto(position, node)
        case moves.Restart():
            after = run_moves.restart(position)
        case moves.ToggleOracle():
            score = replace(position.score, consulted=True)
            after = position.updated(oracle_on=not position.oracle_on, score=score, feedback="")
        case _:
            return _query(position, move, limits) or position.game.apply(position, move, limits, answers)
    return Step(after, move.record)


def _query(position: Position, move: moves.Move, limits: SearchLimits) -> Step | None:
    match move:
        case moves.Refresh():
            return Step(position)
        case moves.AskVerdict():
            return Step(position.game.ask_verdict(position, limits))
        case moves.AskDebrief():
            if not position.over:
                raise Refused("The game is not over yet.")
            return Step(position, debrief=position.game.debrief(position, limits))
        case moves.LookThrough(general):
            if general is not None and general not in position.viewers:
                raise Refused("You cannot look at the worlds of this general.")
            return Step(position.updated(viewer=general))
        case moves.AskWorlds():
            return Step(position.updated(worlds=(position.key, position.viewer)))
    return None
