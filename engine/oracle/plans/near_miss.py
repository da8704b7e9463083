"""Finds an attack that fails, to show why a plan holds.

It only illustrates the verdict of `assess`: a few simple strategies are tried, and the closest one is kept.
"""

from collections.abc import Iterator
from itertools import product
from typing import Any, Final

from engine.model.agents import Agent, Flip, Silent, Split
from engine.model.configuration import Choice
from engine.model.machine import Timing
from engine.model.orders import ATTACK, RETREAT
from engine.model.play_out import play
from engine.model.run import Run
from engine.oracle.plans.adversary import Case, Enemy, inputs, link_failures, placements
from engine.oracle.plans.plan import Plan, inputs_for
from engine.protocols.signed.signed_messages import SignedMessages
from engine.protocols.two_generals.messengers import Messengers

MAX_EVENTS: Final = 12_000
"""No further attack is tried once the journals of the earlier ones have this many entries."""


class _Forger(Agent):
    """Writes RETREAT in the names of others, and is otherwise honest."""

    def pick(self, run: Run[Any], choice: Choice) -> int:
        forged = choice.index(RETREAT) if choice.subject.process != choice.owner.seat else None
        return choice.honest if forged is None else forged


def near_miss(plan: Plan, enemy: Enemy) -> Run[Any] | None:
    """The closest of the attacks tried; None if no strategy here suits the plan and its enemy."""
    machine = plan.machine
    if isinstance(machine, Messengers) and enemy.captures:
        tried = (_with_captures(plan, enemy, spared) for spared in range(max(1, machine.rounds)))
        return max(tried, key=lambda run: run.spent().get("captures", 0))
    attacked = enemy.falls or (enemy.traitors if enemy.seats is None else enemy.seats)
    if not attacked or machine.timing is not Timing.ROUNDS or not machine.has_commander:
        return None
    runs, events = [], 0
    for run in _attacks(plan, enemy):
        runs.append(run)
        events += len(run.journal)
        if events > MAX_EVENTS:
            break
    return max(runs, key=_closeness, default=None)


def _with_captures(plan: Plan, enemy: Enemy, spared: int) -> Run[Any]:
    """The run of two generals in which the city passes `spared` times, then captures for as long as it can."""
    run: Run[Any] = Run(Case((), inputs_for(plan, ATTACK)).model(plan, enemy))
    while (choice := run.pending) is not None:
        captures = choice.subject.kind == "fate" and len(run.picks) >= spared
        run = run.then(len(choice.options) - 1 if captures else choice.honest)
    return run


def _attacks(plan: Plan, enemy: Enemy) -> Iterator[Run[Any]]:
    groups = list(placements(plan, enemy))
    full = [seats for seats in reversed(groups) if len(seats) == len(groups[-1])]
    if enemy.conditions == ("validity",):
        # It promises nothing if the commander is a traitor.
        full = [seats for seats in full if 0 not in seats] or full
    kinds: tuple[type[Agent], ...] = (Flip, Split)
    if isinstance(plan.machine, SignedMessages):
        kinds = (Split, Silent, _Forger)
    for cuts in link_failures(plan, enemy):
        for seats, kind in product(full, kinds if full[0] else kinds[:1]):
            case = Case(seats, next(inputs(plan, enemy, seats)), cuts)
            yield play(case.model(plan, enemy), {"traitor": kind()})


def _closeness(run: Run[Any]) -> tuple[int, ...]:
    """With seals: a forgery, then the latest news. With votes: the narrowest majority for ATTACK."""
    model = run.protocol
    machine, loyal = model.machine, [p for p in model.loyal(run.now) if p]
    faults = len(model.faults.roads.cuts) + bool(run.spent().get("lies"))
    if isinstance(machine, SignedMessages):
        seals = (len(chain.signers) for p in loyal for chain in run.now.states[p].held)
        return any(entry.writer >= 0 for entry in run.journal), max(seals, default=0), faults
    finals = [ballot for p in loyal for ballot in machine.ballots(p, run.now.states[p])[:1]]
    margin = min((abs(2 * ballot.attacks - len(ballot.votes)) for ballot in finals), default=0)
    return faults, all(ballot.result == ATTACK for ballot in finals), -margin
