"""The scenes with two hills and a road between them."""

from engine.model.transitions import Model
from levels.stage.snapshot import Snapshot
from tui.view.board.model import Board
from tui.view.draw.scene import Scene


def build(snapshot: Snapshot, board: Board) -> Scene | None:
    if not isinstance(snapshot.model, Model) or snapshot.model.machine.processes != 2:
        return None
    from tui.view.stages.scenes.hills import gate

    return gate.build(snapshot, snapshot.model)
