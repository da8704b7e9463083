"""Parts of an asynchronous run that depend on more than one process, such as clients."""

from collections.abc import Collection, Iterable, Sequence
from typing import Any, Protocol

from engine.model.configuration import Configuration

Events = Iterable[tuple[int, Any]]
"""(process, event) pairs."""


class Surroundings(Protocol):
    def before(self, configuration: Configuration, events: Events) -> tuple[Configuration, Events]:
        """Where the processes react, and to what."""

    def after(self, configuration: Configuration) -> Configuration:
        """The configuration once they have reacted."""

    def usable(self, configuration: Configuration, payloads: Sequence[Any]) -> Collection[Any]:
        """Those of a traitor's injectable payloads that it can send now."""
