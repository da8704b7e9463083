"""Chooses the next hint by the player's progress."""

from typing import Final

from levels.format.level import Level
from levels.format.page.page import Page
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
