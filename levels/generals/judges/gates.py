"""Judges redundant routes for an order: closed gates must never, or only rarely, stop every copy."""

from collections.abc import Mapping
from fractions import Fraction
from typing import Any, NamedTuple

from engine.oracle.plans.gates import GateOdds, RouteGates, minimum_cut, odds
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from engine.util.grammar import join_names, with_verb
from levels.generals.judges import Judge, Outcome, PlanSetting

EVENINGS = 100


def probability(enemy: Mapping[str, Any], name: str) -> Fraction:
    return Fraction(*enemy[name]) if name in enemy else Fraction(0)


def _gates(enemy: Mapping[str, Any]) -> str:
    return "single gate" if enemy["gates"] == 1 else f"{enemy['gates']} gates"


class Blockade(NamedTuple):
    """Gates that stop every messenger when they are closed."""

    gates: tuple[str, ...]


class ResidualRisk(NamedTuple):
    """The probability that a plan fails if each gate is closed at random with probability `closed`."""

    closed: Fraction
    fails: Fraction


class Forecast(NamedTuple):
    """The odds of a plan that is judged by its risk."""

    odds: GateOdds


class Gates(Judge):
    """`enemy` has either `gates`, the number it can close, or the probabilities `closed`, `loss` and `risk`."""

    def sentence(self) -> str:
        if "gates" in self.task.enemy:
            return f"no {_gates(self.task.enemy)} can stop all copies"
        risk = probability(self.task.enemy, "risk")
        return f"a lone march on fewer than {risk.numerator} in {risk.denominator} evenings"

    def named(self, setting: PlanSetting) -> str:
        if not all(label.isdecimal() for label in setting.labels):
            return super().named(setting)
        return f"By road: {join_names(setting.labels)}"

    def outcome(self, setting: PlanSetting, limits: SearchLimits = DEFAULT_LIMITS) -> Outcome:
        riders: list[RouteGates] = [frozenset(gates) for gates in setting.other.get("riders", ())]
        if not riders:
            raise ValueError("send at least one messenger")
        enemy = setting.enemy
        stopped = minimum_cut(riders, enemy["gates"]) if "gates" in enemy else None
        if stopped is not None:
            return Outcome(False, f"{with_verb(stopped, 'stops', 'stop')} them all.", details=Blockade(stopped))
        chances = odds(riders, probability(enemy, "closed"), probability(enemy, "loss"))
        if "gates" in enemy:
            risk = ResidualRisk(probability(enemy, "closed"), chances.lost)
            verb = "stops" if enemy["gates"] == 1 else "stop"
            return Outcome(True, f"No {_gates(enemy)} {verb} them all.", details=risk)
        holds = chances.lost < probability(enemy, "risk")
        why = f"Nobody gets through on {float(chances.lost) * 100:.3g}% of evenings."
        return Outcome(holds, why, details=Forecast(chances))
