"""Tests whether a level's variants stop a student who types a friend's answers, number for number."""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import NamedTuple

from levels.course.proof import TIMEOUT_SECONDS
from levels.format.level import Level
from levels.game import moves
from levels.game.move_rules import Refused
from levels.game.play import play, start
from levels.game.position import Position
from levels.stage.advice.solver import solve_within_limits
from levels.stage.playable import PlayableStage
from levels.stage.solution import batch_along
from tui.plain.options import options
from tui.view.game_board import board_of


class _Pick(NamedTuple):
    """An index in plain mode's menu, and the number to type if that line is a range."""

    line: int
    value: str


_Script = list[_Pick | None]
"""The typed lines of a stage. None sends the choices."""


def variants_won_by_copying(variants: Sequence[Level]) -> int:
    """How many variants are won by typing the oracle's solution of the first one in plain mode.

    A stage that the oracle does not win, such as one with a claim, counts as won in all of them.
    """
    return max(sum(_wins(each, scripts) for each in variants) for scripts in _solutions(variants[0]))


def _solutions(level: Level) -> Iterator[list[_Script | None]]:
    """A script for each stage. It either sets every choice, or only those that need a change."""
    for sets_all in (False, True):
        position, scripts = _opening(level), list[_Script | None]()
        while position.status == "playing":
            script, end = _solved(position, sets_all)
            scripts.append(script)
            position = _next_stage(end)
        yield scripts


def _wins(level: Level, scripts: Sequence[_Script | None]) -> bool:
    position = _opening(level)
    for script in scripts:
        if script is None:
            position = _skipped(position)
        for pick in script or ():
            if position.status == "playing":
                with suppress(Refused):
                    position = _typed(position, pick)
        if position.status not in ("between", "won"):
            return False
        position = _next_stage(position)
    return position.status == "won"


def _opening(level: Level) -> Position:
    position = start(level)
    return _after(position, moves.Bet(0)) if level.bet else position


def _after(position: Position, move: moves.Move) -> Position:
    return play(position, move, answers=False).position


def _next_stage(end: Position) -> Position:
    return _after(end, moves.NextStage()) if end.status == "between" else end


def _skipped(position: Position) -> Position:
    return position.updated(score=replace(position.score, spent=(*position.score.spent, None)))


def _solved(opening: Position, sets_all: bool) -> tuple[_Script | None, Position]:
    """The script for a stage, and the position after it."""
    assert isinstance(opening.turns, PlayableStage)
    run = solve_within_limits(opening.turns, TIMEOUT_SECONDS)[0].run
    position, script = opening, _Script()
    with suppress(Refused):
        while run and position.status == "playing" and len(position.run.picks) < len(run.picks):
            turn = position.run
            for place, label in enumerate(batch_along(position.turns, turn, run)):
                if position.run is turn and (pick := _pick(position, place, label, sets_all)):
                    script.append(pick)
                    position = _typed(position, pick)
            if position.run is turn:
                script.append(None)
                position = _typed(position, None)
    return (script, position) if position.status in ("between", "won") else (None, _skipped(opening))


def _pick(position: Position, place: int, label: str, sets_all: bool) -> _Pick | None:
    """What to type for a choice; None if nothing is needed."""
    choice = position.batch[place]
    is_blank = place not in position.drafts and choice.subject.kind in position.game.required(position)
    if not (sets_all or is_blank) and choice.option(position.drafts.get(place)).label == label:
        return None
    menu = enumerate(options(board_of(position)))
    found = (at for at, each in menu if each.place == place and label in (each.label, *each.among))
    return next((_Pick(at, label) for at in found), None)


def _typed(position: Position, pick: _Pick | None) -> Position:
    """Raises `Refused`."""
    if pick is None:
        return _after(position, moves.Dispatch())
    menu = options(board_of(position))
    if pick.line >= len(menu):
        raise Refused("That is not one of the choices.")
    option = menu[pick.line]
    position = _after(position, moves.Draft(option.place, pick.value if option.among else option.label))
    completes = any(each.completes for each in board_of(position).letters) and not position.undecided
    return _typed(position, None) if option.immediate or completes else position
