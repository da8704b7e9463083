"""What `test_reliable_broadcast.py` shares with other tests."""

from collections import Counter
from collections.abc import Iterable
from functools import cache
from itertools import combinations_with_replacement
from math import factorial

from engine.model.orders import ATTACK, RETREAT

A, R = ATTACK, RETREAT
SUBSETS: list[frozenset[str]] = [frozenset(), frozenset(A.split()), frozenset(R.split()), frozenset((A, R))]
Ways = tuple[str | None, frozenset[str], frozenset[str]]
WAYS: list[Ways] = [(sent, echo, ready) for sent in (None, A, R) for echo in SUBSETS for ready in SUBSETS]
"""What a traitor commander sends to one general: the order, the echoes, the READY messages."""


@cache
def outcomes(behaviour: tuple[Ways, ...], n: int, f: int) -> frozenset[tuple[frozenset[str], ...]]:
    """The orders that each general can have delivered when everything has arrived, over all schedules.

    The result depends only on the order in which the generals become ready, so all orders are tried. None means
    that a general is not ready.
    """
    loyal = range(len(behaviour))
    # What each has echoed, and what each is ready for.
    nothing: tuple[str | None, ...] = (None,) * len(behaviour)
    seen = {(nothing, nothing)}
    open_ones = list(seen)
    ends = set()
    while open_ones:
        echoed, ready = open_ones.pop()
        after = []
        for p, (sent, echoes, readies) in enumerate(behaviour):
            if echoed[p] is None and sent is not None:
                after.append(((*echoed[:p], sent, *echoed[p + 1 :]), ready))
            for v in (A, R):
                heard = 2 * (echoed.count(v) + (v in echoes)) > n + f
                if ready[p] is None and (heard or ready.count(v) + (v in readies) >= f + 1):
                    echo = echoed[p] or v
                    after.append(((*echoed[:p], echo, *echoed[p + 1 :]), (*ready[:p], v, *ready[p + 1 :])))
        if not after:
            ends.add(
                tuple(
                    frozenset(v for v in (A, R) if ready.count(v) + (v in behaviour[p][2]) >= 2 * f + 1)
                    for p in loyal
                )
            )
        for each in after:
            if each not in seen:
                seen.add(each)
                open_ones.append(each)
    return frozenset(ends)


def faults_of(ends: Iterable[tuple[frozenset[str], ...]]) -> set[str]:
    """The properties that one of these final states violates."""
    broken = set()
    for end in ends:
        if len(frozenset().union(*end)) > 1:
            broken.add("agreement")
        if any(end) and not all(end):
            broken.add("totality")
    return broken


def all_behaviours(n: int, f: int) -> Counter[str]:
    """For each property, how many behaviours of a traitor commander of n-1 loyal generals violate it.

    The generals are interchangeable, so each multiset of ways is computed once and counted with its
    multiplicity.
    """
    found: Counter[str] = Counter()
    for behaviour in combinations_with_replacement(WAYS, n - 1):
        times = factorial(n - 1)
        for count in Counter(behaviour).values():
            times //= factorial(count)
        found["all"] += times
        for name in faults_of(outcomes(behaviour, n, f)):
            found[name] += times
    return found
