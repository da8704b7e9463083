"""The three worlds that break an army of at most 3d generals (Lamport, Shostak, Pease 1982, section 2).

The army is split into three tents, with the commander in the first. In each world, one tent is bribed, and
sends exactly what it sends in a world where it is loyal:

1. The commander orders ATTACK. The third tent does as in world 2.
2. The first tent treats the second as in world 1, and the third as in world 3.
3. The commander orders RETREAT. The second tent does as in world 2.

So the second tent cannot tell world 1 from 2, nor the third tent 2 from 3. If they obey in worlds 1 and 3, they
split in world 2. The argument holds for any protocol without signatures; these are runs of oral messages.
"""

from collections.abc import Iterator, Sequence
from functools import cached_property
from itertools import product
from typing import Any, Final, NamedTuple

from engine.model.orders import ATTACK, ORDERS, RETREAT
from engine.model.properties import find_property
from engine.model.run import Run, indistinguishable
from engine.util.grammar import with_verb
from levels.format.build_model import build
from levels.format.plan_tables import Knob, KnobChoice
from levels.format.scenario import Scenario
from levels.generals.support.stories import run_with_stories
from levels.phrases import shown

Tents = tuple[tuple[int, ...], ...]
Route = tuple[int, int, tuple[int, ...]]
"""A message's sender and receiver, and the path of the value that it passes on."""

BRIBED: Final = (2, 0, 1)
"""The tent that is bribed in each world."""
ALIKE: Final = {1: (0, 1), 2: (1, 2)}
"""Tent -> the two worlds that it must not be able to tell apart."""


class Giveaway(NamedTuple):
    """A message whose order differs between two `worlds` that should look alike to its receiver."""

    route: Route
    worlds: tuple[int, int]
    orders: tuple[str, str]


class ThreeWorlds(NamedTuple):
    tents: Tents
    runs: tuple[Run[Any], ...]

    def looks_alike(self, tent: int) -> bool:
        one, other = (self.runs[each] for each in ALIKE[tent])
        return all(indistinguishable(each, one, other) for each in self.tents[tent])

    def giveaway(self) -> Giveaway | None:
        """The earliest message by which a tent can tell its two worlds apart."""
        found = []
        for tent, (first, second) in ALIKE.items():
            one, other = _sent(self.runs[first]), _sent(self.runs[second])
            routes = (each for each in one if each[1] in self.tents[tent] and one[each] != other[each])
            found += [Giveaway(each, (first, second), (one[each], other[each])) for each in routes]
        return min(found, key=lambda each: (len(each.route[2]), each.route), default=None)

    def broken(self) -> list[int]:
        """The worlds in which the loyal split, or disobey a loyal commander."""
        verdicts = (find_property(e.protocol, "consistency").judge(e.protocol, e.now) for e in self.runs)
        return [world for world, verdict in enumerate(verdicts) if not verdict.holds]

    def failures(self) -> Iterator[str]:
        """A sentence for each world that is `broken`."""
        for world in self.broken():
            run = self.runs[world]
            model, order = run.protocol, run.protocol.inputs[0]
            if 0 in run.now.traitors:
                yield f"In world {world + 1}, the loyal lieutenants split."
                continue
            rebels = [model.name(each) for each in model.loyal(run.now) if run.now.decisions[each] != order]
            deed = RETREAT if order == ATTACK else ATTACK
            disobey = f"{with_verb(rebels, f'{deed}s', deed)}, although the loyal {model.name(0)} orders"
            yield f"In world {world + 1}, {disobey} {shown(order)}."


def evenly(generals: int) -> Tents:
    return tuple(tuple(range(first, generals, 3)) for first in range(3))


