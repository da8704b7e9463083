"""What `challenge --watch` shows: progress, a mistake, a win, or the failing run and its report."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from levels.lab.report import ChallengeResult, assumptions
from levels.phrases import format_sentence
from tui.view.board.model import Board, Header, Panel
from tui.view.draw.body import Body, Prose, RenderContext
from tui.view.draw.lines import Drawing, Line
from tui.view.draw.sketch import Sketch
from tui.view.generals.exhibits import valley
from tui.view.generals.exhibits.valley import HillCamp
from tui.view.reports.playback import Slide, slides_of

_SAVE = "Save your program to check it again."
_MIN_PICTURE, _MAX_PICTURE, _TEXT_WIDTH = 7, 16, 96


@dataclass(frozen=True)
class _Poster(Body):
    """A headline and a text, below a picture of the valley if there is room."""

    camps: tuple[HillCamp, ...]
    headline: Line
    prose: Prose

    def draw(self, room: RenderContext) -> Drawing:
        width = min(room.width, _TEXT_WIDTH, max(len(line.text) for line in self.prose.lines))
        text = self.prose.draw(replace(room, width=width)).lines
        spare = min(_MAX_PICTURE, room.height - len(text) - 4)
        top = spare if self.camps and spare >= _MIN_PICTURE else 0
        sheet = Sketch(room, top + 3)
        if top:
            valley.paint(sheet, top, self.camps)
        sheet.centre(room.width // 2, top + 1, f"━━━  {self.headline.text}  ━━━", f"{self.headline.tone} bold")
        margin = (" " * ((room.width - width) // 2), "plain")
        return Drawing([*sheet.drawing().lines, *((margin, *line) for line in text)])

    def text(self) -> Sequence[str]:
        return [self.headline.text, *self.prose.text()]


def poster(
    title: str, camp: HillCamp | None, headline: Line, *lines: Line, printed: Sequence[str] = ()
) -> Slide:
    if printed:
        lines += (Line(""), Line(printed[0]), *(Line(text, "muted") for text in printed[1:]))
    panel = Panel("result", "Result", _Poster((camp, camp) if camp else (), headline, Prose(lines)), "main", "")
    return Slide(Board(Header("", "", title, ""), (panel,), status=_SAVE))


def progress_slides(name: str, runs: int) -> list[Slide]:
    return [poster(name, HillCamp(""), Line("Checking every run", "gold"), Line(f"{runs:,} checked so far"))]


def mistake_slides(name: str, message: str, printed: Sequence[str]) -> list[Slide]:
    headline = Line("Your program has a mistake", "lie")
    return [poster(name, HillCamp("", sprite=valley.RUIN), headline, Line(message), printed=printed)]


def result_slides(result: ChallengeResult, printed: Sequence[str]) -> list[Slide]:
    challenge, run = result.challenge, result.verdict.simplest
    if run is None:
        lines = Line(result.headline, "loyal"), Line(assumptions(challenge))
        return [poster(challenge.name, HillCamp("", marches=True), *lines, printed=printed)]
    title = f"{challenge.name}: {result.headline}"
    slides = slides_of(run, title)
    for at, status in ((0, "This is the simplest failing run."), (-1, format_sentence(result.verdict.why))):
        slides[at] = slides[at]._replace(board=replace(slides[at].board, status=status))
    steps = map(Line, [*result.steps(), *result.legend()])
    slides.append(poster(title, None, Line("What went wrong", "lie"), *steps, printed=printed))
    if challenge.impossible:
        slides.append(
            poster(title, HillCamp(""), Line("It is not your fault", "gold"), Line(challenge.impossible))
        )
    return slides
