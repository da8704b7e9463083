"""Plays a stage at random to test the oracle and the hints, and that the player is never stuck.

At each position, hints are compared with the oracle's answers for the positions that they lead to. After each
move, the minimum cost before it is compared with the move's cost plus the minimum cost after it. The playouts
are seeded.
"""

from collections.abc import Hashable, Iterable, Iterator, Mapping
from functools import cached_property
from random import Random
from typing import Any, Final

from engine.model.configuration import Choice
from engine.model.run import Run
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.format.level import Stage
from levels.game import moves
from levels.game.level_game import LevelGame
from levels.game.play import play
from levels.game.position import Position
from levels.game.stars import Score
from levels.stage.advice import hints
from levels.stage.advice.hints import HintContext
from levels.stage.advice.solver import solve
from levels.stage.playable import PlayableStage
from levels.stage.preview import picks_of
from levels.stage.solution import Solution, batch_along
from levels.stage.task import TIERS, OracleHint, Task
from levels.stage.turns import Stopped

GIVES_UP: Final = "the oracle gives up"


class OutOfLimits(str):
    """A problem that higher limits can solve."""


PLAYS: Final = 200
MAX_MOVES: Final = 12
"""The maximum number of dispatches in a playout, since some never end."""
TRIES: Final = 20
"""How many times to redraw invalid random answers before using the oracle's."""
_MAX_CACHED: Final = 500
"""Above this many cached moves the caches are emptied, to limit memory."""


class RandomPlayout:
    """Plays a stage at random, and reports problems.

    Args:
        limits: the limits for each answer of the oracle. If it stops one, `Stopped` is raised.
        playing: the playable form of the stage, to reuse the results that it has cached.
    """

    def __init__(
        self, stage: Stage, limits: SearchLimits = DEFAULT_LIMITS, playing: PlayableStage | None = None
    ) -> None:
        self.stage, self._limits = stage, limits
        self.playing = playing or PlayableStage(stage)
        # The level's agents would play differently with a lower state limit.
        self.playing.set_limits(SearchLimits(stop=limits.stop))
        self._answers: dict[tuple[int, ...], Solution] = {}
        self._moves: dict[Hashable, Run[Any]] = {}
        self._checked: set[Hashable] = set()

    @cached_property
    def _start(self) -> Run[Any]:
        return self.playing.begin()

    def problems(self, plays: int = PLAYS) -> Iterator[str]:
        """Play `plays` times, and yield the problems, as sentences without a full stop."""
        first = self.ask(self._start)
        if first.verdict in ("vacuous", "unknown"):
            # There is nothing to compare with. `certify` reports these verdicts itself.
            return
        for seed in range(plays):
            yield from self._play(Random(seed))
            if len(self._moves) > _MAX_CACHED:
                self._moves.clear()
                self._answers = {self._start.picks: first}

    def along(self, runs: Iterable[Run[Any]]) -> Iterator[str]:
        """Check each position of a game."""
        for run in runs:
            if self.playing.batch(run):
                yield from self.position(run)

    def ask(self, run: Run[Any]) -> Solution:
        answer = self._answers.get(run.picks) or solve(self.playing, run, self._limits)
        if self._limits.stopped:
            raise Stopped
        self._answers[run.picks] = answer
        return answer

    def _dispatch(self, run: Run[Any], labels: dict[int, str]) -> Run[Any]:
        """The run after a move. Cached, since many playouts begin with the same moves."""
        key = run.picks, tuple(labels.items())
        if key not in self._moves:
            self._moves[key] = self.playing.dispatch(run, labels)
        return self._moves[key]

    def _play(self, random: Random) -> Iterator[str]:
        playing = self.playing
        run = self._start
        honesty = random.random()
        for _ in range(MAX_MOVES):
            batch = playing.batch(run)
            if not batch:
                break
            yield from self.position(run)
            before, run = run, self._dispatch(run, self._random_answers(run, batch, random, honesty))
            yield from self._check_bound(before, run)
        if run.over and playing.judge(run).reached is None:
            yield f"a play ends without a result: {playing.judge(run).why}"
        elif not run.over and not playing.batch(run):
            yield "a play is stuck: it is not over, and the player has no choice"

    def _random_answers(
        self, run: Run[Any], batch: tuple[Choice, ...], random: Random, honesty: float
    ) -> dict[int, str]:
        """Random answers for a batch. Each is honest with probability `honesty`, else any option."""
        for _ in range(TRIES):
            labels = {
                place: choice.options[
                    choice.honest if random.random() < honesty else random.randrange(len(choice.options))
                ].label
                for place, choice in enumerate(batch)
            }
            if not self.playing.model.conflict(run.now, picks_of(batch, labels)):
                return labels
        line = self.ask(run).run
        return {} if line is None else dict(enumerate(batch_along(self.playing, run, line)))

    def _check_bound(self, run: Run[Any], after: Run[Any]) -> Iterator[str]:
        """Check that a move leads to no better result than the oracle said was possible."""
        now, left = self.ask(run), self._remaining_cost(after)
        if left is None or now.verdict == "unknown":
            return
        paid = self.playing.spent(after) - self.playing.spent(run) + left
        if now.verdict != "winnable":
            yield f"the oracle says {now.verdict} after {len(run.picks)} choices, but a play wins from there"
        elif now.par is not None and paid < now.par:
            yield f"the oracle says par {now.par} after {len(run.picks)} choices, but a play wins with {paid}"

    def _remaining_cost(self, run: Run[Any]) -> int | None:
        """The minimum remaining cost of a win; None if the position is lost or undecided."""
        if run.over:
            return 0 if self.playing.judge(run).reached else None
        then = self.ask(run)
        return (then.par or 0) if then.verdict == "winnable" else None

    def position(self, run: Run[Any]) -> Iterator[str]:
        """Check a position, unless it has been checked before."""
        model = self.playing.model
        here = model.search_key(run.now) if isinstance(model, Task) else run.picks
        if here in self._checked:
            return
        self._checked.add(here)
        now = self.ask(run)
        if now.verdict == "unknown":
            yield OutOfLimits(f"{GIVES_UP} after {len(run.picks)} choices: {now.because.text}")
            return
        asked = HintContext(
            self.playing,
            run,
            self.playing.model.prefill(run.now),
            now,
            self.ask(self._start),
            "",
            self.stage.claim is not None,
        )
        if now.run is not None:
            yield from self._check_line(run, now, now.run)
        for tier in TIERS:
            hint = hints.hint(asked, tier)
            wrong = self._hint_error(asked, hint)
            if wrong:
                yield f"hint {tier} after {len(run.picks)} choices, “{hint.text}”, {wrong}"

    def _check_line(self, run: Run[Any], now: Solution, line: Run[Any]) -> Iterator[str]:
        """Check the oracle's winning line by playing it."""
        again: Run[Any] = Run(self.playing.model, line.picks)
        if not again.over or self.playing.judge(again).reached is not True:
            yield f"the oracle's line after {len(run.picks)} choices does not win"
            return
        cost = self.playing.spent(again) - self.playing.spent(run)
        if now.par is not None and cost != now.par:
            yield f"the oracle's line after {len(run.picks)} choices costs {cost}, not {now.par}"

    # Hints.

    def _hint_error(self, asked: HintContext, hint: OracleHint) -> str:
        """Why a hint is wrong, as the end of a sentence; "" if it is right."""
        if isinstance(asked.playing.model, Task):
            return asked.playing.model.hint_error(self.playing, asked.run, hint)
        if asked.now.verdict != "winnable" or asked.now.run is None:
            return "" if hint.text else "is empty"
        checks = self._wrong_general, self._wrong_round, self._wrong_move
        return checks[hint.tier - 1](asked, hint)

    def _wrong_general(self, asked: HintContext, hint: OracleHint) -> str:
        assert asked.now.run is not None
        if hint.process < 0:
            return ""
        subjects = (c.subject for c, _ in hints.dishonest_choices(asked.playing, asked.run, asked.now.run))
        # For a message this is the receiver, since the sender is the player.
        named = {on.receiver if on.receiver >= 0 else on.process for on in subjects}
        named.update(hints.changed_generals(asked.playing, asked.run, asked.now.run))
        end: Any = asked.now.run.now
        if hint.process in asked.now.shows and end.decisions[hint.process] is None:
            return "names a general who does not decide"
        named.update(asked.now.shows)
        return "" if hint.process in named else "names a general who does not matter"

    def _wrong_round(self, asked: HintContext, hint: OracleHint) -> str:
        """Check a hint that names a round: honest play before that round must cost nothing."""
        run = asked.run
        while hint.round > 0 and (batch := self.playing.batch(run)) and batch[0].subject.round < hint.round:
            run = self._dispatch(run, {})
        return self._move_error(asked, run)

    def _wrong_move(self, asked: HintContext, hint: OracleHint) -> str:
        """Check a hint that names a move: with the rest of the winning line's batch, it must cost nothing."""
        assert asked.now.run is not None
        labels = dict(enumerate(batch_along(asked.playing, asked.run, asked.now.run)))
        if hint.place >= 0 and labels.get(hint.place) != hint.label:
            return "is not a move of the winning line"
        return self._move_error(asked, self._dispatch(asked.run, labels))

    def _move_error(self, asked: HintContext, after: Run[Any]) -> str:
        if after.over:
            return "" if self.playing.judge(after).reached else "does not win"
        then = self.ask(after)
        if then.verdict != "winnable":
            return f"leads to a position that is {then.verdict}"
        paid = self.playing.spent(after) - self.playing.spent(asked.run)
        if asked.now.par is not None and then.par is not None and paid + then.par != asked.now.par:
            return f"costs {paid + then.par} in total, not {asked.now.par}"
        return ""


