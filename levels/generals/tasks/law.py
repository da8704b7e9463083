"""The task "law": show that every decision rule for three generals fails in some world.

A law says what each of two lieutenants does, given the commander's order and the order that the other one
reports. There are 256 laws, and twelve worlds with one traitor and no silence. The player "strikes" with one
world after another, until every law is broken by one of them.

Source: Lamport, Shostak, Pease 1982.
"""

import json
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from functools import cache, lru_cache, reduce
from itertools import combinations, product
from operator import ne, or_
from typing import Any, Literal, Self

from pydantic import Field

from engine.model.configuration import Choice, Option, Owner, Subject
from engine.model.journal import Entry
from engine.model.orders import ORDERS, RETREAT, Order, majority
from engine.model.run import Run
from engine.oracle.question import Explanation, SearchLimits
from engine.util.grammar import amount
from levels.format.level import Stage
from levels.format.stage_tables import Reference
from levels.format.task_tables import TaskTables
from levels.phrases import shown
from levels.stage.solution import Pick, Solution
from levels.stage.task import Change, Judgement, OracleHint, Task, Tier, move_hint
from levels.stage.turns import Turns

Law = tuple[Order, ...]
"""What L1 does in the cases AA, AR, RA, RR of (told, other says), then what L2 does."""
VIEWS: tuple[tuple[Order, Order], ...] = tuple(product(ORDERS, ORDERS))
NAMES = ("C", "L1", "L2")


def cell(general: int, told: Order, other: Order) -> int:
    """The index of the law's cell for lieutenant 1 or 2, given the two orders that he has heard."""
    return 4 * (general - 1) + VIEWS.index((told, other))


@dataclass(frozen=True, slots=True)
class LawWorld:
    """A world, described by its traitor and two orders.

    If C is the traitor, these are what he tells L1 and L2. If L1 or L2 is the traitor, they are the commander's
    order, and what the traitor says it was.
    """

    traitor: int
    first: Order
    second: Order

    def seen(self, general: int) -> int:
        """The index of the law's cell that a loyal lieutenant follows in this world."""
        if self.traitor == 0:
            mine, other = (self.first, self.second) if general == 1 else (self.second, self.first)
            return cell(general, mine, other)
        return cell(general, self.first, self.second)

    def breaks(self, law: Law) -> bool:
        """Whether a law fails in this world: loyal lieutenants differ, or one disobeys a loyal C."""
        if self.traitor == 0:
            return law[self.seen(1)] != law[self.seen(2)]
        return law[self.seen(3 - self.traitor)] != self.first

    def outcome(self, law: Law) -> str:
        """What the loyal lieutenants do here under a law, as a clause."""
        if self.traitor == 0:
            one, other = law[self.seen(1)], law[self.seen(2)]
            return f"L1 and L2 both {one}, so they agree" if one == other else f"L1 {one}s but L2 {other}s"
        loyal = 3 - self.traitor
        how = f"although a loyal C ordered {shown(self.first)}" if self.breaks(law) else "as a loyal C ordered"
        return f"{NAMES[loyal]} {law[self.seen(loyal)]}s, {how}"

    def words(self, spell: Callable[[Order], str] = str.upper) -> str:
        """The world in one phrase. `spell` converts the orders to text."""
        first, second = spell(self.first), spell(self.second)
        if self.traitor == 0:
            return f"{'C says' if first == second else 'C lies:'} {first} to L1, {second} to L2"
        verb = "is honest" if first == second else "lies"
        return f"{NAMES[self.traitor]} {verb}: order {first}, he says {second}"


WORLDS: tuple[LawWorld, ...] = tuple(
    LawWorld(traitor, first, second) for traitor in range(3) for first, second in VIEWS
)


LAWS: tuple[Law, ...] = tuple(product(ORDERS, repeat=8))


@cache
def laws_broken_by(world: LawWorld) -> int:
    """The laws that a world breaks, as a bit set: bit i stands for `LAWS[i]`."""
    return sum(1 << place for place, law in enumerate(LAWS) if world.breaks(law))


@lru_cache(maxsize=4096)
def surviving_laws(struck: frozenset[LawWorld]) -> tuple[Law, ...]:
    """The laws that none of these worlds breaks, in the order of `LAWS`."""
    broken = _broken_by_any(struck)
    return tuple(law for place, law in enumerate(LAWS) if not broken >> place & 1)


def _broken_by_any(worlds: Collection[LawWorld]) -> int:
    return reduce(or_, map(laws_broken_by, worlds), 0)


@dataclass(frozen=True, slots=True)
class LawState:
    """A position of the task.

    Attributes:
        law: the law that was written last.
        struck: the worlds used so far, in order.
        fell: for each strike, the number of laws that it newly broke.
        picked: the choices made since the last strike.
    """

    law: Law
    struck: tuple[LawWorld, ...] = ()
    fell: tuple[int, ...] = ()
    picked: tuple[int, ...] = ()


