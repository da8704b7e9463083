"""`grade` in a course whose week has a typed page: the first time, and again after one decision.

Each student has run ten wrong protocols and then a right one. The class has twelve such histories, which only
shortens the first run: a regrade searches nothing. `STUDENTS` and `TIMES` are as in `class_report`.
"""

import json
import os
import subprocess
import sys
from collections.abc import Iterator, Sequence
from datetime import UTC, datetime
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from time import perf_counter
from typing import Any, Final
from zipfile import ZipFile

from benchmarks.class_report import CLASS, RIGHT, WRONG, renamed
from benchmarks.report import Figure
from levels.course.pack import open_pack
from levels.course.shipped_weeks import week_or_path
from levels.format.level import Level
from levels.game.homework import deal_of
from levels.game.moves import Dispatch, Write
from levels.game.session import LevelSession
from levels.store.transcript import Header

WEEK: Final = "week-07"
HISTORIES: Final = 12
TRIES: Final = 10
SECONDS: Final = 5
_OUTPUTS: Final = ("--feedback", "feedback", "--html", "report.html")
_COURSE: Final = f'time_zone = "UTC"\nplatform = "canvas"\nlate_penalty = "10%"\n[due]\n{WEEK} = 2099-01-15\n'


def figures() -> Iterator[Figure]:
    students, times = int(os.environ.get("STUDENTS", CLASS)), int(os.environ.get("TIMES", 10))
    level = open_pack(week_or_path(WEEK)).level("treaty")
    histories = [_history(level, number) for number in range(HISTORIES)]
    for factor in dict.fromkeys((1, times)):
        with TemporaryDirectory() as name:
            folder, size = Path(name), students * factor
            _write_course(folder, level, histories, size)
            for outputs in ((), _OUTPUTS) if factor == 1 else ((),):
                first = _run(folder, "grade", "submissions.zip", *outputs)
                with open(folder / "out" / WEEK / "decisions.csv", "a", encoding="utf-8") as decisions:
                    decisions.write(f"s{len(outputs)},mark,1.5\n")
                again = _run(folder, "grade")
                marks = (folder / "out" / WEEK / "marks.csv").read_text("utf-8").splitlines()
                assert (len(marks), marks[2 + len(outputs)].endswith(",1.5")) == (size + 2, True)
                what = f"regrade {size:,}{', with feedback and report' if outputs else ' after one decision'}"
                note = f"{again / first:.3f} times the first run, which takes {first:.0f} s"
                yield Figure(what, again, SECONDS * factor, "s", note)
            yield Figure(f"find that {size:,} are up to date", _run(folder, "grade"), SECONDS, "s")


def _history(level: Level, number: int) -> list[dict[str, Any]]:
    moves: list[dict[str, Any]] = []
    game = LevelSession(level, record=moves.append)
    for text in (*Random(number).sample(WRONG, TRIES), RIGHT[number % len(RIGHT)]):
        game.play(Write(renamed(text, str(number))))
        game.play(Dispatch())
    return moves


def _write_course(folder: Path, level: Level, histories: Sequence[Sequence[dict[str, Any]]], size: int) -> None:
    (folder / "course.toml").write_text(_COURSE, "utf-8")
    rows = "".join(f'"Name{number}, First",{1000 + number},,s{number},A,\n' for number in range(size))
    head = "Student,ID,SIS User ID,SIS Login ID,Section,Week 7 (1)\n    Points Possible,,,,,50\n"
    (folder / "students.csv").write_text(head + rows, "utf-8")
    _run(folder, "assign", WEEK)
    began = f"{datetime.now(UTC):%Y-%m-%dT%H:%M:%SZ}"
    with ZipFile(folder / "submissions.zip", "w") as download:
        for number in range(size):
            id = f"s{number}"
            header = Header(
                level.id,
                level.play_digest,
                0,
                id,
                play=f"{number:032x}",
                began=began,
                pack=WEEK,
                deal=deal_of(WEEK, id),
            )
            moves = (
                json.dumps({**move, "at": number + at}) for at, move in enumerate(histories[number % HISTORIES])
            )
            download.writestr(
                f"name{number}first_{1000 + number}_7_work.jsonl", header.line() + "\n".join(moves)
            )


def _run(folder: Path, *arguments: str) -> float:
    """The seconds that a whole command takes."""
    env, began = {**os.environ, "STRATEGIKON_HOME": str(folder / "home")}, perf_counter()
    command = [sys.executable, "-m", "strategikon", *arguments]
    done = subprocess.run(command, cwd=folder, env=env, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return perf_counter() - began
