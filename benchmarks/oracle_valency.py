"""Valency: which decisions each delivery leaves possible."""

from collections.abc import Callable, Iterator
from random import Random
from statistics import quantiles
from time import perf_counter

from benchmarks.report import Figure, timed
from engine.model.configuration import Configuration
from engine.model.faults import Faults
from engine.model.orders import ATTACK, RETREAT
from engine.model.run import Run
from engine.model.timing.asynchronous import Asynchronous
from engine.oracle.ben_or.phase_graph import PhaseGraph, Rules
from engine.oracle.possible_decisions import valences
from engine.protocols.asynchronous.ben_or import ben_or


def figures() -> Iterator[Figure]:
    """Ben-Or with the coin rule `parity`, and as many crashes as it tolerates."""
    for n, aim in ((3, 0.5), (5, 5.0), (7, 25.0)):
        yield _every_delivery(n, aim)
    for n, aim in ((3, 10.0), (5, 40.0), (7, 120.0)):
        yield _graph(n, aim)


def _positions(n: int) -> list[tuple[Asynchronous, Configuration]]:
    """Random runs of 60 steps, mostly deliveries, from mixed inputs."""
    random = Random(n)
    found = []
    for _ in range(12):
        inputs = tuple(random.choice((ATTACK, RETREAT)) for _ in range(n))
        model = Asynchronous(ben_or(n, None, "parity"), inputs, Faults(crashes=(n - 1) // 2))
        run = Run(model)
        for _ in range(60):
            if run.pending is None:
                break
            found.append((model, run.now))
            letters = [i for i, o in enumerate(run.pending.options) if o.label.startswith("deliver")]
            rare = not letters or random.random() < 0.02
            run.extend(random.randrange(len(run.pending.options)) if rare else random.choice(letters))
    return found


def _every_delivery(n: int, aim: float) -> Figure:
    """The median over all positions, each queried for the first time."""
    taken = []
    for model, now in _positions(n):
        began = perf_counter()
        valences(model, now)
        taken.append((perf_counter() - began) * 1000)
    parts = quantiles(taken, n=20)
    what = f"valency of every delivery, n={n}, f={(n - 1) // 2}"
    return Figure(what, parts[9], aim, "ms", f"95th percentile {parts[18]:.2f} ms, {len(taken)} positions")


def _graph(n: int, aim: float) -> Figure:
    f = (n - 1) // 2
    rules = Rules(n, n - f, n // 2, f, "parity")

    def built(generous: bool) -> Callable[[], object]:
        return lambda: PhaseGraph(rules, generous).table(n)

    both = timed(built(False), 5) + timed(built(True), 5)
    return Figure(f"all starting states of a round, n={n}, f={f}", both, aim, "ms")
