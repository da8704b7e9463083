"""What the simulator does only to a service: it chooses the clients' requests, and attacks timely weathers."""

from random import Random
from typing import Final

from engine.checker._earlier.enemy.run import Run
from engine.checker.replay._requests import MAX_WAITING as MAX_WAITING
from engine.checker.replay._requests import new_request as new_request
from engine.checker.setup import Letter
from engine.checker.world.acts import DEATH, HEAL, PARTITION, Act

TIMELY_STEPS: Final = (20, 60, 150)
"""The lengths of the runs in a weather that is not asynchronous."""


def random_request(run: Run, rng: Random) -> Letter | None:
    """Mostly a new one that is no read. Otherwise a client asks again, perhaps although it was answered."""
    history, count = run.world.history(run.state), len(run.world.service.operations)
    if history.holding and rng.random() < 0.4:
        return rng.choice(history.holding)
    new = new_request(run, rng.randrange(count if rng.random() < 0.4 else max(1, count - 1)))
    if new and (run.world.service.asks == "once" or rng.random() < 0.8):
        return new
    old = history.waiting if history.waiting and rng.random() < 0.7 else list(history.requests.values())
    return rng.choice(old) if old else new


def ask(run: Run, server: int, request: Letter | None) -> None:
    """A client that cannot go to this server goes to another, if it can."""
    allowed = run.world.servers_for(run.world.history(run.state), request) if request else ()
    if allowed and server not in allowed:
        server = allowed[0]
    if request and allowed and server not in run.state.down:
        run.handle(server, run.world.request(server, request))


def timely_run(run: Run, rng: Random) -> None:
    """Every message arrives in order, unless a partition stops it. Only the requests and faults are random."""
    world, interrupts, faults = run.world, rng.choice((0, 0.1, 0.3)), rng.choice((0.05, 0.15, 0.3))
    run.catch_up()
    for _ in range(rng.choice(TIMELY_STEPS)):
        run.budget.spend()
        if run.network.in_flight and rng.random() >= interrupts:
            run.deliver(run.network.in_flight.pop(0))
        elif rng.random() < faults:
            deaths = [Act(each, DEATH) for each in world.mortals(run.state.down)]
            cuts = [Act(each, PARTITION) for each in world.isolable(run.state)]
            if choices := [Act(0, HEAL)] if run.state.cut_off else cuts + deaths[: rng.choice((1, 9))]:
                run.do(rng.choice(choices))
        elif run.state.timers and not run.network.in_flight and rng.random() < 0.5:
            run.handle(*run.timeouts()[0])
        else:
            ask(run, rng.choice(world.servers), random_request(run, rng))
