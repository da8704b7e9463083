"""Judges how two control towers assign landing slots, even if all messages between them are lost.

Needs `landing-slots`. No slot may go to two planes, and at most one plane may be left circling.
"""

from dataclasses import replace
from typing import Any, NamedTuple

from engine.model.day import Fault, day
from engine.model.faults import Faults
from engine.model.run import Run
from engine.oracle.plans.plan import inputs_for
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from engine.protocols.middleware.landing_slots import LandingSlots, circling
from engine.util.grammar import join_names, quantity
from levels.generals.judges import Outcome, PlanSetting
from levels.generals.judges.oracle import Oracle, plan_of


class Hour(NamedTuple):
    """The planes that call each tower, the towers that assigned each slot, and the planes left circling."""

    planes: tuple[int, ...]
    slots: tuple[tuple[str, ...], ...]
    circling: int

    @property
    def problem(self) -> str:
        """What is wrong, for an hour that breaks the plan."""
        if clash := next((slot for slot, towers in enumerate(self.slots, 1) if len(towers) > 1), 0):
            return f"Two planes get slot {clash}."
        return f"{quantity(self.circling, 'plane')} {'is' if self.circling == 1 else 'are'} left circling."


class DeadRadio(NamedTuple):
    """Each hour of the task, played without messages. `failed` is the index of the one that fails."""

    hours: tuple[Hour, ...]
    failed: int | None = None


class Slots(Oracle):
    """The protocol must be `landing-slots`. Each of the `worlds` is an hour with different traffic."""

    together = True
    listed = False

    def sentence(self) -> str:
        return "no two planes share a slot, and at most one circles, even if the radio is dead"

    def baseline_run(self, setting: PlanSetting) -> Run[Any] | None:
        return None

    def outcome(self, setting: PlanSetting, limits: SearchLimits = DEFAULT_LIMITS) -> Outcome:
        variants = [
            replace(setting, scenario={**setting.scenario, **world}) for world in self.task.worlds or ({},)
        ]
        details = DeadRadio(tuple(map(without_radio, variants)))
        for index, (variant, hour) in enumerate(zip(variants, details.hours, strict=True)):
            found = super().outcome(variant, limits)
            if found.holds is None:
                return found
            if not found.holds:
                return Outcome(False, _cause(hour, variant), details=details._replace(failed=index))
        return Outcome(True, "No two planes share a slot, and at most one circles.", details=details)


def _cause(hour: Hour, setting: PlanSetting) -> str:
    machine = plan_of(setting).machine
    assert isinstance(machine, LandingSlots)
    reasons = [
        f"{name} gets {quantity(planes, 'plane')} but has only {quantity(len(slots), 'slot')}"
        for name, planes, slots in zip(machine.names, hour.planes, machine.lists, strict=True)
        if planes > len(slots)
    ]
    if any(towers[1:] for towers in hour.slots):
        reasons = ["neither tower hears that the other has assigned it"]
    elif machine.rule == "ask":
        reasons = ["South cannot reach North to ask for slots"]
    return f"{hour.problem.removesuffix('.')}: {join_names(reasons)}." if reasons else hour.problem


def without_radio(setting: PlanSetting) -> Hour:
    """Play an hour in which every message is lost."""
    plan = plan_of(setting)
    machine = plan.machine
    assert isinstance(machine, LandingSlots)
    most = 2 * sum(machine.planes)
    model = plan.model(inputs_for(plan, None), Faults(captures=most))
    now = day(model, [Fault(number, "capture") for number in range(1, most + 1)]).run.now
    slots = tuple(
        tuple(machine.names[p] for p, tower in enumerate(now.states) if slot in tower.given)
        for slot in range(1, machine.slots + 1)
    )
    return Hour(tuple(machine.planes), slots, circling(now))
