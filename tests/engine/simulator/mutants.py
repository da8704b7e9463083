"""Makes small mistakes in a protocol, one at a time. Some of them do no harm."""

import re
from collections.abc import Iterable, Iterator
from random import Random

from levels.format.page.page import Page
from levels.typed.rulings import mistake_in

EDITS = (
    (">=", ">"), ("<=", "<"), (" > ", " >= "), (" < ", " <= "), ("==", "!="), ("!=", "=="), ("==", ">="),
    (" and ", " or "), (r" and [^:]+(?=:)", ""), (r"(?<=if )[^:]+ and ", ""), ("not ", ""),
    (r" \+ 1\b", ""), (r"\b0\b", "1"), (r"\b1\b", "0"), (r"\b2\b", "1"), ("MAJORITY", "(MAJORITY - 1)"),
    ("max", "min"), ("min", "max"), ("True", "False"), ("False", "True"), ("sender", "me"),
    (r"(?m)(?<=    )\w.*[^:]$", "pass"), (r"(?<=if ).*(?=:)", "True"), (", disk:", ", memory:"),
)  # fmt: skip


def mutants(page: Page, originals: Iterable[str], seed: int | str = 0) -> Iterator[tuple[str, str]]:
    """Yield the mutants that the language accepts, in a seeded order, each with its changed line."""
    found = {}
    for original in originals:
        text = re.sub(r"(?m) *#.*$", "", original)
        for old, new in EDITS:
            for match in re.finditer(old, text):
                mutant = text[: match.start()] + new + text[match.end() :]
                line = text.count("\n", 0, match.start())
                found[mutant] = f"{text.splitlines()[line].strip()} -> {mutant.splitlines()[line].strip()}"
    shuffled = Random(seed).sample(list(found.items()), len(found))
    return (each for each in shuffled if not mistake_in(page, each[0]))