CELLS = 8
SPINNERS = (NAMES, ORDERS, ORDERS)
"""The options for the traitor and the two orders of a world."""


class LawTask(TaskTables):
    """`[task]` with kind = "law"."""

    kind: Literal["law"]
    generals: Literal[3] = Field(3, description="The number of generals; always 3.")


class LawDesign(Task[LawState]):
    """Alternately write a law that survives all worlds so far and find a world that breaks it."""

    kind = "law"
    tables = LawTask
    roles = ("lawgiver",)
    results = ("laws",)
    reads = ("strikes",)
    act = "strike"
    step = "a strike"
    hides_conflicts = True

    @classmethod
    def from_stage(cls, stage: Stage, deal: Callable[[], Run[Any]]) -> Self:
        return cls()

    def initial(self) -> LawState:
        law = tuple(majority(view, RETREAT) for _ in range(2) for view in VIEWS)
        return LawState(law)

    def agenda(self, configuration: LawState) -> tuple[Choice, ...]:
        """Eight choices for the law's table, then three that define a world. Each world counts as one try."""
        return _agenda(configuration.law)

    def batch(self, configuration: LawState, owners: Collection[str] | None = None) -> tuple[Choice, ...]:
        if not surviving_laws(frozenset(configuration.struck)) or (
            owners is not None and "lawgiver" not in owners
        ):
            return ()
        return self.agenda(configuration)[len(configuration.picked) :]

    @staticmethod
    def read(picks: Sequence[int]) -> tuple[Law, LawWorld]:
        """Decode eleven option indices as a law and a world."""
        law = tuple(ORDERS[pick] for pick in picks[:8])
        return law, LawWorld(picks[8], ORDERS[picks[9]], ORDERS[picks[10]])

    def advance(self, configuration: LawState, option: int) -> tuple[LawState, tuple[Entry, ...]]:
        self.check_option(configuration, option)
        picked = (*configuration.picked, option)
        if len(picked) < 11:
            return LawState(configuration.law, configuration.struck, configuration.fell, picked), ()
        law, world = self.read(picked)
        before = surviving_laws(frozenset(configuration.struck))
        # A strike that breaks no remaining law has no effect, but still costs a world.
        hits = law in before and world.breaks(law)
        struck = (*configuration.struck, world) if hits else configuration.struck
        fell = len(before) - len(surviving_laws(frozenset(struck)))
        return LawState(law, struck, (*configuration.fell, fell) if hits else configuration.fell), ()

    def conflict(self, configuration: LawState, picks: tuple[int, ...]) -> str | None:
        law, world = self.read((*configuration.picked, *picks))
        for number, struck in enumerate(configuration.struck, 1):
            if struck.breaks(law):
                return f"World {number} already breaks this law: {struck.outcome(law)}."
        if not world.breaks(law):
            return f"This law survives that world: {world.outcome(law)}."
        return None

    def unfinished(self, now: LawState, drafts: Mapping[int, str]) -> str:
        law = tuple(drafts.get(place, order) for place, order in enumerate(now.law))
        repaired = now.struck and law in surviving_laws(frozenset(now.struck))
        if not repaired or any(place >= CELLS for place in drafts):
            return ""
        return f"Good: this law survives every world so far. Now build world {len(now.struck) + 1} to break it."

    def prefill(self, configuration: LawState) -> dict[int, str]:
        return dict(enumerate(configuration.law))

    def fixed(self, configuration: LawState) -> dict[int, Order]:
        """Index -> order, for the cells that are the same in all remaining laws."""
        laws = surviving_laws(frozenset(configuration.struck))
        return {place: laws[0][place] for place in range(8) if len({law[place] for law in laws}) == 1}

    # The goal and the oracle.

    def sentence(self) -> str:
        return "find worlds that together break every law"

    def judge(self, now: LawState, over: bool) -> Judgement:
        left = len(surviving_laws(frozenset(now.struck)))
        return Judgement(left == 0 or None, f"{left} of 256 laws still stand")

    def solve(self, turns: Turns, start: Run[LawState], limits: SearchLimits) -> Solution:
        size, sets = fewest_worlds(frozenset(start.now.struck))
        worlds = sets[0]
        run, picks = start, []
        for world in worlds:
            run = turns.dispatch(run, law_labels(run, world))
            picks.append(Pick("lawgiver", "strike", world.words(), 1))
        if start.now.struck:
            text = f"It takes {amount(len(worlds), 'worlds')} to break the remaining laws."
        else:
            text = f"No {size - 1} of the 12 worlds break all 256 laws; {len(sets)} sets of {size} do."
        because = Explanation("every set of worlds", text)
        return Solution("winnable", "worlds", len(worlds), because, 12, run, told=lambda: tuple(picks))

    def hint(self, run: Run[LawState], drafts: Mapping[int, str], tier: Tier) -> OracleHint:
        text, world = law_hint(run, tier)
        laws = [law for law in surviving_laws(frozenset(run.now.struck)) if world and world.breaks(law)]
        if tier < 3 or world is None or not laws:
            return OracleHint(tier, text)
        batch = self.agenda(run.now)
        drafted = [choice.option(drafts.get(place)).label for place, choice in enumerate(batch)]
        nearest = min(laws, key=lambda law: sum(map(ne, law, drafted, strict=False)))
        wanted = (*nearest, NAMES[world.traitor], world.first, world.second)
        wrong = [place for place, label in enumerate(wanted) if label != drafted[place]]
        # One sentence describes the whole world.
        changes = [Change(place, wanted[place], text) for place in wrong if place >= CELLS][:1]
        changes += [
            Change(
                place, wanted[place], f"In the law, set {batch[place].subject.text}: {shown(wanted[place])}."
            )
            for place in wrong
            if place < CELLS
        ]
        return move_hint(changes, "This world breaks this law: strike.")

    def hint_error(self, turns: Turns, run: Run[LawState], hint: OracleHint) -> str:
        _, world = law_hint(run, hint.tier)
        if world is None:
            return "names no world, but some laws still stand"
        if not any(map(world.breaks, surviving_laws(frozenset(run.now.struck)))):
            return "names a world that breaks no remaining law"
        left, _ = fewest_worlds(frozenset(run.now.struck))
        after, _ = fewest_worlds(frozenset(turns.dispatch(run, law_labels(run, world)).now.struck))
        return "" if after == left - 1 else "names a world that is not in a smallest set"

    # The reference solution.

    def reference_answers(self, reference: Reference, done: int, run: Run[LawState]) -> Mapping[int, str]:
        if done >= len(reference.strikes):
            raise ValueError("the reference has no more strikes, but some laws still stand")
        strike = reference.strikes[done]
        return dict(enumerate((*strike.law, NAMES[strike.traitor], *strike.words)))

    def reference_lines(self, chosen: Sequence[tuple[str, str]]) -> list[str]:
        labels, size = [label for _, label in chosen], CELLS + len(SPINNERS)
        lines = ["strikes = ["]
        for at in range(0, len(labels), size):
            law, (traitor, *words) = labels[at : at + CELLS], labels[at + CELLS : at + size]
            strike = f"law = {json.dumps(law)}, traitor = {NAMES.index(traitor)}, words = {json.dumps(words)}"
            lines.append(f"  {{ {strike} }},")
        return [*lines, "]"]


