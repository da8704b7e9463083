"""The values of orders: whole numbers, strings, None, tuples, frozen sets, `FrozenDict`s and `Record`s.

All are immutable, so that a state can be hashed. Sets and dictionaries are read in sorted order, which does not
depend on hashing.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any


@dataclass(frozen=True, eq=False)
class Record:
    """Named values, such as a process's variables. Code reads them with a dot; a missing one is None."""

    name: str
    fields: Mapping[str, Any]


class FrozenDict(dict[Any, Any]):
    """A dictionary that is sorted by key. Nothing changes it after it is made."""

    __slots__ = ("_hash",)

    def __init__(self, pairs: Iterable[tuple[Any, Any]] | Mapping[Any, Any] = ()) -> None:
        super().__init__(sorted(dict(pairs).items(), key=lambda pair: _sort_key(pair[0])))
        self._hash = hash(tuple(self.items()))

    def __hash__(self) -> int:  # type: ignore[override]  # `dict` declares itself unhashable.
        return self._hash


def items_of(value: Any) -> Any:
    """A set as a sorted tuple. Anything else is returned as it is."""
    return tuple(sorted(value, key=_sort_key)) if isinstance(value, frozenset) else value


def _sort_key(value: Any) -> tuple[int, Any]:
    if isinstance(value, str):
        return 1, value
    if isinstance(value, int):
        return 0, value
    if isinstance(value, tuple):
        return 3, list(map(_sort_key, value))
    if isinstance(value, frozenset):
        return 2, sorted(map(_sort_key, value))
    return (4, list(map(_sort_key, value.items()))) if isinstance(value, dict) else (1, text_of(value))


def size_of(value: Any) -> int:
    """The number of items, nested ones included. A value's parts are always small, so this is quick."""
    kind = type(value)  # Several times as fast as `isinstance` with a union.
    if kind is tuple or kind is frozenset:
        size = 1
        for item in value:  # Most items are words, and a call for each would double the time.
            size += 1 + len(item) // 16 if type(item) is str else size_of(item)
        return size
    if kind is FrozenDict:
        return 1 + sum(map(size_of, value.items()))
    return 1 + len(value) // 16 if kind is str else 1


def set_depth(value: Any) -> int:
    """How deeply sets and dictionaries are nested."""
    kind = type(value)
    if kind is not tuple and kind is not frozenset and kind is not FrozenDict:
        return 0
    return (kind is not tuple) + max(map(set_depth, value.items() if kind is FrozenDict else value), default=0)


def text_of(value: Any) -> str:
    """A value as part of a sentence."""
    if isinstance(value, tuple | frozenset):
        return ", ".join(map(text_of, items_of(value))) or "nothing"
    return value.name if isinstance(value, Record) else "nothing" if value is None else str(value)


def brief(value: Any, is_key: bool = False) -> str:
    """A value much as Python prints it, but without the quotes around a word.

    Lists and tuples are one type. It looks like a tuple in a set or a key, or if its items differ in type.
    """
    if isinstance(value, dict):
        return f"{{{', '.join(f'{brief(key, True)}: {brief(item)}' for key, item in value.items())}}}"
    if isinstance(value, frozenset):
        return f"{{{', '.join(brief(each, True) for each in items_of(value))}}}" if value else "set()"
    if isinstance(value, tuple):
        items = ", ".join(brief(each, is_key) for each in value)
        return f"({items})" if is_key or len(set(map(type, value))) > 1 else f"[{items}]"
    return repr(value) if isinstance(value, str) and not value.isidentifier() else str(value)
