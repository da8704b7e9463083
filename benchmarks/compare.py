"""Runs a benchmark in this checkout and in another one, and prints the ratio of each figure."""

import json
import os
import shutil
import subprocess
import sys
from collections.abc import Iterable, Iterator
from importlib import import_module
from pathlib import Path

from benchmarks.report import Figure

Results = dict[str, tuple[float | None, str, float]]
"""The value, unit and aim of each figure, by title."""

TOLERANCE = 1.15
ROUNDS = int(os.environ.get("ROUNDS", "3"))
_MEASURE = """
import benchmarks, json, sys
from importlib import import_module
from importlib.util import find_spec
benchmarks.__path__[:0] = sys.argv[2:]
figures = import_module(sys.argv[1]).figures() if find_spec(sys.argv[1]) else ()
print(json.dumps({each.what: (each.value, each.unit, each.aim) for each in figures}))
"""


def compared(module: str, baseline: Path) -> Iterator[Figure]:
    """Each figure of a module, divided by the one with the same title in the baseline.

    The checkouts take turns, and each keeps its lowest value, because noise only ever adds time. If the module
    has a `BASELINE_AIM`, that is the aim for the ratio, and both checkouts run this one's copy of the module.
    It can also be a dictionary with an aim for each title.
    """
    checkouts = baseline, Path(__file__).parents[1]
    aim = getattr(import_module(module), "BASELINE_AIM", None)
    arguments = [module] if aim is None else [module, str(Path(__file__).parent)]
    rounds = [[_measure(arguments, checkout) for checkout in checkouts] for _ in range(ROUNDS)]
    before, now = zip(*rounds, strict=True)
    for what, (_, unit, own_aim) in now[0].items():
        value, old = _lowest(now, what), _lowest(before, what)
        ratio = value / old if old and value is not None else None
        shown = " against ".join("-" if each is None else f"{each:,.2f}" for each in (value, old))
        limit = aim[what] if isinstance(aim, dict) else aim or TOLERANCE
        yield Figure(what, ratio, limit, "times", f"{shown} {unit} (aim {own_aim:g})")


def unpacked(release: str, folder: Path) -> Path:
    """A release's files, from git, in a new subfolder."""
    archive = folder / "release.zip"
    subprocess.run(["git", "archive", release, "-o", archive], cwd=Path(__file__).parents[1], check=True)
    shutil.unpack_archive(archive, folder / "release")
    return folder / "release"


def _lowest(runs: Iterable[Results], what: str) -> float | None:
    values = (run[what][0] for run in runs if what in run)
    return min((value for value in values if value is not None), default=None)


def _measure(arguments: list[str], checkout: Path) -> Results:
    python = checkout / ".venv" / ("Scripts" if sys.platform == "win32" else "bin") / "python"
    environment = {name: value for name, value in os.environ.items() if name != "BASELINE"}
    output = subprocess.check_output([python, "-c", _MEASURE, *arguments], cwd=checkout, env=environment)
    return json.loads(output.splitlines()[-1])
