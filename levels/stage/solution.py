"""The oracle's answer for a stage: verdict, par, a winning line, and the reason."""

from collections.abc import Callable
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

from engine.model.configuration import Choice, Option
from engine.model.eig_tree import RelayingMachine
from engine.model.run import Run
from engine.model.transitions import Model
from engine.oracle.question import Explanation, FirstDeviation, Verdict
from levels.option_text import Title, option_text
from levels.stage.turns import Turns


@dataclass(frozen=True, slots=True)
class Pick:
    """One of the player's choices in a solution, as text.

    `pick` is the label. If set, `text` is shown in its place, and `brief` in place of both subject and answer.
    """

    owner: str
    subject: str
    pick: str
    cost: int
    text: str = field(default="", compare=False)
    brief: str = field(default="", compare=False)


@dataclass(frozen=True)
class Solution:
    """The oracle's answer.

    Attributes:
        verdict: "winnable", "impossible", "vacuous" (the goal does not apply), or "unknown" (a limit was
            reached).
        measure: the unit of par.
        par: the lowest further cost that wins; None unless winnable.
        states: the number of tables or configurations that were searched.
        run: a run that wins at par, or None.
        argument: the lines of the proof that are available at once.
        shows, turn: facts about `run`; see `engine.oracle.question.Answer`.
        told, counted: compute `line` and the rest of `proof`. They are slow, so they are only called when
            needed.
    """

    verdict: Verdict
    measure: str
    par: int | None
    because: Explanation
    states: int
    run: Run[Any] | None = None
    argument: tuple[str, ...] = ()
    shows: tuple[int, ...] = ()
    turn: FirstDeviation | None = None
    told: Callable[[], tuple[Pick, ...]] = tuple
    counted: Callable[[], tuple[str, ...]] = tuple

    @cached_property
    def line(self) -> tuple[Pick, ...]:
        """The player's choices in a line that wins at par, without those that do not matter."""
        return self.told()

    @cached_property
    def proof(self) -> tuple[str, ...]:
        """The lines of the proof; empty if there is none."""
        return (*self.argument, *self.counted())


def line_of(playing: Turns, start: Run[Any], end: Run[Any] | None) -> tuple[Pick, ...]:
    """The player's choices between `start` and `end` that cost something, or choose a seat or a decision."""
    if end is None:
        return ()
    first = len(start.picks)
    return tuple(
        _pick(playing, choice, choice.options[pick])
        for choice, pick in zip(end.choices[first:], end.picks[first:], strict=True)
        if playing.mine(choice)
        and (choice.options[pick].cost > 0 or choice.subject.kind in ("seat", "decision"))
    )


def _pick(playing: Turns, choice: Choice, option: Option) -> Pick:
    text = option_text(playing.model, choice, option.label)
    brief = Title.of(choice.subject, text).brief
    return Pick(choice.owner, _subject(playing, choice), option.label, option.cost, text, brief)


def _subject(playing: Turns, choice: Choice) -> str:
    """The text of a choice's subject, with the round if the text does not imply it."""
    on, model = choice.subject, playing.model
    relayed = isinstance(model, Model) and isinstance(model.machine, RelayingMachine)
    return on.text if on.kind != "word" or relayed or not on.round else f"{on.text}, round {on.round}"


def batch_along(playing: Turns, run: Run[Any], end: Run[Any]) -> tuple[str, ...]:
    """The labels that a line ending at `end` chooses in the player's batch at `run`."""
    first, size = len(run.picks), len(playing.batch(run))
    picks = zip(end.choices[first:], end.picks[first:], strict=True)
    return tuple(choice.options[pick].label for choice, pick in picks if playing.mine(choice))[:size]
