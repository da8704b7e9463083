"""The CPU time of the commands that players wait for, from start to exit, without any saved verdict.

`STALL` can be the absolute path of a protocol for `senate` that never decides.
"""

import os
import subprocess
import sys
from collections.abc import Iterator, Sequence
from contextlib import suppress
from pathlib import Path
from tempfile import TemporaryDirectory
from threading import Event
from time import perf_counter

from benchmarks.report import Figure
from engine.oracle.question import SearchLimits
from levels.format.campaign import shipped
from levels.format.page.page import page_of
from levels.stage.turns import Stopped
from levels.typed.rulings import rule, tidied
from tests.levels.typed.senate.samples import text_of
from tui.view.results.animation import win_film
from tui.view.typed.results import AttackFindings, following

BASELINE_AIM = {
    "strategikon levels": 1 / 10,
    "challenge senate, a stall": 1 / 8,
    "challenge senate, a win": 1 / 2,
    "challenge bad-sensor, a win": 1 / 4,
}


def figures() -> Iterator[Figure]:
    yield Figure("strategikon levels", min(_command(["levels"]) for _ in range(3)), 0.45, "s")
    yield Figure("challenge senate, a stall", _challenge("senate", _stall(), exit_code=1), 7, "s")
    for level, aim in ("senate", 25), ("bad-sensor", 15):
        solution = page_of(shipped().level(level)).solutions[0]
        yield Figure(f"challenge {level}, a win", _challenge(level, solution), aim, "s")
    yield _why()
    yield _picture()


def _why() -> Figure:
    with TemporaryDirectory() as home:
        (file := Path(home, "protocol.txt")).write_text(_stall(), encoding="utf-8")
        command = [sys.executable, "-m", "strategikon", "challenge", "senate", str(file)]
        search, why = (cost_of([*command, *more], 1, STRATEGIKON_HOME=home)[0] for more in ([], ["--why", "1"]))
    return Figure("--why on senate, as a part of the search", why / search, 0.2, "times", f"{why:.1f} s")


def _picture() -> Figure:
    """The elapsed time until the first attack on Raft has found nothing, and its sample run is recorded."""
    page, stop, began = page_of(shipped().level("chronicle")), Event(), perf_counter()
    text, times = tidied(page.solutions[0]), list[float]()

    def show(progress: AttackFindings) -> None:
        if progress.contender and not times:
            win_film(progress.contender)
            times.append(perf_counter() - began)
            stop.set()

    with suppress(Stopped):
        rule(page, text, following(page, text, show, SearchLimits(stop=stop.is_set)), full_proof=False)
    return Figure("chronicle, the picture of Raft", times[0], 3, "s")


def _stall() -> str:
    """By default, Simplex with only the first certificate of each view. It can change views for ever."""
    if file := os.environ.get("STALL"):
        return Path(file).read_text(encoding="utf-8")
    first_case = '    if kind == "vote" and'
    guard = "    if k in notarized or k in skipped:\n        return\n"
    return text_of("simplex-right").replace(first_case, guard + first_case)


def _challenge(level: str, text: str, exit_code: int = 0) -> float:
    with TemporaryDirectory() as folder:
        file = Path(folder, "protocol.txt")
        file.write_text(text, encoding="utf-8")
        return _command(["challenge", level, file], exit_code)


def _command(arguments: Sequence[str | Path], exit_code: int = 0) -> float:
    with TemporaryDirectory() as home:
        return cost_of([sys.executable, "-m", "strategikon", *arguments], exit_code, STRATEGIKON_HOME=home)[0]


def cost_of(command: Sequence[str | Path], exit_code: int = 0, **variables: str) -> tuple[float, float]:
    """Run a command with these environment variables, and return its CPU time and elapsed time in seconds."""
    cpu, began = sum(os.times()[2:4]), perf_counter()
    done = subprocess.run(command, env=os.environ | variables, capture_output=True, text=True)
    if done.returncode != exit_code:
        raise RuntimeError(f"{command} exited with code {done.returncode}:\n{done.stdout}{done.stderr}")
    return sum(os.times()[2:4]) - cpu, perf_counter() - began
