"""Symmetry reduction for flooding protocols: processes with equal states are counted rather than named.

A process's future depends on four things: the orders it holds, its default order, its decision, and in early
deciding whether it heard in the last round from a process that has crashed since. Messages from live processes
always arrive. So a process hears from the same senders as before if it misses nobody now and did not hear from
a crashing process then.

For a process that stays up, four facts about the crashes of a round matter: the orders of those that reached
it, whether one of these had decided, whether any reached it, and whether any did not. Messages between two
crashing processes do not matter.
"""

from collections.abc import Iterator, Sequence
from itertools import product
from typing import Final, NamedTuple

from engine.model.configuration import Configuration
from engine.model.orders import ATTACK, RETREAT, Order
from engine.model.timing.synchronous import subsets
from engine.model.transitions import Model
from engine.protocols.synchronous.flood_set import FloodSet, FloodSetState

BITS: Final = {ATTACK: 1, RETREAT: 2}
"""The bit for each order, for representing a set of orders as a bit mask."""


class ProcessKind(NamedTuple):
    """The part of a live process's state that affects later rounds.

    Attributes:
        orders: 1 for ATTACK, 2 for RETREAT, 3 for both.
        default: its decision if it holds both; "" once it has decided.
        decided: its decision; "" if there is none yet.
        uneven: whether it is undecided and heard in the last round from a process that crashed in it.
    """

    orders: int
    default: Order
    decided: Order
    uneven: bool

    @property
    def value(self) -> Order:
        """Its decision, or what it would decide now."""
        if self.decided:
            return self.decided
        return {1: ATTACK, 2: RETREAT}.get(self.orders, self.default)


class RoundInput(NamedTuple):
    """What a surviving process receives in a round from the processes that crash in it.

    Attributes:
        orders: the orders of those that reached it, as in `ProcessKind`.
        decided: whether one of these had decided.
        some: whether any reached it.
        missed: whether any did not.
    """

    orders: int = 0
    decided: bool = False
    some: bool = False
    missed: bool = False

    def merge(self, other: RoundInput) -> RoundInput:
        """Merge two `RoundInput` values."""
        return RoundInput(
            self.orders | other.orders,
            self.decided or other.decided,
            self.some or other.some,
            self.missed or other.missed,
        )


NO_INPUT: Final = RoundInput()


class ProcessClass(NamedTuple):
    """An equivalence class of processes, at the start of a round or partway through its choices.

    Attributes:
        kind: their common state.
        news: what they hear from those that have already crashed in this round.
        free: whether they can still crash in this round.
    """

    kind: ProcessKind
    news: RoundInput = NO_INPUT
    free: bool = True


Groups = tuple[tuple[ProcessClass, int], ...]
"""The number of processes of each group, sorted."""

Reached = tuple[int, ...]
"""For each kind of crashing process, how many of them reach a given process."""


class RoundMove(NamedTuple):
    """One round's transition, up to symmetry.

    Attributes:
        fallen: the number of crashes in each group.
        becomes: for each group, the survivors' new states, each with its count and the crashing processes that
            it hears from.
        groups: the groups at the beginning of the next round.
        last_words: the decisions of the crashed processes, sorted.
    """

    fallen: tuple[int, ...]
    becomes: tuple[tuple[tuple[ProcessKind, int, Reached], ...], ...]
    groups: Groups
    last_words: tuple[Order, ...]


