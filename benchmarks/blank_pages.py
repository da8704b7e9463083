"""The time and peak memory of the verdict on each sample protocol.

`SAMPLES` is a glob pattern that selects some of them, such as `treaty-*`.
`OTHER_CHECKER` may be a command that judges the protocol file that is appended to it, to compare with.
This file uses only released names, so `BASELINE` can run it, with these samples, on an earlier release.
"""

import os
import re
import shlex
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Final

from benchmarks.report import Figure, percentile_90
from benchmarks.verdict_cost import Cost, measured
from levels.format.campaign import shipped

BASELINE_AIM: Final = 1
"""No slower and no larger than the baseline."""
SAMPLES: Final = Path(__file__).parents[1] / "tests" / "levels" / "page" / "protocols"
COMPARED: Final = SAMPLES / "road-right-paxos.txt"


def figures() -> Iterator[Figure]:
    results = [
        cost for file in sorted(SAMPLES.glob(os.environ.get("SAMPLES", "*.txt"))) if (cost := _cost(file))
    ]
    if not results:
        yield Figure("blank pages", None, 0, "samples", f"SAMPLES matches no file in {SAMPLES}")
        return
    for what, verdict, aim in (("refutations", "fails", 2), ("wins", "wins", 5)):
        own = [each for each in results if each.verdict == verdict]
        yield percentile_90(f"blank pages, nine in ten {what}", [each.seconds for each in own], aim, "s")
        yield percentile_90("the same in CPU time: " + what, [each.cpu_seconds for each in own], aim, "s")
    slowest = max(results, key=lambda each: each.seconds)
    yield Figure("blank pages, slowest verdict", slowest.seconds, 20, "s", slowest.name)
    largest = max(results, key=lambda each: each.megabytes)
    yield Figure("blank pages, peak memory", largest.megabytes, 400, "MB", largest.name)
    for each in results:
        if each.name == COMPARED.stem:
            yield _compared(each.cpu_seconds)


def _cost(file: Path) -> Cost | None:
    """A sample's name begins with its level, which is in the campaign or beside the folder of samples."""
    level = re.split("-(?:right|wrong|undecided)-", file.stem)[0]
    if not shipped().has(level):
        own_file = SAMPLES.with_name(f"{level}.toml")
        if not own_file.exists():
            return None
        level = str(own_file)
    return measured(file.stem, level, file.read_text(encoding="utf-8"))


def _compared(seconds: float) -> Figure:
    what = "Paxos, CPU time relative to another checker"
    if not (command := os.environ.get("OTHER_CHECKER")):
        return Figure(what, None, 0.1, "times", "OTHER_CHECKER is not set")
    before = os.times()
    subprocess.run([*shlex.split(command), str(COMPARED)], check=True, capture_output=True)
    other = os.times().children_user - before.children_user
    return Figure(what, seconds / other, 0.1, "times", f"{seconds:.1f} s against {other:.1f} s")
