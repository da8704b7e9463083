"""Changes a variable, or an item in one. Values are immutable, so that replaces each value around the item."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from engine.language.library import call_method, with_item
from engine.language.parse.syntax import cannot_be_undone
from engine.language.run.call_frame import Frame

Value = Callable[[Frame], Any]


@dataclass(frozen=True, slots=True)
class Place:
    """The target of a change: a variable, or an item in one, such as `votes[term][sender]`.

    Each of `steps` is an index, with its default if it is a call of `setdefault`.
    """

    name: str
    variable: Value
    steps: tuple[tuple[Value, Value | None], ...] = ()

    def keys(self, frame: Frame) -> list[Any]:
        keys: list[Any] = []
        for index, default in self.steps:
            key = index(frame)
            if default:
                arguments = [key, default(frame)]
                self.write(
                    frame, keys, frame.made(call_method(self.read(frame, keys), "setdefault", arguments)[0])
                )
            keys.append(key)
        return keys

    def read(self, frame: Frame, keys: Sequence[Any]) -> Any:
        value = self.variable(frame)
        for key in keys:
            value = value[key]
        return value

    def update(self, frame: Frame, keys: Sequence[Any], old: Any, new: Any) -> None:
        """Write the result of `+=` or the like."""
        if self.name in frame.code.only_grow and isinstance(old, int) and new < old:
            raise frame.error(cannot_be_undone(self.name))
        self.write(frame, keys, new)

    def write(self, frame: Frame, keys: Sequence[Any], value: Any) -> None:
        depth = len(keys)
        while depth:
            depth -= 1
            value = frame.made(with_item(self.read(frame, keys[:depth]), keys[depth], value))
        frame.names[self.name] = frame.assigned[self.name] = value
