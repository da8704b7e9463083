"""The releases whose rules can judge a typed protocol: its language, its goals and the enemy's search.

A change that can take away a win applies only from the release that makes it.
"""

from enum import IntEnum
from typing import Final


class Release(IntEnum):
    V0_4 = 4
    V0_5 = 5
    V0_6 = 6
    V0_7 = 7

    def __str__(self) -> str:
        return f"0.{self.value}.0"


CURRENT: Final = max(Release)

EARLIER_SEALING: Final = {"seal": "seal, with sets as lists", "sealer": "sealer, with sets as lists"}
"""The names that `seal` and `sealer` have in a checked tree, under the rules before 0.6.0."""
