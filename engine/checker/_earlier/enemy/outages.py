"""Faults that go on for long. They reach the limit of a counter, such as "give up after 40 tries"."""

from collections.abc import Callable, Collection, Iterator
from typing import Final, NamedTuple

from engine.checker._earlier.enemy.run import Run
from engine.checker.world.transitions import World

BURST: Final = 60
"""The most messages that arrive between two timeouts."""


class Outage(NamedTuple):
    """The messages that are lost, and the processes whose timers do not run out. The others take turns."""

    loses: Callable[[int], bool]
    slow: Collection[int] = ()


def outages(world: World) -> list[Outage]:
    """All messages are lost, or all of one kind. Or one process times out alone, and nobody hears it.

    On a map, a process depends on a few neighbours, so it may also hear nothing while all the others go on.
    """

    def of_kind(kind: str) -> Outage:
        return Outage(lambda message: world.envelope(message).letter.kind == kind)

    everybody = set(range(world.machine.processes))
    alone = (Outage(lambda _: True, everybody - {process}) for process in sorted(everybody))
    deaf = [partition(world, {process}) for process in sorted(everybody)] if world.setup.links else []
    return [Outage(lambda _: True), *deaf, *map(of_kind, world.setup.letters), *alone]


def partition(world: World, cut_off: Collection[int]) -> Outage:
    """Some processes hear nothing and do nothing."""
    return Outage(lambda message: world.envelope(message).receiver in cut_off, cut_off)


def deliver_unless_from(run: Run, unheard: int | None, limit: int) -> None:
    """Delivers up to `limit` messages in order, but loses those from one process to the others."""
    run.catch_up()
    for _ in range(limit):
        if not run.network.in_flight:
            return
        message = run.network.in_flight.pop(0)
        sender, receiver, _letter = run.world.envelope(message)
        if sender != unheard or receiver == sender:
            run.deliver(message)


def during(run: Run, outage: Outage) -> Iterator[None]:
    """Takes the steps of a run, and yields before each timeout. It ends if the run stops or loops."""
    seen, last = set[object](), -1
    while True:
        for _ in range(BURST):
            run.network.take(outage.loses)
            if not run.network.in_flight:
                break
            run.deliver(run.network.in_flight.pop(0))
        yield
        timers = [each for each in run.timeouts() if each.process not in outage.slow]
        now = run.state, last, tuple(run.network.in_flight)
        if now in seen or not (timers or run.network.in_flight):
            return
        seen.add(now)
        if timers:
            last, timer, _ = min(timers, key=lambda each: (each.process <= last, each.process))
            run.handle(last, timer)
