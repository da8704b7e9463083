"""The oracle's entry point: tries each specialised solver, then exhaustive search, then simulation."""

from collections.abc import Callable, Iterator
from dataclasses import replace
from importlib import import_module
from typing import Any, Final

from engine.model.machine import Machine
from engine.model.versions import RulesVersion
from engine.oracle import search
from engine.oracle.question import DEFAULT_LIMITS, Answer, Question, SearchLimits, Unanswerable, stopped_after

_WITH_SIMULATION: Final = SearchLimits(simulation=DEFAULT_LIMITS)


def ask(question: Question, limits: SearchLimits = _WITH_SIMULATION) -> Answer:
    """The exact answer to a question; "unknown" if a limit was reached or the outcome depends on chance.

    After a limit, `limits.simulation` may still find a winning line. Such an answer has no cost.
    """
    answer = _solver_answer(question, limits)
    if answer.verdict == "unknown" and answer.because.limit and limits.simulation:
        from engine.oracle.simulate import after_search, can_simulate

        if can_simulate(question):
            return after_search(question, answer, limits.simulation)
    return answer


def _solver_answer(question: Question, limits: SearchLimits) -> Answer:
    for solver in (*solvers(question.model.machine, "answer"), search.answer):
        try:
            answer: Answer = solver(question, limits)
        except Unanswerable:
            continue
        if answer.because == stopped_after(answer.states):
            return replace(answer, because=limits.reason(answer.states))
        return answer
    raise AssertionError("the search answers every question")


# Finds the specialised solvers of a protocol. They are imported when it is first asked about.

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
        if found := getattr(import_module(module), function, None):
            yield found
