"""Five Raft servers with a write every second: without a screen, and on a pseudo terminal."""

import subprocess
import sys
from collections.abc import Iterator
from time import perf_counter, process_time

from benchmarks.report import Figure
from benchmarks.screens import SMALLEST
from benchmarks.terminal import ROOT, Terminal
from levels.game import moves
from levels.game.position import Position
from levels.war_room import Sandbox
from levels.war_room.cluster import MARK, moment_of
from levels.war_room.ready_made import situation

MINUTE = 60_000
SECONDS = 8
"""How long the screen is watched."""

_MEMORY = """
import resource
from benchmarks.cluster import *
run(Sandbox(situation("raft-cluster").setting), 10 * MINUTE)
print(resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / (2**20 if sys.platform == "darwin" else 2**10))
"""

_TYPED_RAFT = """
from levels.format.campaign import shipped
from levels.format.page.page import page_of
from levels.store.home import Home
from tui.cli.entry import run
Home.default().draft("chronicle").save(page_of(shipped().level("chronicle")).solutions[0])
run(["play", "chronicle"])
"""


def run(session: Sandbox, length: int) -> tuple[float, int]:
    """Play on, with the history and all property checks. Returns the CPU seconds and the number of steps."""
    first, began = moment_of(session.step.position), process_time()
    for time in range(first.time + MARK, first.time + length + 1, MARK):
        session.play(moves.RunTo(time))
        if time % 1_000 == 0:
            session.play(moves.Interfere("write leader"))
    return process_time() - began, session.run.now.steps - first.now.steps


def _step_cost(session: Sandbox, position: Position) -> float:
    session.update_position(tree=position.tree)
    seconds, steps = run(session, 5_000)
    return seconds / steps


def figures() -> Iterator[Figure]:
    session = Sandbox(situation("raft-cluster").setting)
    seconds, _ = run(session, MINUTE)
    early = session.step.position
    seconds += run(session, 9 * MINUTE)[0]
    yield Figure(
        "CPU time of a simulated second", seconds / 0.6, 100, "ms", f"{600 / seconds:.0f} times faster"
    )
    late = session.step.position
    # The two take turns, so that a busy machine slows both.
    costs = [(_step_cost(session, early), _step_cost(session, late)) for _ in range(5)]
    first, last = map(min, zip(*costs, strict=True))
    note = f"{last * 1e6:.0f} µs against {first * 1e6:.0f} µs"
    yield Figure("a step after ten minutes, against one", last / first, 2, "times", note)
    try:
        peak = subprocess.run([sys.executable, "-c", _MEMORY], cwd=ROOT, capture_output=True, check=True).stdout
        yield Figure("memory after ten minutes", float(peak), 150, "MB")
        with Terminal(["-c", SMALLEST]) as terminal:
            terminal.shows("Here we are")
            idle = terminal.idle()
        for size in ((80, 24), (120, 36)):
            yield from _screen(size, idle)
            yield _typed_raft(size)
    except (ImportError, OSError, subprocess.CalledProcessError) as error:
        yield Figure("memory, and the screen", None, 0, "ms", " ".join(str(error).split())[:90])


def _screen(size: tuple[int, int], idle: float) -> Iterator[Figure]:
    """At five times slower than real time, something moves in every frame. `idle` is a minimal app's cost."""
    where = "x".join(map(str, size))
    with Terminal(["-m", "tui.cli.entry", "play", "raft-cluster"], size=size) as terminal:
        terminal.shows("follower")
        terminal.send(b"++")
        terminal.bursts(2)
        cpu, began, frames = terminal.cpu(), perf_counter(), 0
        while perf_counter() - began < SECONDS:
            terminal.send(b"w")
            frames += terminal.bursts(SECONDS / 2)
        took = perf_counter() - began
        yield Figure(
            f"time per frame, {where}", 1_000 * took / frames, 50, "ms", f"{frames / took:.1f} a second"
        )
        yield Figure(f"CPU time per second, {where}", (terminal.cpu() - cpu) / took, 500, "ms")
        terminal.send(b" ")
        yield Figure(
            f"extra CPU time per paused second, {where}", max(0, round(terminal.idle() - idle)), 0, "ms"
        )


def _typed_raft(size: tuple[int, int]) -> Figure:
    """Pokes, steps and rewinds in `chronicle`'s own Raft, after twenty writes."""
    with Terminal(["-c", _TYPED_RAFT], size=size) as terminal:
        terminal.shows("Clients bring")
        terminal.rest()
        terminal.press(b"\r", quiet=1)
        terminal.send(b"\x1b[17~")  # F6
        terminal.shows("your protocol, live")
        for key in b"w......" * 20:
            terminal.press(bytes([key]))
        times = sorted(terminal.press(bytes([key])).took for key in b"w..p..r..h..x..x..[]" * 3)
    where, note = "x".join(map(str, size)), f"the median is {times[len(times) // 2]:.0f} ms"
    return Figure(f"nine in ten keys with a typed Raft, {where}", times[len(times) * 9 // 10], 50, "ms", note)
