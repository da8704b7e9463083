"""Clocks and scripts for the tests of a running cluster."""

import tomllib
from random import Random

from engine.model.cluster.clock import ClusterClock, run_script, without_limits
from engine.model.cluster.moment import LEADER, Poke, TimedPoke
from levels.format.build_model import build
from levels.format.clock_table import parse_poke
from levels.format.scenario import Scenario
from levels.war_room import Setting, ready_made


def clock_for(protocol, seed=0, **changes) -> ClusterClock:
    """A clock for the protocol's example scenario, with these keys changed."""
    example = ready_made.FOLDER.with_name("scenarios") / f"{protocol}.toml"
    scenario: Scenario = Setting(tomllib.loads(example.read_text())["scenario"] | changes).checked.scenario
    return ClusterClock(without_limits(build(scenario)), seed)


def play(clock, end, *cues):
    """The moment at `end`, after pokes such as (100, "crash S1"). Each must be possible."""

    def fail(index, wrong):
        raise wrong

    script = [TimedPoke(time, parse_poke(text, clock.model.machine.names)) for time, text in cues]
    return run_script(clock, clock.start(), end, script, fail)


def random_script(clock, end, gap):
    """Random pokes, about `gap` milliseconds apart. Some will be impossible."""
    random, processes = Random(clock.seed), range(clock.model.machine.processes)
    kinds = ("crash", "restart", "restart", "timeout", "request", "request", "drop", "split", "heal")
    script = []
    for time in sorted(random.randrange(end) for _ in range(end // gap)):
        kind, target = random.choice(kinds), random.choice((*processes, LEADER))
        side = tuple(random.sample(processes, random.randint(1, len(processes) // 2)))
        target = random.randint(1, 5 + time // 10) if kind == "drop" else target
        script.append(TimedPoke(time, Poke(kind, target, (side,) if kind == "split" else ())))
    return script


def run_to(clock, moment, time, script):
    """Like `run_script`, but goes on after a violation."""
    while (after := run_script(clock, moment, time, script)).violations != moment.violations:
        moment = after
    return after
