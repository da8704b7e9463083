"""After a deed or a reply, a probe isolates or crashes its process, and sees whether others contradict it."""

from itertools import islice
from typing import Final

from engine.checker._earlier.enemy.clients import ask, new_request
from engine.checker._earlier.enemy.outages import during, partition
from engine.checker._earlier.enemy.run import Run

PROBE_TIMEOUTS: Final = 4
"""How long the others get to do a deed of their own."""


def probe(run: Run) -> None:
    """Tries copies of the run. If the doer relies on a group of three or more, one of those is cut off too."""
    world, doer, roles = run.world, run.doer, run.world.machine.role_ids
    if world.setup.service:
        _read_elsewhere(run)
        return
    helpers = [{each} for each, role in enumerate(roles) if role != roles[doer] and roles.count(role) > 2]
    for helper in helpers or [set()]:
        if world.unmet(run.state):
            _wait_for_a_deed(run.fork(), {doer, *helper}, forgetful=None)
        if run.may_crash(doer):
            _wait_for_a_deed(run.fork(), helper, forgetful=doer)


def _wait_for_a_deed(run: Run, cut_off: set[int], forgetful: int | None) -> None:
    run.network.take()
    if forgetful is not None:
        run.crash(forgetful)
        run.catch_up()
    deeds = run.deeds
    for _ in islice(during(run, partition(run.world, cut_off)), 1 + PROBE_TIMEOUTS):
        if run.deeds > deeds:
            return


def _read_elsewhere(run: Run) -> None:
    """A new client reads at each other server, while the doer is cut off."""
    for server in (each for each in run.world.servers if each != run.doer):
        copy, request = run.fork(), new_request(run, operation=-1)
        copy.network.take()
        outage = partition(run.world, {run.doer})
        for _ in range(PROBE_TIMEOUTS if request else 0):
            ask(copy, server, request)
            next(during(copy, outage))
            if request and request not in run.world.history(copy.state).waiting:
                break
            copy.time_out(server)
            next(during(copy, outage))
