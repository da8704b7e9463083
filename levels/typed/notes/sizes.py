"""Warns a winner of each size in their code that a copy with a small number has shown to matter."""

from collections.abc import Iterator

from engine.judge.sizes.attack import SMALL
from engine.judge.sizes.numbers import sizes_in
from levels.typed.rulings import Ruling


def size_warnings(ruling: Ruling) -> Iterator[str]:
    needed = ruling.verdict.needed_sizes
    for size, line in sizes_in(ruling.setups[0]) if needed else ():
        if size in needed:
            yield (
                f"This protocol depends on the {size:,} in line {line} being large enough. "
                f"With {SMALL} in its place it fails, but the enemy could not make it fail with {size:,}."
            )
