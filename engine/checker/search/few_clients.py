"""Shortens a service's failing fault-free run, by leaving out the last clients of its script."""

from dataclasses import dataclass, fields, replace

from engine.checker.search.calm_runs import judged_run
from engine.checker.world.trace import Trace
from engine.checker.world.transitions import World
from engine.language.setup import Orders, Setup


@dataclass(frozen=True, eq=False)
class FewClients(Setup):
    """The setup `usual`, with only the first requests of its script."""

    usual: Setup | None = None


def with_clients(usual: Setup, clients: int) -> FewClients:
    if usual.service is None or not 0 < clients < len(usual.service.script):
        raise ValueError("the script does not have more clients than that")
    own = {each.name: getattr(usual, each.name) for each in fields(Setup)}
    own["service"] = replace(usual.service, script=usual.service.script[:clients])
    return FewClients(**own, usual=usual)


def with_fewest_clients(run: Trace, orders: Orders) -> Trace:
    """The run of the shortest beginning of the script that fails the same goal, if that run is shorter."""
    setup = run.world.setup
    if setup.service is None or run.failure is None or run.ending == "violation":  # That one ends early anyway.
        return run
    for clients in range(1, len(setup.service.script)):
        shorter = judged_run(World(with_clients(setup, clients), orders))
        if shorter.failure and shorter.failure.goal == run.failure.goal:
            return shorter if len(shorter.moves) < len(run.moves) else run
    return run
