"""The immutable state of a game, the result of a move, and the interface of the rules that make moves."""

from abc import ABC, abstractmethod
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from functools import cached_property
from itertools import islice
from typing import Any, ClassVar, Final

from engine.model.configuration import Choice
from engine.model.run import Run
from engine.model.transitions import Model
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.format.level import Level, Prediction, Stage
from levels.game import move_rules, moves, predictions
from levels.game.debrief import Debrief
from levels.game.drafts import missing_draft_message
from levels.game.move_rules import Refused, Status
from levels.game.stars import Score, Star, stars
from levels.key_text import KeyText
from levels.stage import preview
from levels.stage.advice import claims
from levels.stage.advice.hints import hint_count
from levels.stage.playable import PlayableStage, repaired_run
from levels.stage.preview import hidden_answers, picks_of
from levels.stage.snapshot import MoveKind, Part, Snapshot
from levels.stage.task import Answered, Repaired, Task, Tier
from levels.stage.tree import TimelineStep, Tree, TreeNode
from levels.stage.turns import Turns

REQUIRED: Final[Mapping[str, str]] = {
    "seat": "Choose your general first.",
    "decision": KeyText("Choose first: {letter-attack} to attack, {letter-retreat} to retreat."),
    "coin": "Choose how the coin lands first.",
}
"""Kind of choice -> the message shown if it has no draft at a dispatch."""
_RunKey = tuple[int, tuple[int, ...]]
"""A stage, and the picks of a run in it."""


