"""The checks that `aliasing` attaches to a syntax tree, to be made when the code runs."""

import ast
from typing import Final, NamedTuple

from engine.checker.parse.syntax import FUNCTIONS

PAGE_FUNCTIONS: Final = FUNCTIONS | {"next": (2, 2), "range": (1, 3)}


class Guard(NamedTuple):
    """Refuses a change that Python would also make to another variable.

    Attributes:
        depth: the number of keys that lead to the changed value.
        other: the variable that may hold the same value, or "" if one certainly does.
    """

    depth: int
    other: str
    message: str


def guards_of(variable: ast.AST) -> list[Guard]:
    """The guards of the change that begins with this name, as a list to add to."""
    guards: list[Guard] = vars(variable).setdefault("guards", [])
    return guards
