"""The interfaces of the specialised solvers, which `engine/plugins.py` lists."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, Protocol

from engine.model.configuration import Configuration
from engine.model.transitions import Model
from engine.oracle.question import Answer, Explanation, Question, SearchLimits

type Solver = Callable[[Question, SearchLimits], Answer]
"""It raises `Unanswerable` at once for a question that it does not support."""


@dataclass(frozen=True, slots=True)
class Valences:
    """The decisions that a surviving process can still reach.

    Attributes:
        now: the decisions that have been made or can still be made; None if unknown.
        each: the same after each option of the pending choice, in order; () if nothing is pending.
        states: the number of new configurations visited, for information only.
        until: the scenario's round limit, if it has one; later decisions are not counted.
    """

    now: frozenset[Any] | None
    each: tuple[frozenset[Any] | None, ...]
    states: int = 0
    until: int | None = None

    @property
    def bivalent(self) -> bool:
        """Whether it is certain that more than one decision is still possible."""
        return self.now is not None and len(self.now) > 1


class ValencySolver(Protocol):
    def known_valences(self, model: Model, configuration: Configuration) -> Valences:
        """The valences, without a search. Raises `Unanswerable` for a model that it does not support."""

    def needs_no_search(self, model: Model) -> bool:
        """Whether `known_valences` answers for this model."""


class ChanceSolver(Protocol):
    """A method returns None if it does not apply."""

    def best_play(self, question: Question, limits: SearchLimits) -> Explanation | None:
        """The success probability of optimal play."""

    def secret_key_bound(self, question: Question) -> Explanation | None:
        """What can be said without giving away a secret random choice."""
