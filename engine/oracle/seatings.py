"""The sets of seats that the player can take before round 1."""

from collections.abc import Callable, Hashable, Iterable, Iterator
from dataclasses import dataclass
from itertools import chain, combinations, product
from math import comb
from typing import Final

from engine.model.configuration import Configuration, Phase
from engine.model.transitions import Model
from engine.oracle.question import Unanswerable

MAX_SETS: Final = 1_000
"""The maximum number of seat sets to enumerate."""


@dataclass(frozen=True, slots=True)
class Seating:
    """A set of seats that are taken together, and the picks that take them, in order."""

    seats: tuple[int, ...]
    picks: tuple[int, ...]

    def taken(self, model: Model, now: Configuration) -> Configuration:
        for pick in self.picks:
            now = model.apply(now, pick)
        return now


def seatings(
    model: Model, now: Configuration, kind: Callable[[int], Hashable] | None = None
) -> Iterator[Seating]:
    """Every set of seats that can still be taken; one empty set if there is none to take.

    `kind` is an optional symmetry key: processes with equal keys are interchangeable, and only the first set of
    each equivalence class is yielded. Raises `Unanswerable` beyond `MAX_SETS` sets.
    """
    if now.phase is not Phase.SEAT:
        yield Seating((), ())
        return
    (free,) = now.agenda
    size = model.seats_to_take(now)
    if kind is None and comb(len(free), size) > MAX_SETS:
        raise Unanswerable(f"there are more than {MAX_SETS:,} ways to take {size} of {len(free)} seats")
    places = combinations(range(len(free)), size) if kind is None else _of_each_kind(map(kind, free), size)
    for taken in places:
        # A taken seat is no longer offered, so the later indices shift down.
        yield Seating(tuple(free[at] for at in taken), tuple(at - before for before, at in enumerate(taken)))


def _of_each_kind(kinds: Iterable[Hashable], size: int) -> list[tuple[int, ...]]:
    """One representative set of indices for each way to take `size` items of these kinds."""
    groups: dict[Hashable, list[int]] = {}
    for place, kind in enumerate(kinds):
        groups.setdefault(kind, []).append(place)
    counts = product(*(range(min(size, len(group)) + 1) for group in groups.values()))
    found = []
    for chosen in counts:
        if sum(chosen) == size:
            first = (group[:count] for group, count in zip(groups.values(), chosen, strict=True))
            found.append(tuple(sorted(chain.from_iterable(first))))
    return sorted(found)
