"""Keeps `True` apart from `1`, and `False` from `0`, in the states and cache keys of a search.

Python makes them equal, so every cache would mix them up. That is harmless as long as they behave alike, and
only `str()`, f-strings and `isinstance(x, bool)` can tell them apart. A protocol that uses those has its
Booleans boxed wherever they are stored, and unboxed when its code reads them.
"""

from collections.abc import Callable
from typing import Any

from engine.language.values import FrozenDict


class _Boxed(int):
    """A Boolean that equals no number."""

    def __eq__(self, other: object) -> bool:
        return isinstance(other, _Boxed | bool) and bool(self) is bool(other)

    def __ne__(self, other: object) -> bool:
        return not self == other

    def __hash__(self) -> int:
        return int(self)

    def __repr__(self) -> str:
        return repr(bool(self))


def boxed(value: Any) -> Any:
    return _converted(value, bool, _Boxed)


def unboxed(value: Any) -> Any:
    return _converted(value, _Boxed, bool)


def _converted(value: Any, old: type, new: Callable[[Any], Any]) -> Any:
    """A copy of a value, with each part of the `old` type converted."""
    kind = type(value)
    if kind is old:
        return new(value)
    if kind is tuple or kind is frozenset:
        return kind(_converted(each, old, new) for each in value)
    if kind is FrozenDict:
        return FrozenDict(_converted(each, old, new) for each in value.items())
    return value
