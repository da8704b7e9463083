"""Runs a handler, and caches the run by the values that it has read.

A handler reads few of the names that it mentions, so one run serves many states, processes and inputs.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache
from operator import attrgetter
from typing import Any, Final

from engine.language.parse.syntax import Code
from engine.language.run.booleans import unboxed
from engine.language.run.call_frame import Meter, Statement
from engine.language.run.interpreter import logged

MAX_RUNS: Final = 60_000


@dataclass(eq=False, slots=True)
class HandlerRun:
    """A cached run of a handler, with its log, any error, and its cost.

    `names` has the values that it first ran on, and `read` the names that it read, in order. `touched` also has
    those that it assigned to, and its commands.
    """

    code: Code
    names: Mapping[str, Any]
    read: tuple[str, ...]
    touched: frozenset[str]
    log: Sequence[Statement]
    error: tuple[int, str] | None
    work: int


_Question = tuple[str, dict[Any, "_Question | HandlerRun"]]
"""A node of a decision tree: the name that the code reads next, and what follows for each value."""


class _Watched(dict[str, Any]):
    """A handler's variables, which record the order in which their initial values are read."""

    __slots__ = ("_first", "read")

    def __init__(self, first: Mapping[str, Any]) -> None:
        self._first = first
        self.read: list[str] = []

    def __missing__(self, name: str) -> Any:
        self.read.append(name)
        value = self[name] = self._first.get(name)
        return value

    def __contains__(self, name: object) -> bool:
        return name in self._first or super().__contains__(name)

    get = dict.__getitem__  # type: ignore[assignment]  # Unlike `dict.get`, it calls `__missing__`.


_unboxed: Final = lru_cache(maxsize=1_000)(unboxed)
"""A cached `unboxed`. A boxed value has no real Booleans, so equal ones have equal results."""


class _Unboxing(_Watched):
    """Gives the code real Booleans in place of boxed ones."""

    __slots__ = ()

    def __missing__(self, name: str) -> Any:
        self[name] = value = _unboxed(super().__missing__(name))
        return value


class _Cache:
    def __init__(self, watch: Callable[[Mapping[str, Any]], _Watched]) -> None:
        self._watch = watch
        self._trees: dict[Any, _Question | HandlerRun] = {}
        self._size = 0

    def run(self, code: Code, names: Mapping[str, Any]) -> HandlerRun:
        key: Any = code
        answers, depth, node = self._trees, 0, self._trees.get(code)
        while type(node) is tuple:
            name, answers = node
            key = names.get(name)
            node = answers.get(key)
            depth += 1
        if isinstance(node, HandlerRun):
            return node
        if self._size >= MAX_RUNS:
            self.clear()
            return self.run(code, names)
        # The new run begins by reading the names on the path to here, so only the rest are added.
        node = found = self._new_run(code, names)
        for name in reversed(found.read[depth:]):
            node = name, {names.get(name): node}
        answers[key] = node
        self._size += 1
        return found

    def _new_run(self, code: Code, names: Mapping[str, Any]) -> HandlerRun:
        watched, meter = self._watch(names), Meter(code.limits.work)
        log, error = logged(code, watched, meter)
        read, touched = _shared(tuple(watched.read), (*watched, *map(_command_of, log)))
        failure = None if error is None else (error.line, error.args[0])
        return HandlerRun(code, names, read, touched, log, failure, meter.used)

    def clear(self) -> None:
        self._trees, self._size = {}, 0


@lru_cache(maxsize=1_000)
def _shared(read: tuple[str, ...], touched: tuple[str, ...]) -> tuple[tuple[str, ...], frozenset[str]]:
    """Interns the names that a run has read and touched, so that runs on the same path share their memory."""
    return read, frozenset(touched)


_command_of: Final = attrgetter("command")
_CACHE: Final = _Cache(_Watched)
_BOXED_CACHE: Final = _Cache(_Unboxing)
run_handler: Final = _CACHE.run
run_boxed_handler: Final = _BOXED_CACHE.run
"""Like `run_handler`, for values whose Booleans are boxed. Those in the resulting log are not."""


def forget_handler_runs() -> None:
    _CACHE.clear()
    _BOXED_CACHE.clear()
