"""Holds the current step of a game and records its moves. The rules are in `play`."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from threading import RLock
from typing import TYPE_CHECKING, Any, cast

from engine.model.run import Run
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.format.level import Level
from levels.game import moves
from levels.game.debrief import Debrief
from levels.game.level_cache import LevelCache
from levels.game.level_game import LevelGame
from levels.game.move_rules import Refused
from levels.game.moves import Move
from levels.game.play import in_current_wording, play, recorded_move
from levels.game.position import Position, Step
from levels.stage.playable import PlayableStage
from levels.stage.snapshot import MoveKind
from levels.stage.solution import Solution
from levels.stage.task import KnownResult

if TYPE_CHECKING:
    from levels.typed.rulings import Ruling


Record = Mapping[str, Any]


class Shorthand[T]:
    """A read-only attribute of a session, which `read` takes from its current position."""

    def __init__(self, read: Callable[[Position], T]) -> None:
        self._read = read

    def __get__(self, session: Session | None, owner: type | None = None) -> T:
        return cast("T", self) if session is None else self._read(session.step.position)


class Session:
    """A game in progress. `step` is its current step, and `play` makes a move.

    Attributes such as `status` are shorthand for those of `step.position`. Methods such as `dispatch` are
    shorthand for one move.

    Args:
        chapter: the chapter name in the header of the board.
        record: called after each move with its transcript line.
    """

    step: Step
    overturned: "Ruling | None" = None
    """Of a resumed game: the ruling on a protocol that won when it was played, but no longer does."""

    def __init__(
        self,
        chapter: str = "",
        record: Callable[[dict[str, Any]], None] | None = None,
        *,
        position: Position | None = None,
    ) -> None:
        if position is None:
            raise TypeError("a session needs a position")
        self._record, self._lock = record, RLock()
        self.step = Step(position.updated(chapter=chapter) if chapter else position)

    def play(self, move: Move, limits: SearchLimits = DEFAULT_LIMITS) -> Step:
        """Play a move from the current position, and commit it."""
        with self._lock:
            self.commit(step := self.compute_step(move, limits))
        return step

    def move(
        self, record: Record, limits: SearchLimits = DEFAULT_LIMITS, known: KnownResult | None = None
    ) -> None:
        """Play a line of a transcript. See `play` for the other arguments."""
        with self._lock:
            position = self.step.position
            if move := recorded_move(in_current_wording(record, position), position.game.kinds):
                self._require(move)
                self.commit(play(position, move, limits, answers=False, known=known))
        self._show_cached()

    def compute_step(self, move: Move, limits: SearchLimits = DEFAULT_LIMITS, *, answers: bool = True) -> Step:
        """The step that a move would lead to. Commits nothing, so it can run in any thread."""
        self._require(move)
        return play(self.step.position, move, limits, answers=answers)

    def commit(self, step: Step) -> None:
        """Make a step the current one, and save its record."""
        self.step = step
        if step.record is not None and self._record is not None:
            self._record(step.record)

    def commit_moves(self, played: Sequence[tuple[Move, Step]]) -> Step:
        """Commit consecutive moves whose steps were computed in another thread. Returns the last step."""
        for _, step in played:
            self.commit(step)
        return self.step

    def update_position(self, **changes: Any) -> None:
        """Change fields of the current position, such as `chapter`, without recording a move."""
        with self._lock:
            self.step = replace(self.step, position=self.step.position.updated(**changes))

    def set_default_limits(self, limits: SearchLimits) -> None:
        """Limit the agents' searches in moves that have no limits of their own."""
        self.step.position.game.set_default_limits(limits)

    # Shorthand for the position.

    level = Shorthand(lambda now: now.game.level)
    chapter = Shorthand(lambda now: now.chapter)
    title = Shorthand(lambda now: now.title)
    stage = Shorthand(lambda now: now.stage)
    status = Shorthand(lambda now: now.status)
    over = Shorthand(lambda now: now.over)
    feedback = Shorthand(lambda now: now.feedback)
    part = Shorthand(lambda now: now.part)
    turns = Shorthand(lambda now: now.turns)
    run = Shorthand(lambda now: now.run)
    batch = Shorthand(lambda now: now.batch)
    drafts = Shorthand(lambda now: now.drafts)
    undecided = Shorthand(lambda now: now.undecided)
    steps = Shorthand(lambda now: now.steps)
    moves = Shorthand(lambda now: now.moves)
    never = Shorthand(lambda now: now.never)
    question = Shorthand(lambda now: now.question)
    claims_that = Shorthand(lambda now: now.claims_that)
    missed = Shorthand(lambda now: now.missed)
    asking_costs = Shorthand(lambda now: now.asking_costs)
    stars = Shorthand(lambda now: now.stars)
    oracle = Shorthand(lambda now: now.oracle)
    slow = Shorthand(lambda now: now.game.slow)
    slow_board = Shorthand(lambda now: now.game.slow_board)

    @property
    def before(self) -> str:
        """The text of the briefing, or ""."""
        return self.level.text.before if self.level else ""

    @property
    def bet_question(self) -> str:
        return self.level.bet.question if self.level and self.level.bet else ""

    @property
    def bet_options(self) -> tuple[str, ...]:
        return self.level.bet.options if self.level and self.level.bet else ()

    def refusal(self, move: MoveKind) -> str | None:
        """Why a kind of move cannot be made now; None if it can."""
        return self.step.position.refusal(move)

    def can_forge_at(self, place: int) -> bool:
        return self.step.position.can_forge_at(place)

    # Shorthand for the moves and queries in `moves`. These may run the oracle.

    def set(self, place: int, label: str) -> None:
        self._make(moves.Draft(place, label))

    def dispatch(self) -> None:
        self._make(moves.Dispatch())

    def undo(self) -> None:
        self._make(moves.Undo())

    def goto(self, node: int) -> None:
        self._make(moves.Goto(node))

    def consult(self) -> None:
        self._make(moves.ToggleOracle())

    def bet(self, option: int) -> None:
        self._make(moves.Bet(option))

    def claim(self) -> None:
        self._make(moves.Claim())

    def argue(self, number: int) -> None:
        self._make(moves.Argue(number))

    def next_stage(self) -> None:
        self._make(moves.NextStage())

    @property
    def debrief(self) -> Debrief:
        debrief = self.step.debrief or self.compute_step(moves.AskDebrief(), answers=False).debrief
        assert debrief is not None
        return debrief

    def _require(self, move: Move) -> None:
        """A subclass may refuse more than the rules do."""
        if move.kind and move.kind == move.name and (reason := self.refusal(move.kind)):
            raise Refused(reason)

    def _make(self, move: Move) -> None:
        with self._lock:
            self.commit(self.compute_step(move, answers=False))
            self._show_cached()

    def _show_cached(self) -> None:
        """Show the oracle's verdict if that needs no search."""
        position = self.step.position
        if position.oracle == () and position.game.verdict_is_cached(position):
            self.commit(play(position, moves.AskVerdict(), answers=False))


