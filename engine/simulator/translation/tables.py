"""The numbers that stand for names, strings and places in the generated code."""

import ast
from collections import defaultdict
from typing import Any

from engine.checker.world.state import Numbering


class Tables:
    """The symbol tables that all the functions of one generated module share.

    Attributes:
        texts: the strings in the code.
        names: those that the level gives, to protocols or goals.
        attributes: those that follow a dot.
        blocks: where each run of statements without a branch begins.
        lines: each block's number -> its lines.
        comparisons: where each is that the search can steer toward.
        definitions: the module's constants and helper functions, as code.
    """

    def __init__(self) -> None:
        self.texts, self.names, self.attributes = Numbering[str](), Numbering[str](), Numbering[str]()
        self.blocks, self.comparisons = Numbering[Any](), Numbering[Any]()
        self.lines = defaultdict[int, set[int]](set)
        self.definitions = Numbering[str]()
        self.used = set[str]()
        """The runtime's functions that the code calls."""

    def call(self, function: str, *arguments: object) -> str:
        """A call of one of the runtime's functions."""
        self.used.add(function.partition(".")[0])
        return f"{function}({', '.join(map(str, arguments))})"

    def define(self, code: str) -> str:
        """Define a constant of the module, and return its name. Equal code is defined once."""
        return f"d{self.definitions(code)}"

    def constant(self, value: object) -> str:
        if isinstance(value, str):
            return f"texts[{self.texts(value)}]"
        assert value is None or isinstance(value, int)
        return "null" if value is None else str(value).lower()


def place_of(node: ast.AST) -> tuple[int, ...]:
    """A node's span in the source, which is the same for all copies of a node in a helper function."""
    return tuple(
        getattr(node, each, 0) or 0 for each in ("lineno", "col_offset", "end_lineno", "end_col_offset")
    )
