"""Runs to ask about. They are scripted or random, so none needs a search."""

from dataclasses import replace
from random import Random
from textwrap import indent

from engine.checker.liveness.fault_free import play
from engine.checker.search.rounds.forgery import situations
from engine.checker.world.trace import Trace
from engine.checker.world.transitions import World
from levels.explain.narrator import Narrator
from levels.explain.story import Story
from levels.typed.rulings import read, tidied
from tests.levels.typed.samples import page_for
from tests.levels.typed.treaty import PAGE


class Run:
    """A run in a page's last weather, which is built move by move."""

    def __init__(self, text, page=PAGE, setup=0, **rules):
        self.page, self.program = page, read(page, tidied(text))
        setups = situations(self.program, page.weathers[-1].setups)
        self.world = World(replace(setups[setup % len(setups)], **rules), self.program.handlers)
        self.states, self.moves = [self.world.initial()], []

    @property
    def options(self):
        return [] if self.world.violation(self.states[-1]) else self.world.moves(self.states[-1])

    def make(self, move):
        self.moves.append(move)
        self.states.append(self.world.after(self.states[-1], move))
        return self

    def at_random(self, seed, moves, crashes=0.15):
        random = Random(seed)
        while len(self.moves) < moves and (options := self.options):
            is_crash = random.random() < crashes
            options = [each for each in options if (each.crash is not None) == is_crash] or options
            kinds = sorted({each.kind for each in options})
            [kind] = random.choices(kinds, [6 if each == "deliver" else 1 for each in kinds])
            self.make(random.choice([each for each in options if each.kind == kind]))
        return self

    def so_far(self):
        failure = self.world.violation(self.states[-1])
        ending = "violation" if failure else "cut"
        return self._told(Trace(self.world, tuple(self.moves), tuple(self.states), ending, failure))

    def finished(self):
        """The run goes on without the enemy."""
        return self._told(play(self.world, self.moves))

    def _told(self, trace):
        return Narrator(self.page, Story(self.program, trace))


def with_lie(check):
    """A traitor's order is counted, and then meets these statements, which begin in line 7."""
    text = f"""\
commander, on start():
    send(LIEUTENANTS, ORDER, order)
lieutenant, memory:
    heard = 0
lieutenant, on ORDER(word):
    heard += 1
{indent(check, "    ")}
"""
    run = Run(text, page_for("oral"), setup=-1, drops_bad_lies=True)
    while not (lies := [each for each in run.options if each.kind == "lie"]):
        run.make(run.options[0])
    return run.make(lies[0]).finished()