class FloodTransitions:
    """A flooding protocol's transitions, up to symmetry."""

    def __init__(self, machine: FloodSet) -> None:
        self.machine = machine

    # From a configuration to groups.

    def kind(self, now: Configuration, process: int) -> ProcessKind:
        """The abstract state of a live process."""
        state = now.states[process]
        assert isinstance(state, FloodSetState)
        orders = sum(BITS[order] for order in state.orders)
        uneven = self.machine.early and any(sender in now.crashed for sender in state.senders)
        default = self.machine.defaults[process]
        decided = now.decisions[process]
        return ProcessKind(orders, "", decided, False) if decided else ProcessKind(orders, default, "", uneven)

    def members(self, model: Model, now: Configuration) -> dict[ProcessClass, list[int]]:
        """Map each group, in sorted order, to its processes. Works at the start or in the middle of a round."""
        reach: dict[int, frozenset[int]] = {}
        asked = set()
        for item, pick in zip(now.agenda, now.picked, strict=False):
            asked.add(item.process)
            if pick:
                reach[item.process] = frozenset(subsets(item.receivers)[pick - 1])
        found: dict[ProcessClass, list[int]] = {}
        for p in model.loyal(now):
            if p in reach:
                continue
            news = NO_INPUT
            for sender, reached in reach.items():
                news = news.merge(_news_from(self.kind(now, sender), p in reached))
            found.setdefault(ProcessClass(self.kind(now, p), news, p not in asked), []).append(p)
        return dict(sorted(found.items()))

    # Round transitions.

    def moves(self, groups: Groups, round_: int, crashes: int) -> Iterator[RoundMove]:
        """Every distinct outcome of a round with exactly this many additional crashes."""
        for fallen in _selections([count if alike.free else 0 for alike, count in groups], crashes):
            yield from self._rounds(groups, fallen, round_)

    def _rounds(self, groups: Groups, fallen: tuple[int, ...], round_: int) -> Iterator[RoundMove]:
        crashing = crashing_kinds(groups, fallen)
        up = [(alike, count - crashes) for (alike, count), crashes in zip(groups, fallen, strict=True)]
        common, any_decided = 0, False
        for alike, count in up:
            if count:
                common |= alike.kind.orders
                any_decided = any_decided or alike.kind.decided != ""
        gone = zip(groups, fallen, strict=True)
        decided = tuple(sorted({alike.kind.decided for (alike, _), n in gone if n and alike.kind.decided}))
        possible = _possible_news(crashing)
        results = [
            self._results(alike, possible, RoundInput(common, any_decided), round_) if count else {}
            for alike, count in up
        ]
        seen: set[Groups] = set()
        for becomes in product(*(_distributions(r, count) for r, (_, count) in zip(results, up, strict=True))):
            counts: dict[ProcessKind, int] = {}
            for part in becomes:
                for kind, count, _ in part:
                    counts[kind] = counts.get(kind, 0) + count
            after = tuple((ProcessClass(kind), count) for kind, count in sorted(counts.items()))
            if after not in seen:
                seen.add(after)
                yield RoundMove(fallen, becomes, after, decided)

    def _results(
        self,
        alike: ProcessClass,
        possible: Sequence[tuple[RoundInput, Reached]],
        common: RoundInput,
        round_: int,
    ) -> dict[ProcessKind, Reached]:
        """The states that a process can reach, each with the crashing processes that it must hear from."""
        found: dict[ProcessKind, Reached] = {}
        for news, reached in possible:
            kind = self._after(alike.kind, alike.news.merge(news), common, round_)
            found.setdefault(kind, reached)
        return found

    def _after(self, kind: ProcessKind, news: RoundInput, common: RoundInput, round_: int) -> ProcessKind:
        """A process's state at the end of a round, as in `FloodSet.step`."""
        early = self.machine.early
        held = ProcessKind(
            kind.orders | common.orders | news.orders, kind.default, kind.decided, early and news.some
        )
        if kind.decided:
            return ProcessKind(held.orders, "", kind.decided, False)
        told = self.machine.announce and (common.decided or news.decided)
        sure = told or (early and not (kind.uneven or news.missed))
        if sure or round_ == self.machine.rounds:
            return ProcessKind(held.orders, "", held.value, False)
        return held


def _selections(counts: list[int], number: int) -> Iterator[tuple[int, ...]]:
    """Every way to choose `number` items in total, with at most `counts[i]` of kind i."""
    if not counts:
        if number == 0:
            yield ()
        return
    for first in range(min(counts[0], number), -1, -1):
        for others in _selections(counts[1:], number - first):
            yield (first, *others)


def crashing_kinds(groups: Groups, fallen: tuple[int, ...]) -> list[tuple[ProcessKind, int]]:
    """The kinds of crashing processes with their counts, in group order."""
    return [(alike.kind, n) for (alike, _), n in zip(groups, fallen, strict=True) if n]


def _news_from(kind: ProcessKind, reached: bool) -> RoundInput:
    return RoundInput(kind.orders, kind.decided != "", True, False) if reached else RoundInput(missed=True)


def _possible_news(crashing: list[tuple[ProcessKind, int]]) -> list[tuple[RoundInput, Reached]]:
    """Each possible `RoundInput` for a survivor, with how many crashing processes of each kind reach it."""
    found: dict[RoundInput, Reached] = {}
    # For several crashing processes of one kind, it only matters whether none, some or all are heard.
    for reached in product(*(sorted({0, min(1, n), n}) for _, n in crashing)):
        news = NO_INPUT
        for (kind, n), heard in zip(crashing, reached, strict=True):
            if heard:
                news = news.merge(_news_from(kind, True))
            if heard < n:
                news = news.merge(_news_from(kind, False))
        found.setdefault(news, reached)
    return list(found.items())


def _distributions(
    results: dict[ProcessKind, Reached], count: int
) -> Iterator[tuple[tuple[ProcessKind, int, Reached], ...]]:
    """Every way to distribute `count` identical processes over the resulting kinds."""
    kinds = list(results.items())

    def share(place: int, left: int) -> Iterator[tuple[tuple[ProcessKind, int, Reached], ...]]:
        if left == 0:
            yield ()
            return
        if place == len(kinds):
            return
        kind, reached = kinds[place]
        rest = [left] if place == len(kinds) - 1 else range(left, -1, -1)
        for here in rest:
            for others in share(place + 1, left - here):
                yield (((kind, here, reached), *others) if here else others)

    return share(0, count)
