"""Rejects a fix that only moves the flaw beyond the enemy's reach, as by raising a limit from 4 to 1000.

This catches the usual ways to do that. A determined player can still hide a flaw from any test.
"""

import re
from collections.abc import Collection
from math import prod
from typing import Final

from engine.language.parse.syntax import CodeError

_FAR: Final = 50
_MAY_BE_LIMIT: Final = re.compile(r"[<>]|[=!]=|^\s*\w+ = [\d\s*_]+$")
"""A line with a comparison, or one that gives a number a name."""
_PRODUCT: Final = re.compile(r"\b\d[\d_]*(?:\s*\*\s*\d[\d_]*)*")

RULE: Final = (
    f"Raising a limit only hides a flaw. So a fix is rejected if it adds a limit above {_FAR}, or if it keeps "
    "a call from the original code that no test reaches."
)


def hidden_flaw(starter: str, fix: str, never_ran: Collection[int]) -> CodeError | None:
    """The error for the first line that breaks the `RULE`. The texts have no comments."""
    calls = tuple(each.strip() for each in starter.split("\n") if each.endswith(")"))
    for number, line in enumerate(fix.split("\n"), 1):
        if far := _far_numbers(line) - _far_numbers(starter):
            why = f"a flaw could hide beyond the limit {min(far):,}, where no test may reach"
            return CodeError(f"{why}. A real fix needs no new limit, large or small", number)
        if number in never_ran and line.endswith(calls):
            why = "no test reached this line, so the flaw may only be harder to reach"
            return CodeError(f"{why}. If it must never run, delete it", number)
    return None


def _far_numbers(code: str) -> set[int]:
    lines = filter(_MAY_BE_LIMIT.search, code.split("\n"))
    products = (each.replace("_", "").split("*") for line in lines for each in _PRODUCT.findall(line))
    numbers = (prod(int(factor.strip()[:12]) for factor in each[:4]) for each in products)
    return {each for each in numbers if each > _FAR}
