"""Fault diagnosis: which single broken part explains how a ship's voting computers steered?

If the computers only compare their outputs, a faulty source looks just like a faulty computer. If they first
agree on the input with OM(1), the source cannot split them.

Needs `majority-vote` with 3 to 5 computers. Only as a task.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache
from random import Random
from typing import Any, NamedTuple

from engine.model.faults import Faults
from engine.model.orders import ATTACK, ORDERS, RETREAT, Order
from engine.model.run import Run
from engine.oracle.plans.plan import Plan, inputs_for
from engine.protocols.synchronous.majority_vote import Computer, MajorityVote
from engine.util.grammar import join_names, upper, with_verb
from levels.format.level import Stage
from levels.format.stage_fields import StageTables
from levels.generals.arguments import Argument, Case, Marks

SOURCE = 0
"""The source's process number, and its index among the targets."""


class Flight(NamedTuple):
    """What the source tells each computer, and how each one steers."""

    told: tuple[Order, ...]
    steering: tuple[Order, ...]


@dataclass(frozen=True)
class FlightRecord(Case):
    """One flight with one broken part. The targets are the source, and then the computers.

    Attributes:
        order: what the source should have told the computers.
        agreeing: whether the computers compare their inputs, rather than their outputs.
        voted_out: the computers that the others excluded, by target index.
        closest: for each part, the flight most like this one if that part is the broken one.
    """

    order: Order
    agreeing: bool
    steering: tuple[Order, ...]
    voted_out: tuple[int, ...]
    closest: tuple[Flight, ...]

    def misjudged(self, marks: Marks) -> int | None:
        """A part that is wrongly marked, or else wrongly cleared."""
        return min(marks - self.answer or self.answer - marks, default=None)

    def unfinished(self, marks: Marks) -> str:
        return "" if marks else "One part is broken. Mark your suspects first."

    def objection(self, marks: Marks) -> str:
        part = self.misjudged(marks)
        if part is None:
            return ""
        name, flight = self.targets[part], self.closest[part]
        if part == SOURCE and part in self.answer:
            misled = [self.targets[p] for p, told in enumerate(flight.told, 1) if told != self.order]
            return (
                f"It could be {name}: if it misleads {join_names(misled)}, healthy computers do exactly this."
            )
        if part == SOURCE:
            return f"It cannot be {name}: whatever it says, they all count the same reports and steer alike."
        if part in self.answer:
            return f"It could be {name}: a broken computer may do anything, and all the others obey the order."
        others = [self.targets[p + 1] for p, did in enumerate(self.steering) if did != flight.steering[p]]
        return f"It cannot be {name}: the rest would be healthy, so {join_names(others)} would {self.order}."


class DiagnosisArgument(Argument):
    name = "diagnosis"
    role = "the mechanic"
    goal = "Mark every part that could be the broken one"
    rule = (
        "Exactly one part is broken. Healthy computers steer as they are told, unless they compare what"
        " they heard: then each follows the majority."
    )
    hints = (
        "Take each part in turn. If only that one were broken, could the ship steer like this?",
        "Can healthy computers be made to differ on this ship? That depends on what they compare.",
    )
    several = True
    proves = False

    def __init__(self, stage: Stage) -> None:
        super().__init__(stage)
        self._names = tuple(stage.scenario.machine.names)

    @classmethod
    def mismatch(cls, stage: StageTables) -> str:
        fits = stage.scenario.protocol == "majority-vote" and 4 <= stage.scenario.processes <= 6
        return "" if fits else "the protocol majority-vote, with three to five computers"

    def case(self, series: int, number: int) -> FlightRecord:
        """Every three cases show one stray computer on each kind of ship, and a ship with several."""
        size, (deal, place) = len(self._names), divmod(number, 3)
        random = Random(f"{series} {deal}")
        first, second, *rest = random.sample(range(1, size), size - 1)
        everyone = (first, second, *rest)
        several = random.choice(((True, everyone), (False, everyone[-2:]), (False, everyone[1:])))
        agreeing, strays = random.sample(((False, (first,)), (True, (second,)), several), 3)[place]
        order, other = Random(f"{series} {deal} {place}").sample((ATTACK, RETREAT), 2)
        steering = tuple(other if p in strays else order for p in range(1, size))
        closest = tuple(_closest(_flights(size, agreeing, order, part), part, steering) for part in range(size))
        answer = frozenset(part for part, flight in enumerate(closest) if flight.steering == steering)
        out = () if agreeing else MajorityVote(size).voted_out(Computer(order, steering))
        return FlightRecord(
            story=self._story(other, strays, agreeing),
            targets=self._names,
            answer=answer,
            lesson=self._lesson(answer),
            order=order,
            agreeing=agreeing,
            steering=steering,
            voted_out=out,
            closest=closest,
        )

    def _story(self, other: Order, strays: tuple[int, ...], agreeing: bool) -> str:
        who = with_verb([self._names[p] for p in sorted(strays)], f"{other}s", other)
        return f"These computers compare what they {'heard' if agreeing else 'do'}. Yet {who} against orders."

    def _lesson(self, answer: Marks) -> str:
        source, suspect = self._names[SOURCE], self._names[max(answer)]
        if SOURCE not in answer:
            return f"{upper(source)} cannot split computers that compare what they heard, so it is {suspect}."
        if len(answer) > 1:
            return f"{suspect} is broken, or {source} misled it. A vote on results cannot tell which."
        return f"One broken computer cannot lead others astray. Only {source} reaches them all."


@cache
def _flights(size: int, agreeing: bool, order: Order, broken: int) -> tuple[Flight, ...]:
    """The flights for everything that the broken part can say."""
    plan = (
        Plan.of("oral-messages", generals=size, depth=1)
        if agreeing
        else Plan.of("majority-vote", generals=size)
    )
    flights = []
    for run in _endings(Run(plan.model(inputs_for(plan, order), Faults((broken,))))):
        told = [entry for entry in run.journal if entry.kind == "delivered" and entry.process == SOURCE]
        flights.append(Flight(tuple(entry.payload.order for entry in told), tuple(run.now.decisions[1:])))
    return tuple(flights)


def _endings(run: Run[Any]) -> Iterator[Run[Any]]:
    """Silence is left out, since it counts as one of the orders."""
    if run.pending is None:
        yield run
        return
    for pick, option in enumerate(run.pending.options):
        if option.label in ORDERS:
            yield from _endings(run.then(pick))


def _closest(flights: tuple[Flight, ...], broken: int, steering: tuple[Order, ...]) -> Flight:
    """The flight that comes closest to this steering. A broken computer steers as it likes."""

    def differences(orders: tuple[Order, ...]) -> int:
        return sum(one != other for one, other in zip(orders, steering, strict=True))

    def freed(flight: Flight) -> Flight:
        own = (steering[p] if p + 1 == broken else did for p, did in enumerate(flight.steering))
        return Flight(flight.told, tuple(own))

    return min(map(freed, flights), key=lambda flight: (differences(flight.steering), differences(flight.told)))
