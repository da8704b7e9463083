"""Draws the scene: the cast as sprites under a sky, and below them the letters on their way."""

from collections.abc import Sequence
from dataclasses import replace
from itertools import accumulate, pairwise
from typing import Final

from tui.view._frame import pixels
from tui.view._frame.description import Button, Figure, Hills, World
from tui.view._frame.roads import draw_roads
from tui.view.panels.body import RenderContext
from tui.view.panels.cells import cell_len
from tui.view.panels.drawing import Drawing, Spot
from tui.view.panels.lines import wrap
from tui.view.scenes._sky import paint_sky
from tui.view.scenes.hills import valley
from tui.view.scenes.sketch import Sketch, paste

SMALLEST: Final = pixels.HEIGHT
"""The fewest lines that show the figures. A lower scene has only their names."""
COMFORTABLE: Final = pixels.HEIGHT + 4
"""The lines that show whole figures, their names, a note and two letters."""
_TOWN, _HILLS = 5, 8
"""The lines of the smallest and of the usual picture of the hills."""
_CARD: Final = 3
_TREE_ROOM: Final = 11


def draw_scene(worlds: Sequence[World], room: RenderContext) -> Drawing:
    sheet = Sketch(room, room.height)
    width = (room.width + 1) // len(worlds) - 1
    captions = [wrap(each.caption, width - 1) if each.caption else [] for each in worlds]
    top = max(map(len, captions))
    for index, (world, caption) in enumerate(zip(worlds, captions, strict=True)):
        left = index * (width + 1)
        for y, line in enumerate(caption):
            sheet.centre(left + width // 2, y, line, "gold bold", width)
        paste(sheet, _draw_world(world, replace(room, width=width, height=room.height - top)), left, top)
        for y in range(room.height if index else 0):
            sheet.put(left - 1, y, room.glyphs.wall, "line")
    return sheet.drawing()


def _draw_world(world: World, room: RenderContext) -> Drawing:
    sheet = Sketch(room, room.height)
    if isinstance(world.cast, Hills) and room.height > _TOWN:
        lanes = _CARD if room.height >= _HILLS + _CARD else 1
        valley.paint(sheet, room.height - lanes, world.cast.camps, world.cast.dawn, world.cast.city)
        draw_roads(sheet, world.letters, valley.summits(room.width), range(room.height - lanes, room.height))
    elif isinstance(world.cast, Hills):
        west, east = (Figure(each.name, "general", "loyal", (each.note,)) for each in world.cast.camps)
        _draw_cast(sheet, (west, Figure("the city", "city"), east), world._replace(letters=()))
    elif room.height > 0:
        _draw_cast(sheet, world.cast, world)
    return sheet.drawing()


def _draw_cast(sheet: Sketch, cast: Sequence[Figure], world: World) -> None:
    """Share out the lines: first to names and buttons, then to sprites, letters and notes. The rest is sky."""
    is_large = sheet.height >= COMFORTABLE + pixels.HEIGHT
    scale = 2 if is_large and sum(2 * pixels.width_of(each) + 1 for each in cast) <= sheet.width else 1
    columns = _columns(cast, sheet.width, scale)
    notes = [_note_lines(figure, width) for figure, (_, width) in zip(cast, columns, strict=True)]
    buttons = int(any(each.button for each in cast))

    free = sheet.height - 1 - buttons
    tall = min(free, pixels.HEIGHT * scale) if free >= SMALLEST - 1 else 0
    free = max(0, free - tall)
    note_lines = min(1, max(0, free - 1)) if tall else free
    lanes = 0 if buttons and not world.letters else min(2, free - note_lines)
    free -= lanes + note_lines
    if free and any(each.notes for each in cast):
        note_lines, free = note_lines + 1, free - 1
    grass = int(free > 0)
    lanes += int(bool(lanes) and free > grass)
    ground = sheet.height - lanes - note_lines - buttons - 1 - grass

    if ground - tall >= 2:
        paint_sky(sheet, ground - tall, world.is_day)
        _plant_trees(sheet, ground, cast, columns, scale)
    sheet.stamp(0, ground, "▀" * sheet.width if grass else "", "loyal")
    for figure, (x, width), lines in zip(cast, columns, notes, strict=True):
        pixels.paint(sheet, x, ground, figure, scale, (width, tall))
        y = ground + grass
        name = _name(figure.name, width)
        tone = figure.tone if figure.tone in ("lie", "gold") else "plain"
        sheet.centre(x, y, name, f"{tone} bold", width, tinted=False)
        if figure.button:
            _button(sheet, x, y + 1, figure.button)
            sheet.spots += (Spot(figure.button.at, up, x - width // 2, width) for up in range(y - tall, y + 1))
        if len(lines) > note_lines:
            lines = _note_lines(figure._replace(notes=figure.notes[-1:]), width)
        for down, line in enumerate(lines if len(lines) <= note_lines else (), y + 1 + buttons):
            sheet.centre(x, down, line, "muted", width)
    draw_roads(sheet, world.letters, [x for x, _ in columns], range(sheet.height - lanes, sheet.height))


def _columns(cast: Sequence[Figure], width: int, scale: int) -> list[tuple[int, int]]:
    """The centre and the width of each figure's column. A wide sprite gets a wide column."""
    needs = [max(9, pixels.width_of(each)) * scale for each in cast]
    spare = width - sum(needs)
    if spare >= 0:
        widths = [each + spare // len(cast) for each in needs]
    else:
        widths = [each * width // sum(needs) for each in needs]
    lefts = accumulate(widths, initial=(width - sum(widths)) // 2)
    return [(left + size // 2, max(1, size)) for left, size in zip(lefts, widths, strict=False)]


def _name(name: str, width: int) -> str:
    """The longest form of a name that leaves a gap beside it."""
    plain = name.removeprefix("the ").removesuffix(" (you)")
    forms = name, name.removeprefix("the "), plain, plain.rpartition(" ")[2]
    return next((each for each in forms if cell_len(each) < width), forms[-1])


def _note_lines(figure: Figure, width: int) -> list[str]:
    """The notes on one line if they fit, and else each on its own. None is shown if a word would be cut."""
    joined = ", ".join(figure.notes)
    if cell_len(joined) < width:
        return [joined] if joined else []
    lines = [line for note in figure.notes for line in wrap(note, width - 1)]
    is_whole = all(cell_len(word) < width for note in figure.notes for word in note.split())
    return lines if is_whole else []


def _button(sheet: Sketch, x: int, y: int, button: Button) -> None:
    if button.at == sheet.room.cursor:
        sheet.centre(x, y, f"‹{button.text}›", "gold bold chosen", at=button.at)
    else:
        sheet.centre(x, y, f"[{button.text}]", "plain", at=button.at)


def _plant_trees(
    sheet: Sketch, ground: int, cast: Sequence[Figure], columns: list[tuple[int, int]], scale: int
) -> None:
    """Put a tree wherever two figures stand far enough apart."""
    edges = [
        (x - pixels.width_of(e) * scale // 2, x + pixels.width_of(e) * scale // 2)
        for e, (x, _) in zip(cast, columns, strict=True)
    ]
    for (_, left), (right, _) in pairwise(edges):
        if right - left >= _TREE_ROOM:
            pixels.paint(sheet, (left + right) // 2, ground, Figure("", "cypress"), 1, (_TREE_ROOM, ground))


def preferred_height(world: World) -> int:
    if isinstance(world.cast, Hills):
        return _HILLS + _CARD
    return COMFORTABLE + 2 * bool(world.caption)
