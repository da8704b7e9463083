"""What each version of the rules does. A saved game records its version, and is replayed under it."""

from typing import Final


class Since:
    """Declares a capability of a version number: true for the version `first`, and for every later one."""

    def __init__(self, first: int) -> None:
        self._first = first

    def __get__(self, version: int | None, owner: type) -> bool:
        return version is not None and version >= self._first


class RulesVersion(int):
    """A version of the rules, such as `Machine.rules` or the one in a transcript's header."""

    echoes_when_ready = Since(2)
    """In reliable broadcast, a process that becomes ready also echoes."""
    joins_any_later_view = Since(2)
    """A PBFT replica joins a view change once f + 1 others want later views, even different ones."""
    stops_at_violation = Since(2)
    """An asynchronous stage ends as soon as a safety property is violated."""
    has_newer_oracle = Since(2)
    """The oracle knows the solvers in `breaks`, and tries the newest positions first."""
    has_rpc_tables = Since(2)
    """A remote call's `table` selects how the server remembers requests. Before, all were `note-first`."""
    mutant_keeps_its_promise = Since(3)
    """The Paxos mutant `promise-below-promise` differs from `lower-promise`."""
    cancels_timers = Since(4)
    """Protocols cancel and restart their timers; see `Machine.timer_commands`."""
    defers_to_scenario = Since(4)
    """A saved game follows the version that its scenario asks for, unless it is a PBFT cluster."""
    has_pbft_timers_of_the_paper = Since(5)
    scores_lines_and_tests = Since(6)
    """Short orders earn a star, and in a pack a tested protocol can win."""

    @property
    def may_be_misstated(self) -> bool:
        """Release 0.2.0 saved this version even for a stage that it played without `cancels_timers`."""
        return self == WITH_CANCELLED_TIMERS


WITHOUT_CANCELLED_TIMERS: Final = 3
"""The last version without `cancels_timers`."""
WITH_CANCELLED_TIMERS: Final = 4
"""The first version with it."""
