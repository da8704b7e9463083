"""One instruction of a scripted attack (see `playbook`), such as "crash S1"."""

from typing import NamedTuple


class Instruction(NamedTuple):
    verb: str
    processes: tuple[int, ...] = ()
