"""A custom panel for tests: shows the first pending choice as a dial."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from levels.stage.snapshot import Snapshot
from tui.view.board.model import Panel
from tui.view.draw.body import Body, RenderContext, Row
from tui.view.draw.lines import Drawing, Place, Spot
from tui.view.stage.visibility import Visibility


@dataclass(frozen=True, slots=True)
class Dial(Body):
    """A needle that points to one of several answers."""

    answers: tuple[str, ...]
    points: str

    def draw(self, room: RenderContext) -> Drawing:
        lines = [
            (
                (room.glyphs.bullet if answer == self.points else room.glyphs.hollow, "gold"),
                (f" {answer}", "plain"),
            )
            for answer in self.answers
        ]
        return Drawing(lines, tuple(Spot((0, 0), y, 0, room.width) for y in range(len(lines))))

    def text(self) -> Sequence[str]:
        return [f"it points to {self.points}"]

    def choices(self) -> Mapping[Place, Row]:
        row = Row(("turn it",), place=0, value=self.points, options=self.answers, why="Space turns the needle.")
        return {(0, 0): row}


def panels(scene: Snapshot, sight: Visibility | None) -> Iterator[Panel]:
    if scene.batch:
        answers = tuple(option.label for option in scene.batch[0].options)
        points = scene.drafts.get(0, answers[0])
        yield Panel("dial", "Dial", Dial(answers, points), "more", "Where the needle points.")
