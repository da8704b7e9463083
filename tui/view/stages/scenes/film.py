"""The animation of one turn."""

from dataclasses import dataclass

from tui.view.draw.scene import Scene

MAX_TICKS = 14


@dataclass(frozen=True)
class Animation:
    before: Scene
    after: Scene

    @property
    def ticks(self) -> int:
        """The number of frames; 0 if nothing moves."""
        return min(self.after.LONG_FILM or MAX_TICKS, self.after.ticks(self.before))

    def at(self, tick: int) -> Scene:
        """The frame at a tick. The last one is `after`."""
        return self.after if tick >= self.ticks - 1 else self.after.frame(self.before, tick)
