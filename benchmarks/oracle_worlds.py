"""The possible-worlds panel: the possible traitor sets, and the nearest indistinguishable worlds."""

from collections.abc import Iterator
from typing import Any

from benchmarks.report import Figure, timed
from engine.model.agents import Agent, Flip, Loyal, Seeded
from engine.model.faults import Faults
from engine.model.orders import ATTACK
from engine.model.play_out import play
from engine.model.run import Run
from engine.model.timing.synchronous import Rounds
from engine.oracle.epistemic.nearest_worlds import worlds
from engine.oracle.epistemic.possible_traitors import consistent_sets
from engine.oracle.two_generals.world_chain import chain
from engine.protocols import machine


def figures() -> Iterator[Figure]:
    """Sets of traitors and worlds for OM(2) with seven generals, OM(3) with ten, SM(2), and a chain."""
    for n, m, traitors, liar in ((7, 2, (0, 6), Seeded(1)), (10, 3, (0, 8, 9), Seeded(1))):
        yield from _oral(n, m, traitors, liar)
    yield from _oral(10, 3, (9,), Flip())
    yield from _oral(10, 3, (9,), Loyal())
    sealed = machine("signed-messages", generals=7, depth=2)
    run = play(Rounds(sealed, (ATTACK, *(None,) * 6), Faults((5, 6))), {"traitor": Seeded(1)})
    yield _worlds("SM(2), 7 generals", run, 500)
    letters = Rounds(machine("acknowledgements", depth=30), (ATTACK, None), Faults(captures=None))
    taken = timed(lambda: chain(letters), 11)
    yield Figure("the chain of worlds, 30 messages", taken, 100, "ms")


def _oral(n: int, m: int, traitors: tuple[int, ...], liar: Agent) -> Iterator[Figure]:
    army = machine("oral-messages", generals=n, depth=m)
    run = play(Rounds(army, (ATTACK, *(None,) * (n - 1)), Faults(traitors)), {"traitor": liar})
    sets = consistent_sets(run, 1)
    assert sets is not None
    what = f"OM({m}), {n} generals"
    taken = timed(lambda: consistent_sets(run, 1), 11)
    yield Figure(f"{what}, sets of traitors", taken, 100, "ms", f"{len(sets)} consistent sets")
    yield _worlds(f"{what}, {len(sets)} sets", run, 100)


def _worlds(what: str, run: Run[Any], aim: float) -> Figure:
    found = worlds(run, 1)
    taken = timed(lambda: worlds(run, 1), 5)
    told = sum(timed(world.telling, 1) for world in found.found[:1])
    note = f"{len(found.found)} worlds; the nearest is described in {told:.0f} ms"
    return Figure(f"{what}, worlds", taken, aim, "ms", note)
