"""Finds the program `deno`: in the PyPI package, or else on the PATH."""

import os
import re
import shutil
import subprocess
from contextlib import suppress
from functools import cache
from typing import Final

from engine.simulator.host import EnemyUnavailableError

OLDEST: Final = (2, 9, 0)
"""Before this version, a worker needs a permission to kill itself, and so outlives a game that is killed.

Any later Deno 2 will do.
"""


def find_deno() -> str:
    """The program's path. Raises `EnemyUnavailableError` if there is no suitable one."""
    with suppress(ImportError, FileNotFoundError):
        from deno import find_deno_bin

        return str(find_deno_bin())
    problem = "which is not installed"
    # A relative path would run a file from the current folder, which may be a student's.
    if (program := shutil.which("deno")) and os.path.isabs(program):
        version = _version_of(program)
        if OLDEST <= version < (3,):
            return program
        problem = f"but {program} " + (f"is version {_dotted(version)}" if version else "does not start")
    raise EnemyUnavailableError(
        f"The enemy runs in Deno, {problem}. To fix it, run `pip install deno` in the game's environment.\n"
        f"If pip has no Deno for this system, put Deno 2 ({_dotted(OLDEST)} or later) on the PATH."
    )


@cache
def _version_of(program: str) -> tuple[int, ...]:
    """The version that a program reports; empty if it reports none."""
    with suppress(OSError, subprocess.SubprocessError):
        printed = subprocess.check_output(
            [program, "--version"], stdin=subprocess.DEVNULL, stderr=subprocess.DEVNULL, timeout=30
        )
        if found := re.match(rb"deno (\d+)\.(\d+)\.(\d+)", printed):
            return tuple(map(int, found.groups()))
    return ()


def _dotted(version: tuple[int, ...]) -> str:
    return ".".join(map(str, version))
