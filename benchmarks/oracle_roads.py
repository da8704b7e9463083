"""The crash and capture solvers with cold caches, compared with the generic search where it finishes."""

from collections.abc import Iterator
from random import Random
from typing import Any

from benchmarks.report import Figure, timed
from engine.model.faults import Faults
from engine.model.orders import ATTACK, RETREAT
from engine.model.run import Run
from engine.model.timing.synchronous import Rounds
from engine.oracle import search
from engine.oracle.epistemic.knowledge import ladder
from engine.oracle.flood_set import solver as crashes
from engine.oracle.question import Question
from engine.oracle.two_generals import solver
from engine.protocols import machine


def figures() -> Iterator[Figure]:
    """Small armies compared with the search, large ones alone, messenger plans, and levels of knowledge."""
    for protocol in ("flood-set", "early-deciding"):
        yield _crashes(protocol, 4, 2, 2, 5, beside=True)
        yield _crashes(protocol, 10, 8, 8, 100)
        yield _crashes(protocol, 10, 9, 10, 5)
    yield _crashes("early-deciding", 10, 9, 10, 100, "uniform-agreement")
    yield _captures("act-on-acknowledgement", 2, beside=True, copies=20, acks=20)
    yield _captures("flooding-messengers", 2, copies=50)
    yield _captures("acknowledgements", 30, depth=30)
    for letters, aim in ((12, 5.0), (60, 30.0), (250, 500.0)):
        messages, marches = _letters(letters)
        plan: dict[str, Any] = {"messages": messages, "marches": marches}
        yield _captures("messenger-plan", aim, f"a plan of {letters} messages", **plan)
    for protocol, parameters in (
        ("acknowledgements", {"depth": 12}),
        ("act-on-acknowledgement", {"copies": 20, "acks": 20}),
    ):
        run = Run(
            Rounds(machine(protocol, **parameters), (ATTACK, None), Faults(captures=None))
        ).finish_honestly()
        what = f"knowledge ladder, {protocol} {_listed(parameters)}"
        yield Figure(what, timed(lambda run=run: ladder(run.model, run), 11), 1, "ms")


def _crashes(
    protocol: str, n: int, f: int, rounds: int, aim: float, about: str = "agreement", beside: bool = False
) -> Figure:
    army = machine(protocol, generals=n, faults=f, rounds=rounds)
    model = Rounds(army, (RETREAT, *(ATTACK,) * (n - 1)), Faults(crashes=f))
    question = Question(Run(model), about, False, frozenset({"scheduler"}), {}, "crashes")
    got = crashes.answer(question)
    taken = timed(lambda: crashes.answer(question), 5)
    note = got.verdict if got.cost is None else f"par {got.cost}"
    if beside:
        plain = timed(lambda: search.answer(question), 1)
        note += f"; the general search takes {plain / taken:,.0f} times as long"
    return Figure(f"{protocol}, n={n}, {rounds} rounds, {about}", taken, aim, "ms", note)


def _captures(protocol: str, aim: float, what: str = "", beside: bool = False, **parameters: object) -> Figure:
    model = Rounds(machine(protocol, **parameters), (ATTACK, None), Faults(captures=None))
    question = Question(Run(model), "agreement", False, frozenset({"network"}), {}, "captures")
    got = solver.answer(question)
    taken = timed(lambda: solver.answer(question), 5)
    note = got.verdict if got.cost is None else f"par {got.cost}"
    if beside:
        plain = timed(lambda: search.answer(question), 1)
        note += f"; the general search takes {plain / taken:,.0f} times as long"
    return Figure(what or f"{protocol}, {_listed(parameters)}", taken, aim, "ms", note)


def _listed(parameters: object) -> str:
    assert isinstance(parameters, dict)
    return ", ".join(f"{value} {name}" for name, value in parameters.items())


def _letters(count: int) -> tuple[list[tuple[int, int]], tuple[int, int]]:
    """A random messenger plan with `count` messages. Each general must receive half of those sent to it."""
    draw = Random(count)
    messages: list[tuple[int, int]] = []
    for number in range(1, count + 1):
        sender = draw.randrange(2)
        awaited = [0, *(j for j in range(1, number) if messages[j - 1][0] != sender)]
        messages.append((sender, draw.choice(awaited)))
    got = sum(sender == 1 for sender, _ in messages)
    return messages, (got // 2, (count - got) // 2)
