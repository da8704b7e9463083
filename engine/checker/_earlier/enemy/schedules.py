"""Runs on reliable links. Every message arrives once, so the enemy's only weapon is the order of events.

Each link has a speed, and some are very slow. A message on a slow link is then overtaken by whole exchanges on
the others, which a uniform choice would almost never allow.
"""

from collections import defaultdict
from random import Random
from typing import Final

from engine.checker._earlier.enemy.clients import MAX_WAITING, ask, new_request
from engine.checker._earlier.enemy.run import Run
from engine.checker._earlier.enemy.traitors import Traitors
from engine.checker.world.acts import DEATH, Act

LENGTHS: Final = (15, 40, 90)
"""The steps of a run, after which all remaining messages arrive in order."""
LIES: Final = (1, 2, 3, 4, 6, 8, 12, 30)
"""The most lies in a run. Often it takes silence after a few lies to leave somebody out."""
BACKLOG: Final = 24
"""With so many messages in flight, nothing happens until one has arrived."""
CLIENTS: Final = (3, 3, 4, 4, 5, 6, 8, 16)
"""The most clients in a run. After the last, the slow messages reach servers that have nothing to do."""
STRAGGLERS: Final = 30
OVERTAKING: Final = 500
"""So many of a run's first messages are each held back, for up to so many steps of the others."""
_SPEEDS: Final = ((1.0,), (1.0, 1.0, 0.1, 0.002), (1.0, 0.02))


def scheduled_run(run: Run, rng: Random, traitors: Traitors) -> None:
    """Each run draws its own rates (swarm testing)."""
    world, choices = run.world, rng.choice(_SPEEDS)
    speeds = defaultdict[object, float](lambda: rng.choice(choices))
    rates = {
        "timeout": rng.choice((0.01, 0.1, 0.5)),
        "lie": rng.choice((0.1, 0.5, 2)) if world.traitors else 0,
        "death": rng.choice((0, 0.05)) if world.enemy.deaths else 0,
    }
    by_message = world.enemy.reorders and rng.random() < 0.5
    most_lies = rng.choice(LIES)
    clients = _Clients(run, rng) if world.enemy.clients else None
    traitors.begin()
    run.catch_up()
    for _ in range(rng.choice(LENGTHS)):
        run.budget.spend()
        if traitors.told >= most_lies:
            rates["lie"] = 0
        in_flight = run.network.in_flight
        if world.traitors:
            traitors.remember(in_flight)
            if not (in_flight or run.state.timers) and run.deeds and world.unmet(run.state):
                return  # Silence from now on leaves the work half done.
        ready = [in_flight[at] for at in world.places(tuple(in_flight))]
        options: dict[int | str, float] = {
            each: speeds[each if by_message else world.envelope(each)[:2]] * traitors.interest(each)
            for each in ready
        }
        if len(in_flight) < BACKLOG:
            options |= {kind: rate for kind, rate in rates.items() if kind != "timeout" or run.state.timers}
            options |= clients.options() if clients else {}
        if not any(options.values()):
            return
        option = rng.choices(list(options), list(options.values()))[0]
        if clients and option in clients.rates:
            clients.take(option)
        else:
            _take(run, rng, traitors, option)
        if by_message and clients and isinstance(option, int) and rng.random() < 0.5:
            # Stale messages do the most harm right after the one that has overtaken them.
            link = world.envelope(option)[:2]
            speeds.update({each: 1.0 for each in in_flight if world.envelope(each)[:2] == link})
        if rng.random() < 0.03:
            speeds.clear()


def overtake(run: Run, late: int) -> None:
    """One message is late, with any that must stay behind it. All others arrive, and then timers run out."""
    world, in_flight = run.world, run.network.in_flight
    for step in range(OVERTAKING):
        ready = (in_flight[at] for at in world.places(tuple(in_flight)))
        message = next((each for each in ready if each != late), None)
        if message is not None:
            in_flight.remove(message)
            run.deliver(message)
        elif run.state.timers and len(in_flight) < BACKLOG:
            run.handle(*run.timeouts()[step % len(run.state.timers)])
        else:
            return


def _take(run: Run, rng: Random, traitors: Traitors, option: int | str) -> None:
    if isinstance(option, int):
        run.network.in_flight.remove(option)
        run.deliver(option)
    elif option == "timeout":
        run.handle(*rng.choice(run.timeouts()))
    elif option == "lie":
        traitors.lie_to(run, rng.choice(traitors.loyal(run)))
    elif mortals := run.world.mortals(run.state.down):
        run.do(Act(rng.choice(mortals), DEATH))


class _Clients:
    """The clients of one run. Only what they can do now is an option, so that no step is wasted."""

    def __init__(self, run: Run, rng: Random) -> None:
        self._run, self._rng, self._most = run, rng, rng.choice(CLIENTS)
        self._mix = [rng.choice((1, 3)) for _ in run.world.service.operations]
        self.rates: dict[int | str, float] = {
            "new": rng.choice((0.1, 0.3, 1, 3)),
            "again": 0 if run.world.service.asks == "once" else rng.choice((0.02, 0.2)),
            "done": rng.choice((0.03, 0.3, 1)),
        }

    def options(self) -> dict[int | str, float]:
        history = self._run.world.history(self._run.state)
        has_room = len(history.requests) < self._most and len(history.waiting) < MAX_WAITING
        possible = {"new": has_room and self._free(), "again": history.requests, "done": history.holding}
        return {kind: self.rates[kind] for kind in possible if possible[kind]}

    def _free(self) -> list[int]:
        world, state = self._run.world, self._run.state
        return [each for each in world.servers if each not in world.history(state).busy | state.down]

    def take(self, option: int | str) -> None:
        run, rng = self._run, self._rng
        history = run.world.history(run.state)
        if option == "new":
            operation = rng.choices(range(len(self._mix)), self._mix)[0]
            ask(run, rng.choice(self._free()), new_request(run, operation))
        else:
            letters = history.holding if option == "done" else list(history.requests.values())
            ask(run, rng.choice(run.world.servers), rng.choice(letters))