@dataclass(frozen=True)
class Position:
    """The immutable state of a game. Reading it never runs the oracle; only `play` adds its answers.

    Successive positions share tree entries and caches, and a cancelled search caches no answer. `game`,
    `claimant` and `viewing` select the rules.

    Attributes:
        tree: the undo history of this stage, with the runs and drafts.
        chapter: the chapter name for the header of the board.
        bet: the index of the option that the player bet on.
        arguing: whether the question after a claim is still open.
        refutation: the winning run that disproved a claim in this stage.
        notes: process -> the player's note on it, such as "traitor".
        tricks: the forgeries of signed messages that the player has tried in this stage.
        endings: the runs that were played to their end, in all stages and branches.
        author_hints, oracle_hints: how many hints were taken in this stage, and at each run.
        free_hints: how many of those were free. They are not recorded, so a resumed game has none.
        verdicts: the oracle's answers so far.
        viewer, worlds: the general whose possible worlds are shown, and the key of the last `AskWorlds`.
        viewing: set if this is a read-only view of a solution or a recording.
        loss: the step that lost a recorded game, once it is found.
        changed, tried: whether anything but a seat was drafted, or dispatched, on any branch of this stage.
        predicted: index of a prediction -> the chosen option; "" if it was skipped.
        stage_predictions: the indices of those that were asked in this stage.
        tried_out: the history entry of the last `TryOut`.
        claimant: while the cases of a claim replace the stage, the position in which the claim was made.
    """

    game: Game
    tree: Tree
    chapter: str = ""
    stage: int = 0
    score: Score = field(default=Score(()))
    feedback: str = ""
    bet: int | None = None
    arguing: bool = False
    refutation: Run[Any] | None = None
    notes: Mapping[int, str] = field(default_factory=dict)
    tricks: frozenset[str] = frozenset()
    endings: tuple[Run[Any], ...] = ()
    author_hints: int = 0
    oracle_hints: Mapping[_RunKey, int] = field(default_factory=dict)
    oracle_on: bool = False
    verdicts: Mapping[_RunKey, Any] = field(default_factory=dict)
    viewer: int | None = None
    worlds: tuple[_RunKey, int | None] | None = None
    viewing: Viewing | None = None
    loss: int | None = None
    changed: bool = False
    tried: bool = False
    predicted: Mapping[int, str] = field(default_factory=dict)
    tried_out: TreeNode | None = None
    claimant: Position | None = None
    stage_predictions: tuple[int, ...] = ()
    free_hints: int = 0

    def updated(self, **changes: Any) -> Position:
        """A copy with these fields changed. `dataclasses.replace` would slow grading noticeably."""
        assert changes.keys() <= self.__dataclass_fields__.keys()
        copy = object.__new__(Position)
        vars(copy).update(vars(self), **changes)
        vars(copy).pop("cache", None)
        return copy

    @cached_property
    def cache(self) -> dict[object, Any]:
        """Values that other layers derive from this position, such as its board. Copies start empty."""
        return {}

    @property
    def level(self) -> Level | None:
        """The level; None in the war room."""
        return self.game.level

    @property
    def origin(self) -> Position:
        """This position or its `claimant`: the one whose game has the level as it was written."""
        return self.claimant or self

    @property
    def title(self) -> str:
        return (self.viewing and self.viewing.title) or self.game.title

    @property
    def turns(self) -> Turns:
        """The model, the player and the agents of this stage."""
        return self.game.turns(self.stage)

    @property
    def tables(self) -> Stage:
        """The level file's tables for this stage."""
        assert self.level is not None
        return self.level.stages[self.stage]

    @property
    def status(self) -> Status:
        """The phase of the game. A read-only view is always "playing"."""
        return "playing" if self.viewing else self.game.status(self)

    @property
    def over(self) -> bool:
        return self.status in ("won", "lost", "over")

    @property
    def part(self) -> Part:
        return self.game.part(self)

    @property
    def node(self) -> TreeNode:
        return self.tree.now

    @property
    def run(self) -> Run[Any]:
        """The run so far. Positions share it: continue it with `then`, never with `extend`."""
        return self.tree.now.run

    @property
    def key(self) -> _RunKey:
        """The key of this run in `verdicts` and `oracle_hints`."""
        return self.stage, self.run.picks

    @property
    def beginning(self) -> Run[Any]:
        """The run of this stage up to the player's first choice."""
        return self.viewing.beginning(self) if self.viewing else self.tree.root.run

    @property
    def batch(self) -> tuple[Choice, ...]:
        """The player's pending choices. A place is an index into this tuple."""
        return self.turns.batch(self.run)

    @property
    def drafts(self) -> Mapping[int, str]:
        """Place -> label, for the choices that are set but not dispatched."""
        return self.tree.now.drafts

    @property
    def undecided(self) -> tuple[int, ...]:
        """The places without a draft."""
        return tuple(place for place in range(len(self.batch)) if place not in self.drafts)

    @property
    def steps(self) -> tuple[TimelineStep, ...]:
        """The history of this stage, for the timeline."""
        return self.viewing.steps(self) if self.viewing else self.tree.steps()

    @property
    def old(self) -> frozenset[int]:
        """The serial numbers of messages in transit that no longer have an effect."""
        model = self.turns.model
        if preview.is_scheduling(self.batch) and isinstance(model, Model):
            return preview.stale_messages(model, self.run.now)
        return frozenset()

    # Legal moves.

    def refusal(self, kind: MoveKind) -> str | None:
        """Why a kind of move cannot be made now, in one sentence; None if it can."""
        if reason := (self.viewing or self.game).refusal(self, kind):
            return reason
        if kind == "forge" and not self.can_forge:
            return move_rules.NO_SEAL
        return move_rules.NO_STALE_MESSAGES if kind == "empty" and not self.old else None

    def is_slow(self, kind: MoveKind) -> bool:
        """Whether a move is legal and may be slow, because an agent searches or the army is large."""
        if kind not in ("dispatch", "empty", "finish", "next") or self.refusal(kind):
            return False
        if kind == "next" and self.level:
            return self.level.stages[self.stage + 1].uses_oracle
        return self.game.slow or self.turns.uses_oracle

    @property
    def can_forge(self) -> bool:
        """Whether the player is writing a letter with a loyal general's signature."""
        seals = preview.loyal_seals(self.turns.model, self.run.now, self.batch)
        return any(signer is not None for signer in seals)

    def can_forge_at(self, place: int) -> bool:
        """Whether the letter at a place has a loyal general's signature."""
        seals = preview.loyal_seals(self.turns.model, self.run.now, self.batch)
        return 0 <= place < len(seals) and seals[place] is not None

    @property
    def moves(self) -> frozenset[MoveKind]:
        """The kinds of move that are possible now."""
        return frozenset(kind for kind in self.game.kinds if self.refusal(kind) is None)

    @property
    def never(self) -> frozenset[MoveKind]:
        """The kinds of move that are never possible here."""
        game = self.game
        return game.never().union(game.kinds) - self.viewing.KINDS if self.viewing else game.never()

    @property
    def may_go_back(self) -> bool:
        return self.level is None or self.tables.undo

    @property
    def obstacle(self) -> str | None:
        """Why the drafts cannot be dispatched: one is missing, or they conflict. None if they can."""
        return missing_draft_message(self.batch, self.drafts, self.game.required(self)) or self.conflict

    @property
    def conflict(self) -> str | None:
        """Why the drafts conflict with each other; None if they do not."""
        batch = self.batch
        return self.turns.model.conflict(self.run.now, picks_of(batch, self.drafts)) if batch else None

    @property
    def hidden_conflict(self) -> str | None:
        """The conflict, if the player has to try the drafts to learn of it."""
        model = self.turns.model
        return self.conflict if isinstance(model, Task) and model.hides_conflicts else None

    @property
    def rejected(self) -> bool:
        """Whether the last move was a wrong answer to a task, which the player can now correct."""
        return rejected(self)

    @property
    def repeated(self) -> bool:
        """Whether the last try failed, and the player had already made the same one."""
        return repeated(self)

    @property
    def has_failed(self) -> bool:
        """Whether the player has tried this stage without winning it."""
        model = self.turns.model
        is_one_try = isinstance(model, Task) and not (model.takes_turns or model.is_series)
        return self.tried if is_one_try else any(run.model is model for run in self.endings)

    # Claims and stars.

    @property
    def question(self) -> str:
        """The question that follows a claim; "" unless the claim is backed up with a number."""
        turns = self.turns
        if isinstance(turns, PlayableStage) and turns.stage.claim and turns.stage.claim.asks:
            return claims.question(turns, turns.stage.claim)
        return ""

    @property
    def claims_that(self) -> str:
        """The statement that a claim makes; "" in the war room."""
        if not isinstance(self.turns, PlayableStage):
            return ""
        return f"this cannot be done{claims.scope(self.turns, ', from any tent')}"

    @property
    def argued(self) -> bool:
        """Whether the last stage to be won was won by a claim."""
        return self.score.spent[-1:] == (None,)

    @property
    def missed(self) -> Run[Any] | None:
        """The winning run that the player may watch after a false claim."""
        return self.refutation if self.status == "playing" else None

    @property
    def asking_costs(self) -> bool:
        """Whether the next verdict, or the next hint that tells something new, would cost a star or points."""
        if self.level and self.level.is_marked_by_night:
            return self.level.move_hints and not self.viewing and self.stage not in self.score.hinted
        if self.level and self.level.is_page and "attack" in self.level.data:
            attack = self.run.now.attack
            # In homework, a hint also rules out full marks for a later, shorter attack.
            may_improve = self.level.deal and len(attack.best) > self.level.data["attack"]["par"]
            return not (self.viewing or attack.is_hinted) and bool(may_improve or not attack.best)
        is_free = self.level is None or self.level.is_page
        return not (is_free or self.viewing or self.score.helped or self.score.moved_on)

    @property
    def next_hint_is_free(self) -> bool:
        """Whether the next hint is only a nudge, in a level where those are free."""
        if self.level is None or not self.level.free_nudges:
            return False
        return self.oracle_hints.get(self.key, 0) + 1 < self.hint_total

    @property
    def hint_ladder(self) -> tuple[Tier | str, ...] | None:
        """See `Task.hint_ladder`."""
        if self.level is None or not isinstance(task := self.turns.model, Task):
            return None
        return task.hint_ladder(self.run.now, self.level.hints_for(self.stage))

    @property
    def hint_total(self) -> int:
        """The number of hints that lead up to a move here."""
        if ladder := self.hint_ladder:
            return len(ladder)
        return hint_count(len(self.level.hints_for(self.stage)) if self.level else 0)

    @property
    def hints_taken(self) -> int:
        """The number of hints taken in this stage, without the free ones."""
        return self.author_hints + sum(self.oracle_hints.values()) - self.free_hints

    @property
    def answers(self) -> tuple[Answered, ...]:
        """The submitted answers of an exam."""
        model = self.turns.model
        return model.answered(self.run.now) if isinstance(model, Task) else ()

    @property
    def stars(self) -> tuple[Star, ...]:
        """The three stars; () until the level is won."""
        level = self.origin.level
        if level is None or self.status != "won":
            return ()
        return stars(level, replace(self.score, answers=self.answers))

    @property
    def open_prediction(self) -> int | None:
        """The index of the prediction to ask now."""
        if not (self.level and self.level.predictions) or self.viewing or self.status != "playing":
            return None
        due = predictions.due(self.level, self.stage, self.tried, self.changed)
        return next((at for at in due if at not in self.predicted), None)

    @property
    def prediction(self) -> Prediction | None:
        """The prediction to ask now, for `Predict` or `SkipPrediction`."""
        at = self.open_prediction
        return self.level.predictions[at] if self.level and at is not None else None

    @property
    def due_prediction(self) -> Prediction | None:
        """The prediction to interrupt the player with. None before the first submission, whatever it names."""
        return self.prediction if self.stage or self.tried else None

    @property
    def prediction_results(self) -> tuple[str, ...]:
        """Once a stage is won, each prediction made in it, with its question and answer."""
        if self.level is None or self.status not in ("won", "between"):
            return ()
        return predictions.results(self.level, {at: self.predicted[at] for at in self.stage_predictions})

    @property
    def small_star(self) -> Star | None:
        """The ungraded star for the predictions; None until the level is won, or if none was asked."""
        return (
            predictions.small_star(self.level, self.predicted) if self.level and self.status == "won" else None
        )

    @property
    def repaired(self) -> Repaired | None:
        """The attack that won this stage, under a better rule, if the stage has one."""
        return repaired(self)

    # Data for the board.

    @property
    def oracle(self) -> tuple[str, ...] | None:
        """The oracle's verdict as text: None if the oracle is off, () before `AskVerdict`."""
        if not self.oracle_on or self.claimant:
            return None
        if self.key not in self.verdicts:
            return ()
        return (self.viewing or self.game).verdict_lines(self, self.verdicts[self.key])

    @property
    def unrated(self) -> int | None:
        """The next step of a recording that needs `AskVerdictAt`."""
        return self.viewing.unrated(self) if self.viewing else None

    @property
    def viewers(self) -> tuple[int, ...]:
        """The generals that `LookThrough` accepts: the loyal ones, or only the player's own."""
        model, part = self.turns.model, self.part
        if not isinstance(model, Model) or not model.machine.properties():
            return ()
        return tuple(p for p in model.loyal(self.run.now) if not part.own_view or p in part.seats)

    @property
    def looking(self) -> bool:
        """Whether the board is waiting for `AskWorlds`."""
        return self.viewer is not None and self.worlds != (self.key, self.viewer)

    @property
    def snapshot(self) -> Snapshot:
        """What a board may show of the position."""
        return _snapshot(self)