# The moves of a player who answers at random.

MAX_TURNS: Final = 200
MAX_DRAWS: Final = 20
"""How often to draw answers that conflict, such as too many crashes, before the try counts as lost."""


def stage_start(game: LevelGame, number: int, limits: SearchLimits) -> Position:
    """The first board of a stage, as if the bet were placed and all earlier stages won."""
    return game.start(limits=limits, stage=number).updated(bet=0, score=Score((0,) * number))


def submit(position: Position, drafts: Mapping[int, str], limits: SearchLimits) -> Position | None:
    """The position after dispatching these drafts; None if they are refused."""
    drafted = position.updated(tree=position.tree.grow(position.run, drafts, "", dispatched=False))
    return None if drafted.obstacle else play(drafted, moves.Dispatch(), limits, answers=False).position


def first_try_won(position: Position) -> bool | None:
    """The result of the first try of a stage, after a dispatch; None while that try goes on."""
    if position.status != "playing":
        return position.status != "lost"
    task = position.turns.model
    is_over = isinstance(task, Task) and task.ends_try(position.run.now)
    return False if position.score.wrong_checks or is_over else None


def random_drafts(position: Position, random: Random, boldness: float) -> dict[int, str]:
    drafts, required = dict(position.drafts), position.game.required(position)
    for place, choice in enumerate(position.batch):
        # A letter at the gate must be decided, but letting it through is not a change.
        blank = choice.subject.kind in required and place not in drafts
        if random.random() < boldness or (blank and choice.subject.kind != "fate"):
            drafts[place] = random.choice(choice.options).label
        elif blank:
            drafts[place] = choice.option(None).label
    return drafts
