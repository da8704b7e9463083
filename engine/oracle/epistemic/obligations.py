"""A general's duty: to obey a loyal commander, or else to agree with the other loyal generals.

This duty depends on the world and not on what the general sees. Two worlds can look the same to a general yet
require different decisions. That is what makes agreement impossible (Lamport, Shostak, Pease 1982, section 2).
"""

from dataclasses import dataclass
from typing import Any

from engine.model.configuration import Configuration
from engine.model.properties import Verdict, describe_decisions, find_property
from engine.model.run import Run
from engine.model.transitions import Model
from engine.protocols.oral.interactive_consistency import InteractiveConsistency
from engine.util.fast_replace import replace


@dataclass(frozen=True, slots=True)
class Duty:
    """What a general must do in a world, and why.

    Attributes:
        order: the required decision; None if every decision is wrong, or none is.
        parted: whether every decision is wrong because the others already disagree.
        why: the reason, as a phrase without a full stop.
    """

    order: Any
    parted: bool
    why: str

    def broken_by(self, decision: Any) -> bool:
        """Whether this decision violates the duty."""
        return self.parted or (self.order is not None and decision != self.order)


def duty(run: Run[Configuration], general: int) -> Duty:
    """What a general must decide in a run. An unfinished run is completed honestly first.

    Validity comes first: a loyal commander's order, or the input in the two generals problem. If validity
    allows either decision, agreement requires the one that the other loyal generals make.
    """
    run = run.finish_honestly()
    model, now = run.protocol, run.now
    required = _by_validity(model, now, general)
    if required is not None:
        return required
    # A commander has given its order and need not agree.
    exempt = {general, 0} if model.machine.has_commander else {general}
    others = [p for p in model.loyal(now) if p not in exempt and now.decisions[p] is not None]
    decisions = {now.decisions[p] for p in others}
    if not decisions:
        return Duty(None, False, "nobody else is loyal")
    if len(decisions) > 1:
        return Duty(None, True, f"the others disagree: {describe_decisions(model, now, others)}")
    return Duty(decisions.pop(), False, describe_decisions(model, now, others))


def _by_validity(model: Model, now: Configuration, general: int) -> Duty | None:
    """The duty that validity alone imposes on a general; None if it imposes none."""
    if model.machine.has_commander and general == 0:
        return Duty(model.inputs[0], False, "it is his own order")
    if isinstance(model.machine, InteractiveConsistency):
        return None  # Its validity is about lists, which nobody decides.
    alone: dict[Any, Verdict] = {}
    for value in model.machine.verdicts:
        decisions = tuple(value if p == general else None for p in range(model.machine.processes))
        try:
            alone[value] = find_property(model, "validity").judge(model, replace(now, decisions=decisions))
        except KeyError:
            return None
    allowed = [value for value, verdict in alone.items() if verdict.holds]
    if len(allowed) != 1:
        return None
    verdict = alone[allowed[0]]
    return Duty(allowed[0], False, verdict.premise or verdict.why)
