"""Carries a proof over to another input that differs only in its words, such as "north" for "south".

A search knows the code and the goals only by the results that it has asked for. If all of those stay the same
when the words are swapped, the same search proves the other input. So they are checked one by one: a protocol
that sorts the words, or names one, gets a search for each input.
"""

from collections.abc import Iterable, Iterator, Mapping
from functools import cache
from typing import Any

from engine.checker.world.transitions import World
from engine.language.parse.syntax import CodeError
from engine.language.run.call_frame import Statement
from engine.language.run.handler_cache import HandlerRun, run_handler
from engine.language.run.typed_machine import TypedMachine
from engine.language.values import FrozenDict


def is_renaming(searched: World, other: World) -> bool:
    """Whether all that is known of one world holds in the other, with some words swapped."""
    if isinstance(searched.machine, TypedMachine) and searched.machine.boxes_booleans:
        return False  # The comparisons below would take `True` for `1`.
    own, theirs = searched.setup, other.setup
    swaps = {
        word: to for name, value in own.constants.items() for word, to in _swaps(value, theirs.constants[name])
    }
    is_plain = swaps.keys().isdisjoint((*own.cast, *own.letters)) and sorted(swaps) == sorted(swaps.values())
    renaming = _Renaming(swaps)
    if not is_plain or {name: renaming.of(value) for name, value in own.constants.items()} != theirs.constants:
        return False
    try:
        return all(renaming.checks(searched, other))
    except CodeError:
        return False


def _swaps(one: Any, other: Any) -> Iterator[tuple[str, str]]:
    if isinstance(one, tuple) and isinstance(other, tuple):
        for pair in zip(one, other, strict=False):
            yield from _swaps(*pair)
    elif isinstance(one, str) and isinstance(other, str) and one != other:
        yield from ((one, other), (other, one))


class _Renaming:
    def __init__(self, swaps: Mapping[str, str]) -> None:
        self._swaps, self.of = swaps, cache(self._renamed)

    def _renamed(self, value: Any) -> Any:
        if isinstance(value, tuple | frozenset):
            return type(value)(map(self.of, value))
        if isinstance(value, FrozenDict):
            return FrozenDict(map(self.of, value.items()))
        return self._swaps.get(value, value)

    def _values(self, names: Mapping[str, Any]) -> dict[str, Any]:
        return {name: self.of(value) for name, value in names.items()}

    def checks(self, searched: World, other: World) -> Iterator[bool]:
        machine, twin = searched.machine, other.machine
        assert isinstance(machine, TypedMachine)
        assert isinstance(twin, TypedMachine)
        for (process, kept), values in machine.starts.items():
            yield twin.first_values(process, tuple(self._values(dict(kept)).items())) == self.of(values)
        for (when, locals, down, crashes, time), failure in searched.judged.items():
            renamed = tuple(other.number_of(self.of(searched.values_of(each))) for each in locals)
            yield bool(other.failure_of(when, renamed, down, crashes, time)) == bool(failure)
        yield all(map(self._is_kept, machine.runs))

    def _is_kept(self, run: HandlerRun) -> bool:
        """Whether a handler does the same, apart from the renaming, when it is given renamed values.

        The renamed run must read the same names, so that it stands for as many states.
        """
        twin = run_handler(run.code, self._values(run.names))
        log = [
            (line, assigned and self._values(assigned), command, arguments and self.of(arguments))
            for line, assigned, command, arguments in _without_locals(run.log)
        ]
        return (twin.read, _without_locals(twin.log), twin.error) == (run.read, log, run.error)


def _without_locals(log: Iterable[Statement]) -> list[Statement]:
    """A handler's log without its assignments to local variables.

    No search reads a local variable, and one that is in a cell would never compare equal.
    """
    return [each._replace(assigned={k: v for k, v in each.assigned.items() if "." not in k}) for each in log]
