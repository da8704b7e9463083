"""Lays out a frame. The scene and Orders share the upper part, and the three panels stand below them."""

from dataclasses import replace
from typing import Final

from tui.view._frame import stage
from tui.view._frame.description import CLAIM, COMMANDS, Button, Frame, Hills, Pane
from tui.view._frame.queue import draw_queue, queue_height
from tui.view.panels.body import Body, RenderContext
from tui.view.panels.cells import cell_len
from tui.view.panels.drawing import Drawing, Spot
from tui.view.panels.glyphs import spell
from tui.view.panels.lines import InkLine, wrap
from tui.view.scenes.sketch import Sketch, paste

WIDE: Final = 110
"""From this width on, Orders stand beside the scene."""
_TALL: Final = 22
ORDERS_TEXT_WIDTH: Final = 40
"""The width of Orders beside the scene, without their border."""
_ORDERS_WIDTH: Final = ORDERS_TEXT_WIDTH + 2
_USUAL_ROWS, _TALL_ROWS, _FEWEST_ROWS = 4, 8, 2
"""The rows of the panels, below their titles."""
_NARROWEST_QUEUE: Final = 20


def draw_frame(frame: Frame, room: RenderContext) -> Drawing:
    """Draw a frame. It is higher than the room only if the player's own lines, or a table, need that."""
    widths = _panel_widths(frame, room.width)
    sides = [
        _pane(frame.votes, (), replace(room, width=widths[1], height=0)),
        _pane(
            frame.outcome,
            tuple(e for e in frame.buttons if e.text != CLAIM.text),
            replace(room, width=widths[2], height=0),
        ),
    ]
    needed = max(len(each.lines) for each in sides)
    length = max(frame.rows, queue_height(frame.letters, replace(room, width=widths[0])))
    # Votes and Outcome are shown whole if they can be, but a long queue scrolls.
    fewest = min(max(_FEWEST_ROWS, needed, min(length, _USUAL_ROWS)), room.height - 3)
    rows = max(fewest, _TALL_ROWS if room.height >= _TALL else _USUAL_ROWS, min(length, room.height * 2 // 5))
    upper = _beside(frame, room, rows) or _stacked(frame, room, rows, fewest)
    top = len(upper.lines)
    rows = max(_FEWEST_ROWS, room.height - top - 1, *(e.y + 1 for side in sides for e in side.spots))
    sheet = Sketch(room, top + 1 + rows)
    paste(sheet, upper, 0, 0)
    queue = draw_queue(frame.letters, frame.anchor, replace(room, width=widths[0], height=1 + rows))
    _title(sheet, 0, top, room.width, "Messages")
    _paste_ink(sheet, queue, top)
    x = widths[0]
    for pane, drawing, width in zip((frame.votes, frame.outcome), sides, widths[1:], strict=True):
        sheet.stamp(x, top, "┬", "line")
        sheet.stamp(x + 1, top, f" {pane.title} "[:width], "plain bold")
        for y in range(rows):
            sheet.put(x, top + 1 + y, room.glyphs.wall, "line")
        paste(sheet, drawing, x + 1, top + 1)
        if len(drawing.lines) > rows:
            sheet.stamp(x + width, top + rows, "…", "gold")
        x += 1 + width
    return sheet.drawing()


def _panel_widths(frame: Frame, width: int) -> tuple[int, int, int]:
    """The widths of Messages, Votes and Outcome. A wide table takes its room from the other two."""
    votes = max(width // 4, frame.votes.width)
    outcome = max(width // 4 - 1, frame.outcome.width)
    if width - 2 - votes - outcome < _NARROWEST_QUEUE:
        outcome = max(width // 7, width - 2 - votes - _NARROWEST_QUEUE)
        votes = min(votes, width - 2 - outcome - _NARROWEST_QUEUE // 2)
    return width - 2 - votes - outcome, votes, outcome


def _beside(frame: Frame, room: RenderContext, rows: int) -> Drawing | None:
    """The scene, with Orders at its right; None if the screen is too narrow or the orders too long for that."""
    height, left = room.height - 1 - rows, room.width - _ORDERS_WIDTH
    if room.width < WIDE or height < stage.COMFORTABLE:
        return None
    orders = frame.orders.draw(replace(room, width=ORDERS_TEXT_WIDTH, height=height - 1))
    if len(orders.lines) >= height:
        return None
    scene = _scene(frame, replace(room, width=left, height=height))
    sheet = Sketch(room, max(height, len(scene.lines)))
    paste(sheet, scene, 0, 0)
    _title(sheet, left, 0, _ORDERS_WIDTH, "Orders")
    for y in range(sheet.height):
        sheet.stamp(left, y, "│" if y else "╭", "line")
    paste(sheet, orders, left + 2, 1)
    _claim(sheet, frame, 0)
    return sheet.drawing()


def _stacked(frame: Frame, room: RenderContext, rows: int, fewest: int) -> Drawing:
    """The scene above Orders. The panels would like `rows`, and need `fewest`.

    The player's own lines get their room first, then the panels, and then whichever of the scene and the other
    orders the player is looking at.
    """
    usual, most = room.height - 2 - rows, room.height - 2 - fewest

    def orders_in(height: int) -> Drawing:
        return frame.orders.draw(replace(room, width=room.width - 2, height=max(0, height)))

    if room.swapped and not frame.edits_orders:
        orders = orders_in(most - 1)
    elif frame.edits_orders:
        orders = orders_in(most - stage.SMALLEST - 1)
    else:
        orders = orders_in(usual - _preferred_height(frame))
    height = max(usual - len(orders.lines), min(most - len(orders.lines), stage.SMALLEST + 1))
    if height < stage.SMALLEST and not _has_buttons(frame):
        height = min(1, room.height - 2 - len(orders.lines) - _USUAL_ROWS)  # The panels can use the rest.
    scene = _scene(frame, replace(room, height=max(height, 2 if _has_buttons(frame) else 0)))
    needed = 1 + len(orders.lines)
    top = len(scene.lines)
    sheet = Sketch(room, top + needed)
    paste(sheet, scene, 0, 0)
    _title(sheet, 0, top, room.width, "Orders")
    if not orders.lines:
        sheet.stamp(10, top, " {next-panel} shows them ", "muted")
    sheet.spots.append(Spot((-1, -1), top, 0, room.width // 2, node=COMMANDS.index("next-panel")))
    _claim(sheet, frame, top)
    paste(sheet, orders, 1, top + 1)
    return sheet.drawing()


def _claim(sheet: Sketch, frame: Frame, y: int) -> None:
    """The claim's button is at the right end of the title of Orders, where it takes no room from anything."""
    for each in (each for each in frame.buttons if each.text == CLAIM.text):
        paste(sheet, _button(each, sheet.room), sheet.width - len(each.text) - 3, y)


def _has_buttons(frame: Frame) -> bool:
    casts = () if isinstance(frame.scene, Body) else (each.cast for each in frame.scene)
    return any(figure.button for cast in casts if not isinstance(cast, Hills) for figure in cast)


def _preferred_height(frame: Frame) -> int:
    if isinstance(frame.scene, Body):
        return 2 * stage.COMFORTABLE
    return max(map(stage.preferred_height, frame.scene))


def _scene(frame: Frame, room: RenderContext) -> Drawing:
    if isinstance(frame.scene, Body):
        drawing = frame.scene.draw(replace(room, height=max(1, room.height)))
        return Drawing([*drawing.lines, *[()] * (room.height - len(drawing.lines))], drawing.spots)
    return stage.draw_scene(frame.scene, room) if room.height > 0 else Drawing([])


def _pane(pane: Pane, buttons: tuple[Button, ...], room: RenderContext) -> Drawing:
    lines, spots = list[InkLine](), list[Spot]()
    for drawing in (*(part.draw(room) for part in pane.parts), *(_button(each, room) for each in buttons)):
        spots += [replace(spot, y=spot.y + len(lines)) for spot in drawing.spots]
        lines += drawing.lines
    return Drawing(lines, spots)


def _button(button: Button, room: RenderContext) -> Drawing:
    is_selected = button.at == room.cursor
    text = spell(f"‹{button.text}›" if is_selected else f"[{button.text}]", room.glyphs)
    lines = wrap(text, room.width)
    return Drawing(
        [((each, "gold bold chosen" if is_selected else "gold"),) for each in lines],
        [Spot(button.at, y, 0, cell_len(each)) for y, each in enumerate(lines)],
    )


def _title(sheet: Sketch, x: int, y: int, width: int, text: str) -> None:
    sheet.put(x, y, sheet.glyphs.rule * width, "line")
    sheet.stamp(x + 1, y, f" {text} ", "plain bold")


def _paste_ink(sheet: Sketch, queue: Drawing, top: int) -> None:
    """Paste the queue. Its first line has only the counts of hidden rows, which go on the title's rule."""
    x = 0
    for text, style in queue.lines[0]:
        if text.strip():
            sheet.put(x, top, text, style)
        x += cell_len(text)
    paste(sheet, Drawing([(), *queue.lines[1:]], queue.spots), 0, top)
