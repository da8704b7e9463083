"""The CPU time of `strategikon check levels/campaign`, including its worker processes."""

import os
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

from benchmarks.report import Figure


def figures() -> Iterator[Figure]:
    what = "check of the campaign, CPU time"
    if sys.platform == "win32":
        yield Figure(what, None, 60, "s", "Windows does not report the CPU time of child processes")
        return
    chapters = sorted(Path(__file__).parents[1].glob("levels/campaign/[0-9]*"))
    before = os.times()
    subprocess.run(
        [sys.executable, "-m", "strategikon", "check", *chapters], stdout=subprocess.DEVNULL, check=True
    )
    after = os.times()
    yield Figure(
        what,
        after.children_user + after.children_system - before.children_user - before.children_system,
        60,
        "s",
    )
