"""The parts of a scenario, and who can play each of them."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Final, Literal

from engine.model.machine import Timing
from engine.model.owner import NETWORK, SCHEDULER, Owner
from levels.format.scenario import Scenario

Controller = Literal["you", "loyal", "silent", "flip", "split", "seeded", "oracle", "script"]

_SEATED: Final[tuple[Controller, ...]] = ("you", "loyal", "silent", "flip", "split", "seeded", "oracle")
_DECIDING: Final[tuple[Controller, ...]] = ("you", "loyal", "flip", "seeded", "oracle")
"""Who can play a loyal general who only decides. Agents that choose messages make no sense there."""
_OTHERS: Final[tuple[Controller, ...]] = ("you", "loyal", "seeded", "oracle")
_COIN: Final[tuple[Controller, ...]] = ("seeded", "you", "loyal")


@dataclass(frozen=True, slots=True)
class PartField:
    """A part of a scenario, for the form of the war room.

    Attributes:
        owner: its key in `Setting.plays`.
        name: its name on screen, such as "L3, a traitor" or "the network".
        who: who plays it.
        choices: who can play it.
        error: why `who` cannot play it; "" if there is no problem.
    """

    owner: Owner
    name: str
    who: Controller
    choices: tuple[Controller, ...]
    error: str = ""


def owners_of(scenario: Scenario) -> tuple[Owner, ...]:
    """The owners of all possible choices. Owners that can cause faults come first."""
    table, machine = scenario.table, scenario.machine
    traitors = tuple(sorted(scenario.traitors))
    owners = [Owner.of("traitor", p) for p in traitors]
    if "network" in table.roles or scenario.captures or scenario.network.can_tamper:
        owners.append(NETWORK)
    if machine.timing is Timing.ASYNC or scenario.crashes:
        owners.append(SCHEDULER)
    if "nature" in table.roles:
        owners.append(Owner.of("nature"))
    return (*owners, *(Owner.of("general", p) for p in range(machine.processes) if p not in traitors))


def controllers_by_owner(scenario: Scenario, sends: bool = False) -> dict[str, tuple[Controller, ...]]:
    """Owner -> who can play the part. `sends` says whether loyal generals choose their messages."""
    known = {"traitor": _SEATED, "general": _SEATED if sends else _DECIDING, "nature": _COIN}
    return {owner: known.get(owner.role, _OTHERS) for owner in owners_of(scenario)}


def part_name(scenario: Scenario, owner: str) -> str:
    role, seat = Owner.of(owner).role, Owner.of(owner).seat
    if seat is None:
        return f"the {role}" if role != "nature" else "nature"
    name = scenario.machine.names[seat]
    return f"{name}, a traitor" if role == "traitor" else name


def parts(
    scenario: Scenario, plays: Mapping[str, Any], scripts: Mapping[str, Any], sends: bool = False
) -> tuple[PartField, ...]:
    found = []
    for owner, choices in controllers_by_owner(scenario, sends).items():
        offered: tuple[Controller, ...] = (*choices, "script") if owner in scripts else choices
        default = "seeded" if owner == "nature" else "loyal"
        who = plays.get(owner, default)
        error = "" if who in offered else f"{owner} cannot be {who}: choose {' or '.join(offered)}"
        found.append(PartField(Owner.of(owner), part_name(scenario, owner), who, offered, error))
    return tuple(found)
