"""Carries the lines that never ran from one text to another that differs only in comments and blank lines."""

import ast
import hashlib
from collections.abc import Mapping
from typing import Any, Final

from engine.language.program import Program

_NEVER_RAN: Final = "never ran"


def with_ranks(data: Mapping[str, Any], program: Program) -> dict[str, Any]:
    """A verdict's data, with each line that never ran replaced by its rank among the lines that have code."""
    if _NEVER_RAN not in data:
        return dict(data)
    lines, layout = _layout(program)
    ranks = [rank for rank, line in enumerate(lines) if line in data[_NEVER_RAN]]
    return {**data, _NEVER_RAN: ranks, "layout": layout}


def with_lines(data: Any, program: Program) -> Any:
    """Turn the ranks from `with_ranks` back into this program's line numbers.

    Returns None if the data is damaged, or the code is split into lines differently.
    """
    if not isinstance(data, dict) or _NEVER_RAN not in data:
        return data
    lines, layout = _layout(program)
    if data.get("layout") != layout or not isinstance(data[_NEVER_RAN], list):
        return None
    return {**data, _NEVER_RAN: [line for rank, line in enumerate(lines) if rank in data[_NEVER_RAN]]}


def _layout(program: Program) -> tuple[list[int], str]:
    """The numbers of the lines that have code, and a digest of which node is on which of them."""
    statements = (each for own in program.cards.values() for each in own[0].body)
    nodes = [line for each in statements for node in ast.walk(each) if (line := getattr(node, "lineno", 0))]
    lines = sorted(set(nodes))
    ranks = {line: rank for rank, line in enumerate(lines)}
    return lines, hashlib.sha256(repr([ranks[line] for line in nodes]).encode()).hexdigest()[:16]
