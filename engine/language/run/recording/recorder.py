"""Compiles a handler with calls that report each statement and expression, and runs it."""

import ast
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress
from functools import lru_cache
from itertools import count
from operator import is_
from typing import Any, Final

from engine.language.library import Misuse
from engine.language.parse.sharing.nodes import SHARING, CellCall, Let, LoadCells
from engine.language.parse.syntax import Code, CodeError, Invoke
from engine.language.run.call_frame import Frame, Stop
from engine.language.run.cells import Cell, freeze
from engine.language.run.compiler import NOTHING_BOUND, Body, Bound, Compiler
from engine.language.run.recording.executions import ABSENT, Evaluation, Execution, Recording, Write
from engine.language.run.recording.sites import Branch, Site, is_local
from engine.language.values import FrozenDict

_WRAPPERS: Final = ("new", "constant", "open", "open_each", "pairs", "freeze", "loop")
"""The operations that only move a value into or out of cells, which a recording leaves out."""


class Recorder:
    """Records runs of one handler. `root` is the site of the whole handler."""

    def __init__(self, code: Code) -> None:
        self._code, self.root = code, Site(ast.Module([], []))
        self._run: Body = _RecordingCompiler([self.root]).statements(code.body).function()
        self._has_cells = any(isinstance(each, CellCall | LoadCells) for each in code.nodes)

    def record(self, names: Mapping[str, Any], entries: int) -> Recording:
        """Run the handler on the names of `TypedMachine.scope`, until this many effects have taken place."""
        frame = _RecordingFrame(self._code, names, entries, self._has_cells)
        frame.begin(self.root)
        try:
            with suppress(Stop), frame:
                self._run(frame)
                frame.catch_up()
        except CodeError as error:
            frame.recording.interrupted = _raiser(frame.current, error.line)
        return frame.recording


def _raiser(last: Execution, line: int) -> Execution:
    """The statement with an error. That is the last one, unless a loop around it fails between two turns."""
    around: Execution | None = last
    while around and around.line != line:
        around = around.parent
    return around or last


recorder_of = lru_cache(maxsize=64)(Recorder)


class _RecordingCompiler(Compiler):
    """A compiler whose code reports each statement and expression to a `_RecordingFrame`.

    `around` has the statements and the calls of helpers that are being compiled, the innermost last.
    """

    def __init__(
        self, around: list[Site | Invoke], bound: Bound = NOTHING_BOUND, defined: Iterable[str] = ()
    ) -> None:
        super().__init__(bound, defined)
        self._around = around

    def _inner(self, bound: Bound = NOTHING_BOUND, defined: Iterable[str] = ()) -> Compiler:
        return _RecordingCompiler(self._around, bound, defined)

    @property
    def _site(self) -> Site:
        return next(each for each in reversed(self._around) if isinstance(each, Site))

    @contextmanager
    def _nested(self) -> Iterator[None]:
        depth = len(self._around)
        yield
        del self._around[depth:]

    def _begin(self, node: ast.AST, branch: Branch, call: Invoke | None = None) -> None:
        site = Site(node, self._site, branch, call)
        self._site.children.append(site)
        self._around.append(site)
        self.write(f"frame.begin({self.constant(site)})")

    def statements(self, nodes: Iterable[ast.AST]) -> Compiler:
        for node in nodes:
            with self._nested():
                if isinstance(outer := self._around[-1], Invoke):
                    self._begin(node, "helper", outer)
                elif not isinstance(node, LoadCells):
                    self._begin(node, "else" if node in getattr(outer.node, "orelse", ()) else "body")
                super().statements([node])
        return self

    def _store(self, target: ast.AST, value: str) -> None:
        if isinstance(loop := self._site.node, ast.For) and target is loop.target:
            self._begin(loop, "turn")
        super()._store(target, value)

    def _logged_value(self, node: ast.AST, statement: ast.AST) -> str:
        if isinstance(statement, ast.While):
            self._begin(statement, "turn")
        return super()._logged_value(node, statement)

    def _invoke(self, node: Invoke) -> str:
        with self._nested():
            self._around.append(node)
            return super()._invoke(node)

    def value(self, node: ast.AST) -> str:
        if isinstance(node, ast.Starred) or self._site.parent is None:
            return super().value(node)
        self.write(f"frame.enter({self.constant(self._site)}, {self.constant(node)})")
        result = super().value(node)
        self.write(f"frame.leave({result})")
        return result


class _WatchedNames(dict[str, Any]):
    def __init__(self, names: Mapping[str, Any], on_write: Callable[[str, Any], None]) -> None:
        super().__init__(names)
        self._on_write = on_write

    def __setitem__(self, name: str, value: Any) -> None:
        super().__setitem__(name, value)
        self._on_write(name, value)


