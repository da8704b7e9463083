"""Names a hint on a page by how many follow. Numbers would jump, since irrelevant hints are skipped."""

from levels.format.level import Level
from levels.format.page.page import page_of
from levels.typed.hints import hints_to_take
from levels.typed.rulings import Ruling


def hint_title(level: Level, passed: int, last: Ruling | None, taken: int) -> str:
    """The title of the newest of the `taken` hints."""
    if taken == len(level.hints_for(0)):
        return "Hint (the last)"
    left = 0
    while count := hints_to_take(page_of(level), passed, last, taken, level):
        left, taken = left + 1, taken + count
    return f"Hint ({left} more)" if left else "Hint (the last for now)"
