"""The signed-messages solver, cold and after a move, compared with the generic search."""

from collections.abc import Iterator

from benchmarks.report import Figure, timed
from engine.model.configuration import Configuration
from engine.model.faults import Faults
from engine.model.orders import ATTACK, RETREAT
from engine.model.run import Run
from engine.model.timing.synchronous import Rounds
from engine.oracle.explore import explore
from engine.oracle.question import Question
from engine.oracle.signed.solver import answer
from engine.protocols import machine


def figures() -> Iterator[Figure]:
    """SM(2) with seven generals and SM(3) with ten, cold and after a move; SM(1) compared with a search."""
    yield _cold(7, 2, RETREAT, 7, 20)
    yield _cold(10, 3, ATTACK, 1, 100)
    yield _cold(10, 3, RETREAT, 10, 100)
    yield _after_a_move(10, 3)
    yield _beside_a_search(4, 1)


def _asked(n: int, m: int, order: str) -> Question:
    army = machine("signed-messages", generals=n, depth=m)
    start: Run[Configuration] = Run(Rounds(army, (order, *(None,) * (n - 1)), Faults(tuple(range(m + 1)))))
    return Question(start, "agreement", False, frozenset({"traitor"}), {}, "lies")


def _cold(n: int, m: int, order: str, par: int, aim: float) -> Figure:
    question = _asked(n, m, order)
    found = answer(question)
    assert found.cost == par
    taken = timed(lambda: answer(question), 21)
    return Figure(
        f"SM({m}), {n} generals, {order.upper()}: fewest lies",
        taken,
        aim,
        "ms",
        f"par {par}, including the winning line",
    )


def _after_a_move(n: int, m: int) -> Figure:
    question = _asked(n, m, RETREAT)
    line = answer(question).line
    assert line is not None
    moved = question.at(question.start.then(*line.picks[: n + 1]))
    taken = timed(lambda: answer(moved), 21)
    return Figure(f"SM({m}), {n} generals, after {n + 1} messages", taken, 10, "ms", "no cache")


def _beside_a_search(n: int, m: int) -> Figure:
    question = _asked(n, m, RETREAT)

    def search() -> int | None:
        return explore(question.start, question.reached, question.owners, measure="lies").cost

    assert search() == answer(question).cost
    taken, plain = timed(lambda: answer(question), 21), timed(search, 1)
    note = f"{plain / taken:,.0f} times faster than explore ({plain:,.0f} ms)"
    return Figure(f"SM({m}), {n} generals: fewest lies", taken, 20, "ms", note)
