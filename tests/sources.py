"""The syntax trees of the game's modules, parsed once for all tests that inspect the code."""

import ast
from functools import cache
from pathlib import Path


@cache
def nodes_of(file: Path) -> list[ast.AST]:
    """Like `ast.walk`, but faster, and without the `Load` and `Store` markers."""
    nodes: list[ast.AST] = [ast.parse(file.read_bytes())]
    for node in nodes:
        for name, value in vars(node).items():
            if isinstance(value, list):
                nodes += [each for each in value if isinstance(each, ast.AST)]
            elif name != "ctx" and isinstance(value, ast.AST):
                nodes.append(value)
    return nodes
