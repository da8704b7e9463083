"""Asks `knapsack.costs` about a whole army."""

from dataclasses import dataclass

from engine.model.orders import ATTACK, RETREAT, Order
from engine.oracle.oral.knapsack import INFINITE_COST, Condition, Costs, costs


@dataclass(frozen=True, slots=True)
class OralInstance:
    """The parameters of an instance of OM(m) in its initial state.

    Attributes:
        generals: n, including the commander.
        depth: m; more than n-2 counts as n-2.
        traitors: t, including a traitorous commander. All of them may lie.
        default: the order that breaks ties.
    """

    generals: int
    depth: int
    traitors: int
    commander_loyal: bool
    order: Order = ATTACK
    default: Order = RETREAT

    @property
    def loyal_count(self) -> int:
        """The number of loyal lieutenants."""
        return self.generals - 1 - self.traitors + (not self.commander_loyal)

    def applies(self, condition: Condition) -> bool:
        """Whether a condition applies to this instance; if not, it cannot be violated."""
        validity = self.commander_loyal and self.loyal_count >= 1
        agreement = self.loyal_count >= 2
        return {"agreement": agreement, "validity": validity}.get(condition, agreement or validity)

    def fewest_lies(self, condition: Condition) -> int | None:
        """The fewest lies that violate a condition; None if that is impossible or it does not apply."""
        candidates = []
        order = int(self.order == ATTACK)
        if condition != "agreement" and self.applies("validity"):
            c0, _, c1, _ = self._costs(order, False)
            candidates.append(c0 if order else c1)
        if condition != "validity" and self.applies("agreement"):
            _, c01, c10, _ = self._costs(order, True)
            candidates.append(min(c01, c10))
        least = min(candidates, default=INFINITE_COST)
        return None if least == INFINITE_COST else least

    def _costs(self, order: int, both: bool) -> Costs:
        tie = int(self.default == ATTACK)
        traitor_lieutenants = self.traitors - (not self.commander_loyal)
        return costs(
            min(self.depth, max(self.generals - 2, 0)),
            self.commander_loyal,
            order,
            True,
            both,
            self.loyal_count - 1 - both,
            traitor_lieutenants,
            (tie, tie),
        )
