"""Helpers that the solvers share for building answers."""

from collections.abc import Callable, Hashable, Iterable, Iterator
from dataclasses import dataclass
from itertools import chain, combinations, product
from math import comb
from typing import Any, Final

from engine.model.agents import agent_for
from engine.model.configuration import Choice, Configuration, Phase
from engine.model.run import Run
from engine.model.scripted_agents import Says
from engine.model.transitions import Model
from engine.oracle.question import Answer, Explanation, FirstDeviation, Question, Unanswerable, stopped_after


def impossible(rule: str, *proof: str, states: int = 0) -> Answer:
    """An "impossible" answer. The first line of the proof is the reason."""
    return Answer("impossible", Explanation(rule, proof[0]), proof=proof, states=states)


def not_applicable(why: str, states: int = 0) -> Answer:
    """A "vacuous" answer: the property does not apply."""
    return Answer("vacuous", Explanation("vacuous", f"It does not apply here: {why}."), states=states)


def gave_up(states: int) -> Answer:
    """An "unknown" answer: the search hit a limit after this many states."""
    return Answer("unknown", stopped_after(states), states=states)


def reported_cost(question: Question, cost: int | None) -> int | None:
    return None if question.measure in (None, "none") else cost


def finish_run(pick: Callable[[Run[Configuration], Choice], int], question: Question) -> Run[Configuration]:
    """Finish the run, with `pick` choosing for the question's owners and the cast for everyone else."""
    run = question.start.then()
    while (pending := run.pending) is not None:
        choose = pick if question.owns_choice(pending) else agent_for(question.cast, pending.owner).pick
        run.extend(choose(run, pending))
    return run


def first_lie(says: Iterable[Says]) -> FirstDeviation | None:
    """The first lie, ordered by round and then by sender."""
    first = min(says, key=lambda lie: (len(lie.heard), lie.general, lie.heard, lie.to), default=None)
    if first is None:
        return None
    return FirstDeviation(len(first.heard) + 1, first.general, first.to, first.heard, first.order)


def for_each_seating(question: Question, kind: Callable[[int], Hashable]) -> list[Question]:
    """One question for each equivalence class of seatings that its owners can still choose."""
    start = question.start
    if start.pending is None or start.pending.subject.kind != "seat" or not question.owns_choice(start.pending):
        return [question]
    return [question.at(start.then(*seating.picks)) for seating in seatings(question.model, start.now, kind)]


# A run that is computed on first access, since callers often need only the verdict.


class LazyRun[C](Run[C]):
    """A run whose picks are known but not yet played, since playing takes much longer than solving.

    `play` computes the run. It is not locked, so each of several threads may call it once.
    """

    def __init__(self, play: Callable[[], Run[C]]) -> None:
        self._play = play

    def __getattr__(self, name: str) -> Any:
        # Python calls this only for attributes that are missing, so it plays the run once.
        play = self.__dict__.get("_play")
        if play is not None and not name.startswith("__"):
            self.__dict__.update(play().__dict__)
            self.__dict__.pop("_play", None)
        if name not in self.__dict__:
            raise AttributeError(name)
        return self.__dict__[name]


# The sets of seats that the player can take before round 1.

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
