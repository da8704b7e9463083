"""Runs a service's sequential specification, which a level gives as a protocol for one machine."""

from collections.abc import Callable
from dataclasses import dataclass
from functools import lru_cache
from typing import Any, Final

from engine.language.parse.syntax import CodeError
from engine.language.run.machine import Variables
from engine.language.run.typed_machine import TypedMachine
from engine.language.setup import CLIENT, ERROR, REQUEST, Payload, ServiceModel
from engine.language.values import unboxed
from engine.model.events import Send

CACHED_OPERATIONS: Final = 20_000
_ORIGIN: Final = ("service", "model")


def model_of(machine: TypedMachine, process: int) -> ServiceModel:
    """Makes a sequential specification from the `request` handler of a process.

    `machine` runs the model's text. The model raises `CodeError` for a mistake in it.
    """
    names = list(machine.setup.roles[machine.role_ids[process]].variables)

    @lru_cache(maxsize=CACHED_OPERATIONS)
    def apply(state: Variables, request: Payload) -> tuple[Variables, Any]:
        after, commands = machine.outcome(process, state, REQUEST, machine.fields_of(CLIENT, request))
        if error := after[names.index(ERROR)]:
            raise CodeError(error[1], error[0], _ORIGIN)
        replies = [each.payload for each in commands if isinstance(each, Send) and each.receiver == CLIENT]
        if len(commands) != 1 or not replies or replies[0].values[0] != request.values[0]:
            raise CodeError("the model must reply to each request once, and do nothing else", 1, _ORIGIN)
        return after, unboxed(replies[0].values[1:])

    return ServiceModel(machine.begin(process), ModelFunction(machine, process, apply))


# The function of a service's `ServiceModel`, which also says what code it runs.


@dataclass(frozen=True)
class ModelFunction:
    """A `ServiceModel.apply` that exposes the `machine` and `process` whose handler answers requests."""

    machine: TypedMachine
    process: int
    _apply: Callable[[Any, Payload], tuple[Any, Any]]

    def __call__(self, state: Any, request: Payload) -> tuple[Any, Any]:
        return self._apply(state, request)
