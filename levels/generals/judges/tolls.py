"""Judges an assignment of price lists to armies: no army may be able to pay its bill.

Needs the armies in `worlds`.
"""

from collections.abc import Mapping
from typing import Any, NamedTuple

from engine.oracle.plans.plan import Plan, bill
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from engine.protocols import PROTOCOLS
from levels.generals.judges import Judge, Outcome, PlanSetting


class Bill(NamedTuple):
    army: str
    due: int
    purse: int

    @property
    def payable(self) -> bool:
        return self.due <= self.purse


class TollLedger(NamedTuple):
    bills: tuple[Bill, ...]


class Tolls(Judge):
    """Each world gives one army's protocol, and the knob with the same index selects its price list.

    An option sets `price`, the unit price of each resource, and `purse`, the army's budget.
    """

    together = True
    listed = False
    verdicts = {True: "all are ruined", False: "somebody gets through", None: "not known"}

    def sentence(self) -> str:
        return "no army can pay its bill"

    def outcome(self, setting: PlanSetting, limits: SearchLimits = DEFAULT_LIMITS) -> Outcome:
        bills = []
        for place, (world, knob) in enumerate(zip(self.task.worlds, self.knobs(), strict=True)):
            terms = next(choice.set for choice in knob.choices if choice.label == setting.labels[place])
            bills.append(
                Bill(knob.title, bill_for(self.stage.scenario.given, world, terms["price"]), terms["purse"])
            )
        solvent = [each.army for each in bills if each.payable]
        why = f"{solvent[0]} can pay." if solvent else "No army can pay."
        return Outcome(not solvent, why, details=TollLedger(tuple(bills)))


def bill_for(scenario: Mapping[str, Any], world: Mapping[str, Any], price: Mapping[str, int]) -> int:
    """An army's bill under a price list, in a run without faults."""
    keys = {**scenario, **world}
    protocol = PROTOCOLS[keys.get("protocol", "oral-messages")]
    built = {name: value for name, value in keys.items() if name in protocol.built}
    used = bill(Plan.of(protocol.id, **built))
    return sum(cost * used[name] for name, cost in price.items())
