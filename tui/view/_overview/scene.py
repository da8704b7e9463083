"""The layout of the overview. The sections get their lines first, and the picture takes the rest."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, ClassVar, Final, NamedTuple, Self

from tui.view._overview import tent_row
from tui.view._overview.cells import Cells
from tui.view.panels.body import Body, RenderContext, Row
from tui.view.panels.drawing import Drawing
from tui.view.panels.lines import Place
from tui.view.panels.scene import Scene
from tui.view.scenes.art import Siege
from tui.view.scenes.ring.scene import Ring
from tui.view.scenes.sketch import paste

_GAP: Final = 2


class Section(NamedTuple):
    """One titled panel of the overview. `text_width` is the least width at which its sentences read well."""

    title: str
    parts: tuple[Body, ...]
    text_width: int = 16

    @property
    def width(self) -> int:
        return max([self.text_width, *(part.width for part in self.parts if isinstance(part, Cells))])


class _Placed(NamedTuple):
    x: int
    y: int
    drawing: Drawing

    @property
    def bottom(self) -> int:
        return self.y + len(self.drawing.lines)


@dataclass(frozen=True)
class Overview(Scene):
    """A scene with a picture above the sections Messages, Votes and Outcome.

    Attributes:
        lines: the lines to keep for the sections, so that the picture stays in place while they change.
        buttons: the choices in the sections. If there are none, the picture has the cursor.
        knobs: more buttons, centred between the picture and the sections.
        first: the button on which the cursor starts, if not the first.
        blocks: for a button that sets several choices, their indices.
        by_row: the sections to show instead while the cursor is in a row of buttons.
        film: the frames that lead up to this scene, in place of the picture's own animation.
    """

    HAS_OVERVIEW: ClassVar[bool] = True
    MIN_WIDTH: ClassVar[int] = 78
    LONG_FILM: ClassVar[int] = 50

    picture: Scene
    sections: tuple[Section, ...]
    lines: int = 0
    buttons: Mapping[Place, Row] = field(default_factory=dict, hash=False)
    knobs: Cells | None = None
    first: Place | None = None
    blocks: Mapping[Place, tuple[int, ...]] = field(default_factory=dict, hash=False)
    by_row: Mapping[int, tuple[Section, ...]] = field(default_factory=dict, hash=False)
    film: tuple[Callable[[], Scene], ...] = field(default=(), compare=False)

    @classmethod
    def around(cls, picture: Scene, sections: tuple[Section, ...], lines: int) -> Self:
        """Put sections below a picture. The overview takes over the picture's headline, cause and story."""
        texts: dict[str, Any] = {key: getattr(picture, key) for key in ("headline", "cause", "story")}
        return cls(picture, sections, lines, covers=(*picture.covers, "dispatches", "inbox"), **texts)

    def draw(self, room: RenderContext) -> Drawing:
        knobs = (
            [_Placed(max(0, room.width - self.knobs.width) // 2, 0, self.knobs.draw(room))]
            if self.knobs
            else []
        )
        sections = self.by_row.get(room.cursor[0], self.sections) if room.cursor else self.sections
        placed = _arranged(sections, room, knobs)
        needed = max(each.bottom for each in placed)
        above = replace(
            room, height=room.height - max(needed, self.lines), cursor=None if self.buttons else room.cursor
        )
        row = (
            self.picture
            if isinstance(self.picture, Ring) and not tent_row.ring_fits(self.picture, above)
            else None
        )
        picture = tent_row.draw(row, above) if row else self.picture.draw(above)
        top = len(picture.lines)
        sheet = Siege(room, max(room.height, top + needed))
        paste(sheet, picture, 0, 0)
        for x, y, drawing in placed:
            paste(sheet, drawing, x, top + y)
        if row:
            tent_row.draw_battle(sheet, row, placed[-1].x, top + placed[-1].bottom)
        return sheet.drawing()

    def choices(self) -> Mapping[Place, Row]:
        return self.buttons or self.picture.choices()

    def start(self) -> Place | None:
        return (self.first or next(iter(self.buttons))) if self.buttons else self.picture.start()

    @property
    def spatial(self) -> bool:
        return not self.buttons and self.picture.spatial

    def step(self, cursor: Place, dx: int, dy: int) -> Place | None:
        """The position that an arrow key moves to. A button's position is its row and its column."""
        if not self.buttons:
            return self.picture.step(cursor, dx, dy)
        row = [at for at in self.buttons if at[0] == cursor[0] + dy]
        return min(row, key=lambda at: abs(at[1] - cursor[1] - dx), default=None)

    def way_back(self, cursor: Place) -> Place:
        return self.picture.way_back(cursor)

    def block(self, cursor: Place) -> tuple[int, ...]:
        return self.blocks.get(cursor) or self.picture.block(cursor)

    def jump(self, digit: int) -> Place | None:
        return self.picture.jump(digit)

    def detail_pane(self, cursor: Place | None) -> Body:
        return super().detail_pane(cursor) if self.buttons else self.picture.detail_pane(cursor)

    def ticks(self, before: Scene) -> int:
        if self.film:
            return len(self.film) + 1
        return self.picture.ticks(before.picture) if isinstance(before, Overview) else 0

    def frame(self, before: Scene, tick: int) -> Scene:
        if tick >= self.ticks(before) - 1 or not isinstance(before, Overview):
            return self
        if self.film:
            return self.film[tick]()
        return replace(before, picture=self.picture.frame(before.picture, tick))


def _arranged(sections: Sequence[Section], room: RenderContext, above: list[_Placed]) -> list[_Placed]:
    """Put the sections side by side, below what is `above`. Those that do not fit start a new row."""
    rows: list[list[Section]] = []
    for section in sections:
        if not rows or sum(each.width + _GAP for each in rows[-1]) + section.width > room.width:
            rows.append([])
        rows[-1].append(section)
    placed = list(above)
    for row in rows:
        x, top = 0, max((each.bottom for each in placed), default=0)
        spare = room.width + _GAP - sum(each.width + _GAP for each in row)
        for index, section in enumerate(row):
            width, y = section.width + (spare + len(row) - 1 - index) // len(row), top
            space = replace(room, width=max(1, width), height=0)
            for drawing in (_title(section.title, space), *(part.draw(space) for part in section.parts)):
                placed.append(_Placed(x, y, drawing))
                y += len(drawing.lines)
            x += width + _GAP
    return placed


def _title(title: str, room: RenderContext) -> Drawing:
    sheet = Siege(room, 1)
    sheet.put(0, 0, room.glyphs.rule * room.width, "line")
    sheet.stamp(1, 0, f" {title} ", "plain bold")
    return sheet.drawing()
