"""What each format of a pack or a level file does. A file keeps its format, so that its marks never change."""

from collections.abc import Mapping
from typing import Final

from engine.model.versions import Since

NEWEST_PACK: Final = 10


class PackFormat(int):
    """The `format` in `pack.toml`."""

    is_separate = Since(2)
    """Only attempts at the pack itself count, all are submitted, and each student is dealt their own cases."""
    gives_shares = Since(2)
    """An unfinished level earns a share of its points."""
    marks_each_night = Since(3)
    accepts_tests = Since(4)
    """A protocol can win without a proof, unless the pack says `needs_proof`."""
    marks_attacks = Since(5)
    has_par = Since(6)
    """A page's par earns a star."""
    has_edge_cases = Since(6)
    """Its copies of built-in pages have their playbooks and edge cases."""
    has_corrected_goals = Since(8)
    """Its copies of `high-watermark` and `expired-lease` accept the harmless protocols that 0.8.0 refutes."""
    has_weights = Since(9)
    rewards_correctness = Since(10)
    """A page's records earn no points, and the default scheme gives most of the marks to pages."""
    needs_current_judge = Since(10)
    """Every release that opens it has today's language, goals and enemy. Raise this when those get stricter."""


class LevelFormat(int):
    """The `format` in a level file."""

    has_fault_tables = Since(2)
    """A night describes its enemy in `faults`, and an attack can have a `par`."""
    has_clock = Since(2)
    """Cards can read `now`."""
    has_loopback = Since(2)
    is_in_digest = Since(2)
    """The format is part of the play digest. Format 1 keeps the digests that it was released with."""


# A retired level has one successor. If it was split in two, its wins count for the other part too.

SPLIT_FROM: Final[Mapping[str, tuple[str, ...]]] = {
    "seventh-general": ("own-medicine", "your-own-lies"),
    "ink-and-pencil": ("three-scribes", "scribes"),
    "one-man-one-vote": ("the-siege",),
    "law-books": ("old-consul",),
}
"""The ID of that other part -> the retired levels, newest first."""
