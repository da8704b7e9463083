"""Draws the tents side by side, where the overview leaves no room for the ring."""

from dataclasses import replace
from typing import Final

from engine.orders import ATTACK, ORDERS
from levels.given_names import full_name, given_name
from levels.phrases import initial
from tui.view.panels.body import RenderContext
from tui.view.panels.drawing import Drawing, Spot
from tui.view.panels.lines import InkLine, tone_of, width_of
from tui.view.scenes.art import Siege
from tui.view.scenes.ring.hand import EditableMessage
from tui.view.scenes.ring.picture import MAX_AT_TENT, MAX_IN_RING, Caption, Tent, wording_for
from tui.view.scenes.ring.scene import Ring
from tui.view.scenes.sketch import LARGE_TENT, TENT, columns, paste

_CAMP_HEIGHT: Final = 5


def ring_fits(ring: Ring, room: RenderContext) -> bool:
    """Whether there is room to draw the tents as a ring.

    It is always true while the player chooses a tent, even if the ring then has to scroll.
    """
    count, menu = len(ring.tents), ring.menu.natural_height(replace(room, height=0)) if ring.menu else 0
    needed = 8 if count == 3 else max(12, _CAMP_HEIGHT * ((count - 1) // 2))
    return bool(ring.seats) or (count <= MAX_IN_RING and room.height - menu >= needed)


def draw(ring: Ring, room: RenderContext) -> Drawing:
    """Draw the tents in a row. Names and messages come first; captions and tents get any lines left over."""
    count = len(ring.tents)
    menu = ring.menu.draw(replace(room, height=0)) if ring.menu else Drawing([])
    letters = [each if len(each := ring.letters_at(p)) <= MAX_AT_TENT else each[:1] for p in range(count)]
    below = max(1, *map(len, letters))
    spare = room.height - len(menu.lines) - 1 - below
    if spare < 0 and not ring.choices():
        return Drawing([])
    shape = LARGE_TENT if spare > 2 and room.width >= 8 * count else TENT if spare > 0 else ()
    y = len(shape) + max(0, spare - len(shape) - 2) // 2
    height = max(room.height - len(menu.lines), y + 1 + below)
    sheet, xs, width = (
        Siege(room, height + len(menu.lines)),
        columns(room.width, count),
        room.width // count - 1,
    )
    for process, (tent, x) in enumerate(zip(ring.tents, xs, strict=True)):
        selected = not ring.menu and room.cursor is not None and room.cursor[0] == process
        sheet.sprite(x, y - len(shape), shape, tent.tone)
        sheet.centre(
            x, y, wording_for(_names(tent, width), width), "gold bold" if selected else "plain bold", width
        )
        for index, letter in enumerate(letters[process]):
            line = _letter_line(letter, room.cursor == (process, index), room, width)
            sheet.spans(x - width_of(line) // 2, y + 1 + index, line)
            sheet.spots.append(Spot((process, index), y + 1 + index, x - width // 2, max(1, width)))
        if ring.block((process, 0)):
            sheet.choice(x, y + 1, "all", (process, 0))
        elif (line_below := y + 1 + len(letters[process])) < height:
            sheet.centre(x, line_below, wording_for(_caption(tent), width), tent.tone, width)
    for rider in ring.riders if ring.ride else ():
        x = round(xs[rider.sender] + (xs[rider.receiver] - xs[rider.sender]) * (ring.ride or 0))
        sheet.rider([(x, min(height - 1, y + 2))], 0, rider.mark, tone_of(rider.mark, "network"))
    paste(sheet, menu, 0, height)
    return sheet.drawing()


def _names(tent: Tent, width: int) -> Caption:
    if tent.tone == "gold":
        return f"{tent.name} (you)", tent.name
    if width >= len("L2 Secundus"):
        return full_name(tent.name), tent.name
    return given_name(tent.name) if tent.rank else tent.name, tent.name


def _caption(tent: Tent) -> Caption:
    if tent.order in ORDERS and not tent.rank:
        return f"{tent.order}s", tent.order, initial(tent.order)
    if tent.tone in ("lie", "gold") and tent.captions:
        return "traitor", "liar"
    return tent.captions[0] if tent.captions else ("",)


def _letter_line(letter: EditableMessage, selected: bool, room: RenderContext, width: int) -> InkLine:
    """Draw a message that the player can edit.

    It takes the longest form that has room for any order, so that changing the order does not reword it.
    """
    spare = width - len("[RETREAT]")
    lead = next((lead for lead in (letter.lead, letter.mark) if len(lead) < spare), "")
    letter = letter if spare >= 0 else letter._replace(value=letter.value[0])
    return letter.line(lead, selected, room.glyphs, "")


def draw_battle(sheet: Siege, ring: Ring, left: int, top: int) -> None:
    """Draw the city and its attackers in the bottom right corner, if that is free from `left` and `top`."""
    walls = sheet.glyphs.city_small
    if sheet.height - top <= len(walls):
        return
    gate = sheet.width - len(walls[0]) - 1
    sheet.fortress((gate + len(walls[0]) // 2, sheet.height - 2), walls, ring.united and ring.march > 0.7)
    if any(tent.order == ATTACK for tent in ring.tents):
        path = [(x, sheet.height - 1) for x in range(left, gate - 2, 2)]
        sheet.march(path, ring.march, beaten=not ring.united)
