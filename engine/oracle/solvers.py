"""Finds the specialised solvers of a protocol. They are imported when it is first asked about."""

from collections.abc import Callable, Iterator
from importlib import import_module
from typing import Any, Final

from engine.model.machine import Machine
from engine.model.versions import RulesVersion

_SOLVERS: Final = {
    "ben-or": ("ben_or.solver", "theorems.ben_or", "breaks.ben_or", "ben_or.valency"),
    "flood-set": ("flood_set.solver",),
    "gossip-membership": ("breaks.gossip_membership",),
    "information-levels": ("probability",),
    "interactive-consistency": ("oral.interactive_consistency",),
    "lamport-mutex": ("theorems.mutual_exclusion",),
    "longest-chain": ("probability",),
    "messengers": ("two_generals.solver",),
    "naming": ("theorems.naming",),
    "oral-messages": ("oral.solver",),
    "oral-messages-on-graph": ("theorems.oral_on_graph",),
    "paxos": ("theorems.paxos", "breaks.paxos", "breaks.paxos_duel", "theorems.paxos_search"),
    "pbft": ("theorems.pbft", "breaks.pbft", "breaks.pbft_liveness"),
    "phase-king": ("theorems.phase_king",),
    "push-gossip": ("theorems.push_gossip", "probability"),
    "raft": ("theorems.raft", "breaks.raft"),
    "reliable-broadcast": ("theorems.reliable_broadcast", "breaks.reliable_broadcast"),
    "ricart-agrawala": ("theorems.mutual_exclusion",),
    "signed-messages": ("signed.solver",),
}
"""A machine's `id` -> its modules in `engine.oracle`, in the order in which they are tried."""


def solver_modules(machine: Machine) -> Iterator[str]:
    """The names of the modules for a machine and for the protocols that it extends."""
    for kind in type(machine).__mro__:
        for name in _SOLVERS.get(vars(kind).get("id", ""), ()):
            # Saved games with rules version 1 predate the breaks, and must replay with the same line.
            if not name.startswith("breaks.") or RulesVersion(machine.rules).has_newer_oracle:
                yield f"engine.oracle.{name}"


def solvers(machine: Machine, function: str) -> Iterator[Callable[..., Any]]:
    """The functions with this name in the machine's modules."""
    for module in solver_modules(machine):
        if found := vars(import_module(module)).get(function):
            yield found
