"""`grade` on two cores, for a class in which everybody has their own winning Raft.

`STUDENTS` sets the size of the class (180). This file can also run on an earlier release, with `BASELINE`.
"""

import json
import os
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from tempfile import TemporaryDirectory
from time import perf_counter
from typing import Final

import engine
from benchmarks.report import Figure
from levels.format.campaign import shipped
from levels.format.page.page import page_of
from levels.game.moves import Dispatch, Write
from tests.levels.course.grading.tries import submission

BASELINE_AIM: Final = 0.5
AIM: Final = 5
"""In seconds for each student and core."""


def figures() -> Iterator[Figure]:
    students, level = int(os.environ.get("STUDENTS", 180)), shipped().level("chronicle")
    raft = page_of(level).solutions[0]
    with TemporaryDirectory() as name:
        (folder := Path(name, "in")).mkdir()
        for number in range(students):
            text = raft.replace("scribe, memory:\n", f"scribe, memory:\n    spare_{number} = 0\n")
            file = submission(level, f"s{number}", (move.record for move in (Write(text), Dispatch())))
            (folder / file.name).write_bytes(file.raw)
        env = {**os.environ, "PYTHONPATH": str(Path(engine.__file__).parents[1]), "STRATEGIKON_HOME": name}
        command = [sys.executable, "-m", "strategikon", "grade", "in", "--levels", "chronicle", "--json"]
        began, before = perf_counter(), sum(os.times()[2:4])
        marks = subprocess.run(command, cwd=name, env=env, capture_output=True, text=True, check=True).stdout
        seconds, cpu_seconds = perf_counter() - began, sum(os.times()[2:4]) - before
    assert [json.loads(line)["solved"] for line in marks.splitlines()] == [True] * students
    yield Figure(f"grade {students} Rafts", seconds, AIM * students / 2, "s")
    yield Figure("grade a Raft, CPU time", cpu_seconds / students, AIM, "s")
