"""Chooses the processes that die before a recovery."""

from random import Random

from engine.checker.world.transitions import World


def random_deaths(world: World, rng: Random) -> frozenset[int]:
    away, dead = world.initial().down, frozenset[int]()
    while (mortals := world.mortals(away | dead)) and rng.random() < 0.75:
        dead |= {rng.choice(mortals)}
    return dead
