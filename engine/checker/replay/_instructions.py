"""The parts of a play."""

from typing import NamedTuple


class Instruction(NamedTuple):
    verb: str
    processes: tuple[int, ...] = ()