def three_worlds(scenario: Scenario, tents: Tents, traitors: int) -> ThreeWorlds:
    """Play the worlds side by side, round by round. Only the first `traitors` men of a tent can be bribed."""
    variants = (
        {"order": order, "traitors": sorted(tents[tent][:traitors])}
        for order, tent in zip((ATTACK, ATTACK, RETREAT), BRIBED, strict=True)
    )
    runs: Sequence[Run[Any]] = [Run(build(scenario.with_keys(each))) for each in variants]
    for round_ in range(1, scenario.machine.rounds + 1):
        # Traitors send last in a round, so the loyal messages that they copy are known.
        sent = [_sent(each) for each in runs]
        for world, run in enumerate(runs):
            if run.pending and run.pending.subject.round == round_:
                choices, picks = run.protocol.batch(run.now), []
                for choice in choices:
                    about = choice.subject
                    source = 1 if world != 1 else 2 if about.receiver in tents[2] else 0
                    picks.append(choice.labels.index(sent[source][about.process, about.receiver, about.path]))
                run.say_all(choices, picks)
    return ThreeWorlds(tents, tuple(runs))


def _sent(run: Run[Any]) -> dict[Route, str]:
    entries = (each for each in run.journal if each.kind == "sent")
    return {(each.process, each.peer, each.payload.path): each.payload.order for each in entries}


# One step of the proof by three tents: build a world in which a tent sees the same as in the one before.
#
# The player chooses only the first two rounds. If those look the same, the rest is copied, as in
# `three_worlds`.

TENTS: Final = ("left", "middle", "right")
TRUTH, LIE = "the truth", "a lie"


class TentWorld:
    """The world with the index `number`, 1 or 2. Its `victim` is the tent with the same index."""

    def __init__(self, scenario: Scenario, size: int, number: int) -> None:
        self._scenario, self._size = scenario, size
        self.number, self.victim, self.bribed = number, number, BRIBED[number]
        self.tents = tuple(tuple(range(at * size, (at + 1) * size)) for at in range(len(TENTS)))

    @cached_property
    def _proof(self) -> ThreeWorlds:
        return three_worlds(self._scenario, self.tents, self._size)

    @property
    def fixed_run(self) -> Run[Any]:
        return self._proof.runs[self.number - 1]

    def knobs(self) -> tuple[Knob, ...]:
        """The left tent's two orders; or else a loyal commander's order, and the middle tent's note."""
        orders, notes = (tuple(KnobChoice(label=e) for e in each) for each in (ORDERS, (TRUTH, LIE)))
        if not self.bribed:
            return tuple(Knob(title=f"your order to the {each} tent", choices=orders) for each in TENTS[1:])
        order = Knob(title=f"{self._scenario.machine.names[0]} orders", choices=orders)
        return order, Knob(title="your note to the right tent", choices=notes)

    def run(self, labels: Sequence[str]) -> Run[Any]:
        """The player's world."""
        first, second = labels
        note = next(each for each in ORDERS if (each == first) == (second == TRUTH))
        traitors, told = self.tents[self.bribed], {2: note} if self.bribed else {1: first, 2: second}
        stories = {link: order for to, order in told.items() for link in product(traitors, self.tents[to])}
        keys = {"order": first if self.bribed else ATTACK, "traitors": list(traitors)}
        run = run_with_stories(Run(build(self._scenario.with_keys(keys))), stories)
        return self._proof.runs[self.number] if self.seen(run) == self.seen(self.fixed_run) else run

    def seen(self, run: Run[Any]) -> dict[int, str]:
        """Each other tent -> the order or the note that the victim gets from it."""
        letters = (e for e in run.journal if e.kind == "sent" and e.peer == self.tents[self.victim][0])
        first = {each.process: each.payload.order for each in reversed(list(letters))}
        return {at: first[men[0]] for at, men in enumerate(self.tents) if at != self.victim}

    def difference(self, labels: Sequence[str]) -> str:
        """How the victim can tell the two worlds apart; "" if it cannot."""
        fixed, own = self.seen(self.fixed_run), self.seen(self.run(labels))
        clues = (
            f"The {TENTS[self.victim]} tent can tell the worlds apart: the {TENTS[at]} tent's "
            f"{'note' if at else 'order'} says {shown(fixed[at])} in world {self.number}, but "
            f"{shown(own[at])} in yours."
            for at in fixed
            if fixed[at] != own[at]
        )
        return next(clues, "")

    def conclusion(self) -> str:
        deed = RETREAT if self.bribed else ATTACK
        return f"The {TENTS[self.victim]} tent sees the same in both worlds, so it must {deed} in both."
