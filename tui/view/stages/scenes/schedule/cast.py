"""The row of processes at the top of a chart, and the chart's canvas."""

from collections.abc import Sequence
from dataclasses import dataclass

from levels.given_names import full_name
from tui.view.draw.body import RenderContext
from tui.view.draw.cells import cell_len
from tui.view.draw.drawing import Drawing, Spot
from tui.view.draw.glyphs import spell
from tui.view.draw.lines import Place, fit
from tui.view.stages.scenes.colours import TONES as TONES
from tui.view.stages.scenes.colours import colour as colour
from tui.view.stages.scenes.sketch import Sketch

HATS = (" ,,, ", "_/^\\_", " === ", " ))) ", "_[_]_")
MIN_SPRITE_HEIGHT = 20
"""The minimum height at which people are drawn at full size."""


@dataclass(frozen=True)
class Person:
    """A process. `notes` describe its state, the most important first; a general has a `tent`."""

    name: str
    tone: str
    notes: tuple[str, ...] = ()
    crashed: bool = False
    traitor: bool = False
    tent: bool = False


class Sheet(Sketch):
    """A canvas whose texts are cut to the width of their lanes."""

    def __init__(self, room: RenderContext, least: int = 10) -> None:
        super().__init__(room, max(room.height, least))

    def clip(self, x: int, y: int, text: str, style: str, width: int) -> None:
        """Write text cut to a width, with orders in their colours unless it is muted."""
        text = fit(spell(text, self.glyphs), width, self.glyphs)
        (self.put if style == "muted" else self.write)(x, y, text, style)

    def in_lane(self, x: int, y: int, text: str, style: str, width: int) -> None:
        self.clip(x - min(cell_len(text), width) // 2, y, text, style, width)

    def heading(self, y: int, text: str, style: str) -> None:
        self.put(0, y, self.glyphs.lane_ahead * self.width, "line")
        self.clip(1, y, f" {text} ", style, self.width - 1)

    def button(self, x: int, y: int, text: str, style: str, at: Place | None) -> None:
        """Write selectable text starting at `x`. The cursor replaces its first and last characters."""
        if at is not None:
            self.spots.append(Spot(at, y, x, min(cell_len(text), self.width - x)))
            if at == self.room.cursor:
                text, style = f"‹{text[1:-1]}›", "gold bold chosen" if self.room.lit else "muted"
        self.clip(x, y, text, style, self.width - x)

    def people(self, people: Sequence[Person], lanes: Sequence[int], width: int, spare: int | None = 4) -> int:
        """Draw each person above a lane, and return the number of lines used.

        Figures need `spare` lines. With None, only the names are drawn.
        """
        tall = self.height >= MIN_SPRITE_HEIGHT
        figure: list[str] = []
        for index, (person, x) in enumerate(zip(people, lanes, strict=True)):
            face = "(x_x)" if person.crashed else "(-_o)" if person.traitor else "(o_o)"
            figure = [face if width > 5 else face[1:-1]]
            if person.tent and width > 11:
                figure = [f"{self.glyphs.tent * 2} {face} {self.glyphs.tent * 2}"]
            if spare is None or (spare < 2 and not tall):
                figure = []
            elif tall and width > 5 and spare >= 4:
                figure = [HATS[index % len(HATS)], *figure, "/|_|\\"]
            tone = "muted" if person.crashed else "lie" if person.traitor else person.tone
            for y, line in enumerate(figure):
                self.in_lane(x, y, line, tone, width)
            name = full_name(person.name) + (" traitor" if person.traitor else "")
            if cell_len(name) >= width:
                name = person.name
            self.in_lane(x, len(figure), name, f"{tone} bold", max(3, width - 1))
        return len(figure) + 1

    def drawing(self) -> Drawing:
        return Drawing(self.lines(), self.spots, self.width)
