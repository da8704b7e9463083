"""The oracle as levels use it: a hint for a large army."""

from collections.abc import Callable, Iterator
from time import perf_counter

from benchmarks.report import Figure
from levels.format.load import loads
from levels.game.moves import Hint
from levels.game.session import LevelSession

LEVEL = """
format = 1
id = "ten-tents"
title = "Ten tents"
source = "Lamport, Shostak, Pease 1982"
idea = "Four traitors are one too many."
theorem = "OM(m) needs n > 2t + m for a loyal commander's order."

[scenario]
protocol = "oral-messages"
generals = 10
depth = 3
order = "attack"
traitors = [0, 7, 8, 9]

[player]
role = "traitor"
seats = [0, 7, 8, 9]

[goal]
break = "agreement"
measure = "lies"

[text]
before = "Break it."
won = "Broken."
"""


def figures() -> Iterator[Figure]:
    """A hint, cold and after a move."""
    session = LevelSession(loads(LEVEL, "ten-tents.toml"))
    cold = _taken(lambda: session.play(Hint()))
    yield Figure("a hint in a level, OM(3), 10 generals, cold", cold, 100, "ms")
    session.set(0, "retreat")
    session.dispatch()
    moved = _taken(lambda: session.play(Hint()))
    yield Figure("the same after a round of messages", moved, 10, "ms", "one traitor's messages sent")


def _taken(work: Callable[[], object]) -> float:
    began = perf_counter()
    work()
    return (perf_counter() - began) * 1000
