"""Places the processes of a map on a grid, so that every link joins two neighbours and no two cross."""

from collections.abc import Iterator
from functools import lru_cache
from itertools import count, product
from typing import Final

Point = tuple[int, int]

_MAX_TRIES: Final = 5_000
_GRIDS: Final = ((2, 2), (3, 2), (3, 3), (4, 3), (5, 3), (4, 4))
"""The sizes of grid to try, as columns and rows, the smallest first."""


@lru_cache(maxsize=8)
def grid_places(processes: tuple[int, ...], links: tuple[tuple[int, int], ...]) -> dict[int, Point] | None:
    """The column and row of each process; None if a short search finds no such drawing."""
    near = {each: {sum(link) - each for link in links if each in link} for each in processes}
    order = list[int]()
    while rest := [each for each in processes if each not in order]:
        order.append(max(rest, key=lambda each: (len(near[each].intersection(order)), len(near[each]))))
    for columns, rows in (each for each in _GRIDS if each[0] * each[1] >= len(processes)):
        cells = list(product(range(columns), range(rows)))
        if found := next(_drawings(order, near, cells, {}, frozenset(), count()), None):
            return found
    return None


def _drawings(
    order: list[int],
    near: dict[int, set[int]],
    cells: list[Point],
    placed: dict[int, Point],
    middles: frozenset[Point],
    tries: Iterator[int],
) -> Iterator[dict[int, Point]]:
    """Yield the ways to place the remaining processes, by backtracking, until the tries run out.

    Two links between neighbouring cells cross exactly if they have the same midpoint.
    """
    if len(placed) == len(order):
        yield placed
        return
    if next(tries) > _MAX_TRIES:
        return
    process = order[len(placed)]
    ends = [placed[each] for each in near[process] if each in placed]
    free = [(x, y) for x, y in cells if all(abs(x - a) <= 1 >= abs(y - b) for a, b in ends)]
    for x, y in sorted(free, key=lambda cell: sum(cell[0] != a and cell[1] != b for a, b in ends)):
        own = {(x + a, y + b) for a, b in ends}
        if (x, y) not in placed.values() and middles.isdisjoint(own):
            yield from _drawings(order, near, cells, {**placed, process: (x, y)}, middles | own, tries)
