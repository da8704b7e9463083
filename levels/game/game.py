"""The rules that differ between a level and the war room. Every `Position` refers to one `Game`."""

from abc import ABC, abstractmethod
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any, ClassVar, Final

from engine.model.run import Run
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.format.level import Level
from levels.game import moves, run_moves
from levels.game.debrief import Debrief
from levels.game.move_rules import Refused, Status
from levels.game.position import Position, Step
from levels.game.stars import Score
from levels.key_text import KeyText
from levels.stage.snapshot import MoveKind, Part, Snapshot
from levels.stage.tree import TimelineStep, Tree
from levels.stage.turns import Turns

REQUIRED: Final[Mapping[str, str]] = {
    "seat": "Choose your general first.",
    "decision": KeyText("Choose first: {letter-attack} to attack, {letter-retreat} to retreat."),
    "coin": "Choose how the coin lands first.",
}
"""Kind of choice -> the message shown if it has no draft at a dispatch."""


class Game(ABC):
    """The rules of one level or war room setting. It holds caches, but nothing that a move changes.

    Attributes:
        level: None in the war room.
        story: what the board tells in a game without a level.
        kinds: the kinds of move in this game, in the order of their keys.
        slow, slow_board: whether there are so many messages that a move, or a board, is slow.
    """

    level: Level | None = None
    title: str
    story = ""
    kinds: tuple[MoveKind, ...]
    slow = slow_board = False

    def start(self, chapter: str = "", limits: SearchLimits = DEFAULT_LIMITS, stage: int = 0) -> Position:
        """The position at the player's first choice in a stage."""
        turns = self.turns(stage)
        with turns.limited(limits):
            run = turns.beginning
        return Position(self, Tree.start(run, turns.model.prefill(run.now)), chapter, stage)

    @abstractmethod
    def never(self) -> frozenset[MoveKind]:
        """The kinds of move that are always refused."""

    @abstractmethod
    def turns(self, stage: int) -> Turns:
        """The model, the player and the agents of a stage."""

    @abstractmethod
    def set_default_limits(self, limits: SearchLimits) -> None:
        """Limit the agents in moves that have no limits of their own."""

    @abstractmethod
    def status(self, position: Position) -> Status: ...

    @abstractmethod
    def part(self, position: Position) -> Part: ...

    @abstractmethod
    def refusal(self, position: Position, kind: MoveKind) -> str | None: ...

    def required(self, position: Position) -> Mapping[str, str]:
        """See `REQUIRED`."""
        return REQUIRED

    def skip_decided(self, position: Position, run: Run[Any]) -> Run[Any]:
        """Play a run to its end if the player can no longer change the result."""
        return run

    @abstractmethod
    def after_dispatch(self, position: Position) -> Position:
        """Update the score and the feedback after the run has advanced."""

    def apply(self, position: Position, move: moves.Move, limits: SearchLimits, answers: bool) -> Step:
        """Make a move that only this kind of game has."""
        raise Refused((move.kind and position.refusal(move.kind)) or "You cannot do that here.")

    @abstractmethod
    def ask_verdict(self, position: Position, limits: SearchLimits) -> Position:
        """The position with the oracle's verdict on it."""

    @abstractmethod
    def verdict_is_cached(self, position: Position) -> bool: ...

    @abstractmethod
    def verdict_lines(self, position: Position, verdict: Any) -> tuple[str, ...]: ...

    def with_preview(self, position: Position, snapshot: Snapshot) -> Snapshot:
        """Add how the drafts would end to a snapshot, if that is only withheld until the forecast is on."""
        return snapshot

    @abstractmethod
    def snapshot(self, position: Position, common: Snapshot) -> Snapshot:
        """Add the goal and the result to a snapshot."""

    @abstractmethod
    def debrief(self, position: Position, limits: SearchLimits) -> Debrief: ...


# Read-only positions, which the player can only step through.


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
