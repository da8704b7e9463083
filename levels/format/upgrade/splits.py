"""A retired level has one successor. If it was split in two, its wins count for the other part too."""

from collections.abc import Mapping
from typing import Final

SPLIT_FROM: Final[Mapping[str, tuple[str, ...]]] = {
    "seventh-general": ("own-medicine", "your-own-lies"),
    "ink-and-pencil": ("three-scribes", "scribes"),
    "one-man-one-vote": ("the-siege",),
    "law-books": ("old-consul",),
}
"""The ID of that other part -> the retired levels, newest first."""
