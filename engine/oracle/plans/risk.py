"""The exact probability of a disaster under random message loss or random block discovery."""

from dataclasses import dataclass
from fractions import Fraction

from engine.model.orders import ATTACK
from engine.model.transitions import Faults
from engine.oracle.plans.adversary import Enemy
from engine.oracle.plans.plan import Plan, inputs_for
from engine.oracle.two_generals.odds import Odds, exact_odds
from engine.oracle.two_generals.odds import plan as odds_of
from engine.protocols.asynchronous.double_spend_odds import FORMULAS, percent
from engine.protocols.asynchronous.longest_chain import LongestChain
from engine.protocols.two_generals.information_levels import InformationLevels
from engine.protocols.two_generals.messengers import Messengers

MAX_ENUMERATED_ROUNDS = 6
"""The maximum number of rounds for enumerating runs: each round has four outcomes for every key."""


@dataclass(frozen=True, slots=True)
class Risk:
    """A plan's risk of failure under random faults.

    Attributes:
        disaster: the probability that one general attacks alone, or that a payment is reversed.
        odds: the probability of each outcome for two generals; None for other protocols.
        label: the method used.
    """

    disaster: Fraction
    odds: Odds | None
    label: str

    def within(self, enemy: Enemy) -> bool:
        """Whether the probabilities meet this adversary's `risk` and `success` thresholds."""
        success = self.odds is None or self.odds.both >= enemy.success
        return self.disaster <= enemy.risk and success


def risk(plan: Plan, enemy: Enemy) -> Risk | None:
    """The exact odds of a plan; None if nothing is random or the odds are not known.

    Two generals: each message is lost with probability `enemy.loss`, independently. Longest chain: the attacker
    has the plan's share of all work and never gives up, and `enemy.formula` names the formula. Nakamoto's is an
    approximation and too optimistic; Rosenfeld's is exact.
    """
    machine = plan.machine
    if isinstance(machine, LongestChain):
        label, formula = FORMULAS[enemy.formula]
        return Risk(Fraction(formula(percent(machine.share), machine.confirmations)), None, label)
    if enemy.loss is None:
        return None
    if isinstance(machine, Messengers):
        odds = odds_of(machine, enemy.loss)
        return Risk(odds.alone, odds, "exact, over all possible losses")
    if isinstance(machine, InformationLevels) and machine.rounds <= MAX_ENUMERATED_ROUNDS:
        model = plan.model(inputs_for(plan, ATTACK), Faults(captures=None, roads=plan.roads))
        odds = Odds.of(exact_odds(model, enemy.loss))
        return Risk(odds.alone, odds, "exact, over all keys and losses")
    return None
