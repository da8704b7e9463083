"""Typing a number into a row whose options are numbers."""

import re
from collections.abc import Mapping
from functools import lru_cache


@lru_cache(maxsize=16)
def numbers(options: tuple[str, ...]) -> Mapping[str, str]:
    """Map typed text to options, as in "3" -> "3 hours". Empty unless most are distinct numbers."""
    found = [(match[0], option) for option in options if (match := re.match(r"\d[\d,]*(\.\d+)?", option))]
    typed = {number.replace(",", ""): option for number, option in found}
    return typed if len(typed) == len(found) > len(options) / 2 else {}


def append_digit(typed: str, key: str, known: Mapping[str, str]) -> str:
    """The text after a digit or a point. A leading zero is dropped; single digits replace each other."""
    replaces = (typed == "0" and key != ".") or all(len(number) == 1 for number in known)
    return key if replaces else typed + key


def allowed(known: Mapping[str, str]) -> str:
    """Describe the valid numbers, for an error message."""
    ordered = sorted(known, key=float)
    if float(ordered[-1]) - float(ordered[0]) == len(ordered) - 1:
        return f"a number from {ordered[0]} to {ordered[-1]}"
    return "one of " + ", ".join(ordered if len(ordered) <= 10 else [*ordered[:4], "…", ordered[-1]])
