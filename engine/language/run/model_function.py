"""The function of a service's `Model`, which also says what code it runs."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from engine.language.run.typed_machine import TypedMachine
from engine.language.setup import Letter


@dataclass(frozen=True)
class ModelFunction:
    """A `Model.apply` that exposes the `machine` and the `process` whose handler answers its requests."""

    machine: TypedMachine
    process: int
    _apply: Callable[[Any, Letter], tuple[Any, Any]]

    def __call__(self, state: Any, request: Letter) -> tuple[Any, Any]:
        return self._apply(state, request)
