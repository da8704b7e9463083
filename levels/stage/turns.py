"""Advances a run from one choice of the player to the next. Agents make all other choices."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import replace
from functools import cached_property
from threading import RLock
from typing import Any, Final

from engine.model.agents import Agent, Seeded, agent_for
from engine.model.agents import Cast as Agents
from engine.model.configuration import Choice, Phase
from engine.model.run import Run
from engine.model.timing.asynchronous import Asynchronous
from engine.model.transitions import Model, Transitions
from engine.oracle.agent import Oracle
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits

MAX_PREVIEW_CHOICES: Final = 2_000
MAX_WEIGHED: Final = 400_000
MAX_PREVIEW_OPTIONS: Final = 1_500
"""Limits for runs without rounds, which may never end. Agents play for at most `MAX_PREVIEW_CHOICES` scheduler
steps and `MAX_WEIGHED` options before the player is asked again.
A preview stops after `MAX_PREVIEW_OPTIONS` options, at
about ten microseconds each."""

MAX_CACHED_BATCHES: Final = 3
"""The number of configurations for which the player's choices are cached."""

_SEED_STRIDE: Final = 1_000_003
"""The distance between the random streams of two seeds. No run is longer."""


class Stopped(Exception):
    """A search was stopped before it had an answer."""


def unless_stopped[T](found: T, limits: SearchLimits) -> T:
    """The result of a search. Raises `Stopped` if it was cancelled, since it may then be incomplete."""
    if limits.stopped:
        raise Stopped
    return found


class RandomAgent(Agent):
    """A random agent whose choices depend only on the seed and the length of the run.

    A stream of random numbers would not work, since previews and undo would use it up. Each choice of a run is
    made at another length, so two agents with the same seed still choose independently.
    """

    by_chance = True

    def __init__(self, seed: int) -> None:
        self._seed = seed

    def pick(self, run: Run[Any], choice: Choice) -> int:
        return Seeded(self._seed * _SEED_STRIDE + len(run.choices)).pick(run, choice)


class _Budget:
    """Limits how far agents play before the player's turn. It ignores time, so that replays are exact."""

    def __init__(self, model: Transitions[Any]) -> None:
        self._endless = isinstance(model, Asynchronous)
        self._scheduled = self._options = 0

    def allows(self, pending: Choice) -> bool:
        """Count a choice, and return whether it is still within the limits."""
        self._options += len(pending.options)
        if pending.owner == "scheduler":
            self._scheduled += 1
        return not self._endless or (self._scheduled <= MAX_PREVIEW_CHOICES and self._options <= MAX_WEIGHED)


