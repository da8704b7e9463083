"""Helpers for tests of the simulator and the driver."""

from contextlib import suppress
from dataclasses import replace
from random import Random

from engine.checker._earlier.enemy.episodes import Episodes
from engine.checker._earlier.enemy.run import FailingRunError, Run
from engine.checker.search.rounds.forgery import situations
from levels.page.rulings import read


def weathers_of(page, text):
    """The setups of each weather, and the orders."""
    program = read(page, text)
    return [situations(program, each.setups) for each in page.weathers], program.orders


def random_run(world, seed, episodes=6):
    """It ends early if it breaks a goal."""
    run = Run(world)
    with suppress(FailingRunError):
        player = Episodes(run, Random(seed))
        for _ in range(episodes):
            player.play()
    return run


def with_playbook(setup, plays):
    return replace(setup, simulation=replace(setup.simulation, playbook=plays))
