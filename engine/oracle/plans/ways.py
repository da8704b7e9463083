"""Count the traitor behaviours that break a signed-messages plan, by enumeration."""

from dataclasses import dataclass
from typing import Final

from engine.model.configuration import Configuration
from engine.oracle.plans.adversary import Case, Enemy, conditions_of, inputs, placements
from engine.oracle.plans.plan import Plan
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits

MAX_STOLEN: Final = 2
"""The maximum number of stolen keys for counting. Each extra key multiplies the behaviours by hundreds."""


@dataclass(frozen=True, slots=True)
class BehaviourCounts:
    total: int
    broken: int


def behaviour_counts(
    plan: Plan, enemy: Enemy, patience: SearchLimits = DEFAULT_LIMITS
) -> BehaviourCounts | None:
    """Count the traitors' behaviours over all their seats and orders; None if a limit was reached.

    Raises:
        KeyError: the protocol has no such property.
        ValueError: too many keys are stolen.
    """
    if len(plan.machine.stolen) > MAX_STOLEN:
        raise ValueError(f"at most {MAX_STOLEN} seals can be stolen when counting all behaviours")
    total = broken = states = 0
    conditions = conditions_of(enemy, plan.machine)
    for seats in placements(plan, enemy):
        for initial in inputs(plan, enemy, seats):
            model = Case(seats, initial).model(plan, enemy)
            # Behaviours that lead to equal configurations have equal outcomes, so they are counted together.
            rounds: dict[Configuration, int] = {model.initial(): 1}
            while rounds:
                after: dict[Configuration, int] = {}
                for begin, count in rounds.items():
                    stack = [begin]
                    while stack:
                        now = stack.pop()
                        states += 1
                        if patience.should_stop(states):
                            return None
                        choice = model.choice(now)
                        if choice is None:
                            total += count
                            verdicts = (condition.judge(model, now) for condition in conditions)
                            broken += count * any(verdict.stated and not verdict.holds for verdict in verdicts)
                            continue
                        for option in range(len(choice.options)):
                            successor = model.apply(now, option)
                            if successor.picked:
                                stack.append(successor)
                            else:
                                after[successor] = after.get(successor, 0) + count
                rounds = after
    return BehaviourCounts(total, broken)
