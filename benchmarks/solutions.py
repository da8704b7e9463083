"""The verdict on each page's last solution, side by side with the last release whose enemy ran in Python.

Only tested wins are compared, since a proof ends the attack.
`PAGES` is a glob pattern that selects some pages. This needs git.
"""

import os
from collections.abc import Iterator
from fnmatch import fnmatch
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from benchmarks.compare import unpacked
from benchmarks.report import Figure
from benchmarks.verdict_cost import Cost, measured
from levels.format.campaign import shipped
from levels.format.page.page import page_of
from levels.format.tracks import page_topics

RELEASE: Final = "7be87469"
TIMES_THE_STEPS: Final = 10
TIMES_AS_FAST: Final = 25


def figures() -> Iterator[Figure]:
    with TemporaryDirectory() as folder:
        release = unpacked(RELEASE, Path(folder))
        for id in page_topics():
            if fnmatch(id, os.environ.get("PAGES", "*")):
                text = page_of(shipped().level(id)).solutions[-1]
                now = measured(id, id, text)
                yield Figure(f"{id}, win", now.seconds if now.verdict == "wins" else None, 5, "s")
                yield Figure(f"{id}, peak memory", now.megabytes, 400, "MB")
                if now.is_tested and any(release.glob(f"levels/**/*{id}.toml")):
                    yield from _compared(now, measured(f"{id} at {RELEASE}", id, text, checkout=release))


def _compared(now: Cost, before: Cost) -> Iterator[Figure]:
    id = now.name
    note = f"{now.cpu_seconds:.1f} s against {before.cpu_seconds:.1f} s"
    yield Figure(f"{id}, CPU time against {RELEASE}", now.cpu_seconds / before.cpu_seconds, 0.5, "times", note)
    note = f"{now.steps:,} against {before.steps:,}"
    yield Figure(f"{id}, its steps against ours", before.steps / now.steps, 1 / TIMES_THE_STEPS, "times", note)
    if id == "chronicle":
        step, earlier = (each.cpu_seconds / each.steps * 1e6 for each in (now, before))
        note = f"{earlier / step:.0f} times as fast as {earlier:.0f} µs"
        yield Figure("CPU time of a step of Raft", step, round(earlier / TIMES_AS_FAST, 1), "µs", note)
