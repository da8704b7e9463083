"""Builds the engine's model from `[scenario]`."""

from dataclasses import fields
from typing import Any, Final

from engine.model.faults import Faults
from engine.model.machine import Timing
from engine.model.timing.asynchronous import Asynchronous
from engine.model.timing.synchronous import Rounds
from engine.model.transitions import Model
from levels.format.cast import Cast
from levels.format.scenario import Scenario
from levels.format.stage_tables import Player


def build(scenario: Scenario, player: Player | None = None, cast: Cast | None = None) -> Model:
    """The model of a scenario. `cast` matters only if the scenario does not limit captures."""
    problems = Faults(
        traitors=scenario.traitors,
        seats=player.choose if player else (),
        takes=player.takes if player else 1,
        captures=_captures(scenario, player, cast or {}),
        roads=scenario.network,
        **{name: value for name in _FAULTS if (value := scenario.value(name)) is not None},
    )
    held = player.seats if player and player.role == "general" else ()
    sends = player.sends if player else False
    timing = Asynchronous if scenario.machine.timing is Timing.ASYNC else Rounds
    return timing(scenario.played, inputs_of(scenario), problems, held=held, sends=sends)


_FAULTS: Final = tuple(
    field.name
    for field in fields(Faults)
    if field.name not in ("traitors", "seats", "takes", "captures", "roads")
)
"""The fields of `Faults` that are parameters with the same name, such as crashes, restarts and fair."""


def inputs_of(scenario: Scenario) -> tuple[Any, ...]:
    """The input of each process; None for processes that have none."""
    nobody = (None,) * scenario.processes
    match scenario.table.inputs:
        case "order":
            return (scenario.order, *nobody[1:])
        case "inputs":
            machine = scenario.machine
            count = machine.processes if machine.input_count is None else machine.input_count
            given = (scenario.order,) * count if scenario.inputs is None else scenario.inputs
            return (*given, *nobody[len(given) :])
        case _:
            return nobody


def _captures(scenario: Scenario, player: Player | None, cast: Cast) -> int | None:
    """The maximum number of captured messages; None means no limit.

    If the scenario does not say, there is no limit in three cases: the player is the city, the network is cast
    as an agent other than "loyal", or the protocol is about lost messages and the network belongs to nobody.
    Otherwise nothing is captured.
    """
    if scenario.captures is not None:
        return scenario.captures
    if player is not None and player.role == "city":
        return None
    city = cast.get("network")
    if city is not None:
        return 0 if city.agent == "loyal" else None
    return None if player is None and scenario.models_message_loss else 0
