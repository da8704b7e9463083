"""Helpers that leave the expensive cases of a test to `make soak`."""

import os
from collections.abc import Callable, Iterable
from typing import Any

import pytest


def scaled(examples: int) -> int:
    """The number of examples for a property test: all of them in `make soak`, otherwise a third."""
    return times_scale(examples) if os.environ.get("SOAK") else max(3, examples // 3)


def times_scale(examples: int) -> int:
    """The number of seeded random examples for a soak test. `make soak SCALE=10` runs ten times as many."""
    return examples * int(os.environ.get("SCALE") or 1)


def seeds_for(stage: tuple[str, int]) -> range:
    """The seeds for a test that plays every stage at random: one, or `SCALE`. They vary with the stage."""
    first = stage[1] % 6
    return range(first, first + times_scale(1))


def soak(*values: Any) -> Any:
    """One case that only `make soak` runs."""
    return pytest.param(*values, marks=pytest.mark.soak)


def soak_except(values: Iterable[Any], *kept: Any) -> list[Any]:
    """The cases for one parameter: all but those in `kept` are left to `make soak`."""
    values = list(values)
    assert all(value in values for value in kept), f"not all of {kept} are cases of this test"
    return [value if value in kept else soak(value) for value in values]


def exhaustive(level: str | Callable[..., str], *values: Any) -> Any:
    """One case of `make soak` that takes minutes. `level` is an id, or a function of the case's parameters."""
    return pytest.param(*values, marks=[pytest.mark.soak, pytest.mark.exhaustive(level=level)])


def is_about(level: str, case: pytest.Item) -> bool:
    """Whether a case is marked with this level, or has its id as a parameter."""
    params = case.callspec.params if hasattr(case, "callspec") else {}
    if mark := case.get_closest_marker("exhaustive"):
        own = mark.kwargs["level"]
        return level == (own(**params) if callable(own) else own)
    return any(isinstance(each, str) and each == level for each in params.values())


SLOW_LEVELS = (
    *("chronicle", "five-scribes", "head-count", "nine-towns", "ticket-office", "the-audit", "one-gate"),
    *("road", "archive", "scribes", "three-scribes", "north-or-south", "autopilot", "senate"),
)
"""Each win takes a long search. In `make soak`, they are certified, and won once by keys."""


def but_slow_levels(ids: Iterable[str]) -> list[str]:
    return [id for id in ids if id not in SLOW_LEVELS]


def without_slow_levels(cases: Iterable[Any]) -> list[Any]:
    """Make the cases of `SLOW_LEVELS` exhaustive."""
    ids = ((case, getattr(case, "values", [case])[0]) for case in cases)
    return [exhaustive(id, id) if id in SLOW_LEVELS else case for case, id in ids]
