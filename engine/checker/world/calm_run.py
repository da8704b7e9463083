"""The limits and the result of following a fault-free run."""

from typing import NamedTuple

from engine.checker.world.trace import Trace


class Limits(NamedTuple):
    """The limits that cut off a fault-free run: `timeouts`, messages in a row (`letters`), and all `steps`.

    Once only timers are left and the goals are met, the run goes on for `watched` more steps.
    """

    timeouts: int
    letters: int
    steps: int
    watched: int


class CalmRun(NamedTuple):
    """The result of following a fault-free run.

    Attributes:
        trace: without a failure, it ends where the work is done for good, and only timers are left.
        is_whole: whether the run was followed until it ended or repeated itself.
        watched: the steps that were followed beyond the trace.
        late_violation: the longer run, if a timer breaks a "never" goal in those steps.
    """

    trace: Trace
    is_whole: bool
    watched: int = 0
    late_violation: Trace | None = None
