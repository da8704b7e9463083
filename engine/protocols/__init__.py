"""The built-in protocols. Each has its own module or package, which `engine/plugins.py` lists."""

from collections.abc import Iterator, Mapping
from typing import Any, Final

from engine import plugins
from engine.model.machine import Machine
from engine.model.protocol_spec import MAX_VALUES, Protocol, TooLarge


class _Protocols(Mapping[str, Protocol]):
    """All protocols by id, in the order of the lecture."""

    def __getitem__(self, id: str) -> Protocol:
        return plugins.protocol(id)

    def __iter__(self) -> Iterator[str]:
        return iter(plugins.PROTOCOL_IDS)

    def __len__(self) -> int:
        return len(plugins.PROTOCOL_IDS)

    def __contains__(self, id: object) -> bool:
        return id in plugins.PROTOCOL_IDS


PROTOCOLS: Final[Mapping[str, Protocol]] = _Protocols()


def machine(protocol: str, **parameters: Any) -> Machine:
    """Build a protocol's machine. Raises KeyError (unknown protocol), `TooLarge` or ValueError (parameters)."""
    return PROTOCOLS[protocol].build(**parameters)


__all__ = ["MAX_VALUES", "PROTOCOLS", "Protocol", "TooLarge", "machine"]
