"""Runs the code that `syntax` has checked.

Values are whole numbers, strings, None, tuples, frozen sets and `Record`s. They are immutable and small, and a
`Meter` limits the work, so the same code gives the same result everywhere, in bounded time and memory.

Each statement and each part of an expression costs one operation. Making, sorting or sending a value also costs
its size. Comparing or scanning one costs a fraction of that, because Python does it natively.
"""

import ast
import operator
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any, Final, NamedTuple

from engine.standing_orders.syntax import MAX_NUMBER, MAX_SIZE, Code, CodeError, Template, cannot_be_undone

MAX_WORK: Final = 20_000
"""The most operations in one run of a piece of code."""
MAX_SET_DEPTH: Final = 8
"""How deeply sets may be nested. If their hashes collide, comparing them takes time exponential in this."""

_SCANS_PER_OPERATION: Final = 8

_OPERATORS: Final[Mapping[type, Callable[[Any, Any], Any]]] = {
    ast.Add: operator.add, ast.Sub: operator.sub, ast.Mult: operator.mul, ast.FloorDiv: operator.floordiv,
    ast.Mod: operator.mod, ast.BitOr: operator.or_, ast.BitAnd: operator.and_,
    ast.Eq: operator.eq, ast.NotEq: operator.ne, ast.Lt: operator.lt, ast.LtE: operator.le,
    ast.Gt: operator.gt, ast.GtE: operator.ge,
    ast.In: lambda item, items: item in items, ast.NotIn: lambda item, items: item not in items,
}  # fmt: skip
_FUNCTIONS: Final[Mapping[str, Callable[..., Any]]] = {
    "abs": abs, "all": all, "any": any, "len": len, "max": max, "min": min, "sum": sum,
    "count": operator.countOf, "set": frozenset, "tuple": tuple, "sorted": lambda items: tuple(sorted(items)),
}  # fmt: skip


@dataclass(frozen=True, eq=False)
class Record:
    """Named values, such as a process's variables. Code reads them with a dot; a missing one is None."""

    name: str
    fields: Mapping[str, Any]


class Meter:
    """Counts operations, over all the runs of code that share it."""

    def __init__(self, limit: int = MAX_WORK) -> None:
        self.limit, self.used = limit, 0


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
    with _Run(code, meter) as run:
        return run.value(code.body[0], names)


def execute(code: Code, names: dict[str, Any], meter: Meter | None = None) -> Effects:
    """Run statements, which assign to `names`. Raises `CodeError`."""
    effects = Effects()
    with _Run(code, meter) as run:
        run.statements(code.body, names, effects)
    return effects


def fill(template: Template, names: Mapping[str, Any], meter: Meter | None = None) -> str:
    """A text with the values of its expressions. Raises `CodeError`."""
    meter = meter or Meter()
    return "".join(part if isinstance(part, str) else _printed(part, names, meter) for part in template)


def _printed(code: Code, names: Mapping[str, Any], meter: Meter) -> str:
    with _Run(code, meter) as run:
        run.charge(_size(value := run.value(code.body[0], names)))
        return text_of(value)


def text_of(value: Any) -> str:
    if isinstance(value, tuple | frozenset):
        return ", ".join(map(text_of, items_of(value))) or "nothing"
    return value.name if isinstance(value, Record) else "nothing" if value is None else str(value)


def items_of(value: Any) -> Any:
    """A set as a tuple, in an order that does not depend on hashing. Anything else is returned as it is."""
    return tuple(sorted(value, key=_sort_key)) if isinstance(value, frozenset) else value


def _sort_key(value: Any) -> tuple[int, Any]:
    if isinstance(value, frozenset):
        return 2, sorted(map(_sort_key, value))
    if isinstance(value, tuple):
        return 3, list(map(_sort_key, value))
    return (0, value) if isinstance(value, int) else (1, text_of(value))


def _size(value: Any) -> int:
    """The number of items, nested ones included. A value's parts are always small, so this is quick."""
    if type(value) is tuple or type(value) is frozenset:  # Several times as fast as `isinstance` with a union.
        return 1 + sum(map(_size, value))
    return 1 + len(value) // 16 if type(value) is str else 1


def _set_depth(value: Any) -> int:
    if not isinstance(value, tuple | frozenset):
        return 0
    return isinstance(value, frozenset) + max(map(_set_depth, value), default=0)


