"""The time, memory and length of the verdict on each sample of `chronicle`.

`SAMPLES` is a glob pattern that selects some of them, such as `raft-*`.
"""

import os
from collections.abc import Iterator, Sequence
from fnmatch import fnmatch
from typing import Final

from benchmarks.report import Figure, percentile_90
from benchmarks.verdict_cost import Cost, measured
from levels.typed.rulings import LONGER
from tests.levels.typed.service.samples import NAMES, RIGHT, text_of

FLAT: Final = 1.2
"""The most memory at a higher effort, as a ratio, that still counts as flat."""


def figures() -> Iterator[Figure]:
    results = [_measured(name) for name in NAMES if fnmatch(name, os.environ.get("SAMPLES", "*"))]
    if not results:
        yield Figure("chronicle", None, 0, "samples", "SAMPLES matches none of its samples")
        return
    misjudged = [each.name for each in results if each.verdict != ("wins" if each.name in RIGHT else "fails")]
    yield Figure("chronicle, wrong verdicts", len(misjudged), 0, "samples", ", ".join(misjudged))
    failures, wins = ([each for each in results if each.verdict == verdict] for verdict in ("fails", "wins"))
    yield percentile_90("chronicle, nine in ten refutations", [each.seconds for each in failures], 2, "s")
    yield percentile_90("chronicle, the same in CPU time", [each.cpu_seconds for each in failures], 2, "s")
    lengths = [each.shown_steps for each in failures]
    yield percentile_90("chronicle, nine in ten failing runs", lengths, 30, "steps")
    yield largest("chronicle, longest failing run", failures, "shown_steps", 50, "steps")
    yield largest("chronicle, slowest win", wins, "seconds", 5, "s")
    yield largest("chronicle, peak memory of a win", wins, "megabytes", 400, "MB")
    yield _memory_at_more_effort(wins)


def largest(what: str, results: Sequence[Cost], field: str, aim: float, unit: str) -> Figure:
    if not results:
        return Figure(what, None, aim, unit, "no such sample")
    value, name = max((getattr(each, field), each.name) for each in results)
    return Figure(what, value, aim, unit, name)


def _memory_at_more_effort(wins: Sequence[Cost]) -> Figure:
    """For the win that needs the most memory."""
    what = f"chronicle, memory at {LONGER} times the effort"
    if not wins:
        return Figure(what, None, FLAT, "times", "no such sample")
    usual = max(wins, key=lambda each: each.megabytes)
    longer = _measured(usual.name, LONGER)
    note = f"{longer.megabytes:.0f} against {usual.megabytes:.0f} MB, {usual.name}"
    return Figure(what, longer.megabytes / usual.megabytes, FLAT, "times", note)


def _measured(name: str, effort: int = 1) -> Cost:
    return measured(name, "chronicle", text_of(name), effort)
