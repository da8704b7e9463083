"""Indistinguishable worlds: different traitors, orders, lies or captures that give one general the same view.

This is the impossibility proof for three generals: a general has the same view in two
worlds, but must decide differently in them.

The *distance* of a world is the number of its traitors, and then its cost: how many lies, captures and crashes
it takes. The nearest world comes first. Ties go to the lowest-numbered traitors.

For oral messages the sets of traitors (`possible_traitors`) and the nearest world of each
(`fewest_explaining_lies`) are computed. For other synchronous protocols they are searched for (`search_runs`).
Both are exact, or report that they are incomplete.
"""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from itertools import combinations
from math import prod
from typing import Any

from engine.model.configuration import Configuration
from engine.model.faults import Faults
from engine.model.machine import Machine
from engine.model.orders import ORDERS, RETREAT, Order
from engine.model.properties import find_property
from engine.model.run import Run, View
from engine.model.timing.synchronous import Rounds
from engine.model.transitions import Model
from engine.model.verdict import PropertyVerdict
from engine.oracle.epistemic.knowledge import all_runs, completed_rounds
from engine.oracle.epistemic.possible_traitors import Duty, duty
from engine.oracle.question import SearchLimits
from engine.protocols.oral.oral_messages import OralMessages
from engine.util.fast_dataclasses import replace
from engine.util.grammar import with_verb

MAX_BEHAVIOURS = 20_000
"""The maximum number of behaviours to enumerate."""


@dataclass(frozen=True)
class PossibleWorld:
    """A run that, as far as the general knows, could be the real one.

    Attributes:
        cost: its total number of lies, captures and crashes.
        against: the decisions that are known to violate the general's duty in it.
        telling: builds the run. This is slow for many generals, so it is called lazily.
    """

    traitors: tuple[int, ...]
    inputs: tuple[Any, ...]
    cost: int
    against: tuple[Any, ...]
    telling: Callable[[], Run[Configuration]] = field(compare=False, repr=False)

    @property
    def order(self) -> Any:
        """General 0's input: the commander's order, or whether to attack."""
        return self.inputs[0]

    @property
    def distance(self) -> tuple[int, int]:
        """The number of traitors, then the number of lies, captures and crashes."""
        return len(self.traitors), self.cost

    @cached_property
    def run(self) -> Run[Configuration]:
        """The run up to the point that the general has seen."""
        return self.telling()

    @cached_property
    def end(self) -> Run[Configuration]:
        return self.run.finish_honestly()

    def duty(self, viewer: int) -> Duty:
        """What the general must do in this world."""
        return duty(self.end, viewer)

    def verdict(self, viewer: int, decision: Order, condition: str = "consistency") -> PropertyVerdict:
        """Whether a condition holds in this world if the general makes this decision."""
        now, model = self.end.now, self.end.protocol
        decisions = tuple(decision if p == viewer else value for p, value in enumerate(now.decisions))
        return find_property(model, condition).judge(model, replace(now, decisions=decisions))

    def title(self) -> str:
        """A description of this world for the player, without a full stop."""
        model = self.run.protocol
        parts = []
        if self.traitors:
            names = [model.name(p) for p in self.traitors]
            parts.append(with_verb(names, "is the traitor", "are the traitors"))
        journal = self.run.journal
        crashed = [model.name(entry.process) for entry in journal if entry.kind == "crashed"]
        captured = model.machine.numbers((e.payload, e.serial) for e in journal if e.kind == "captured")
        for who, noun, singular, plural in (
            (crashed, "generals", "crashes", "crash"),
            ([f"letter {number}" for number in captured], "letters", "is taken", "are taken"),
        ):
            if who:
                parts.append(
                    f"{len(who)} {noun} {plural}" if len(who) > 3 else with_verb(who, singular, plural)
                )
        if not parts:
            parts.append("nobody lies" if "lies" in model.machine.measures else "nothing goes wrong")
        if 0 not in self.traitors:
            first = model.name(0)
            if model.machine.has_commander:
                parts.append(f"{first} ordered {str(self.order).upper()}")
            elif model.machine.processes == 2 and self.order == RETREAT:
                parts.append(f"{first} did not want to attack")
        return ", ".join(parts)