@dataclass(frozen=True)
class Step:
    """The result of a move or query.

    Attributes:
        record: the line to add to the transcript; None if there is nothing to save.
        hints: the hints taken at this position, newest last, after `Hint` or `AskHints`.
        debrief: the answer to `AskDebrief`.
        solution: the answer to `Watch`: a read-only position at the start of the winning line.
        searched: the progress to show on the board while the oracle searches, in states.
    """

    position: Position
    record: dict[str, Any] | None = None
    hints: tuple[str, ...] = ()
    debrief: Debrief | None = None
    solution: Position | None = None
    searched: int = 0

    @property
    def feedback(self) -> str:
        """The game's reply to the last move, or ""."""
        return self.position.feedback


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

    @abstractmethod
    def snapshot(self, position: Position, common: Snapshot) -> Snapshot:
        """Add the goal and the result to a snapshot."""

    @abstractmethod
    def debrief(self, position: Position, limits: SearchLimits) -> Debrief: ...


@dataclass(frozen=True, eq=False)
class Viewing(ABC):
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

    @abstractmethod
    def seek(self, position: Position, index: int) -> Position:
        """The position at a step of the history."""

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


# How the last try turned out: rejected, repeated, or won and then replayed under a better rule.


def rejected(position: Position) -> bool:
    model, node = position.turns.model, position.node
    dispatched = node.dispatched and node.parent is not None
    answered = position.status == "playing" and dispatched and not position.answers
    wrong = answered and isinstance(model, Task) and bool(model.answer(position.run.now))
    return wrong or position.tried_out is node


