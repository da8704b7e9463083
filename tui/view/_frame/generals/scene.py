"""A frame as the scene of a board: the choices in it, the way of the cursor, and its animation."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import ClassVar

from tui.view._frame.description import BUTTONS, Frame, Pane
from tui.view._frame.layout import draw_frame
from tui.view.panels.body import RenderContext, Row
from tui.view.panels.drawing import Drawing
from tui.view.panels.lines import Place
from tui.view.panels.scene import Scene

Film = Sequence[Callable[[], Frame]]
"""The frames of an animation. Each is made when it is shown."""


@dataclass(frozen=True)
class FramedScene(Scene):
    """A stage of the protocol engine. A cursor position is a row, in reading order, and a column within it.

    Attributes:
        first: where the cursor starts, if not at the top.
        blocks: for a position that sets several choices, their indices.
        votes_by_row: the Votes to show instead while the cursor is in a row.
        value_texts: label -> how a menu shows it, where the board's usual text would not do.
        bag: label -> text, for the sealed letters that a traitor owns. Only the first is also in the menu.
        jumps: digit -> the position that its key leads to.
        source: the scene that this one replaces.
        film: makes the animation that leads here from an earlier scene.
    """

    HAS_OVERVIEW: ClassVar[bool] = True
    MIN_WIDTH: ClassVar[int] = 78
    LONG_FILM: ClassVar[int] = 100

    content: Frame
    rows: Mapping[Place, Row] = field(default_factory=dict, hash=False)
    first: Place | None = None
    blocks: Mapping[Place, tuple[int, ...]] = field(default_factory=dict, hash=False)
    votes_by_row: Mapping[int, Pane] = field(default_factory=dict, hash=False)
    value_texts: Mapping[str, str] = field(default_factory=dict, hash=False)
    bag: Mapping[str, str] = field(default_factory=dict, hash=False)
    jumps: Mapping[int, Place] = field(default_factory=dict, hash=False)
    source: Scene | None = field(default=None, compare=False)
    film: Callable[["FramedScene"], Film] | None = field(default=None, compare=False)

    def draw(self, room: RenderContext) -> Drawing:
        votes = self.votes_by_row.get(room.cursor[0]) if room.cursor and room.cursor[1] != BUTTONS else None
        return draw_frame(replace(self.content, votes=votes) if votes else self.content, room)

    def choices(self) -> Mapping[Place, Row]:
        return {**self.rows, **{each.at: Row((), state="open") for each in self.content.buttons}}

    def start(self) -> Place | None:
        return self.first or next(iter(self.choices()), None)

    def step(self, cursor: Place, dx: int, dy: int) -> Place | None:
        """Every arrow goes through the positions in order, and from the last to the first.

        Left and right are left to a dial, which they turn.
        """
        choices = self.choices()
        if dx and choices[cursor].slides:
            return None
        places = list(choices)
        return places[(places.index(cursor) + dx + dy) % len(places)]

    def block(self, cursor: Place) -> tuple[int, ...]:
        return self.blocks.get(cursor, ())

    def jump(self, digit: int) -> Place | None:
        return self.jumps.get(digit)

    def ticks(self, before: Scene) -> int:
        frames = len(self.film(before)) if self.film and isinstance(before, FramedScene) else 0
        return frames + 1 if frames else 0

    def frame(self, before: Scene, tick: int) -> Scene:
        frames = self.film(before) if self.film and isinstance(before, FramedScene) else ()
        return FramedScene(frames[tick]()) if tick < len(frames) else self
