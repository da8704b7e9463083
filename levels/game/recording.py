"""A saved game as a sequence of steps, including undone moves, hints and claims, with a verdict on each."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property, partial
from typing import Any, Final, Literal

from engine.model.run import Run
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from engine.util.grammar import amount, quantity
from levels.game import moves
from levels.game.level_game import LevelGame
from levels.game.move_rules import Refused
from levels.game.position import Game, Position, Viewing
from levels.game.session import LevelSession, Record, Session, Shorthand
from levels.game.viewing import HistoryViewing
from levels.option_text import brief_title
from levels.stage.advice.solver_cache import losing_step
from levels.stage.snapshot import MoveKind, Snapshot
from levels.stage.solution import Solution
from levels.stage.tree import TimelineStep, Tree

# The steps of a saved game in chronological order, including those that were undone.

BACK: Final = ("undo", "redo", "goto")
MOVE_TITLES: Final = {
    "hint": "asks for a hint",
    "hinted": "gets a move from a hint",
    "consult": "asks the oracle",
    "watch": "watches the solution",
}
"""Moves that change nothing on the board, and the titles of their steps."""

_GOES_BACK = "goes back"


@dataclass(frozen=True, slots=True)
class ReplayStep:
    """A step of a saved game.

    Attributes:
        stage: the index of the stage.
        run, drafts: the position after it.
        title: what was done.
        said: the game's feedback, or "".
        notes: the player's notes on the generals.
        dispatched: whether the run has changed.
        claim: the position itself, if it is one of the cases of a claim.
    """

    stage: int
    run: Run[Any]
    drafts: Mapping[int, str]
    title: str
    said: str
    notes: Mapping[int, str]
    dispatched: bool = True
    claim: Position | None = None


def replay_steps(
    session: Session, moves: Sequence[Record], limits: SearchLimits = DEFAULT_LIMITS
) -> tuple[ReplayStep, ...]:
    """Replay a saved game in a new session, and return its steps.

    The replay stops before an illegal move, and the last step says so.
    """

    def now(title: str, said: str = "", dispatched: bool = True) -> ReplayStep:
        at = session.step.position
        claim = at if at.claimant else None
        return ReplayStep(at.stage, at.run, dict(at.drafts), title, said, at.notes, dispatched, claim)

    found = [now("the beginning")]
    for number, move in enumerate(moves, 1):
        name = move["move"]
        if name == "dispatch" and len(session.batch) > 1 and dict(session.drafts) != found[-1].drafts:
            # Show a draft of several choices as a step of its own.
            found.append(now("the draft", dispatched=False))
        before, stage, asked = session.run, session.stage, session.step.position.prediction
        try:
            session.move(move, limits)
        except Refused as refused:
            why = f"Move {number} of the file cannot be made: {refused}"
            found[-1] = replace(found[-1], said=f"{found[-1].said} {why}".strip())
            break
        if name == "bet":
            found[0] = replace(found[0], said=f"The bet: “{session.bet_options[move['option']]}”.")
        elif name == "predict" and asked:
            found.append(now("predicts", f"{asked.question} “{asked.options[move['option']]}”", False))
        elif name == "argue":
            found.append(now(f"claims impossible: {move['number']}", session.feedback, False))
        elif name == "claim" and session.status != "arguing":
            found.append(now("claims impossible", session.feedback, session.run is not before))
        elif name == "move-on":
            found.append(now("moves on", dispatched=session.run is not before))
        elif name in MOVE_TITLES and (name != "consult" or session.oracle is not None):
            found.append(now(MOVE_TITLES[name], dispatched=False))
        elif session.stage != stage:
            found.append(now(f"stage {session.stage + 1}"))
        elif name in (*BACK, "restart", "retry"):
            if session.run is not before:
                if found[-1].title == _GOES_BACK:
                    # Merge consecutive undos into one step.
                    found.pop()
                found.append(now(_GOES_BACK if name in BACK else "restarts"))
        elif session.run is not before:
            found.append(now(session.step.position.node.title, session.feedback))
    return tuple(found)


# The recording.

UNTOLD: Final = "Win this level to see the oracle's comments."


def view_recording(final: Position, moments: tuple[ReplayStep, ...], quiet: bool = False) -> Position:
    """A read-only position at the first step of a game. See `Recording` for the arguments."""
    recording, tree = Recording("", final, moments, quiet), Tree.start(moments[0].run, moments[0].drafts)
    for each in moments[1:]:
        tree = tree.grow(each.run, each.drafts, each.title, each.dispatched)
    return recording.seek(replace(recording.open(final, tree), oracle_on=not quiet), 0)


@dataclass(frozen=True, eq=False)
class Recording(HistoryViewing):
    """The view of a saved game. In the war room there is nothing to win, so its steps get no verdict.

    Attributes:
        final: the position after the last move.
        quiet: whether the oracle only shows the losing move, because the player has yet to win this level.
    """

    KINDS = Viewing.KINDS | {"consult"}
    READ_ONLY = "This is a replay, so you cannot change anything."

    final: Position
    moments: tuple[ReplayStep, ...]
    quiet: bool

    def refusal(self, position: Position, kind: MoveKind) -> str | None:
        return UNTOLD if kind == "consult" and self.quiet else super().refusal(position, kind)

    def apply(self, position: Position, move: moves.Move, limits: SearchLimits) -> Position | None:
        match move:
            case moves.ToggleOracle():
                return position.updated(oracle_on=not position.oracle_on)
            case moves.AskVerdict():
                return self._add_verdict(position, position.node.number, limits)
            case moves.AskVerdictAt(index):
                return self._add_verdict(position, index, limits)
            case moves.AskLosingMove():
                return position.updated(loss=self._find_loss(limits))
        return super().apply(position, move, limits)

    def seek(self, position: Position, index: int) -> Position:
        position, moment = super().seek(position, index), self.moments[index]
        ends = (each.run for each in self.moments[: index + 1] if each.run.over and each.stage == moment.stage)
        parts = [f"Step {index + 1} of {len(self.moments)}: {brief_title(moment.title)}.", moment.said]
        if index == len(self.moments) - 1:
            parts.append(_outcome(self.final))
        feedback, endings = " ".join(filter(None, parts)), tuple(dict.fromkeys(ends))
        position = position.updated(stage=moment.stage, notes=moment.notes, endings=endings, feedback=feedback)
        if moment.claim:
            return position.updated(game=moment.claim.game, claimant=moment.claim.claimant)
        return position.updated(game=self._game, claimant=None)

    @property
    def _game(self) -> Game:
        """The game of all steps but the cases of a claim."""
        return self.final.origin.game

    def _rated_step(self, index: int) -> int:
        """The step whose verdict applies: the cases of a claim share that of the start of their stage."""
        moment = self.moments[index]
        return self._first_steps[moment.stage] if moment.claim else index

    @cached_property
    def _first_steps(self) -> dict[int, int]:
        return {moment.stage: index for index, moment in reversed(list(enumerate(self.moments)))}

    def beginning(self, position: Position) -> Run[Any]:
        return self.moments[self._first_steps[position.stage]].run

    def steps(self, position: Position) -> tuple[TimelineStep, ...]:
        return tuple(step for step in position.tree.steps() if self.moments[step.node].stage == position.stage)

    # The oracle.

    def solution(self, position: Position, index: int) -> Solution | None:
        """The verdict on a step, if it has been asked for."""
        moment = self.moments[self._rated_step(index)]
        return position.verdicts.get((moment.stage, moment.run.picks)) if position.level else None

    def unrated(self, position: Position) -> int | None:
        here = position.node.number
        order = (*range(here, len(self.moments)), *range(here)) if position.level else ()
        return next((index for index in order if self.solution(position, index) is None), None)

    def _add_verdict(self, position: Position, index: int, limits: SearchLimits) -> Position:
        rated = self._game.ask_verdict(self.seek(position, self._rated_step(index)), limits)
        for each in (index, self._first_steps[rated.stage]):
            if solution := self.solution(rated, each):
                # The line is lazy and slow: compute it here, not when the board is drawn.
                _ = solution.line
        return position.updated(verdicts=rated.verdicts)

    def _find_loss(self, limits: SearchLimits) -> int | None:
        """The losing step of the last stage that has one."""
        game, moments = self._game, self.moments
        if not isinstance(game, LevelGame):
            return None
        for stage in range(moments[-1].stage, -1, -1):
            indices = [index for index, each in enumerate(moments) if each.stage == stage and not each.claim]
            solve = partial(game.oracle.solve, stage, limits=limits)
            if (found := losing_step([moments[index].run for index in indices], solve)) is not None:
                return indices[found]
        if self.quiet and self.final.status == "lost":
            # Do not give away that the level cannot be won at all.
            return next((index for index in range(len(moments) - 1, 0, -1) if moments[index].dispatched), None)
        return None

    # Data for the board.

    def verdict_lines(self, position: Position, verdict: Any) -> tuple[str, ...]:
        if position.level and position.run.over:
            return (self.verdict(position, position.node.number)[0],)
        return super().verdict_lines(position, verdict)

    def snapshot(self, position: Position, common: Snapshot) -> Snapshot:
        snapshot = super().snapshot(position, common)
        if self.quiet or snapshot.goal is None:
            return snapshot
        return replace(snapshot, par="" if snapshot.goal.par is None else f"par {snapshot.goal.par}")

    def verdict(self, position: Position, index: int) -> tuple[str, Literal["muted", "loyal", "lie"]]:
        """The verdict on a step in a word or two, and its tone."""
        if not position.oracle_on or position.level is None:
            return "", "muted"
        found, moment = self.solution(position, index), self.moments[index]
        if found is None:
            return "…", "muted"
        if found.verdict == "winnable":
            needs = f"needs {amount(found.par, found.measure)}" if found.par else "winnable"
            return "won" if moment.run.over else needs, "loyal"
        if found.verdict == "impossible":
            first = self.solution(position, self._first_steps[moment.stage])
            return ("impossible", "muted") if first and first.verdict == "impossible" else ("lost", "lie")
        return "unknown", "muted"


def _outcome(final: Position) -> str:
    if final.status == "won":
        return f"Won, with {quantity(sum(star.earned for star in final.stars), 'star')}."
    return {"lost": "Lost.", "over": "The run is over."}.get(final.status, "The attempt stops here.")


# Read-only sessions for stepping through a saved game.


class RecordedPlay(Session):
    """A session whose position is a step of a `Recording`."""

    unrated = Shorthand(lambda now: now.unrated)

    def load_recording(
        self,
        played: Session,
        records: Sequence[Record],
        quiet: bool = False,
        limits: SearchLimits = DEFAULT_LIMITS,
    ) -> None:
        moments = replay_steps(played, records, limits)
        played.set_default_limits(DEFAULT_LIMITS)
        Session.__init__(self, position=view_recording(played.step.position, moments, quiet))

    @property
    def _recording(self) -> Recording:
        recording = self.step.position.viewing
        assert isinstance(recording, Recording)
        return recording

    @cached_property
    def ended(self) -> bool:
        """Whether the saved game was played to its end."""
        return self._recording.final.over

    @property
    def length(self) -> int:
        return len(self._recording.moments)


class RecordedLevel(RecordedPlay, LevelSession):
    """A saved game of a level. It is replayed in `played`, a new session. See `Recording` for `quiet`."""

    def __init__(
        self,
        played: LevelSession,
        moves: Sequence[Record],
        quiet: bool = False,
        limits: SearchLimits = DEFAULT_LIMITS,
    ) -> None:
        self.load_recording(played, moves, quiet, limits)
