"""The releases whose rules can judge a typed protocol: its language, its goals and the enemy's search.

A change that can take away a win applies only from the release that makes it. Give it a name here.
"""

from enum import IntEnum
from typing import Final

from engine._versions import Since


class _Capabilities:
    accepts_tests = Since(5)
    """The simulator attacks every input, and a protocol can win without a proof."""
    judges_every_moment = Since(5)
    """A "never" goal also sees the moments within a handler or a round."""
    counts_as_goals_need = Since(5)
    """Outputs and crashes are counted as high as the goals can tell apart."""
    allows_any_field_name = Since(5)
    """A message may have a field called `round` or `sender`."""
    checks_goals_and_cheats = Since(5)
    """`check` tries a page's goals on its runs, and looks for trivial solutions."""

    has_python_semantics = Since(6)
    """Names share values, views follow their dictionaries, and identifiers are read as Python reads them."""
    watches_finished_work = Since(6)
    """Finished work must stay done, while the fault-free run goes on."""
    has_compiled_enemy = Since(6)
    counts_only_visible_crashes = Since(6)
    """A process counts its crashes only if the level reads that count."""
    checks_name_clashes = Since(6)

    has_extended_syntax = Since(7)
    """Keyword arguments, more statements, and the operators `~`, `**`, `<<` and `>>`."""
    has_edge_cases = Since(7)
    has_par = Since(7)
    has_targeted_attacks = Since(7)
    """The longer attack is followed by races, stalling, bursts of requests and lookalike lies."""
    limits_padding = Since(7)
    """Code that only wastes the enemy's steps or memory does not win."""

    attacks_with_stale_replies = Since(8)

    reaches_its_bounds = Since(9)
    """Some runs use every client and every crash that a fault model allows."""

    attacks_sizes = Since(10)
    """Runs are aimed at the sizes in a protocol's own code."""


class Release(_Capabilities, IntEnum):
    V0_4 = 4
    V0_5 = 5
    V0_6 = 6
    V0_7 = 7
    V0_8 = 8
    V0_9 = 9
    V0_10 = 10

    def __str__(self) -> str:
        return f"0.{self.value}.0"


CURRENT: Final = max(Release)

EARLIER_SEALING: Final = {"seal": "seal, with sets as lists", "sealer": "sealer, with sets as lists"}
"""The names that `seal` and `sealer` have in a checked tree, under the rules before 0.6.0."""