# A session that starts at the first position of a level.


def _game_of(position: Position) -> LevelGame:
    return cast("LevelGame", position.origin.game)


class LevelSession(Session):
    """An attempt at a level. See `Session` for `chapter` and `record`.

    `limits` limits the level's agents. `cache` is a cache shared with attempts at the same level and seed.
    """

    def __init__(
        self,
        level: Level,
        seed: int = 0,
        chapter: str = "",
        record: Callable[[dict[str, Any]], None] | None = None,
        limits: SearchLimits = DEFAULT_LIMITS,
        cache: LevelCache | None = None,
    ) -> None:
        game = LevelGame(level, seed, cache)
        game.set_default_limits(limits)
        super().__init__(record=record, position=game.start(chapter))

    level: Shorthand[Level] = Shorthand(lambda now: _game_of(now).level)
    _game = Shorthand(_game_of)
    seed = Shorthand(lambda now: _game_of(now).seed)
    cache = Shorthand(lambda now: _game_of(now).cache)
    playing = Shorthand(lambda now: cast("PlayableStage", now.turns))
    tables = Shorthand(lambda now: now.tables)
    answers = Shorthand(lambda now: now.answers)
    bet_made = Shorthand(lambda now: now.score.bet)
    spent_by_stage = Shorthand(lambda now: now.score.spent)
    hints_used = Shorthand(lambda now: now.score.hints)
    shown_line = Shorthand(lambda now: now.score.shown_line)
    consulted = Shorthand(lambda now: now.score.consulted)

    def playing_of(self, stage: int) -> PlayableStage:
        return self._game.cache.playing(stage, self._game.default_limits)

    def beginning_of(self, stage: int) -> Run[Any]:
        """The run of a stage up to the player's first choice."""
        return self.step.position.origin.beginning if stage == self.stage else self.playing_of(stage).begin()

    def solution_of(self, stage: int) -> Solution:
        return self._game.oracle.solve(stage, self.beginning_of(stage), DEFAULT_LIMITS)
