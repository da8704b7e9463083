"""Finds the messages that change nothing in a state, mostly without running their handler.

A handler that ignores an old message has usually read one variable. It ignores that message in every state in
which that variable has the same value.
"""

from collections import defaultdict
from functools import cache
from typing import Any

from engine.checker.search.asynchronous.bits import bits_of
from engine.checker.world.transitions import World
from engine.language.run.machine import Variables

_Letters = dict[Variables, int]
"""The values of some variables -> messages, as bits."""


class IdleLetters:
    def __init__(self, world: World) -> None:
        self._world, self._given = world, cache(self._given_by)
        self._idle = defaultdict[tuple[int, str], dict[tuple[int, ...], _Letters]](dict)
        """The ignored messages for each process and kind, by the indexes of the variables that were read."""
        self._active = defaultdict[tuple[int, str], _Letters](dict)

    def active(self, process: int, values: Variables, kind: str, letters: int) -> int:
        """The subset of `letters`, which are all of one kind, that a process with these values reacts to."""
        machine, idle, known = self._world.machine, self._idle[process, kind], self._active[process, kind]
        active = known.get(used := _at(values, machine.used_by(process, kind)), 0)
        for places, ignored in idle.items():
            letters &= ~ignored.get(_at(values, places), 0)
        for letter in bits_of(letters & ~active):
            if (read := machine.idle_places(process, values, kind, self._given(letter))) is None:
                active = known[used] = active | 1 << letter
            else:
                ignored, key = idle.setdefault(read, {}), _at(values, read)
                ignored[key] = ignored.get(key, 0) | 1 << letter
        return letters & active

    def _given_by(self, letter: int) -> dict[str, Any]:
        sender, _, content = self._world.envelope(letter)
        return {"round": 0, **self._world.machine.fields_of(sender, content)}


def _at(values: Variables, places: tuple[int, ...]) -> Variables:
    return tuple([values[at] for at in places])
