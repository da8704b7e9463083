"""The panels with the possible worlds and possible traitors for one general."""

from dataclasses import replace

from levels.stage.snapshot import Snapshot
from tui.view.board.model import Panel
from tui.view.stage.visibility import Visibility


def panels(snapshot: Snapshot, sight: Visibility | None) -> list[Panel]:
    """The panels for the general whose view the player has selected, if any."""
    if snapshot.viewer is None or sight is None or snapshot.task:
        return []
    # Imported lazily, because the search for worlds only runs on request.
    from tui.view.stage.optional import possible_worlds as worlds

    if snapshot.looking:
        return [worlds.worlds_panel(sight, snapshot.viewer)]
    meter = worlds.suspects_of_run(sight, snapshot.viewer)
    return [
        worlds.of_run(sight, snapshot.viewer),
        *([replace(meter, slot="more")] if meter is not None else []),
    ]