def law_labels(run: Run[LawState], world: LawWorld) -> dict[int, str]:
    """The labels for a strike with this world against the first surviving law that it breaks."""
    law = next(law for law in surviving_laws(frozenset(run.now.struck)) if world.breaks(law))
    return dict(enumerate((*law, NAMES[world.traitor], world.first, world.second)))


def law_hint(run: Run[LawState], tier: int) -> tuple[str, LawWorld | None]:
    """A hint and the world it refers to, taken from a smallest set that breaks all surviving laws."""
    chosen = fewest_worlds(frozenset(run.now.struck))[1][0]
    if not chosen:
        return "Every law is already broken.", None
    world = chosen[0]
    if tier == 1:
        return f"Look for a world in which {NAMES[world.traitor]} is the traitor.", world
    if tier == 2:
        general = 1 if world.traitor != 1 else 2
        told, other = VIEWS[world.seen(general) % 4]
        seen = f"{NAMES[general]} is told {shown(told)} and hears {shown(other)}"
        return f"In that world, {seen}. What should he do? Write a law that gets it wrong.", world
    return f"Set up this world: {world.words()}.", world


@lru_cache(maxsize=256)
def _agenda(law: Law) -> tuple[Choice, ...]:
    choices = []
    for place in range(8):
        told, other = VIEWS[place % 4]
        general = 1 + place // 4
        text = f"{NAMES[general]}, told {told.upper()} and hearing {other.upper()}"
        subject = Subject("law", general, path=(place,), text=text)
        honest = ORDERS.index(law[place])
        choices.append(Choice(Owner.of("lawgiver"), subject, tuple(Option(o) for o in ORDERS), honest))
    for place, (labels, text) in enumerate(
        zip(SPINNERS, ("the traitor", "his first word", "his second word"), strict=True)
    ):
        cost = int(place == 2)
        options = tuple(Option(label, cost) for label in labels)
        subject = Subject("spinner", path=(place,), text=text)
        choices.append(Choice(Owner.of("lawgiver"), subject, options, 0, "worlds" if cost else "none"))
    return tuple(choices)


@lru_cache(maxsize=4096)
def fewest_worlds(struck: frozenset[LawWorld] = frozenset()) -> tuple[int, tuple[tuple[LawWorld, ...], ...]]:
    """The smallest number of further worlds that break all laws, and all sets of that size."""
    broken = _broken_by_any(struck)
    for size in range(len(WORLDS) + 1):
        sets = tuple(
            chosen
            for chosen in combinations(WORLDS, size)
            if broken | _broken_by_any(chosen) == (1 << len(LAWS)) - 1
        )
        if sets:
            return size, sets
    raise AssertionError("some law survives every world")
