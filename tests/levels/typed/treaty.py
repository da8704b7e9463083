"""The level `treaty` and some protocols for it."""

from levels.format.campaign import shipped
from levels.format.page.page import page_of

LEVEL = shipped().level("treaty")
PAGE = page_of(LEVEL)
STARTER = PAGE.file.page.starter
ALL_TO_ALL, TWO_PHASE = PAGE.solutions[:2]
NO_DISK = next(each.text for each in PAGE.file.protocol if each.fails == "Fever")
COUNTS_COPIES = (
    ALL_TO_ALL.replace("yes = set()", "yes = 0")
    .replace("yes.add(sender)", "yes = min(2, yes + 1)")
    .replace("len(yes)", "yes")
)
WRITES_TOO_LATE = TWO_PHASE.replace("committed = True\n        sign()", "sign()\n        committed = True")
DIVIDES_BY_ZERO = STARTER.replace("len(votes) == 2", "2 // (2 - len(votes)) == 5")
