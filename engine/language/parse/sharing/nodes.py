"""The nodes that `lowering` adds to a checked tree, and the ways in which an expression can use an operand."""

import ast
from enum import Enum, auto
from typing import TYPE_CHECKING, Any, ClassVar, Final, Literal

from engine.language.parse.views import SET_OPERATORS

SHARING: Final = "shared values"
"""The variable that records, between events, which places in the other variables hold the same cell."""

Operation = Literal[
    "new", "constant", "view", "open", "open_each", "pairs", "arguments", "freeze", "loop", "change",
    "set_item", "update", "bind", "restore", "sharing",
]  # fmt: skip
"""The names of the operations on cells. Each is a function in `run/cells.py`, which documents it."""


class CellCall(ast.expr):
    """An operation on cells. It gets its `options`, which are constants, before its `arguments`."""

    _field_types: ClassVar = {"operation": str, "options": tuple[Any, ...], "arguments": list[ast.expr]}
    _fields = __match_args__ = ("operation", "options", "arguments")
    operation: Operation
    options: tuple[Any, ...]
    arguments: list[ast.expr]

    if TYPE_CHECKING:

        def __init__(
            self, operation: Operation, options: tuple[Any, ...], arguments: list[ast.expr]
        ) -> None: ...


class CellTarget(ast.expr):
    """An assignment target that gives the value to `call`, as its last argument. `then` gets the result."""

    _field_types: ClassVar = {"call": CellCall, "then": ast.expr | None}
    _fields = tuple(_field_types)
    call: CellCall
    then: ast.expr | None

    if TYPE_CHECKING:

        def __init__(self, call: CellCall, then: ast.expr | None) -> None: ...


class Let(ast.expr):
    """Assigns `values` to temporary variables, one after another, and then computes `result`."""

    _field_types: ClassVar = {"keys": list[str], "values": list[ast.expr], "result": ast.expr}
    _fields = tuple(_field_types)
    keys: list[str]
    values: list[ast.expr]
    result: ast.expr

    if TYPE_CHECKING:

        def __init__(self, keys: list[str], values: list[ast.expr], result: ast.expr) -> None: ...


class LoadCells(ast.stmt):
    """Begins a handler: puts each of `variables` in `levels` of cells, and shares them as `sharing` says.

    It is no line of the handler, so it is neither counted nor shown.
    """

    _field_types: ClassVar = {"variables": list[ast.Name], "levels": list[int], "sharing": ast.Name | None}
    _fields = tuple(_field_types)
    variables: list[ast.Name]
    levels: list[int]
    sharing: ast.Name | None

    if TYPE_CHECKING:

        def __init__(self, variables: list[ast.Name], levels: list[int], sharing: ast.Name | None) -> None: ...


# The ways in which an expression can use an operand. They decide what must be taken out of its cells.


class Use(Enum):
    KEEP = auto()
    """The value itself is passed on."""
    TEST = auto()
    """Only the value's truth matters."""
    OPEN = auto()
    """The value's items are passed on."""
    INDEX = auto()
    """As `OPEN`, but an iterator is not used up."""
    JOIN = auto()
    """As `OPEN`, but the view `.items()` is a set."""
    OPEN_EACH = auto()
    """The items of the value's items are passed on."""
    PAIRS = auto()
    """The value is a dictionary, or pairs that become one."""
    LOOP = auto()
    """The value's items are passed on one by one, while other code runs."""
    READ = auto()
    """No part of the value is passed on."""
    MEASURE = auto()
    """As `READ`, but an iterator is not used up."""
    COMPARE = auto()
    """As `READ`, but the view `.items()` is a set."""


READING: Final = (Use.READ, Use.MEASURE, Use.COMPARE)


def reading_of(parent: ast.AST) -> Use:
    """The use of a node's operands, if no part of them is passed on."""
    match parent:
        case ast.Compare(ops=[ast.In() | ast.NotIn()]):
            return Use.READ
        case ast.Compare(ops=[ast.Is() | ast.IsNot()]):
            return Use.MEASURE
        case ast.Compare():
            return Use.COMPARE
        case ast.BinOp(op=operator) | ast.AugAssign(op=operator) if isinstance(operator, SET_OPERATORS):
            return Use.COMPARE
        case ast.Call(ast.Name("len")) | ast.Subscript():
            return Use.MEASURE
    return Use.READ