class Turns:
    """A transition relation in which the player chooses for `owners`, and the `cast` for everybody else."""

    def __init__(self, model: Transitions[Any], owners: Collection[str], cast: Agents) -> None:
        self.model = model
        self.owners = frozenset(owners)
        self.cast = cast
        self._faced: tuple[tuple[Any, tuple[Choice, ...]], ...] = ()
        self._limits = DEFAULT_LIMITS
        self._searching = RLock()

    @property
    def protocol(self) -> Model:
        """The model, for a caller who knows that it is a protocol's, and not a task."""
        assert isinstance(self.model, Model)
        return self.model

    @property
    def uses_oracle(self) -> bool:
        return any(agent.thinks for agent in self.cast.values())

    def set_limits(self, limits: SearchLimits) -> None:
        """Let `limits` cancel the cast's oracles and receive their progress.

        Their state limit stays the same, so that a replay gives the same answers.
        """
        self._limits = limits
        for agent in self.cast.values():
            if isinstance(agent, Oracle):
                agent.limits = replace(limits, states=agent.limits.states)

    @contextmanager
    def limited(self, limits: SearchLimits) -> Iterator[None]:
        """Apply limits to the agents for one move. Agents that search serve one thread at a time."""
        if not self.uses_oracle:
            yield
            return
        with self._searching:
            default = self._limits
            self.set_limits(default if limits == DEFAULT_LIMITS else limits)
            try:
                yield
            finally:
                self.set_limits(default)

    def mine(self, choice: Choice) -> bool:
        return choice.owner in self.owners

    def begin(self) -> Run[Any]:
        """The run up to the player's first choice."""
        return self.settle(Run(self.model))

    @cached_property
    def beginning(self) -> Run[Any]:
        """The result of `begin`, shared by all games of this stage. Do not extend it in place."""
        return self.begin()

    def settle(self, run: Run[Any]) -> Run[Any]:
        """Let the agents choose until it is the player's turn, or the run is over.

        A run without rounds also stops at `MAX_PREVIEW_CHOICES` or `MAX_WEIGHED`,
        since the player's turn may never come.
        """
        run = run.then()
        budget = _Budget(self.model)
        while (pending := run.pending) is not None and not self.mine(pending) and budget.allows(pending):
            run.extend(self._answer(run, pending))
        return run

    def finish(self, run: Run[Any]) -> Run[Any]:
        """The run to its end, with honest choices of the player and the agents' choices for everybody else."""
        return run.finish_with(
            lambda at, choice: choice.honest if self.mine(choice) else self._answer(at, choice)
        )

    def ahead(self, run: Run[Any]) -> Run[Any] | None:
        """Like `finish`, for a preview. None if this takes too long or depends on a random choice of nature."""
        run = run.then()
        endless = isinstance(self.model, Asynchronous)
        looked_at = 0
        while (pending := run.pending) is not None:
            looked_at += len(pending.options)
            if pending.owner == "nature" or (endless and looked_at > MAX_PREVIEW_OPTIONS):
                return None
            run.extend(self._assumed_answer(run, pending))
        return run

    def _assumed_answer(self, run: Run[Any], pending: Choice) -> int:
        """The answer to assume in a preview. Agents that are random or slow are assumed to be honest."""
        agent = agent_for(self.cast, pending.owner)
        assume_honest = self.mine(pending) or agent.by_chance or agent.thinks
        return pending.honest if assume_honest else agent.pick(run, pending)

    def continue_run(self, run: Run[Any]) -> Run[Any]:
        """Like `finish`, but with the limits of `settle`, since the run may never end."""
        run = run.then()
        budget = _Budget(self.model)
        while (pending := run.pending) is not None and budget.allows(pending):
            run.extend(pending.honest if self.mine(pending) else self._answer(run, pending))
        return run

    def _answer(self, run: Run[Any], pending: Choice) -> int:
        """The option that an agent chooses. Raises `Stopped` if its search was cancelled."""
        agent = agent_for(self.cast, pending.owner)
        pick = agent.pick(run, pending)
        if agent.thinks and self._limits.stopped:
            raise Stopped
        return pick

    def dispatch(self, run: Run[Any], labels: dict[int, str]) -> Run[Any]:
        """Answer the player's current batch, then let the agents choose until the player's next turn.

        `labels` are the answers: index in the batch -> label. The rest is answered honestly.

        Raises:
            KeyError: a choice does not have this label.
        """
        return self.settle(self.answered(run, labels))

    def answered(self, run: Run[Any], labels: dict[int, str], *, foretold: bool = False) -> Run[Any]:
        """Like `dispatch`, but stop when the last choice of the batch is answered.

        `foretold` marks a preview, in which random and slow agents are assumed to be honest.
        """
        batch = self.batch(run)
        run = run.then()
        if len(batch) > 1 and self._writes_all_messages(run, batch):
            run.say_all(batch, [_pick(choice, labels.get(place)) for place, choice in enumerate(batch)])
            return run
        size, answered = len(batch), 0
        while answered < size and (pending := run.pending) is not None:
            if self.mine(pending):
                pick = _pick(pending, labels.get(answered))
                answered += 1
            elif foretold:
                pick = self._assumed_answer(run, pending)
            else:
                pick = self._answer(run, pending)
            run.extend(pick)
        return run

    def _writes_all_messages(self, run: Run[Any], batch: Sequence[Choice]) -> bool:
        """Whether all remaining messages of this round are the player's."""
        now = run.now
        if not isinstance(self.model, Model) or now.phase is not Phase.WORDS:
            return False
        return len(batch) == len(now.agenda) - len(now.picked)

    def batch(self, run: Run[Any]) -> tuple[Choice, ...]:
        """The player's pending choices, which are answered together. Boards refer to them by their index."""
        # Cache a few configurations: the board reads the current one many times, undo reads the previous one,
        # and another thread may read a third.
        known = next((batch for now, batch in self._faced if now is run.now), None)
        if known is None:
            known = self.model.batch(run.now, self.owners)
            self._faced = ((run.now, known), *self._faced[: MAX_CACHED_BATCHES - 1])
        return known


def _pick(choice: Choice, label: str | None) -> int:
    """The index of the option with this label, or of the honest one without a label."""
    if label is None:
        return choice.honest
    index = choice.index(label)
    if index is None:
        raise KeyError(label)
    return index


# Turns a level file's flat list of labels into dispatches.


class CannotBePlayed(ValueError):
    """A `[hall]` table names a label that no pending choice offers. The message is the label."""


def split_dispatches(playing: Turns, run: Run[Any], labels: Sequence[str]) -> tuple[Mapping[int, str], ...]:
    """Split labels into one dispatch per batch. Raises `CannotBePlayed` if a label fits no choice."""
    found: list[Mapping[int, str]] = []
    left = list(labels)
    while left:
        batch = playing.batch(run)
        drafts = {place: left.pop(0) for place in range(min(len(batch), len(left)))}
        wrong = next((label for place, label in drafts.items() if batch[place].index(label) is None), None)
        if not drafts or wrong is not None:
            raise CannotBePlayed(left[0] if wrong is None else wrong)
        found.append(drafts)
        run = playing.dispatch(run, drafts)
    return tuple(found)
