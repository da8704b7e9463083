"""The scene of a protocol's run, in which the player can change the letters of any round."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from levels.game.answers import Key
from tui.view.board.key_action import KeyAction
from tui.view.board.scene import Scene
from tui.view.draw.lines import Place


@dataclass(frozen=True)
class RunScene(Scene):
    """`keys` has the answers that each position sets, and `letters` the letter keys for those answers."""

    keys: Mapping[Place, tuple[Key, ...]] = field(default_factory=dict, hash=False)
    letters: tuple[KeyAction, ...] = ()


def editable_run(scene: Scene | None) -> RunScene | None:
    """The scene, if it has letters to change."""
    return scene if isinstance(scene, RunScene) and scene.keys else None
