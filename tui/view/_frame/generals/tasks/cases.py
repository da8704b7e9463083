"""The frame of an argument, if its case is a long chain of receipts."""

from levels.stage.snapshot import Snapshot
from levels.tasks.cases import Cases
from tui.view._frame.generals import hills
from tui.view._frame.generals.scene import FramedScene
from tui.view.panels.scene import Scene
from tui.view.tasks.arguments import CaseScene
from tui.view.tasks.arguments._chains import ChainView


def build(scene: Scene, snapshot: Snapshot, task: Cases) -> FramedScene | None:
    if isinstance(scene, CaseScene) and isinstance(scene.view, ChainView):
        return hills.of_chain(scene.view)
    return None
