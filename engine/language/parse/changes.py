"""The parts of the checked tree that describe changes to a value."""

import ast


class Extend(ast.Add):
    """The operator of `+=` in a typed protocol. Unlike `+`, it adds the items of any collection to a list."""


def root_of(place: ast.expr) -> str:
    """The variable that a chain of keys and calls of `setdefault` begins with; "" if there is none."""
    match place:
        case ast.Subscript(owner, index) if not isinstance(index, ast.Slice):
            return root_of(owner)
        case ast.Call(ast.Attribute(owner, "setdefault"), [_, _]):
            return root_of(owner)
    return place.id if isinstance(place, ast.Name) else ""
