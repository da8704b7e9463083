"""The CPU time of `strategikon check levels/campaign`, including its worker processes.

Set `BASELINE` to a checkout of release d6e8fee8 to measure that too and print the ratio.
"""

import os
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

from benchmarks.report import Figure


def figures() -> Iterator[Figure]:
    """This checkout's time, then its ratio to the baseline's."""
    what, ratio = "check of the campaign, CPU time", "the same, compared with d6e8fee8"
    if sys.platform == "win32":
        yield Figure(what, None, 60, "s", "Windows does not report the CPU time of child processes")
        return
    seconds = _cpu_seconds(Path(__file__).parents[1])
    yield Figure(what, seconds, 60, "s")
    if baseline := os.environ.get("BASELINE"):
        before = _cpu_seconds(Path(baseline).expanduser())
        yield Figure(ratio, seconds / before, 0.667, "times", f"d6e8fee8: {before:.1f} s")
    else:
        yield Figure(ratio, None, 0.667, "times", "set BASELINE to a checkout of that release")


def _cpu_seconds(checkout: Path) -> float:
    # Leave out earlier/, which holds old versions of the levels for replaying saved games.
    chapters = sorted(checkout.resolve().glob("levels/campaign/[0-9]*"))
    # `python -m` imports from the working directory first.
    command = [sys.executable, "-m", "strategikon", "check", *chapters]
    before = os.times()
    subprocess.run(command, cwd=checkout, stdout=subprocess.DEVNULL, check=True)
    after = os.times()
    return after.children_user + after.children_system - before.children_user - before.children_system
