"""Helpers that leave the expensive cases of a test to `make soak`."""

import os
from collections.abc import Iterable
from typing import Any

import pytest


def scaled(examples: int) -> int:
    """The number of examples for a property test: all of them in `make soak`, otherwise a third."""
    return examples if os.environ.get("SOAK") else max(3, examples // 3)


def soak(*values: Any) -> Any:
    """One case that only `make soak` runs."""
    return pytest.param(*values, marks=pytest.mark.soak)


def soak_except(values: Iterable[Any], *kept: Any) -> list[Any]:
    """The cases for one parameter: `make test` runs those in `kept`, and `make soak` the others."""
    values = list(values)
    assert all(value in values for value in kept), f"not all of {kept} are cases of this test"
    return [value if value in kept else soak(value) for value in values]


def apply_sample(cases: list[pytest.Item]) -> None:
    """Apply `@pytest.mark.sample(every=N)` to the cases of one test. Cases marked `soak` do not count."""
    quick = [case for case in cases if not case.get_closest_marker("soak")]
    for index, case in enumerate(quick):
        if (mark := case.get_closest_marker("sample")) and index % mark.kwargs["every"]:
            case.add_marker(pytest.mark.soak)


SAMPLE_LEVELS = (
    "the-last-word",
    "chain-of-worlds",
    "the-three-tents",
    "retreat-to-be-safe",
    "rule-forge",
    "count-the-notes",
    "three-all",
    "who-lied",
    "keep-them-guessing",
    "dominoes",
    "broken-wax",
    "four-computers",
    "reliable",
    "the-crier",
    "change-of-view",
)
"""Quick levels from every chapter, for tests that need not play the whole campaign in `make test`."""
