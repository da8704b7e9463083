"""The CPU time of one event of a typed Raft, in a state that no cache has seen.

It uses only released names, so `BASELINE` can run it on a release that does not have this file.
"""

import gc
from collections.abc import Iterator, Mapping
from pathlib import Path
from random import Random
from time import process_time
from typing import Any, Final, NamedTuple

from benchmarks.report import Figure
from engine.events import Send
from engine.standing_orders.parse.program import program_of
from engine.standing_orders.run.handler_cache import forget_handler_runs
from engine.standing_orders.run.machine import Variables
from engine.standing_orders.run.typed_machine import TypedMachine
from levels.format.load import loads
from levels.format.page.page import page_of

BASELINE_AIM: Final = 0.25
"""For a comparison with release 40c156d8."""
RAFT: Final = Path(__file__).with_name("raft.txt")
RUNS: Final = 20
STEPS: Final = 200
TICKETS: Final = 10
LEVEL: Final = """\
format = 2
id = "raft"
title = "Raft"
source = "Ongaro and Ousterhout 2014"
idea = "A replicated log."
theorem = "None."
text = { before = "Three servers keep a log.", won = "Won." }
records = { when_scored = "always", best = { letters = 1 } }

[page]
goal = "Answer a request"
task = "Answer a request."
cast = { S1 = "server", S2 = "server", S3 = "server" }
starter = ""

[roles.server]
deeds.reply = { fields = ["ticket", "answer"], means = "answers a client" }
knows.OTHERS = { value = "[each for each in ('S1', 'S2', 'S3') if each != me]", means = "the other servers" }
knows.MAJORITY = { value = "2", means = "the size of a majority" }

[goals.answered]
at_the_end = "not any(each.reply for each in servers)"
says = "Nobody answers."

[[weather]]
title = "Calm"

[[weather]]
title = "Storm"
asynchronous = true
"""


class Event(NamedTuple):
    """The arguments of `TypedMachine.run_block`."""

    process: int
    state: Variables
    name: str
    given: Mapping[str, Any]


def figures(protocol: Path = RAFT) -> Iterator[Figure]:
    page = page_of(loads(LEVEL, "raft.toml"))
    program = program_of(protocol.read_text("utf-8"), page.scored, page.public)
    setup = program.within(page.scored)
    machine = TypedMachine(setup, program.orders)
    events = [each for seed in range(RUNS) for each in _uncached_events(machine, Random(seed))]
    seconds = min(_seconds(TypedMachine(setup, program.orders), events) for _ in range(5))
    note = f"{len(events):,} events, each a cache miss"
    yield Figure("Raft, one event in a new state", seconds / len(events) * 1e6, 35, "µs", note)


def _uncached_events(machine: TypedMachine, random: Random) -> Iterator[Event]:
    """Those of one run with requests, timeouts, and letters that are lost or overtaken."""
    states = [machine.begin(process) for process in range(machine.processes)]
    network: list[tuple[int, Send]] = []
    given: Mapping[str, Any]
    for _ in range(STEPS):
        process, chance = random.randrange(machine.processes), random.random()
        if chance < 0.15 or (not network and chance < 0.9):
            ticket = random.randrange(TICKETS)
            name, given = "REQUEST", {"ticket": ticket, "word": f"word{ticket}", "sender": "S1"}
        elif chance < 0.17 or not network:
            name, given = "timer", {}
        else:
            sender, letter = network.pop(random.randrange(min(3, len(network))))
            if chance > 0.95:
                continue
            process, name, given = (
                letter.receiver,
                letter.payload.kind,
                machine.fields_of(sender, letter.payload),
            )
        event, known = Event(process, states[process], name, given), len(machine.runs)
        for line in machine.run_block(*event):
            states[process] = line.variables
            network += ((process, each) for each in line.commands if isinstance(each, Send))
        assert not machine.has_failed(process, states[process]), states[process]
        if len(machine.runs) > known:
            yield event


def _seconds(machine: TypedMachine, events: list[Event]) -> float:
    """As in a search, garbage collection is off."""
    forget_handler_runs()
    gc.disable()
    began = process_time()
    for event in events:
        machine.run_block(*event)
    seconds = process_time() - began
    gc.enable()
    assert len(machine.runs) == len(events)
    return seconds
