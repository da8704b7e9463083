"""Finds plays for a level's playbook: `python -m tools.learn_plays LEVEL WRONG_PROTOCOL...`.

For each protocol that no play refutes as it is written, it tries random edits of the plays so far, for much
longer than the game can. It prints the first that works, without needless instructions.
"""

import sys
from pathlib import Path
from random import Random
from typing import Final

from engine.checker._earlier.enemy.plays import edited
from engine.checker._earlier.enemy.strategies import Strategies
from engine.checker.replay._run import FailingRunError
from engine.checker.replay.budget import Budget
from engine.checker.replay.counterexample import simulated_world
from engine.checker.replay.playbook import Play, parse_play, text_of_play
from engine.checker.world.transitions import World
from levels.format.campaign import shipped
from levels.format.page.page import page_of
from levels.page.rulings import read, tidied

EDITS: Final = 1_500
"""The most edited plays that are tried on one protocol."""


def refutes(play: Play, world: World) -> bool:
    """Only a broken "never" goal counts. Whether a recovery is checked is a matter of chance."""
    try:
        Strategies(world, Budget(sys.maxsize, world), Random(0)).play(play)
    except FailingRunError as failing:
        return world.violation(failing.run.state) is not None
    return False


def shortened(play: Play, world: World) -> Play:
    for at in reversed(range(len(play))):
        if refutes(shorter := play[:at] + play[at + 1 :], world):
            play = shorter
    return play


def main(level: str, *files: str) -> None:
    page, rng = page_of(shipped().level(level)), Random(0)
    setup = page.weathers[-1].setups[0]
    names, roles = tuple(setup.cast), tuple(setup.cast.values())
    playbook = [parse_play(each, names, setup.service) for each in setup.simulation.playbook]
    for file in map(Path, files):
        program = read(page, tidied(file.read_text(encoding="utf-8")))
        world = simulated_world(program.within(setup), program.orders)
        if any(refutes(each, world) for each in playbook):
            continue
        edits = (edited(rng.choice(playbook), playbook, roles, rng) for _ in range(EDITS))
        if found := next((each for each in edits if refutes(each, world)), None):
            playbook.append(shortened(found, world))
            print(f'  "{text_of_play(playbook[-1], names)}",  # {file.stem}', flush=True)
        else:
            print(f"  # No play was found for {file.stem}.", flush=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
