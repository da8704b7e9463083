"""Lays out a board: the worlds side by side, and Orders at their right or below them."""

from collections.abc import Sequence
from dataclasses import replace
from itertools import permutations
from typing import Final

from tui.view._columns import pixels
from tui.view._columns.bands import Queue, Tables
from tui.view._columns.cast import (
    COLUMN_WIDTH,
    HEADS,
    ROOF_HEIGHT,
    can_double,
    draw_cast,
    draw_roof,
    label_height,
    lanes_of,
)
from tui.view._columns.description import CAPTION, DETAIL, EVIDENCE, HELPFUL, Columns, Figure, World
from tui.view._columns.sidebar import draw_below, draw_beside
from tui.view.panels.body import RenderContext
from tui.view.panels.drawing import Drawing
from tui.view.panels.lines import wrap
from tui.view.scenes.sketch import Sketch, paste

WIDE: Final = 110
_ORDERS_WIDTH, _WIDE_ORDERS_WIDTH = 36, 42
_FEWEST_ROWS: Final = 3
"""The lines of Messages that the sprites leave even to a run without evidence."""
_MOST_FOR_SCROLLING: Final = 7
"""Sprites do not shrink to give a list that scrolls more lines than this."""
_TRAVEL: Final = 0.85
"""The part of the animation in which letters travel. Then the armies march, and only then do they fall."""
_BEFORE_BATTLE: Final = {"general-fallen": "general-attacks", "city-burning": "city"}


def _orders_width(width: int) -> int:
    return _WIDE_ORDERS_WIDTH if width >= WIDE else min(_ORDERS_WIDTH, width // 2 - 1)


def has_spare_room(board: Columns, width: int) -> bool:
    """Whether Orders fit beside the cast without cutting a sprite."""
    figures = (each for world in board.worlds for each in world.cast)
    return sum(max(COLUMN_WIDTH + 1, pixels.width_of(each)) for each in figures) < width - _orders_width(width)


def draw_board(board: Columns, room: RenderContext) -> Drawing:
    """Draw a board. It is higher than the room only if its tables alone need that."""
    is_spare = board.side == "spare" and (room.swapped or has_spare_room(board, room.width))
    if (board.side == "right" or is_spare) and (board.orders or board.tray or board.code):
        side = _orders_width(room.width)
        left = _draw_worlds(board, replace(room, width=room.width - side - 1))
        sheet = Sketch(room, len(left.lines))
        for y in range(sheet.height):
            sheet.put(room.width - side - 1, y, room.glyphs.wall, "line")
        right = draw_beside(board, replace(room, width=side, height=sheet.height))
        paste(sheet, right, room.width - side, 0)
    else:
        below = draw_below(board.orders if board.side == "below" else (), board.tray, room)
        left = _draw_worlds(board, replace(room, height=room.height - len(below.lines)))
        sheet = Sketch(room, len(left.lines) + len(below.lines))
        paste(sheet, below, 0, len(left.lines))
    paste(sheet, left, 0, 0)
    return sheet.drawing()


def _draw_worlds(board: Columns, room: RenderContext) -> Drawing:
    """Worlds that stand side by side have their bands on the same lines."""
    width = (room.width + 1) // len(board.worlds) - 1
    parts = [_Measured(each, replace(room, width=width)) for each in board.worlds]
    for one, other in permutations(parts, 2):
        one.queue.share_heights(other.queue)
        one.tables.share_heights(other.tables)
    caption, labels, tables = (max(each) for each in zip(*(part.heights for part in parts), strict=True))
    free = room.height - caption - labels - 1 - tables
    fewest = max(1, min(_FEWEST_ROWS, *(part.queue.height(CAPTION) for part in parts)))
    tall = min(part.sprite_height(free, fewest) for part in parts)
    lines = free - tall if free > 0 else fewest
    sheet = Sketch(room, caption + tall + labels + 1 + lines + tables)
    for index, part in enumerate(parts):
        left = index * (width + 1)
        paste(sheet, part.draw(sheet.height, caption, tall, labels, lines, board.playhead), left, 0)
        for y in range(sheet.height if index else 0):
            sheet.put(left - 1, y, room.glyphs.wall, "line")
    return sheet.drawing()


class _Measured:
    """A world in the width that it gets."""

    def __init__(self, world: World, room: RenderContext) -> None:
        self._world, self._room, self._lanes = world, room, lanes_of(world.cast, room.width)
        self.queue, self.tables = Queue(world, self._lanes, room.cursor), Tables(world, self._lanes)
        self._caption = wrap(world.caption, room.width - 1) if world.caption else []

    @property
    def heights(self) -> tuple[int, int, int]:
        """The lines above the sprites, below them, and below Messages."""
        above = len(self._caption) + (ROOF_HEIGHT if self._world.roofs else 0)
        return above, label_height(self._world.cast, self._lanes), self.tables.height

    def sprite_height(self, free: int, fewest: int) -> int:
        """How many of the `free` lines the sprites get. They shrink to heads before evidence is cut."""
        if free >= 2 * pixels.HEIGHT + max(10, self.queue.height(CAPTION)) and can_double(
            self._world.cast, self._lanes
        ):
            return 2 * pixels.HEIGHT
        helpful, evidence = self.queue.height(HELPFUL), self.queue.height(EVIDENCE)
        if self._world.is_scrolling:
            helpful = min(self.queue.height(DETAIL), _MOST_FOR_SCROLLING + HEADS)
            evidence = evidence if evidence <= free else min(helpful, _FEWEST_ROWS + 1)
        helpful, evidence = max(helpful, fewest), max(evidence, fewest)
        return pixels.HEIGHT if free >= pixels.HEIGHT + helpful else HEADS if free >= HEADS + evidence else 0

    def draw(
        self, height: int, top: int, tall: int, labels: int, lines: int, playhead: float | None
    ) -> Drawing:
        sheet, world = Sketch(self._room, height), self._world
        for y, line in enumerate(self._caption):
            sheet.centre(sheet.width // 2, y, line, "plain bold")
        for roof in world.roofs:
            draw_roof(sheet, roof, self._lanes, top)
        y = top + tall + labels
        moving = self.queue.draw(sheet, y, lines, None if playhead is None else playhead / _TRAVEL)
        cast: Sequence[Figure] = world.cast
        if moving and world.cast_before:
            earlier = zip(cast, world.cast_before(moving), strict=True)
            cast = [
                now._replace(sprite=then.sprite, tone=then.tone, is_down=then.is_down) for now, then in earlier
            ]
        elif playhead is not None:
            cast = [each._replace(sprite=_BEFORE_BATTLE.get(each.sprite, each.sprite)) for each in cast]
        draw_cast(sheet, cast, self._lanes, top, tall)
        self.tables.draw(sheet, y + 1 + lines, hides_results=playhead is not None)
        return sheet.drawing()


def film_ticks(board: Columns) -> int:
    """The length of a run's animation."""
    rows = max(sum(bool(each.letters) for each in world.messages) for world in board.worlds)
    return round(min(70, 4 + 9 * rows) / _TRAVEL) if rows else 0
