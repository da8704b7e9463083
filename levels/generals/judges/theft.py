"""Judges how many confirmations each shop waits for: no double spend may be profitable.

Needs `enemy.goods`, which says what each shop sells, and a knob named after each of them.
"""

from functools import cache
from typing import NamedTuple

from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from engine.protocols.asynchronous.longest_chain import Theft, best_theft
from engine.util.grammar import join_names
from levels.format.level import Stage
from levels.format.plan_tables import PlanTask
from levels.generals.judges import Judge, Outcome, PlanSetting
from levels.generals.tasks.race import REWARD


class BestThefts(NamedTuple):
    """The thief's most profitable strategy against each shop."""

    by_shop: dict[str, Theft]


class Thefts(Judge):
    """`enemy.goods` gives the value of each shop's goods, and the knob with the shop's name sets its wait.

    The scenario gives the thief's share of the mining power. He gives up at the optimal point.
    """

    listed = False
    verdicts = {True: "no theft pays", False: "a theft pays", None: "not known"}

    def __init__(self, stage: Stage, task: PlanTask) -> None:
        super().__init__(stage, task)
        self._best = cache(best_theft)

    def sentence(self) -> str:
        return "no theft pays, no matter when the thief gives up"

    def outcome(self, setting: PlanSetting, limits: SearchLimits = DEFAULT_LIMITS) -> Outcome:
        share = self.stage.scenario.value("share") / 100
        thefts = {
            shop: self._best(share, setting.other[shop], setting.enemy["goods"][shop] / REWARD)
            for knob in self.knobs()
            if (shop := knob.sets)
        }
        paying = [shop for shop, theft in thefts.items() if theft.gain > 0]
        why = "No theft pays."
        if paying:
            shop = max(paying, key=lambda shop: thefts[shop].gain)
            why = (
                f"Stealing {join_names(paying)} pays: the thief gets away with the {shop} "
                f"{thefts[shop].works:.0%} of the time, which outweighs the blocks that he wastes."
            )
        return Outcome(not paying, why, details=BestThefts(thefts))
