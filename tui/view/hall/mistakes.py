"""Shows a class's typical mistakes: as text for the report, and as the slides of `present REPORT`."""

import json
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from textwrap import wrap

from engine.checker.search.rounds.forgery import situations
from engine.checker.search.verdict_data import from_data
from engine.language.parse.syntax import CodeError
from levels.cards.task import OrdersState
from levels.course.grading.replaying.failed_tries import FailedTry, LastTry
from levels.course.grading.reports.misconceptions import Mistake, NightMistakes
from levels.course.grading.reports.mistake_report import ExampleText, place_of, shares
from levels.explain.narrator import Narrator
from levels.explain.story import Story
from levels.format.level import Level
from levels.format.orders.stages import nights_of
from levels.format.page.page import page_of
from levels.typed.rulings import read
from tui.view.board.film import Animation
from tui.view.board.scene import scene_of
from tui.view.cards.board import CardsBoard
from tui.view.cards.run import NightRun
from tui.view.cards.scene import watched_scene
from tui.view.cards.task import step_lines
from tui.view.draw.body import RenderContext, Row
from tui.view.draw.exhibit import Exhibit
from tui.view.draw.glyphs import UNICODE
from tui.view.draw.lines import Drawing, Place
from tui.view.hall.evidence import PROSE_WIDTH, evidence_pages
from tui.view.hall.pages import HallSlide
from tui.view.hall.presentation import Presentation
from tui.view.typed import run as page_run
from tui.view.typed.board.debugger import turning_point_picture
from tui.view.typed.report import steps

_REPORT_WIDTH = 100


@dataclass(frozen=True)
class _PageRun(Exhibit):
    """The run of a typed protocol. The cursor's row is the index of a step."""

    narrator: Narrator = field(compare=False)

    def start(self) -> Place:
        return self.narrator.decisive.number - 1, 0

    def choices(self) -> dict[Place, Row]:
        return {(at, 0): Row(()) for at in range(len(self.narrator.story.steps))}

    def draw(self, room: RenderContext) -> Drawing:
        shown, caption = (room.cursor or self.start())[0], [(self.narrator.consequence, "lie bold")]
        return Drawing(page_run.draw(self.narrator, shown, caption, room.width, room.height, room.glyphs).lines)


def _replayed(where: NightMistakes, mistake: Mistake) -> tuple[ExampleText, Animation] | None:
    """None if there is no example, or its run does not fit the level. Nothing is searched."""
    if mistake.example is None:
        return None
    orders, level = mistake.example.orders, where.level
    with suppress(CodeError, ValueError):
        data = json.loads(mistake.example.attack)
        if isinstance(orders, str) and level.is_page:
            program = read(page := page_of(level), orders)
            setups = [each for weather in page.weathers for each in situations(program, weather.setups)]
            if (found := from_data(data, setups, program.handlers)) and found.attack:
                narrator = Narrator(page, Story(program, found.attack))
                code = [f"{number:>3} {line}" for number, line in enumerate(orders.split("\n"), 1) if line]
                scene = scene_of(_PageRun(narrator))
                picture = turning_point_picture(narrator, _REPORT_WIDTH, UNICODE)
                example = ExampleText(code, list(steps(narrator, folded=True)), narrator.text, picture)
                return example, Animation(scene, scene)
        night = next((each for each in nights_of(level) if each.number == where.night), None)
        if night and not isinstance(orders, str):
            trace = (found := from_data(data, night.setups, orders)) and found.attack
            if trace and (why := (run := NightRun(night, trace)).explanation):
                cards = []
                for block, heading in night.headings.items():
                    own = [f"  {at} {night.text(line)}" for at, line in enumerate(orders[block], 1)]
                    cards += [f"{heading}:", *(own or ["  (no orders)"])]
                scene = watched_scene(
                    CardsBoard(night, OrdersState("invited", orders, trace, "refuted"), (run,))
                )
                return ExampleText(cards, [e.text for e in step_lines(run)], why.text), Animation(scene, scene)
    return None


def example_text(night: NightMistakes, mistake: Mistake) -> ExampleText | None:
    return found[0] if (found := _replayed(night, mistake)) else None


def last_try_steps(level: Level, found: LastTry) -> Sequence[str]:
    """The run that breaks a student's last orders; () for a protocol, which has its own `steps`."""
    if found.orders is None:
        return ()
    failed = FailedTry("", "", found.orders, found.attack)
    text = example_text(NightMistakes(level, found.night, "", 1, ()), Mistake("", 1, 1, failed))
    return text.run if text else ()


def _pages(night: NightMistakes, mistake: Mistake) -> Iterator[HallSlide]:
    """The orders come before the mistake is named, so that the audience can look for it."""
    if found := _replayed(night, mistake):
        text, film = found
        rows = (row for line in text.orders for row in wrap(line, PROSE_WIDTH, subsequent_indent=" " * 8))
        what, title = ("protocol", "A protocol") if night.level.is_page else ("orders", "Orders")
        yield HallSlide("text", place_of(night), lines=(f"What goes wrong with the following {what}?",))
        yield from evidence_pages(tuple(rows), f"{title} from this class")
        yield HallSlide("text", "The run", film=film, described=tuple(text.run))
        yield HallSlide("text", lines=(text.conclusion,))
    share = f"{mistake.students} of {night.students}"
    yield HallSlide("text", place_of(night), share, lines=(mistake.title, shares(night, mistake)))


class MistakeShow(Presentation):
    def __init__(self, nights: Sequence[NightMistakes]) -> None:
        super().__init__(replace(nights[0].level, id="your mistakes"))
        self._mistakes = [page for night in nights for each in night.mistakes for page in _pages(night, each)]
        self.refresh_pages()

    def _build_pages(self) -> Iterator[HallSlide]:
        yield HallSlide("title", big="Common mistakes")
        yield from self._mistakes
        yield HallSlide("end", big="Questions?")
