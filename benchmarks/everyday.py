"""The CPU time of what users do: each command, plain mode and each kind of screen, on small and large inputs.

It uses only the installed command and this checkout's files, so `BASELINE` can be any release from 0.10.0 on.
Linux only. `ONLY` is a regular expression that selects figures by their title.
"""

import ctypes
import os
import re
import resource
import shlex
import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from typing import Final

from benchmarks.report import Figure
from benchmarks.terminal import ROOT, Terminal

BASELINE_AIM: Final = 1.1
GAME: Final = str(Path(sys.executable).with_name("strategikon"))
_FILES: Final = {
    "data": ROOT / "tests/released/archives/034dd25c.tar.xz",
    "protocols": ROOT / "tests/levels/typed/protocols",
    "scenarios": ROOT / "levels/war_room/scenarios",
}
_PR_SET_CHILD_SUBREAPER: Final = 36
_KEY: Final = "--roster course/students.csv --key-file course/course.key"

COMMANDS: Final = (
    "--version",
    "levels",
    "codex",
    "codex paxos",
    "schema",
    "whoami",
    "new mine",
    "simulate scenarios/flood-set.toml",
    "simulate scenarios/pbft.toml",
    "solve one-last-letter",
    "solve seven-tents",
    "solve payday",
    "check one-last-letter",
    "check two-emperors",
    "challenge",
    "challenge treaty protocols/treaty-wrong-no-redo.txt",
    "challenge council protocols/council-right-list.txt",
    "challenge archive protocols/archive-wrong-old-acks.txt",
    "replay games/another-round-0001.jsonl",
    "replay games/payday-0001.jsonl games/post-office-0001.jsonl games/all-the-kings-0001.jsonl",
    "pack course/week-3 -o new.pack",
    f"assign course/week-3.pack {_KEY} -o new",
    f"grade course/submissions --levels course/week-3.pack {_KEY} -o new.csv --format csv",
    "grade path-course/submissions --levels path-course/week-4.pack -o new.csv --format csv --html new.html",
    "--plain",
    "play one-last-letter --plain",
    "play seventh-general --plain",
    "play last-city --plain",
    "play treaty --plain",
    "play raft-cluster --plain",
    "exam --seed 7 --plain",
)
"""Each runs in a fresh copy of 0.10.0's recorded data. Plain mode gets no input, so it only opens."""

SCREENS: Final = (
    "",
    "play one-last-letter",
    "play seventh-general",
    "play all-the-kings",
    "play payday",
    "play last-city",
    "play first-page",
    "play chronicle",
    "play stale-read",
    "play free",
    "play scenarios/paxos.toml",
    "exam --seed 7",
    "present seventh-general",
    "replay --watch games/another-round-0001.jsonl",
)
_KEYS: Final = (b"\x1b[B", b"\x1b[C", b"\x1b[A", b"\x1b[D") * 3


def figures() -> Iterator[Figure]:
    only = re.compile(os.environ.get("ONLY", ""))
    for command in filter(only.search, COMMANDS):
        yield Figure(command[:46], _command_seconds(command), 3, "s")
    for command in (each for each in SCREENS if only.search(f"screen {each}")):
        opening, key = _screen_costs(command)
        yield Figure(f"screen, opening: {command}"[:46], opening, 3, "s")
        yield Figure(f"screen, an arrow: {command}"[:46], key, 50, "ms")


def _fill(folder: str) -> None:
    shutil.unpack_archive(_FILES["data"], folder)
    for name in ("protocols", "scenarios"):
        Path(folder, name).symlink_to(_FILES[name])


def _children_seconds() -> float:
    """The CPU time of all commands so far. Orphans are waited for, or a fork server would hide its workers."""
    ctypes.CDLL(None).prctl(_PR_SET_CHILD_SUBREAPER, 1)
    with suppress(ChildProcessError):
        while True:
            os.wait()
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def _command_seconds(command: str) -> float | None:
    """None if the command is refused, since it has then not done its work."""
    with TemporaryDirectory() as folder:
        _fill(folder)
        environment, before = os.environ | {"STRATEGIKON_HOME": f"{folder}/home"}, _children_seconds()
        arguments = [GAME, *shlex.split(command)]
        done = subprocess.run(arguments, cwd=folder, env=environment, input="", capture_output=True, text=True)
        return _children_seconds() - before if done.returncode < 2 else None


def _screen_costs(command: str) -> tuple[float, float]:
    """The CPU seconds until the screen is at rest, and the median CPU milliseconds of an arrow key."""
    with TemporaryDirectory() as folder:
        _fill(folder)
        arguments = [f"{folder}/{each}" if "/" in each else each for each in command.split()]
        with Terminal([GAME, *arguments]) as terminal:
            terminal.shows("e", within=60)
            terminal.rest(1.5, at_most=6)
            opening = terminal.cpu() / 1000
            return opening, median(terminal.key_cost(key) for key in _KEYS)
