"""Chooses the next hint by the player's progress."""

from typing import Final

from levels.format.level import Level
from levels.format.page.page import Page, page_of
from levels.typed.rulings import Ruling

NO_HINT: Final = "No hint applies at this point."
SKIPPED: Final = "Some hints were skipped, because they are not about your last run."


def hints_to_take(page: Page, passed: int, last: Ruling | None, taken: int, level: Level | None = None) -> int:
    """How many hints to take to reach the next relevant one; 0 if there is none. A pack may omit some."""
    survived = {each.title for each in page.weathers[:passed]}
    failure = last and last.verdict.attack and last.verdict.attack.failure
    hints = [hint for hint in page.file.hint if level is None or hint in level.hints_for(0)]
    for count, hint in enumerate(hints[taken:], 1):
        if hint.until not in survived and (not failure or hint.goal in (None, failure.goal)):
            return count
    return 0


# Names a hint on a page by how many follow. Numbers would jump, since irrelevant hints are skipped.


def hint_title(level: Level, passed: int, last: Ruling | None, taken: int) -> str:
    """The title of the newest of the `taken` hints."""
    if taken == len(level.hints_for(0)):
        return "Hint (the last)"
    left = 0
    while count := hints_to_take(page_of(level), passed, last, taken, level):
        left, taken = left + 1, taken + count
    return f"Hint ({left} more)" if left else "Hint (the last for now)"
