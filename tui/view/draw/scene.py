"""The base class of scenes: the interactive pictures that fill the play screen."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass, field
from typing import ClassVar

from tui.view.draw.body import Body, RenderContext, Table
from tui.view.draw.drawing import Drawing, Line
from tui.view.draw.lines import Place
from tui.view.draw.prose import Prose


@dataclass(frozen=True)
class Scene(Body):
    """A frozen dataclass that implements `draw`, and `choices` if it is interactive.

    Attributes:
        headline: a one-line account of the result, once the stage is over.
        cause: after a failed try, one sentence about what made it fail, computed from that run.
        story: what is happening now, if the introduction to the stage no longer says it.
        covers: the IDs of the panels that the scene replaces. They are left out of the drawer.
        unfinished: why enter does not submit the drafts yet; "" if it does.
        detail_height: the lines to keep free for a later turn's `detail_pane`, so that the picture stays put.
        MIN_WIDTH: if it exceeds half of the screen, the drawer never opens automatically.
        ROOMY_WIDTH: a large screen keeps the drawer open only if that leaves the scene this many columns.
        FILMS_NEW_RUN: whether an animation shows another run than the one that the drawer still describes.
        LONG_FILM: the most frames of an animation, if it needs more than the usual 14.
        STEPS_IN_RESULT: whether up and down still move the cursor once the stage is over.
        HAS_OVERVIEW: whether it shows Messages, Votes and Outcome itself, so that the drawer leaves them out.
    """

    HAS_OVERVIEW: ClassVar[bool] = False
    ROOMY_WIDTH: ClassVar[int] = 0
    FILMS_NEW_RUN: ClassVar[bool] = False
    LONG_FILM: ClassVar[int] = 0
    STEPS_IN_RESULT: ClassVar[bool] = False

    headline: str = field(default="", kw_only=True)
    cause: str = field(default="", kw_only=True)
    story: str = field(default="", kw_only=True)
    covers: tuple[str, ...] = field(default=(), kw_only=True)
    unfinished: str = field(default="", kw_only=True)
    detail_height: int = field(default=0, kw_only=True)

    def text(self) -> Sequence[str | Table]:
        """Empty, because plain mode reads the board's panels."""
        return ()

    def detail_pane(self, cursor: Place | None) -> Body:
        """What the picture cannot show of the selection, in at most five lines of 80 columns."""
        row = self.choices().get(cursor) if cursor else None
        return Prose((Line(row.why),) if row and row.why else ())

    def status(self, feedback: str) -> str:
        """The text that replaces the story after a move with this feedback."""
        return self.cause or feedback

    def start(self) -> Place | None:
        choices = self.choices()
        chosen = [at for at, row in choices.items() if row.sets and row.chosen]
        return next(iter(chosen or [at for at, row in choices.items() if row.state == "open"] or choices), None)

    @property
    def spatial(self) -> bool:
        """Whether the arrow keys follow the drawing, because `step` is not overridden."""
        return type(self).step is Scene.step

    def way_back(self, cursor: Place) -> Place:
        """Where the opposite arrow leads, after an arrow has left this position."""
        return cursor

    def step(self, cursor: Place, dx: int, dy: int) -> Place | None:
        """The position that an arrow key moves to. Override it only if some choices are not drawn."""
        return nearest(self.draw(RenderContext(80, 15, cursor=cursor)), self.choices(), cursor, dx, dy)

    def block(self, cursor: Place) -> tuple[int, ...]:
        """The indices of the choices that one key sets together; () for only the selected row."""
        return ()

    def jump(self, digit: int) -> Place | None:
        """The position that a digit key jumps to; None if there is none."""
        return None

    def ticks(self, before: "Scene") -> int:
        """The number of frames in the animation from the scene `before` to this one."""
        return 0

    def frame(self, before: "Scene", tick: int) -> "Scene":
        """One frame of that animation, for `tick` in `range(ticks)`. The last frame equals this scene."""
        return self


def nearest(drawing: Drawing, places: Collection[Place], cursor: Place, dx: int, dy: int) -> Place | None:
    """The position closest to the cursor in a direction, preferring those in line with it; None if none."""
    boxes = _boxes(drawing)
    if cursor not in boxes:
        return None
    found = []
    for at in boxes.keys() & places:
        across, down = (_gap(ours, theirs) for ours, theirs in zip(boxes[cursor], boxes[at], strict=True))
        # A cell is about twice as high as it is wide.
        ahead, aside = (across * dx, 2 * down) if dx else (2 * down * dy, across)
        if ahead > 0:
            found.append((abs(aside) > ahead, ahead + 2 * abs(aside), at))
    return min(found)[2] if found else None


def _boxes(drawing: Drawing) -> dict[Place, tuple[range, range]]:
    """The columns and lines that each position covers."""
    boxes: dict[Place, tuple[range, range]] = {}
    for spot in drawing.spots:
        xs, ys = range(spot.x, spot.x + spot.width), range(spot.y, spot.y + 1)
        old_xs, old_ys = boxes.get(spot.at, (xs, ys))
        boxes[spot.at] = _span(xs, old_xs), _span(ys, old_ys)
    return boxes


def _span(one: range, other: range) -> range:
    return range(min(one.start, other.start), max(one.stop, other.stop))


def _gap(start: range, end: range) -> int:
    """The signed distance from one range to another; 0 if they overlap."""
    return max(0, end.start - start.stop + 1) - max(0, start.start - end.stop + 1)