class _Run:
    """One run of a piece of code. As a context, it turns Python's errors into a `CodeError`."""

    def __init__(self, code: Code, meter: Meter | None) -> None:
        self._code, self._meter, self._line = code, meter or Meter(), 1
        self._allowed = self._left = min(MAX_WORK, self._meter.limit - self._meter.used)

    def __enter__(self) -> "_Run":
        return self

    def __exit__(self, kind: object, error: BaseException | None, traceback: object) -> None:
        self._meter.used += self._allowed - self._left
        if isinstance(error, TypeError | ValueError | LookupError | ArithmeticError):
            raise self._error(f"this fails for some values ({error}): check them first with if") from None

    def _error(self, message: str) -> CodeError:
        return CodeError(message, self._line, self._code.origin)

    def charge(self, operations: int) -> None:
        self._left -= operations
        if self._left < 0:
            raise self._error("this takes too much work: use smaller values, or fewer comprehensions")

    def _scan(self, *values: Any) -> None:
        self.charge(_size(values) // _SCANS_PER_OPERATION)

    def _items(self, value: Any) -> Any:
        if isinstance(value, frozenset):
            self.charge(_size(value))
        return items_of(value)

    def _made(self, value: Any) -> Any:
        """Charge for a new value, and refuse it if it is too large."""
        size = _size(value)
        if isinstance(value, int) and abs(value) > MAX_NUMBER:
            raise self._error(f"a number grows beyond {MAX_NUMBER:,}: keep it smaller")
        if (len(value) if isinstance(value, str) else size) > MAX_SIZE:
            raise self._error(f"a value grows beyond {MAX_SIZE} items: keep it smaller")
        if isinstance(value, frozenset) and _set_depth(value) > MAX_SET_DEPTH:
            raise self._error(f"sets are nested more than {MAX_SET_DEPTH} deep: join them with | instead")
        self.charge(size)
        return value

    def statements(self, body: Iterable[ast.AST], names: dict[str, Any], effects: Effects) -> None:
        for node in body:
            if effects.stopped:
                return
            self._line = getattr(node, "lineno", 1)
            self.charge(1)
            match node:
                case ast.If(test, then, otherwise):
                    self.statements(then if self.value(test, names) else otherwise, names, effects)
                case ast.Assign([ast.Name(name)], value):
                    names[name] = self.value(value, names)
                case ast.AugAssign(ast.Name(name), op, value):
                    old, names[name] = names[name], self._combined(names[name], op, self.value(value, names))
                    if name in self._code.only_grow and isinstance(old, int) and names[name] < old:
                        raise self._error(cannot_be_undone(name))
                case ast.Expr(ast.Call(ast.Name("send"), [to, ast.Name(kind)], keywords)):
                    receivers = self._items(self.value(to, names))
                    receivers = receivers if isinstance(receivers, tuple) else (receivers,)
                    fields = {str(each.arg): self.value(each.value, names) for each in keywords}
                    self.charge(len(receivers) * _size(tuple(fields.values())))
                    effects.sent.append(Outgoing(receivers, kind, fields))
                case ast.Expr(ast.Call(ast.Name("stop"))):
                    effects.stopped = True
                case ast.Expr(ast.Call(ast.Name(command))):
                    effects.timer = command == "start_timer"

    def value(self, node: ast.AST, names: Mapping[str, Any]) -> Any:
        self.charge(1)
        match node:
            case ast.Name(name):
                return names.get(name)
            case ast.Constant(constant):
                return constant
            case ast.Attribute(owner, name):
                if not isinstance(record := self.value(owner, names), Record):
                    raise self._error(
                        f"“{text_of(record)}” has no “{name}”: put a process or a step before the dot"
                    )
                return record.fields.get(name)
            case ast.Compare(first, ops, others):
                left = self.value(first, names)
                for op, other in zip(ops, others, strict=True):
                    self._scan(left, right := self.value(other, names))
                    if not _OPERATORS[type(op)](left, right):
                        return False
                    left = right
                return True
            case ast.BoolOp(op, parts):
                for part in parts:
                    if bool(found := self.value(part, names)) is isinstance(op, ast.Or):
                        break
                return found
            case ast.Call(ast.Name(name), arguments):
                self._scan(*(values := [self._items(self.value(each, names)) for each in arguments]))
                return self._made(_FUNCTIONS[name](*values))
            case ast.BinOp(first, op, second):
                return self._combined(self.value(first, names), op, self.value(second, names))
            case ast.UnaryOp(op, operand):
                return (
                    not self.value(operand, names) if isinstance(op, ast.Not) else -self.value(operand, names)
                )
            case ast.IfExp(test, then, otherwise):
                return self.value(then if self.value(test, names) else otherwise, names)
            case ast.Tuple(parts) | ast.List(parts) | ast.Set(parts):
                return self._collection(node, (self.value(part, names) for part in parts))
            case ast.GeneratorExp(item, loops) | ast.ListComp(item, loops) | ast.SetComp(item, loops):
                return self._collection(
                    node, (self.value(item, each) for each in self._iterations(loops, names))
                )
            case ast.Subscript(owner, ast.Slice(lower, upper, step)):
                bounds = (each and self.value(each, names) for each in (lower, upper, step))
                return self._made(self.value(owner, names)[slice(*bounds)])
            case ast.Subscript(owner, index):
                return self.value(owner, names)[self.value(index, names)]
        raise AssertionError(node)

    def _combined(self, left: Any, op: ast.AST, right: Any) -> Any:
        # Repeating a string or formatting one could fill the memory before its size is checked.
        if isinstance(op, ast.Mult | ast.Mod) and not (isinstance(left, int) and isinstance(right, int)):
            raise self._error("* and % work only on numbers: join tuples and strings with +")
        self._scan(left, right)
        return self._made(_OPERATORS[type(op)](left, right))

    def _collection(self, node: ast.AST, items: Iterable[Any]) -> Any:
        found = []
        for item in items:
            self.charge(_size(item))
            found.append(item)
        return self._made(frozenset(found) if isinstance(node, ast.Set | ast.SetComp) else tuple(found))

    def _iterations(
        self, loops: list[ast.comprehension], names: Mapping[str, Any]
    ) -> Iterator[Mapping[str, Any]]:
        if not loops:
            yield names
            return
        loop, inner = loops[0], dict(names)
        assert isinstance(loop.target, ast.Name)
        for item in self._items(self.value(loop.iter, names)):
            inner[loop.target.id] = item
            self.charge(1)
            if all(self.value(test, inner) for test in loop.ifs):
                yield from self._iterations(loops[1:], inner)
