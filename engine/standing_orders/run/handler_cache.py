"""Runs a handler, and caches the run by the values that it has read.

A handler reads few of the names that it mentions, so one run serves many states, processes and inputs.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache
from typing import Any, Final, NamedTuple

from engine.standing_orders.parse.syntax import Code
from engine.standing_orders.run.booleans import unboxed
from engine.standing_orders.run.call_frame import Meter, Statement
from engine.standing_orders.run.interpreter import logged

MAX_RUNS: Final = 60_000


@dataclass(eq=False, slots=True)
class HandlerRun:
    """`names` are those of its first use. It has `read` some, and `touched` has those that it changes too."""

    code: Code
    names: Mapping[str, Any]
    read: tuple[str, ...]
    touched: frozenset[str]
    log: Sequence[Statement]
    error: tuple[int, str] | None
    work: int


class _Question(NamedTuple):
    """A node of a decision tree: the name that the code reads next, and what follows for each value."""

    name: str
    answers: dict[Any, "_Question | HandlerRun"]


class _Watched(dict[str, Any]):
    """Notes the names whose first values are read, in order."""

    __slots__ = ("_first", "read")

    def __init__(self, first: Mapping[str, Any]) -> None:
        self._first, self.read = first, list[str]()

    def __missing__(self, name: str) -> Any:
        self.read.append(name)
        return self.setdefault(name, self._first.get(name))

    def __contains__(self, name: object) -> bool:
        return name in self._first or super().__contains__(name)

    get = dict.__getitem__  # type: ignore[assignment]  # Unlike `dict.get`, it calls `__missing__`.


class _Unboxing(_Watched):
    """Gives the code real Booleans in place of boxed ones."""

    __slots__ = ()

    def __missing__(self, name: str) -> Any:
        self[name] = value = unboxed(super().__missing__(name))
        return value


class _Cache:
    def __init__(self, watch: Callable[[Mapping[str, Any]], _Watched]) -> None:
        self._watch = watch
        self._trees: dict[Any, _Question | HandlerRun] = {}
        self._size = 0

    def run(self, code: Code, names: Mapping[str, Any]) -> HandlerRun:
        node = self._trees.get(code)
        while type(node) is _Question:
            node = node.answers.get(names.get(node.name))
        return node if isinstance(node, HandlerRun) else self._added(code, names)

    def _added(self, code: Code, names: Mapping[str, Any]) -> HandlerRun:
        log, error = logged(code, watched := self._watch(names), meter := Meter())
        read, touched = _shared(tuple(watched.read), frozenset([*watched, *[each.command for each in log]]))
        failure = None if error is None else (error.line, str(error))
        found = HandlerRun(code, names, read, touched, log, failure, meter.used)
        if self._size >= MAX_RUNS:
            self.clear()
        self._size += 1
        answers = self._trees
        key: Any = code
        for name in read:
            node = answers.get(key) or answers.setdefault(key, _Question(name, {}))
            assert isinstance(node, _Question)
            answers, key = node.answers, names.get(name)
        answers[key] = found
        return found

    def clear(self) -> None:
        self._trees, self._size = {}, 0


@lru_cache(maxsize=1_000)
def _shared(read: tuple[str, ...], touched: frozenset[str]) -> tuple[tuple[str, ...], frozenset[str]]:
    return read, touched


_CACHE: Final = _Cache(_Watched)
_BOXED_CACHE: Final = _Cache(_Unboxing)
run_handler: Final = _CACHE.run
run_boxed_handler: Final = _BOXED_CACHE.run
"""For names whose Booleans are boxed. Those in the log are not."""


def forget_handler_runs() -> None:
    _CACHE.clear()
    _BOXED_CACHE.clear()
