"""The members of the scene that `board_of` gave in 0.7.0, in a level with an overview."""

from dataclasses import dataclass
from typing import Any

from tui.view._frame.description import Letter, Pane
from tui.view._frame.queue import draw_queue
from tui.view.panels.body import Body, RenderContext
from tui.view.panels.drawing import Drawing
from tui.view.panels.lines import plain
from tui.view.panels.scene import Scene


class FramedScene:
    @property
    def picture(self: Any) -> Scene | None:
        picture: Scene | None = self.source
        return picture

    @property
    def sections(self: Any) -> tuple[Pane, Pane, Pane]:
        """Messages, Votes and Outcome."""
        return Pane("Messages", (_Queue(self.content.letters),)), self.content.votes, self.content.outcome


@dataclass(frozen=True)
class _Queue(Body):
    letters: tuple[Letter, ...]

    def draw(self, room: RenderContext) -> Drawing:
        return draw_queue(self.letters, 0, room)

    def text(self) -> list[str]:
        return [plain(line) for line in self.draw(RenderContext(80, 2 * len(self.letters))).lines]
