"""The fewest-lies solver, compared with a MaxSAT solver on the same questions."""

from collections.abc import Callable, Iterator
from functools import partial
from statistics import median
from time import perf_counter

from benchmarks.report import Figure, timed
from engine.model.configuration import Configuration
from engine.model.run import Run
from engine.model.transitions import Model
from engine.oracle.oral.knapsack import costs, majority_costs, uniform_majority_costs
from engine.oracle.oral.solver import answer
from tests.engine.oracle.armies import Setting, army, asked, seated, settings_of
from tests.engine.oracle.maxsat import Clauses
from tests.engine.oracle.oral.instance import OralInstance

SHARED = [setting for setting in settings_of(7, 2) if setting[:2] == (7, 2)]
"""The setting that the MaxSAT solver also answers: OM(2) with seven generals. Larger ones take minutes."""

TRAITORS = (0, 7, 8, 9)
"""Traitors in OM(3) with ten generals who need 11 lies to break agreement."""


def figures() -> Iterator[Figure]:
    """All 840 settings, two large armies, and a hint in OM(3) with ten generals, cold and after a move."""
    everything = list(settings_of(10, 3))
    taken = timed(lambda: _counted(everything), 11)
    each = timed(lambda: _counted(SHARED), 11) / len(SHARED)
    solver = timed(lambda: _solved(SHARED), 1) / len(SHARED)
    note = f"OM(2), 7 generals: MaxSAT takes {solver / each:,.0f} times as long ({solver:.1f} ms each)"
    yield Figure(f"all {len(everything)} settings, n=3..10, m=0..3", taken, 100, "ms", note)
    for n, m, t, aim in ((13, 4, 5, 5), (25, 7, 8, 50)):
        large: list[Setting] = [(n, m, t, "attack", False, "agreement")]
        what = f"fewest lies, OM({m}), {n} generals, {t} traitors"
        yield Figure(what, timed(partial(_counted, large), 11), aim, "ms")
    yield from _hints()


def _clear_caches() -> None:
    """Clear the oracle's caches."""
    for known in (costs, majority_costs, uniform_majority_costs):
        known.cache_clear()


def _counted(settings: list[Setting]) -> None:
    _clear_caches()
    for n, m, t, order, loyal, condition in settings:
        OralInstance(n, m, t, loyal, order).fewest_lies(condition)


def _solved(settings: list[Setting]) -> None:
    for n, m, t, order, loyal, condition in settings:
        Clauses(n, m, seated(n, t, loyal), order).fewest_lies(condition)


def _hints() -> Iterator[Figure]:
    """Hints in a winnable game: cold, after one move, and with the witness played to its end."""
    model = army(10, 3, TRAITORS)
    won = answer(asked(model, "agreement")).line
    assert won is not None
    at = Run(model, won.picks[:300])

    def asks(run: Run[Configuration]) -> float:
        return _took(lambda: answer(asked(run, "agreement")))

    def cold() -> float:
        _clear_caches()
        return asks(_uncached(at))

    def moved() -> float:
        run = _uncached(at)
        asks(run)
        return asks(run.then(won.picks[300]))

    def played() -> float:
        line = answer(asked(at, "agreement")).line
        return _took(lambda: getattr(line, "picks", ()))

    what = "a hint, OM(3), 10 generals, 300 messages sent"
    solver = _took(lambda: Clauses(10, 3, TRAITORS, "attack").fewest_lies("agreement"))
    first, then, line = (median(measured() for _ in range(11)) for measured in (cold, moved, played))
    note = f"MaxSAT, before the first message: {solver / first:,.0f} times as long ({solver:,.0f} ms)"
    yield Figure(f"{what}, cold", first, 100, "ms", note)
    yield Figure(
        "the same after one more message", then, 10, "ms", f"cold takes {first / then:.0f} times as long"
    )
    note = "computed on demand; mostly the cost of the run itself"
    yield Figure("the hint's full winning line", line, 100, "ms", note)


def _uncached(run: Run[Configuration]) -> Run[Configuration]:
    """The same run with a new model, so that nothing about it is cached."""
    model, copy = run.model, run.then()
    assert isinstance(model, Model)
    copy.model = model.with_machine(model.machine)
    return copy


def _took(work: Callable[[], object]) -> float:
    began = perf_counter()
    work()
    return (perf_counter() - began) * 1000