class _RecordingFrame(Frame):
    current: Execution

    def __init__(self, code: Code, names: Mapping[str, Any], entries: int, has_cells: bool) -> None:
        super().__init__(code, _WatchedNames(names, self._assign), None)
        self.recording = Recording(dict(names))
        self._entries, self._has_cells, self._clock = entries, has_cells, count()
        self._latest: dict[Site | None, Execution] = {}
        self._open: list[Evaluation] = []
        self._temporaries: dict[str, Evaluation] = {}
        self._values = dict(names)
        self._without_cells = {id(each): each for each in names.values()}
        self._logged = self._seen_changes = 0

    def begin(self, site: Site) -> None:
        """Records the start of a statement. There is no recursion, so a site has one execution at a time."""
        self.catch_up()
        parent = self._latest.get(site.parent)
        block = self._open[-1].body if site.call else parent.body if parent else []
        self.current = self._latest[site] = Execution(site, self.recording, parent, block, next(self._clock))
        block.append(self.current)
        self.recording.executions.append(self.current)

    def enter(self, site: Site, node: ast.AST) -> None:
        """Records the start of an expression."""
        self.catch_up()
        self.current = self._latest[site]
        evaluation = Evaluation(node, self.current, next(self._clock))
        self._operands().append(evaluation)
        self._open.append(evaluation)

    def leave(self, value: Any) -> None:
        """Records the value of the innermost unfinished expression."""
        self.catch_up()
        evaluation = self._open.pop()
        self.current = evaluation.execution
        match evaluation.node:
            case ast.Name(name) if name in self._temporaries:
                self._operands()[-1] = self._temporaries[name]
            case Let():
                self._operands()[-1] = evaluation.parts[-1]
            case CellCall(operation) if operation in _WRAPPERS:
                self._operands()[-1] = evaluation.parts[-1]
            case Invoke(locals=names):
                evaluation.value = self._plain(value)
                for name in names:
                    self._values.pop(name, None)
            case _:
                evaluation.value = self._plain(value)

    def _operands(self) -> list[Evaluation]:
        is_nested = self._open and self._open[-1].execution is self.current
        return self._open[-1].parts if is_nested else self.current.evaluations

    def note(self, command: str = "", arguments: tuple[Any, ...] = ()) -> None:
        self.catch_up()
        super().note(command, arguments)
        self.catch_up()
        if command:
            self.current.arguments = arguments

    def catch_up(self) -> None:
        """Attributes the cell changes and log entries since the last call to the current statement.

        Raises `Stop` once the log has more entries than were asked for.
        """
        if self.changes != self._seen_changes:
            self._seen_changes = self.changes
            for name, held in self.names.items():
                if type(held) is Cell and name in self._values and self._plain(held) != self._values[name]:
                    self._write(name, held, is_in_place=True)
        if len(self.log) > self._entries:
            self.recording.interrupted = self.current
            raise Stop
        if len(self.log) != self._logged:
            self._logged = len(self.log)
            self.current.entry = self._logged - 1

    def _assign(self, name: str, value: Any) -> None:
        if name == SHARING or self.current.parent is None:  # Or `LoadCells` is still running.
            return
        match self._open[-1:]:
            case [Evaluation(Let(keys=keys), parts=parts)] if name in keys:
                self._temporaries[name] = parts[-1]
            case [Evaluation(Invoke(keys=keys), parts=parts, body=[])] if name in keys:
                self._write(name, value, parts[keys.index(name)])
            case _:
                self._write(name, value)

    def _write(
        self, name: str, held: Any, argument: Evaluation | None = None, is_in_place: bool = False
    ) -> None:
        site, entry = self.current.site, len(self.log)
        is_new = argument or (site.branch == "turn" and isinstance(site.node, ast.For) and is_local(name))
        old = ABSENT if is_new else self._values.get(name, ABSENT)
        value = self._values[name] = self._plain(held)
        writes = self.recording.writes if entry < self._entries or is_local(name) else self.recording.undone
        writes.append(Write(name, old, value, self.current, next(self._clock), entry, argument, is_in_place))

    def _plain(self, value: Any) -> Any:
        """An immutable copy of a value, without cells. The handler is not charged for it."""
        if not self._has_cells or id(value) in self._without_cells:
            return value
        if type(value) is Cell:
            return self._frozen(value)
        if type(value) not in (tuple, FrozenDict):
            return value
        items = value if type(value) is tuple else value.values()
        plain = tuple(map(self._plain, items))
        if all(map(is_, plain, items, strict=False)):
            return self._without_cells.setdefault(id(value), value)
        return plain if type(value) is tuple else FrozenDict(zip(value, plain, strict=True))

    def _frozen(self, value: Cell) -> Any:
        left, self.left = self.left, self.code.limits.work
        try:
            return freeze(self, "peek", value)
        except CodeError, TypeError, Misuse:
            return ABSENT
        finally:
            self.left = left
