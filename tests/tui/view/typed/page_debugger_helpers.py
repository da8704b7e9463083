"""What `test_page_debugger.py` shares with other tests."""

from engine.checker.liveness.fault_free import play
from engine.checker.world.transitions import World
from levels.explain.narrator import Narrator
from levels.explain.story import Story
from levels.typed.rulings import read, tidied
from tests.levels.typed.samples import page_for


def calm(text, level="first-page"):
    page = page_for(level)
    program = read(page, tidied(text))
    return Narrator(page, Story(program, play(World(program.within(page.scored), program.handlers))))
