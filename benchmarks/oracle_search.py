"""The oracle's searches: all schedules of Paxos, Lamport's mutual exclusion, and minimising a run."""

from collections.abc import Iterator

from benchmarks.report import Figure, timed
from engine.model.agents import Seeded
from engine.model.faults import Faults
from engine.model.orders import ATTACK, RETREAT
from engine.model.play_out import play
from engine.model.properties import find_property
from engine.model.run import Run
from engine.model.timing.asynchronous import Asynchronous
from engine.model.timing.synchronous import Rounds
from engine.oracle import search
from engine.oracle.minimize.shrink import shortest
from engine.oracle.question import Question, SearchLimits
from engine.oracle.theorems import paxos_search
from engine.protocols import machine


def figures() -> Iterator[Figure]:
    """Slow questions. The game answers them in the background and shows its progress."""
    yield _paxos("none", "impossible", 1_000)
    yield _paxos("ignore-accepted", "winnable", 1_000)
    yield _queue()
    yield _play(7, 2, (0, 5, 6), 4, 5_000)


def _paxos(mutant: str, verdict: str, aim: float) -> Figure:
    army = machine("paxos", proposers=2, ballots=1, mutant=mutant)
    model = Asynchronous(army, (ATTACK, RETREAT, None, None, None))
    question = Question(Run(model), "agreement", False, frozenset({"scheduler"}), measure="steps")
    found = paxos_search.answer(question)
    assert found.verdict == verdict
    taken = timed(lambda: paxos_search.answer(question), 5)
    what = f"Paxos, two ballots, mutant {mutant}: {verdict}"
    return Figure(what, taken, aim, "ms", f"{found.states:,} configurations")


def _queue() -> Figure:
    model = Asynchronous(machine("lamport-mutex", generals=2), (None, None))
    question = Question(Run(model), "mutual-exclusion", False, frozenset({"scheduler"}), measure="steps")
    found = search.answer(question)
    assert found.verdict == "winnable"
    taken = timed(lambda: search.answer(question), 9)
    return Figure(
        "Lamport mutex, 2 processes, fewest steps", taken, 200, "ms", f"{found.states:,} configurations"
    )


def _play(n: int, m: int, traitors: tuple[int, ...], seed: int, aim: float) -> Figure:
    army = machine("oral-messages", generals=n, depth=m)
    model = Rounds(army, (ATTACK, *(None,) * (n - 1)), Faults(traitors))
    agreement = find_property(model, "agreement")
    run = play(model, {"traitor": Seeded(seed)})

    def broken(now: object) -> bool:
        return not agreement.judge(model, now).holds

    assert broken(run.now)
    limits = SearchLimits(10**6)
    found = shortest(run, broken, {"traitor"}, {}, limits)
    assert found.minimal
    assert found.complete
    taken = timed(lambda: shortest(run, broken, {"traitor"}, {}, limits), 3)
    what = f"OM({m}), {n} generals, minimizing a run"
    lies = run.spent().get("lies", 0)
    return Figure(what, taken, aim, "ms", f"{lies} lies, {len(found.deviations)} of them matter")
