"""The request of a service's next client."""

from typing import Final

from engine.checker.replay.run import Run
from engine.language.setup import Letter, Setup

MAX_WAITING: Final = 5
"""The most clients that wait at once. Any of their requests may have taken effect, in any order."""


def allows_bursts(setup: Setup) -> bool:
    """Whether the simulator may exceed `MAX_WAITING`.

    It never may if linearizability is checked, since that would take too long.
    """
    has_no_model = setup.service is not None and not setup.service.model
    return has_no_model and setup.enemy.asynchronous


def new_request(run: Run, operation: int, in_burst: bool = False) -> Letter | None:
    """The next client's request for the operation with this index, if there is room for another client."""
    history = run.world.history(run.state)
    options = run.world.new_requests(history)
    return options[operation] if options and (in_burst or len(history.waiting) < MAX_WAITING) else None
