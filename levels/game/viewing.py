"""Lets the player step through a solution."""

from collections.abc import Iterator
from typing import Any

from engine.model.run import Run
from engine.oracle.question import SearchLimits
from levels.game import run_moves
from levels.game.position import Position, Viewing
from levels.stage.turns import Turns


class HistoryViewing(Viewing):
    def seek(self, position: Position, index: int) -> Position:
        return run_moves.visit(position, run_moves.entry(position, index))


def view_solution(position: Position, line: Run[Any], title: str, limits: SearchLimits) -> Position:
    """A read-only position at the start of a solution. `line` may be a run of another copy of the stage."""
    turns, viewing = position.turns, HistoryViewing(title)
    view = viewing.open(position, position.game.start(limits=limits, stage=position.stage).tree)
    with turns.limited(limits):
        for labels in labels_along(turns, line):
            drafts = dict(enumerate(labels))
            run = turns.dispatch(view.run, drafts)
            view = run_moves.advance(view, run, run_moves.dispatch_title(view, drafts))
    return viewing.seek(view, 0)


def labels_along(playing: Turns, line: Run[Any]) -> Iterator[tuple[str, ...]]:
    """The player's answers to each batch along a line."""
    mine = [
        choice.options[pick].label
        for choice, pick in zip(line.choices, line.picks, strict=True)
        if playing.mine(choice)
    ]
    run, done = playing.begin(), 0
    while done < len(mine):
        size = len(playing.batch(run))
        if not size:
            return
        yield tuple(mine[done : done + size])
        run = playing.dispatch(run, dict(enumerate(mine[done : done + size])))
        done += size
