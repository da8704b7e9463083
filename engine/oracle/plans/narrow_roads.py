"""Oral messages over links with limited capacity per round.

A link that is never full is equivalent to a perfect one, for which there are exact solvers. Where links can
overflow, searching all lies takes too long, but a few traitors who flip every order they relay often succeed.
"""

from collections import Counter
from math import perm

from engine.model.agents import Flip
from engine.model.configuration import Configuration
from engine.model.play_out import play
from engine.model.run import Run
from engine.oracle.plans.adversary import Adversary, AdversaryCase, conditions_of, inputs
from engine.oracle.plans.attacks import Attack
from engine.oracle.plans.plan import Plan
from engine.protocols.oral.oral_messages import OralMessages
from engine.util.fast_dataclasses import replace


def link_loads(machine: OralMessages) -> tuple[int, ...]:
    """For each round, the number of messages in one direction on a link that it uses, if nobody is silent.

    Round 1 has the commander's order. In round r a lieutenant relays one message for each chain of r - 2
    intermediaries: (n-3)(n-4)... messages. Traitors cannot add more, since each is about one such chain.
    """
    others = max(0, machine.processes - 3)
    return 1, *(perm(others, round_ - 2) for round_ in range(2, machine.rounds + 1))


def max_link_load(machine: OralMessages) -> int:
    """The maximum number of messages on one link in one direction in a round, whatever traitors do."""
    return max(link_loads(machine))


def without_capacity_limit(plan: Plan, adversary: Adversary) -> Plan:
    """The plan without its capacity limit if its links are never full; otherwise the plan itself."""
    machine, capacity = plan.machine, plan.roads.capacity
    if capacity is None or not isinstance(machine, OralMessages) or adversary.delays or adversary.replays:
        return plan
    return (
        replace(plan, roads=replace(plan.roads, capacity=None)) if max_link_load(machine) <= capacity else plan
    )


def flipping_attack(plan: Plan, adversary: Adversary) -> Attack | None:
    """An attack in which the adversary's seats, or as few lieutenants as possible, flip every order.

    None if that does not break the plan. It is tried only where links can overflow, and need not be the
    cheapest attack, unless nobody has to lie.
    """
    machine = plan.machine
    if not isinstance(machine, OralMessages) or plan.roads.capacity is None or not adversary.only_lies:
        return None
    most = min(adversary.traitors, machine.processes - 2)
    groups = [tuple(range(1, count + 1)) for count in range(most + 1)]
    for seats in groups if adversary.seats is None else [tuple(sorted(adversary.seats))]:
        for initial in inputs(plan, adversary, seats):
            model = AdversaryCase(seats, initial).model(plan, adversary)
            run = play(model, {"traitor": Flip()})
            for condition in conditions_of(adversary, machine):
                if not condition.judge(model, run.now).holds:
                    return Attack(condition.name, seats, run.spent().get("lies", 0), run, least=not seats)
    return None


def describe_congestion(run: Run[Configuration]) -> str:
    """Describe how many messages the busiest link loses, and when; "" if none are lost."""
    model = run.protocol
    sent = Counter((e.round, e.process, e.peer) for e in run.journal if e.kind == "sent")
    lost = Counter((e.round, e.process, e.peer) for e in run.journal if e.kind == "lost")
    if not lost:
        return ""
    link, most = max(lost.items(), key=lambda each: each[1])
    when = "the last round" if link[0] == model.machine.rounds else f"round {link[0]}"
    every = "each road" if set(lost.values()) == {most} else "a road"
    return f"In {when} {every} loses {most} of {sent[link]} letters"
