"""What `strategikon oral` costs for each distinct protocol, and how many questions it finds."""

from collections.abc import Iterator
from pathlib import Path
from random import Random

from benchmarks.report import Figure
from engine.simulator.deno_host import cpu_seconds
from engine.simulator.workers import use_one_worker
from levels.course.oral.flaws import QUESTIONS, Protocol
from levels.format.campaign import shipped
from levels.typed.rulings import tidied, without_comments
from tui.view.reports.oral import pool_of

PAGES = "first-page", "treaty", "council", "same-page", "road", "archive"
PROTOCOLS = Path(__file__).parents[1] / "tests" / "levels" / "typed" / "protocols"
RAFT = PROTOCOLS.parents[2] / "engine" / "simulator" / "late_replies" / "chronicle-right-raft-pre-vote.txt"


def figures() -> Iterator[Figure]:
    """Right protocols that were written as students write them, and Raft with pre-votes."""
    files = [(id, each) for id in PAGES for each in sorted(PROTOCOLS.glob(f"{id}-right-*"))[:2]]
    short = []
    use_one_worker()
    for id, file in (*files, ("chronicle", RAFT)):
        protocol = Protocol(shipped().level(id), 0, without_comments(tidied(file.read_text("utf-8"))))
        start = cpu_seconds()
        steps = [len(each.answer.steps) for each in pool_of(protocol, Random(0)).questions]
        short += [file.stem] if len(steps) < QUESTIONS else []
        yield Figure(
            f"oral, CPU time on {file.stem}", cpu_seconds() - start, 30, "s", f"runs of {sorted(steps)} steps"
        )
    yield Figure("oral, protocols with too few questions", len(short), 0, "protocols", ", ".join(short))
