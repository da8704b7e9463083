"""`grade --html` for a class in which everybody has their own `treaty`, after twenty failed tries.

`STUDENTS` sets the size of the class (180), and `TIMES` how much larger the second class is (10; 1 skips it).
"""

import os
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from time import perf_counter
from typing import Final, NamedTuple

from benchmarks.report import Figure
from tests.levels.course.grading.tries import typed
from tests.levels.typed.samples import NAMES, text_of

TRIES: Final = 20
CLASS: Final = 180
SECONDS: Final = 300

RIGHT: Final = [text_of(name) for name in NAMES if name.startswith("treaty-right")]
WRONG: Final = [text_of(name) for name in NAMES if name.startswith("treaty-wrong")]
_GRADE: Final = """
import os, resource, sys
from tui.cli.entry import run
os.cpu_count = lambda: 2
code = run(["grade", "in", "--levels", "treaty", "--html", "report.html", "-o", "marks.txt"])
used = [resource.getrusage(each) for each in (resource.RUSAGE_SELF, resource.RUSAGE_CHILDREN)]
print(sum(each.ru_utime + each.ru_stime for each in used), *(each.ru_maxrss for each in used))
sys.exit(code)
"""


class _Cost(NamedTuple):
    """`parent` and `worker` are peak memory in MB."""

    seconds: float
    cpu: float
    parent: float
    worker: float


def figures() -> Iterator[Figure]:
    students, times = int(os.environ.get("STUDENTS", CLASS)), int(os.environ.get("TIMES", 10))
    small = _grade(students)
    note = f"{small.cpu:.0f} s of CPU time, {small.cpu / students:.2f} s for each"
    yield Figure(
        f"grade {students} treaties, with the report", small.seconds, SECONDS * students / CLASS, "s", note
    )
    if times > 1:
        large, what = _grade(students * times), f"{times} times the class"
        note = f"{large.seconds:.0f} s; {large.cpu / small.cpu:.1f} times the CPU time"
        yield Figure(f"{what}, time", large.seconds / small.seconds, 1.2 * times, "times", note)
        memory = (large.parent + 2 * large.worker) / (small.parent + 2 * small.worker)
        note = ", then ".join(f"{each.parent:.0f} MB + 2 x {each.worker:.0f} MB" for each in (small, large))
        yield Figure(f"{what}, memory", memory, 1.2, "times", note)


def renamed(text: str, suffix: str) -> str:
    """With other kinds of letters and one more variable, so that no two tries share a verdict."""
    text = re.sub(r"\b(?!OTHERS\b)[A-Z]{2,}\b", rf"\g<0>_{suffix}", text)
    memory = f"city, memory:\n    spare_{suffix} = 0\n"
    return text.replace("city, memory:\n", memory) if "city, memory:\n" in text else f"{memory}{text}"


def _grade(students: int) -> _Cost:
    with TemporaryDirectory() as name:
        (folder := Path(name, "in")).mkdir()
        for number in range(students):
            texts = [*Random(number).choices(WRONG, k=TRIES), RIGHT[number % len(RIGHT)]]
            file = typed(f"s{number}", *(renamed(text, f"{number}_{at}") for at, text in enumerate(texts)))
            (folder / file.name).write_bytes(file.raw)
        env = {**os.environ, "PYTHONPATH": str(Path(__file__).parents[1]), "STRATEGIKON_HOME": name}
        began = perf_counter()
        done = subprocess.run([sys.executable, "-c", _GRADE], cwd=name, env=env, capture_output=True, text=True)
        seconds = perf_counter() - began
        assert done.returncode == 0, done.stderr
        assert f"of {students} students" in done.stderr
        assert f"{students} solved it" in Path(name, "report.html").read_text("utf-8")
    cpu, *peaks = map(float, done.stdout.split())
    return _Cost(seconds, cpu, *(each / 2 ** (20 if sys.platform == "darwin" else 10) for each in peaks))
