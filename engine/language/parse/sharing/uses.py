"""The ways in which an expression can use an operand. They decide what must be taken out of its cells."""

import ast
from enum import Enum, auto
from typing import Final

from engine.language.parse.views import SET_OPERATORS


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
