"""Packs the state of a process into one integer, with a field of bits for each variable.

A handler uses only some variables. So one run of it stands for all the states that agree in those fields, and
each of their steps is a single exclusive or.
"""

from collections import defaultdict
from collections.abc import Iterable
from typing import Any, Final

from engine.checker.search.asynchronous.steps import Local, Steps
from engine.checker.world.state import Numbering

WIDTH: Final = 25
"""The bits of a field. The limits of a search allow far fewer values than fit."""
HEADER: Final = (1 << WIDTH) - 1
"""The first field, which has all of a `Local` but its variables."""


def fields(places: Iterable[int]) -> int:
    """The mask of the header and the variables in these places."""
    return HEADER | sum(HEADER << WIDTH * (at + 1) for at in places)


class Packing:
    def __init__(self, steps: Steps) -> None:
        self._steps, self._headers = steps, Numbering[Local]()
        self._values = defaultdict[int, Numbering[Any]](Numbering)
        self._states: dict[int, int] = {}
        self._locals: dict[int, int] = {}

    def header(self, state: int) -> Local:
        return self._headers.values[state & HEADER]

    def packed(self, local: int) -> int:
        if (state := self._states.get(local)) is None:
            own = self._steps.locals[local]
            state = self._headers(own._replace(variables=0))
            for at, value in enumerate(self._steps.world.values_of(own.variables), 1):
                state |= self._values[at](value) << WIDTH * at
            self._states[local], self._locals[state] = state, local
        return state

    def local(self, state: int) -> int:
        if (local := self._locals.get(state)) is None:
            own, world = self.header(state), self._steps.world
            count = len(world.values_of(world.initial().locals[own.process]))
            values = tuple(
                [self._values[at].values[state >> WIDTH * at & HEADER] for at in range(1, count + 1)]
            )
            local = self._locals[state] = self._steps.number(own._replace(variables=world.number_of(values)))
        return local
