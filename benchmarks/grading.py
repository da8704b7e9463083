"""Grading a course: 10,000 attempts at the shipped levels, replayed as by `strategikon grade`.

The attempts were recorded with release 0.6.0, so that any later checkout grades the same submissions, and
begins without a verdict. `python -m benchmarks.grading` records them again.
"""

import hashlib
import json
import lzma
import sys
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, fields
from pathlib import Path
from time import perf_counter
from typing import Any, Final

from benchmarks.report import Figure

# The baseline runs this file too, so it imports the checker by its old name.
from engine.simulator.deno_host import cpu_seconds
from levels.course.grading.graded import Graded
from levels.course.grading.homework import Homework
from levels.course.grading.marking.marks import Marks
from levels.course.grading.ownership.submissions import Submission
from levels.course.grading.replaying.grader import Grader
from levels.course.grading.replaying.workers import grade_all
from levels.format import campaign
from levels.format.verdict_store import VerdictStore

try:
    import resource
except ImportError:
    resource = None

BASELINE_AIM: Final = 1 / 3
PLAYS: Final = 10_000
PROCESSES: Final = 2
WAYS: Final = 12
"""The number of distinct attempts per level: one that wins, and random ones."""
RECORDED: Final = Path(__file__).with_name("attempts.json.xz")


@dataclass(frozen=True)
class _Measured(Graded):
    """A graded submission with its CPU time, that of each of its searches, and its worker's peak memory."""

    seconds: float = 0
    searches: tuple[float, ...] = ()
    megabytes: float = 0


class _TimedStore:
    """Times the searches for verdicts. Each begins with a `get` that finds nothing, and ends with a `put`."""

    def __init__(self, store: VerdictStore) -> None:
        self._store, self._began = store, 0.0
        self.searches: list[float] = []

    def get(self, key: str) -> Any:
        self._began = cpu_seconds()
        return self._store.get(key)

    def put(self, key: str, data: Any) -> None:
        self.searches.append(cpu_seconds() - self._began)
        self._store.put(key, data)


class _MeasuringGrader(Grader):
    def grade(self, hand_in: Submission) -> Graded:
        if not isinstance(self.verdicts, _TimedStore):
            self.verdicts = _TimedStore(self.verdicts)
        self.verdicts.searches.clear()
        began, graded = cpu_seconds(), super().grade(hand_in)
        return _Measured(
            **{each.name: getattr(graded, each.name) for each in fields(graded)},
            seconds=cpu_seconds() - began,
            searches=tuple(self.verdicts.searches),
            megabytes=_peak_memory(),
        )


def figures() -> Iterator[Figure]:
    """The time by the clock, and the workers' CPU time in two parts. A digest of the marks goes to stderr."""
    plays = json.loads(lzma.decompress(RECORDED.read_bytes()))
    homework, students = Homework("the campaign"), PLAYS // len(plays)
    assert all(map(homework.level, plays))  # Loads the levels before the clock starts.
    submissions = (_submission(student, list(plays.values())) for student in range(students))
    began, marks, done = perf_counter(), Marks(homework), []
    for number, graded in grade_all(_MeasuringGrader(homework), submissions, PROCESSES):
        marks.add(number, graded)
        done.append(graded)
    assert sum(1 for row in marks.rows() if row.level) == students * len(plays)
    taken = perf_counter() - began

    searches = [seconds for each in done for seconds in each.searches]
    early, peak = (max(each.megabytes for each in part) for part in (done[:WAYS], done))
    memory = f"a worker needs {early:.0f} MB for {WAYS} students, and {peak:.0f} MB for {students}"
    print(f"{Path.cwd()}: {_summary(done)}; {len(searches)} searches; {memory}", file=sys.stderr)
    yield Figure(f"grade {PLAYS:,} attempts at {len(plays)} levels", taken, 30, "s", f"{PROCESSES} processes")
    yield Figure("grading: searches for verdicts, CPU time", sum(searches), 40, "s")
    yield Figure("grading: replays, CPU time", sum(each.seconds for each in done) - sum(searches), 20, "s")


def _submission(student: int, plays: Sequence[Sequence[str]]) -> Submission:
    """A file with one attempt at each level."""
    texts = (ways[(student + place) % WAYS] for place, ways in enumerate(plays))
    return Submission(f"{student}.jsonl", "".join(texts).encode())


def _summary(done: Sequence[Graded]) -> str:
    marks = sorted((one.file, each.level, each.verdict, each.stars) for one in done for each in one.attempts)
    digest = hashlib.sha256(repr(marks).encode()).hexdigest()[:12]
    return f"marks {digest}, with {sum(stars for *_, stars in marks):,} stars"


def _peak_memory() -> float:
    """The peak memory of this process in MB; 0 if the system does not report it."""
    if resource is None:
        return 0.0
    most = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss
    return most / 2**20 if sys.platform == "darwin" else most / 2**10


def _record() -> None:
    from tests.levels.game.workings_helpers import drawn, won

    plays = {
        level.id: [
            play.header.line() + "".join(f"{json.dumps(move)}\n" for move in play.moves)
            for play in (won(level), *(drawn(level, seed) for seed in range(1, WAYS)))
        ]
        for level in campaign.shipped().levels
    }
    RECORDED.write_bytes(lzma.compress(json.dumps(plays).encode()))


if __name__ == "__main__":
    _record()
