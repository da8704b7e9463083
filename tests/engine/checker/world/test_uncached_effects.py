"""If a setup is not `provable`, `World.effects` skips the caches. It must give the same results and charges."""

from dataclasses import replace
from random import Random

import pytest

from engine.checker.world.transitions import World
from engine.language.parse.syntax import CodeError
from engine.language.program import program_of
from engine.language.setup import DAWN, RESTART, START, TIMER
from levels.typed.rulings import tidied
from tests.engine.language.harness import protocol
from tests.engine.language.programs import program
from tests.levels.typed.samples import NAMES, page_for, text_of
from tests.levels.typed.treaty import PAGE
from tests.soak import soak

pytestmark = pytest.mark.slow


def compare(page, text, random, steps):
    """Takes the same random events in both worlds. Returns the uncached one, and the last states."""
    found = program_of(tidied(text), page.scored, page.public)
    setup = found.within(page.scored)
    cached, uncached = (World(replace(setup, provable=each), found.handlers) for each in (True, False))
    states, letters, seen = list(cached.initial().locals), [], set()
    assert uncached.initial().locals == tuple(states)
    for step in range(steps):
        if step < len(states):
            process, event = step, START
        elif letters and random.random() < 0.8:
            event = random.choice(letters[-8:])
            process = cached.envelope(event).receiver
        else:
            process, event = random.randrange(len(states)), random.choice((TIMER, TIMER, RESTART, DAWN))
        cause = process, states[process], event, random.randint(0, setup.rounds)
        if cause in seen:
            continue
        seen.add(cause)
        cached.machine._run.cache_clear()  # A hit in this cache is free.
        uncached.machine._run.cache_clear()
        after, sent, _, _ = effects = cached.effects(cause, None)
        assert uncached.effects(cause, None) == effects
        assert uncached.values_of(after) == cached.values_of(after)
        assert list(map(uncached.envelope, sent)) == list(map(cached.envelope, sent))
        assert uncached.machine.meter.used == cached.machine.meter.used
        states[process] = after
        letters += sent
    return uncached, states


@pytest.mark.parametrize("names", [NAMES[::16], soak(NAMES)], ids=len)
def test_sample_protocols(names):
    worlds = [compare(page_for(name), text_of(name), Random(name), 80)[0] for name in names]
    assert sum(not each.machine.runs for each in worlds) > len(names) / 2


@pytest.mark.parametrize("seeds", [range(6), soak(range(6, 100))], ids=str)
def test_random_programs(seeds):
    compared = 0
    for seed in seeds:
        try:
            compare(PAGE, protocol(*program(seed)), Random(seed), 12)
        except CodeError:  # It is too complex for the check of shared values.
            continue
        compared += 1
    assert compared > len(seeds) / 2


@pytest.mark.parametrize("mistake", ["send('Nobody', PING)", "x = 1 // 0", "while x: x += 1"])
def test_a_mistake_keeps_what_came_before_it_and_nothing_after(mistake):
    text = protocol("x = 0", f"x = 1\nsend(me, PING)\n{mistake}\nx = 2", top="on PING():\n    x = 3")
    world, states = compare(PAGE, text, Random(0), 8)
    assert world.machine.has_failed(0, world.values_of(states[0]))
    assert world.values_of(states[0])[-1] == 1
