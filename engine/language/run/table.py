"""A large dictionary of collections, such as a log of votes, whose items get cells only when they are used.

A handler usually touches one entry of such a log. Giving every entry a cell would make each step of a long run
slower than the last. `cells` charges the same work either way, so that no verdict depends on this shortcut.
"""

from collections.abc import Callable, Iterator
from functools import cached_property
from typing import Any, Final

from engine.language.library import COLLECTIONS
from engine.language.values import FrozenDict, size_of, total_size

MIN_ENTRIES: Final = 8


def can_be_table(value: Any) -> bool:
    if type(value) is not FrozenDict or len(value) < MIN_ENTRIES:
        return False
    return COLLECTIONS.keys() >= set(map(type, value.values()))


class Table:
    """Holds every entry in `frozen`. One that is also in `opened` may have changed since it was frozen."""

    def __init__(self, frozen: FrozenDict, in_cell: Callable[[Any], Any]) -> None:
        self.frozen, self._in_cell = frozen, in_cell
        self.opened: dict[Any, Any] = {}

    def __len__(self) -> int:
        return len(self.frozen)

    def __iter__(self) -> Iterator[Any]:
        return iter(self.frozen)

    def __getitem__(self, key: Any) -> Any:
        if key not in self.opened:
            self.opened[key] = self._in_cell(self.frozen[key])
        return self.opened[key]

    def __setitem__(self, key: Any, item: Any) -> None:
        if key not in self.frozen:
            self._size_of_keys += size_of(key)
            self.frozen = self.frozen.with_item(key, ())
        self.opened[key] = self._in_cell(item)

    def size_with(self, key: Any, item: Any) -> int:
        """The size that the dictionary of cells would have once this item is set."""
        size = 1 + len(self) + self._size_of_keys + (len(self) - len(self.opened)) + size_of(item)
        size += sum(size_of(each) for other, each in self.opened.items() if other != key)
        if key not in self.frozen:
            return size + 1 + size_of(key)
        return size if key in self.opened else size - 1

    @cached_property
    def _size_of_keys(self) -> int:
        return total_size(self.frozen) - 1
