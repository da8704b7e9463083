"""The time that `make` takes in a new clone of the last commit, with an empty home folder.

`TARGETS` has the targets to run, each in a clone of its own, as in `TARGETS="play test soak"`.
"""

import os
import sys
from collections.abc import Iterator
from pathlib import Path
from subprocess import run
from tempfile import TemporaryDirectory

from benchmarks.report import Figure
from benchmarks.waits import cost_of

_AIMS = {"play": 25, "test": 250, "check": 600, "soak": 3_120}
"""In CPU seconds."""
BASELINE_AIM = {"the first make play": 1 / 2, "the first make test": 1 / 3, "the first make soak": 1 / 3}


def figures() -> Iterator[Figure]:
    for target in os.environ.get("TARGETS", "play").split():
        with TemporaryDirectory() as home:
            clone = Path(home, "strategikon")
            run(["git", "-c", "advice.detachedHead=false", "clone", "--quiet", ".", clone], check=True)
            command = ["make", "-C", clone, target, f"ARGS={'--version' if target == 'play' else ''}"]
            cpu, elapsed = cost_of(command, HOME=home)
        print(f"make {target} in {Path.cwd()}: {elapsed:.0f} s by the clock", file=sys.stderr)
        yield Figure(f"the first make {target}", cpu, _AIMS[target], "s", "CPU time")