def repeated(position: Position) -> bool:
    if position.rejected and position.tried_out is not position.node:
        before = position.node.parent
        if before is None or not before.dispatched or before.parent is None:
            return False
        task = position.turns.model
        return not isinstance(task, Task) or bool(task.answer(before.run.now))
    model, picks = position.run.model, position.run.picks
    same = (run for run in reversed(position.endings) if run.model is model and run.picks == picks)
    return position.status == "lost" and len(list(islice(same, 2))) > 1


def repaired(position: Position) -> Repaired | None:
    turns = position.turns
    if position.status not in ("won", "between") or not isinstance(turns, PlayableStage):
        return None
    if isinstance(turns.model, Task):
        return turns.model.repaired(position.run.now)
    return None if position.argued else repaired_run(turns, position.run)


# Builds the snapshot of a position, from which its board is drawn.


def _snapshot(position: Position) -> Snapshot:
    """The parts that every game has, completed by the game or the read-only view."""
    run, turns = position.run, position.turns
    tricks = preview.possible_forgeries(turns.model, run.now, position.batch) if position.tricks else {}
    common = Snapshot(
        chapter=position.chapter,
        id="",
        title=position.title,
        number=position.stage,
        stages=1,
        part=position.part,
        goal=None,
        task=False,
        model=turns.model,
        run=run,
        preview=None,
        batch=position.batch,
        drafts=position.drafts,
        sentence="",
        holds=None,
        why="",
        spent={},
        par="",
        bet="",
        notes=position.notes,
        steps=position.steps,
        moves=position.moves,
        over=run.over,
        claimed=position.argued and not position.claimant and position.status in ("won", "between"),
        obstacle=None if position.hidden_conflict else position.obstacle,
        tried_out=position.tried_out is position.node,
        old=position.old,
        endings=position.endings,
        secrets=hidden_answers(turns, run),
        oracle=position.oracle,
        viewer=position.viewer,
        looking=position.looking,
        refused={trick: why for trick, why in tricks.items() if trick in position.tricks},
    )
    return (position.viewing or position.game).snapshot(position, common)
