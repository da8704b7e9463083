"""The animation of one turn."""

from dataclasses import dataclass

from tui.view.board.scene import Scene


@dataclass(frozen=True)
class Animation:
    before: Scene
    after: Scene

    @property
    def ticks(self) -> int:
        """The number of frames; 0 if nothing moves."""
        return self.after.ticks(self.before)

    def at(self, tick: int) -> Scene:
        """The frame at a tick. The last one is `after`."""
        return self.after.frame(self.before, tick)
