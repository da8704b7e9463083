"""Runs checked code, which it compiles on first use.

Values are immutable and small, and a `Meter` limits the work, so the same code gives the same result
everywhere, in bounded time and memory.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import lru_cache
from operator import attrgetter
from typing import Any, Final, NamedTuple, Self
from weakref import WeakKeyDictionary

from engine.language.parse.syntax import CARD_LIMITS, Code, CodeError, Template
from engine.language.run.call_frame import MAX_WORK, Frame, Meter, Statement, Stop
from engine.language.run.cells import without_cells
from engine.language.run.compiler import body_of, value_of
from engine.language.values import Record, items_of, size_of, text_of, unboxed

__all__ = [
    "MAX_WORK", "Effects", "Meter", "Outgoing", "Record", "evaluate", "execute", "fill", "items_of", "logged",
    "text_of",
]  # fmt: skip

_compiled = WeakKeyDictionary[Code, Callable[[Frame], Any]]()


class Outgoing(NamedTuple):
    """A call of `send`."""

    receivers: tuple[Any, ...]
    kind: str
    fields: Mapping[str, Any]


@dataclass
class Effects:
    """What statements did besides assigning. `timer` is True after a start, and False after a cancellation."""

    sent: list[Outgoing] = field(default_factory=list)
    timer: bool | None = None
    stopped: bool = False


def evaluate(code: Code, names: Mapping[str, Any], meter: Meter | None = None) -> Any:
    """The value of an expression. Raises `CodeError`."""
    with Frame(code, names, meter) as frame:
        return (_compiled.get(code) or _compiled.setdefault(code, value_of(code.body[0])))(frame)


def logged(code: Code, names: dict[str, Any], meter: Meter | None) -> tuple[list[Statement], CodeError | None]:
    """Run statements, which assign to `names`. Returns those that ran, and any error that ended them."""
    frame = Frame(code, names, meter)
    try:
        run_statements(frame)
    except CodeError as error:
        return frame.log, error
    finally:
        if frame.in_cells or frame.changes:
            names.update(without_cells(frame))
    return frame.log, None


def run_statements(frame: Frame) -> None:
    """Run the frame's code, up to its end or a `stop()`. Raises `CodeError`."""
    code = frame.code
    try:
        with frame:
            (_compiled.get(code) or _compiled.setdefault(code, body_of(code.body)))(frame)
    except Stop:
        return


def execute(code: Code, names: dict[str, Any], meter: Meter | None = None) -> Effects:
    """Run a card's statements, which assign to `names`. Raises `CodeError`."""
    (log, error), effects = logged(code, names, meter), Effects()
    if error:
        raise error
    for _, _, command, arguments in log:
        if command == "send":
            effects.sent.append(Outgoing(*arguments))
        elif command == "stop":
            effects.stopped = True
        elif command:
            effects.timer = command == "start_timer"
    return effects


def fill(template: Template, names: Mapping[str, Any], meter: Meter | None = None) -> str:
    """Fills in a template with the values of its expressions. Raises `CodeError`."""
    meter = meter or Meter(max((part.limits.work for part in template if isinstance(part, Code)), default=0))
    shown = template.names if isinstance(template, NamedTemplate) else {}
    return "".join(part if isinstance(part, str) else _printed(part, names, meter, shown) for part in template)


def _printed(code: Code, names: Mapping[str, Any], meter: Meter, shown: Mapping[str, str]) -> str:
    value = evaluate(code, names, meter)
    with Frame(code, names, meter) as frame:
        frame.charge(size_of(value))
    is_typed = code.limits != CARD_LIMITS  # A blank page prints None as Python does.
    return "None" if value is None and is_typed else text_of(displayed(value, shown) if shown else value)


# Templates that print the display names of processes.


class NamedTemplate(tuple[str | Code, ...]):
    """`names` maps processes to the names that its expressions print. Its literal text is never changed."""

    names: Mapping[str, str]

    @classmethod
    def of(cls, template: Template, names: Mapping[str, str]) -> Self:
        named = cls(template)
        named.names = names
        return named


def displayed(value: Any, names: Mapping[str, str]) -> Any:
    """A value to print, with display names for a process or for a collection of them."""
    if isinstance(value, tuple | frozenset):
        return tuple(displayed(each, names) for each in items_of(value))
    name = value.name if isinstance(value, Record) else value
    return names.get(name, value) if isinstance(name, str) else value


# Runs a handler, and caches the run by the values that it has read.
#
# A handler reads few of the names that it mentions, so one run serves many states, processes and inputs.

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
