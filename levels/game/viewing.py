"""Read-only positions, which the player can only step through."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any, ClassVar

from engine.model.run import Run
from engine.oracle.question import SearchLimits
from levels.game import moves, run_moves
from levels.game.position import Position
from levels.game.stars import Score
from levels.key_text import KeyText
from levels.stage.snapshot import MoveKind, Snapshot
from levels.stage.tree import TimelineStep, Tree
from levels.stage.turns import Turns


@dataclass(frozen=True, eq=False)
class Viewing:
    """Makes a position of any game read-only. Nothing is recorded.

    Attributes:
        title: replaces the title of the game, unless it is empty.
        KINDS, READ_ONLY: the moves that are still legal, and the message for all others.
    """

    KINDS: ClassVar[frozenset[MoveKind]] = frozenset(("undo", "redo"))
    READ_ONLY: ClassVar[str] = KeyText(
        "This is the solution: {earlier} and {later} step through it, {leave} leaves."
    )

    title: str

    def open(self, position: Position, tree: Tree) -> Position:
        """A read-only position with this history, and with the game, stage and bet of `position`."""
        score = Score((), position.score.bet)
        return Position(
            position.game, tree, position.chapter, position.stage, score, bet=position.bet, viewing=self
        )

    def refusal(self, position: Position, kind: MoveKind) -> str | None:
        if kind == "undo" and position.node.parent is None:
            return "This is the first step."
        if kind == "redo" and position.tree.next is None:
            return "This is the last step."
        return None if kind in self.KINDS else self.READ_ONLY

    def apply(self, position: Position, move: moves.Move, limits: SearchLimits) -> Position | None:
        """The position after a move that works differently here; None for all other moves."""
        match move:
            case moves.Undo():
                return self.seek(position, position.node.number - 1)
            case moves.Redo():
                return self.seek(position, position.node.number + 1)
            case moves.Goto(node):
                return self.seek(position, node)
        return None

    def seek(self, position: Position, index: int) -> Position:
        return run_moves.visit(position, run_moves.entry(position, index))

    def beginning(self, position: Position) -> Run[Any]:
        return position.tree.root.run

    def steps(self, position: Position) -> tuple[TimelineStep, ...]:
        return position.tree.steps()

    def unrated(self, position: Position) -> int | None:
        return None

    def verdict_lines(self, position: Position, verdict: Any) -> tuple[str, ...]:
        return position.game.verdict_lines(position, verdict)

    def snapshot(self, position: Position, common: Snapshot) -> Snapshot:
        return position.game.snapshot(position, common)


def view_solution(position: Position, line: Run[Any], title: str, limits: SearchLimits) -> Position:
    """A read-only position at the start of a solution. `line` may be a run of another copy of the stage."""
    turns, viewing = position.turns, Viewing(title)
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
