"""Helpers that leave the expensive cases of a test to `make soak`."""

import os
from collections.abc import Iterable
from typing import Any

import pytest

from levels.format.campaign import shipped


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


def larger(*cases: Any) -> list[Any]:
    """Further cases of a test, which take minutes each. They exist only if `SCALE` is above 1."""
    if times_scale(1) == 1:
        return []
    return [soak(*case) if isinstance(case, tuple) else soak(case) for case in cases]


def larger_except(values: Iterable[Any], *kept: Any) -> list[Any]:
    """The cases for one parameter: `make soak` runs those in `kept`, and the others only with `SCALE`."""
    values = list(values)
    assert all(value in values for value in kept), f"not all of {kept} are cases of this test"
    return [*map(soak, kept), *larger(*(value for value in values if value not in kept))]


def is_about(level: str, case: pytest.Item) -> bool:
    """Whether a case has this level's id as a parameter."""
    params = case.callspec.params if hasattr(case, "callspec") else {}
    return any(isinstance(each, str) and each == level for each in params.values())


def without_pages(ids: Iterable[str]) -> list[str]:
    """A win on a blank page takes a long search, so the quick samples of levels have none."""
    return [id for id in ids if not shipped().level(id).is_page]
