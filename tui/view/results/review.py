"""The parts of a debrief that come from the final board."""

from typing import NamedTuple

from engine.util.cached import cache_by_identity
from levels.game.debrief import Debrief
from levels.stage.snapshot import Snapshot
from tui.view import snapshot_board as panels
from tui.view.draw.chronicle import Chronicle
from tui.view.draw.pair import Pair


class Review(NamedTuple):
    """The last stage's events, each with whether it affected the result, and its two worlds, if any."""

    trace: tuple[tuple[str, bool], ...]
    worlds: Pair | None


def review_of(debrief: Debrief) -> Review:
    """The first call builds a board, so make it in the worker."""
    return review_snapshot(debrief.snapshot)


@cache_by_identity()
def review_snapshot(snapshot: Snapshot) -> Review:
    """The review for the last snapshot of a game. The war room, which has no goal, shows no worlds."""
    bodies = [panel.body for panel in panels.board(snapshot).panels]
    events = next((body.events for body in bodies if isinstance(body, Chronicle)), ())
    trace = tuple((f"{event.moment}  {event.text}".strip(), event.matters) for event in events)
    return Review(trace, next((body for body in bodies if isinstance(body, Pair) and snapshot.goal), None))
