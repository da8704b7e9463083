"""How long plain mode takes to reopen a won page, compared with opening it for the first time."""

import os
import shutil
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from benchmarks.report import Figure
from levels.format.campaign import shipped
from levels.format.page.page import page_of

_LEVELS: Final = ("treaty", "chronicle")
_AIM: Final = 1.15


def figures() -> Iterator[Figure]:
    for level in _LEVELS:
        with TemporaryDirectory() as folder:
            new, won = Path(folder, "new"), Path(folder, "won")
            _fail_and_win(level, won, Path(folder, "protocol.txt"))
            _outdate_verdicts(won)
            new.mkdir()
            rounds = [(_opening_time(level, new), _opening_time(level, won)) for _ in range(3)]
        first, again = map(min, zip(*rounds, strict=True))
        note = f"{again:.2f} s of CPU time, against {first:.2f} s for a new game"
        yield Figure(f"reopening {level}, won before an update", again / first, _AIM, "times", note)


def _fail_and_win(level: str, home: Path, file: Path) -> None:
    file.write_text(page_of(shipped().level(level)).solutions[0], encoding="utf-8")
    if "You win!" not in " ".join(_play(level, home, f"run\nrun {file}\nquit\n").split()):
        raise RuntimeError(f"the solution does not win {level}")


def _outdate_verdicts(home: Path) -> None:
    """Rename the cached verdicts, as if another version of the game had written them."""
    for file in list((home / "verdicts").iterdir()):
        file.rename(file.with_stem(f"{file.stem}0"))


def _opening_time(level: str, home: Path) -> float:
    """The CPU time from start to exit. It uses a copy of the home, so that no run helps the next."""
    with TemporaryDirectory() as folder:
        copy = shutil.copytree(home, Path(folder, "home"))
        before = sum(os.times()[2:4])
        if "Edit this file" not in _play(level, copy, "quit\n"):
            raise RuntimeError(f"{level} does not open")
        return sum(os.times()[2:4]) - before


def _play(level: str, home: Path, script: str) -> str:
    command = [sys.executable, "-m", "strategikon", "play", level, "--plain"]
    environment = os.environ | {"STRATEGIKON_HOME": str(home)}
    return subprocess.run(command, input=script, env=environment, stdout=subprocess.PIPE, text=True).stdout
