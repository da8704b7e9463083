"""The slides of `challenge --watch` for a typed protocol."""

from dataclasses import dataclass, field

from levels.explain.narrator import Narrator
from levels.typed.rulings import Ruling
from tui.view.board.model import Board, Header, Panel
from tui.view.board.scene import scene_of
from tui.view.draw.body import Prose, RenderContext
from tui.view.draw.exhibit import Exhibit
from tui.view.draw.lines import Drawing, Line
from tui.view.generals.exhibits.valley import HillCamp
from tui.view.reports.challenge_slides import poster
from tui.view.reports.playback import Slide
from tui.view.typed import run
from tui.view.typed.report import paragraphs
from tui.view.typed.results import headline, narrator_of


@dataclass(frozen=True)
class _StepExhibit(Exhibit):
    narrator: Narrator = field(compare=False)
    shown: int

    def draw(self, room: RenderContext) -> Drawing:
        _, draw, caption = run.views(self.narrator)[0]
        return Drawing(draw(self.narrator, self.shown, caption, room.width, room.height, room.glyphs).lines)


def result_slides(name: str, ruling: Ruling, status: str = "") -> list[Slide]:
    """The slides for a verdict: one for each step of a failing run, or else a single poster.

    A failure begins with its decisive step, which is all that one needs to see after a save.
    """
    lines = tuple(map(Line, paragraphs(ruling)))
    if not ruling.verdict.attack or (narrator := narrator_of(ruling)) is None:
        text, tone = headline(ruling)
        return [poster(name, HillCamp("", marches=bool(ruling.verdict.holds)), Line(text[:60], tone), *lines)]
    panel = Panel("run", "The run", Prose(lines), "more", "The failing run, in words.")
    header = Header("", "", f"{name}: your protocol fails in {ruling.weather.title}", "")

    def slide(shown: int) -> Slide:
        return Slide(
            Board(header, (panel,), status=status, build_scene=lambda: scene_of(_StepExhibit(narrator, shown)))
        )

    return list(map(slide, (narrator.decisive.number - 1, *range(len(narrator.story.steps)))))
