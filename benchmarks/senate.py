"""The CPU time and the length of the verdict on each sample of `senate`.

`SAMPLES` is a glob pattern that selects some of them, such as `tendermint-*`.
"""

import os
from collections.abc import Iterator
from fnmatch import fnmatch

from benchmarks.chronicle import largest
from benchmarks.report import Figure, percentile_90
from benchmarks.verdict_cost import measured
from tests.levels.typed.senate.samples import NAMES, RIGHT, text_of


def figures() -> Iterator[Figure]:
    names = [name for name in NAMES if fnmatch(name, os.environ.get("SAMPLES", "*"))]
    results = [measured(name, "senate", text_of(name)) for name in names]
    misjudged = [each.name for each in results if each.verdict != ("wins" if each.name in RIGHT else "fails")]
    yield Figure("senate, wrong verdicts", len(misjudged), 0, "samples", ", ".join(misjudged))
    failures, wins = ([each for each in results if each.verdict == verdict] for verdict in ("fails", "wins"))
    yield percentile_90(
        "senate, CPU time of nine in ten refutations", [e.cpu_seconds for e in failures], 5, "s"
    )
    yield percentile_90("senate, nine in ten failing runs", [e.shown_steps for e in failures], 40, "steps")
    yield largest("senate, CPU time of the slowest win", wins, "cpu_seconds", 15, "s")
    yield largest("senate, peak memory", results, "megabytes", 400, "MB")