@dataclass(frozen=True)
class Worlds:
    """The worlds that a general cannot distinguish from the real one.

    Attributes:
        duty: what the general must do in the real world.
        found: for each set of traitors, and each decision that is wrong in some world with it, the nearest such
            world. The nearest of all comes first. The real run is not among them.
        complete: whether the list is exhaustive. If not, there may be more distant worlds.
        settled: whether `otherwise` being None proves that no world requires a different decision.
        traitor_sets: all possible sets of traitors, smallest first; None: unknown, or nobody can lie.
        before: the number of such sets (of at most `most` traitors) before any message was received.
    """

    general: int
    duty: Duty
    found: tuple[PossibleWorld, ...]
    complete: bool
    settled: bool
    traitor_sets: tuple[frozenset[int], ...] | None
    before: int
    most: int

    def against(self, decision: Any) -> PossibleWorld | None:
        """The nearest world in which this decision violates the general's duty."""
        return next((world for world in self.found if decision in world.against), None)

    @property
    def otherwise(self) -> PossibleWorld | None:
        """The nearest world in which the decision required in the real world is wrong."""
        return None if self.duty.order is None else self.against(self.duty.order)

    def meter(self, who: str) -> str:
        """How many sets of traitors are left, in one sentence; `who` is "L5 has" or "you have"."""
        if self.traitor_sets is None:
            return ""
        left = len(self.traitor_sets)
        if left == 1:
            return f"Only one of {self.before} sets of traitors fits what {who} heard."
        return f"{left} of {self.before} sets of traitors fit what {who} heard."


@dataclass(frozen=True)
class WorldQuery:
    """The parameters of a search for worlds.

    Attributes:
        most: the maximum number of traitors to consider.
        enough: the number of worlds after which the search may stop.
        limits: the limits on tables or steps.
        without: whether to exclude the real run.
    """

    run: Run[Configuration]
    general: int
    most: int
    enough: int
    limits: SearchLimits
    without: bool

    @property
    def model(self) -> Model:
        return self.run.protocol

    @cached_property
    def rounds(self) -> int:
        return completed_rounds(self.run)

    @cached_property
    def paid(self) -> int:
        """The cost of the real run's completed rounds."""
        picks = zip(self.run.choices, self.run.picks, strict=True)
        return sum(choice.options[pick].cost for choice, pick in picks if choice.subject.round <= self.rounds)


@dataclass(frozen=True, slots=True)
class WorldSearchResult:
    """A search result: the traitor sets (None if unknown), the worlds, and two flags as in `Worlds`."""

    sets: tuple[frozenset[int], ...] | None
    worlds: tuple[PossibleWorld, ...]
    complete: bool
    settled: bool


def by_size(sets: Sequence[frozenset[int]]) -> Iterator[tuple[list[frozenset[int]], bool]]:
    """Group the sets by size. Yield each group with whether it is the last."""
    sizes = sorted({len(traitors) for traitors in sets})
    for size in sizes:
        yield [traitors for traitors in sets if len(traitors) == size], size == sizes[-1]


def _model(machine: Machine, order: Order, traitors: tuple[int, ...]) -> Model:
    return Rounds(machine, (order, *(None,) * (machine.processes - 1)), Faults(traitors))


def behaviours(machine: Machine, order: Order, traitors: tuple[int, ...]) -> Iterator[Run[Configuration]]:
    """Enumerate all runs with these traitors, in the engine's order of options."""
    return all_runs(_model(machine, order, traitors))


def count_behaviours(machine: OralMessages, order: Order, traitors: tuple[int, ...]) -> int:
    """The number of runs that `behaviours` yields. Every run has the same choices, whatever is picked."""
    honest = Run(_model(machine, order, traitors)).finish_honestly()
    return prod(len(choice.options) for choice in honest.choices)


def indistinguishable_worlds(
    machine: OralMessages, viewer: int, view: View, most_traitors: int = 1
) -> Sequence[PossibleWorld]:
    """All worlds with up to `most_traitors` traitors in which a loyal viewer has this view, cheapest first.

    Raises ValueError if there are too many behaviours to enumerate.
    """
    others = [p for p in range(machine.processes) if p != viewer]
    setups = [
        (traitors, order)
        for count in range(most_traitors + 1)
        for traitors in combinations(others, count)
        for order in ORDERS
    ]
    if sum(count_behaviours(machine, order, traitors) for traitors, order in setups) > MAX_BEHAVIOURS:
        raise ValueError("there are too many worlds to search")
    worlds = [
        world_of_run(run, viewer)
        for traitors, order in setups
        for run in behaviours(machine, order, traitors)
        if run.view(viewer) == view
    ]
    return sorted(worlds, key=lambda world: world.cost)


def world_of_run(run: Run[Configuration], viewer: int, cost: int | None = None) -> PossibleWorld:
    """Wrap a run as a world for this viewer, computing its cost if none is given."""
    model = run.protocol
    required = duty(run, viewer)
    wrong = tuple(value for value in model.machine.verdicts if required.broken_by(value))
    total = sum(run.spent().values()) if cost is None else cost
    return PossibleWorld(run.now.traitors, model.inputs, total, wrong, lambda: run)


def refuting_world(
    worlds: Sequence[PossibleWorld], viewer: int, decision: Order, condition: str = "consistency"
) -> PossibleWorld | None:
    """The first world in which this decision violates the condition; None if the decision is safe."""
    return next((world for world in worlds if not world.verdict(viewer, decision, condition).holds), None)
