"""Counts all runs of a model. Equal configurations are visited only once."""

from collections import Counter
from collections.abc import Callable, Collection, Hashable
from typing import Any

from engine.model.configuration import Configuration
from engine.model.transitions import Model


def tally(
    model: Model, judge: Callable[[Configuration], Hashable], allowed: Collection[str] | None = None
) -> Counter[Any]:
    """How many runs end with each judgement. Every option is tried, or only those with an `allowed` label.

    The count is exact if the judgement depends only on what equal configurations have in common.
    """
    known: dict[Configuration, Counter[Any]] = {}

    def ends(now: Configuration) -> Counter[Any]:
        found = known.get(now)
        if found is None:
            choice = model.choice(now)
            found = Counter()
            if choice is None:
                found[judge(now)] += 1
            else:
                for option, answer in enumerate(choice.options):
                    if allowed is None or answer.label in allowed:
                        found.update(ends(model.apply(now, option)))
            known[now] = found
        return found

    return ends(model.initial())
