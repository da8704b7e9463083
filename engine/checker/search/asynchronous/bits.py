"""Sets of messages as integers, with a bit for the number of each envelope."""

from collections.abc import Iterator


def bits_of(mask: int) -> Iterator[int]:
    while mask:
        lowest = mask & -mask
        yield lowest.bit_length() - 1
        mask ^= lowest
