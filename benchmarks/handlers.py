"""The CPU time of `World.effects` for an event of a typed Raft that the world has not seen yet.

It uses only released names, so `BASELINE` can run it on a release that does not have this file.
"""

import gc
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from random import Random
from time import process_time
from typing import Final

from benchmarks.report import Figure
from engine.checker.world.reactions import Cause
from engine.checker.world.transitions import World

# The baseline runs this file too, so it imports the checker by its old name.
from engine.language.program import program_of
from engine.language.run.interpreter import forget_handler_runs
from levels.format.load import loads
from levels.format.page.page import page_of

BASELINE_AIM: Final = 0.25
"""For a comparison with release 40c156d8."""
RAFT: Final = Path(__file__).with_name("raft.txt")
RUNS: Final = 20
STEPS: Final = 200
SERVERS: Final = 3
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
cast = { S1 = "server", S2 = "server", S3 = "server", User = "client" }
starter = ""

[roles.server]
deeds.reply = { fields = ["ticket", "answer"], means = "answers a client" }
knows.OTHERS = { value = "[each for each in ('S1', 'S2', 'S3') if each != me]", means = "the other servers" }
knows.MAJORITY = { value = "2", means = "the size of a majority" }

[roles.client]

[goals.answered]
at_the_end = "not any(each.reply for each in servers)"
says = "Nobody answers."

[[weather]]
title = "Calm"

[[weather]]
title = "Storm"
asynchronous = true
"""


def figures(protocol: Path = RAFT) -> Iterator[Figure]:
    page = page_of(loads(LEVEL, "raft.toml"))
    program = program_of(protocol.read_text("utf-8"), page.scored, page.public)
    cached = program.within(page.scored)
    simulated = replace(cached, provable=False) if hasattr(cached, "provable") else cached
    world = World(cached, program.handlers)
    causes = list(dict.fromkeys(each for seed in range(RUNS) for each in _causes(world, Random(seed))))
    for title, setup in (("simulated", simulated), ("cached for a proof", cached)):
        seconds = min(_seconds(World(setup, program.handlers), causes) for _ in range(5))
        yield Figure(
            f"Raft, a new event, {title}", seconds / len(causes) * 1e6, 35, "µs", f"{len(causes):,} events"
        )


def _causes(world: World, random: Random) -> Iterator[Cause]:
    """Those of one run with requests, timeouts, and letters that are lost or overtaken."""
    states = list(world.initial().locals)
    cause: Cause = (SERVERS, states[SERVERS], "start", 0)
    requests, network = world.effects(cause, None)[1], list[int]()
    yield cause
    event: str | int
    for _ in range(STEPS):
        chance = random.random()
        if chance < 0.15 or (not network and chance < 0.9):
            event = random.choice(requests)
        elif chance < 0.17 or not network:
            event = "timer"
        else:
            event = network.pop(random.randrange(min(3, len(network))))
            if chance > 0.95:
                continue
        process = world.envelope(event).receiver if isinstance(event, int) else random.randrange(SERVERS)
        cause = process, states[process], event, 0
        states[process], sent, _, _ = world.effects(cause, None)
        assert not world.machine.has_failed(process, world.values_of(states[process]))
        network += sent
        yield cause


def _seconds(world: World, causes: list[Cause]) -> float:
    """The same causes give a new world the same numbers. As in a search, garbage collection is off."""
    forget_handler_runs()
    world.initial()
    gc.disable()
    began = process_time()
    for cause in causes:
        world.effects(cause, None)
    seconds = process_time() - began
    gc.enable()
    return seconds
