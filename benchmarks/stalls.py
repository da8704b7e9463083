"""The time and memory that Python needs to confirm a stall, compared with one that is a tenth as long."""

import tracemalloc
from collections.abc import Iterator
from time import process_time
from typing import Final

from benchmarks.report import Figure
from engine.checker.liveness.fault_free import MAX_MESSAGES, MAX_TIMEOUTS
from engine.checker.liveness.typed_runs import fault_free_run_from
from engine.checker.replay.counterexample import simulated_world
from engine.checker.search.verdicts import gc_paused
from engine.language.setup import Handlers, Setup
from levels.format.campaign import shipped
from levels.format.page.page import page_of
from levels.typed.rulings import tidied
from tests.engine.simulator.simulated import weathers_of

FACTOR: Final = 10
_NEVER_DECIDES: Final = """
general, memory:
    view = 0
    votes = {}

general, on start():
    start_timer()

general, on timer():
    send(GENERALS, SKIP, view, seal(view))

general, on SKIP(v, s):
    group = votes.setdefault(v, {})
    group[sender] = s
    if len(group) == 4:
        view = v + 1
        start_timer()
"""
PROTOCOLS: Final = {
    "fixed state": _NEVER_DECIDES + "        votes.pop(v)\n",
    "growing state": _NEVER_DECIDES,
}
"""Both change views for ever. The second keeps every vote, so each of its steps is more work than the last."""


def figures() -> Iterator[Figure]:
    page = page_of(shipped().level("senate"))
    for name, text in PROTOCOLS.items():
        weathers, orders = weathers_of(page, tidied(text))
        for what, measure, unit in (("time", _seconds, "CPU s"), ("memory", _megabytes, "MB")):
            short, long = (measure(weathers[0][0], orders, times * MAX_TIMEOUTS) for times in (1, FACTOR))
            note = f"{long:.2f} against {short:.2f} {unit}"
            yield Figure(f"a stall {FACTOR} times as long, {name}, {what}", long / short, FACTOR, "times", note)


@gc_paused()
def _follow(setup: Setup, orders: Handlers, timeouts: int) -> float:
    """Follow the stall as a verdict does, and return the CPU time."""
    world, began = simulated_world(setup, orders), process_time()
    run = fault_free_run_from(world, world.initial(), timeouts, MAX_MESSAGES)
    assert run.ending == "cut"
    return process_time() - began


def _seconds(setup: Setup, orders: Handlers, timeouts: int) -> float:
    return min(_follow(setup, orders, timeouts) for _ in range(3))


def _megabytes(setup: Setup, orders: Handlers, timeouts: int) -> float:
    tracemalloc.start()
    try:
        _follow(setup, orders, timeouts)
        return tracemalloc.get_traced_memory()[1] / 2**20
    finally:
        tracemalloc.stop()
