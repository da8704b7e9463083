"""Draws Orders, and the tray of options below them."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Final

from engine.grammar import quantity
from tui.view._columns.bands import draw_title
from tui.view._columns.description import EVIDENCE, NOTHING, SELECT_ONLY, Columns, OrderBlock, Tray
from tui.view.panels.body import RenderContext
from tui.view.panels.cells import cell_len
from tui.view.panels.drawing import Drawing, Spot
from tui.view.panels.glyphs import spell
from tui.view.panels.lines import InkLine, Place, fill, fit, restyle, tint, wrap
from tui.view.scenes.sketch import Sketch, paste

TOOLS: Final = 100
"""A click on an option has its index as `Spot.node`. A click on a tool has this much more."""
_ASCII_MARKS: Final = {"●": "*", "■": "#", "×": "x"}
_NOWHERE: Final = (-1, -1)
_Row = tuple[InkLine, Place | None, str]
"""A line of Orders, with the position that a click on it selects, and `Spot.sets`."""


def draw_orders(blocks: Sequence[OrderBlock], room: RenderContext) -> Drawing:
    """Orders with their title. Blocks are folded until they fit the height, and then they scroll.

    The selected block is folded last, and those near it come before others of their rank.
    """
    lines, rows = room.height - 1, [_unfolded(each, room) for each in blocks]
    here = next(
        (n for n, own in enumerate(rows) if room.cursor and any(e[1] == room.cursor for e in own)), None
    )
    centre = here if here is not None else min(range(len(blocks)), key=lambda n: blocks[n].rank, default=0)
    if sum(map(len, rows)) + len(rows) - 1 <= lines and room.height > 20:
        rows = [[*own, ((), None, "")] for own in rows[:-1]] + rows[-1:]
    elif sum(map(len, rows)) > lines:
        whole, rows = rows, [_folded(each, room) for each in blocks]
        for at in sorted(range(len(blocks)), key=lambda n: (n != here, blocks[n].rank, abs(n - centre))):
            fits = sum(map(len, rows)) - 1 + len(whole[at]) <= lines
            if fits or at == centre or blocks[at].rank == EVIDENCE:
                rows[at] = whole[at]
    flat, first = [row for own in rows for row in own], sum(map(len, rows[:centre]))
    last = first + len(rows[centre]) if rows else 0
    selected = next((n for n, each in enumerate(flat) if room.cursor and each[1] == room.cursor), first)
    top = max(0, min(last + 1 - lines, first, len(flat) - lines), selected + 1 - lines)
    sheet = Sketch(room, 1 + min(lines, len(flat)))
    draw_title(sheet, 0, "Orders")
    for y, (line, place, sets) in enumerate(flat[top : top + lines], 1):
        sheet.spans(0, y, line)
        sheet.spots += [Spot(place, y, 0, room.width, sets)] if place else []
    right = room.width
    for sign, hidden in (("↓", flat[top + lines :]), ("↑", flat[:top][::-1])):
        if hidden:
            right -= len(text := f" {sign}{len(hidden)} ")
            sheet.stamp(right, 0, text, "gold")
            sheet.spots += [Spot(at, 0, right, len(text), SELECT_ONLY) for _, at, _ in hidden if at][:1]
    return sheet.drawing()


def _unfolded(block: OrderBlock, room: RenderContext) -> list[_Row]:
    headings = wrap(spell(block.heading, room.glyphs), room.width - 1) if block.heading else []
    first = next((each.at for each in block.lines if each.at), None)
    rows: list[_Row] = [(((f" {each}", f"{block.style} bold"),), first, SELECT_ONLY) for each in headings]
    for text, style, at, mark in block.lines:
        is_selected = at is not None and at == room.cursor
        for n, part in enumerate(wrap(spell(text, room.glyphs), room.width - 2)):
            lead = room.glyphs.cursor if is_selected and not n else " "
            line = (
                (lead, "gold bold"),
                (" " if n else _ASCII_MARKS.get(mark, mark) if room.glyphs.name == "ascii" else mark, style),
                *tint(part, style, letters=False),
            )
            rows.append((restyle(fill(line, room.width), "chosen") if is_selected else line, at, ""))
    return rows


def _folded(block: OrderBlock, room: RenderContext) -> list[_Row]:
    """Only the heading, with the number of lines below it."""
    size = sum(each.text != NOTHING for each in block.lines)
    counts = (f" +{quantity(size, 'line')}", f" +{size}") if size else (f" {NOTHING}", " +0")
    heading = spell(block.heading, room.glyphs)
    if cell_len(heading + counts[1]) >= room.width:
        heading = heading.rpartition(", ")[0] or heading  # The event is enough to find the block by.
    count = counts[cell_len(heading + counts[0]) >= room.width]
    heading = fit(heading, room.width - 1 - len(count), room.glyphs)
    first = next((each.at for each in block.lines if each.at), None)
    return [(((f" {heading}", block.style), (count, "muted")), first, SELECT_ONLY)]


def draw_tray(tray: Tray, room: RenderContext) -> Drawing:
    """The options, each on its own line, or as many on a line as fit if the height is short."""
    texts = [spell(each.text, room.glyphs) for each in tray.options]
    is_list = all(each.key for each in tray.options) and len(texts) < room.height
    placed, x, y = list[tuple[int, int, int, str]](), room.width, 0
    for index, (option, text) in enumerate(zip(tray.options, texts, strict=True)):
        indent = 2 * bool(option.key)
        for n, part in enumerate(wrap(text, room.width - 1 - indent) or [""]):
            if n or is_list or x + indent + cell_len(part) > room.width:
                x, y = 1, y + 1
            placed.append((index, x + indent, y, part))
            x += indent + cell_len(part) + 2
    note = wrap(spell(tray.note, room.glyphs), room.width - 1) if tray.note else []
    sheet, keyed = Sketch(room, y + 1 + len(note)), set[int]()
    for down, line in enumerate(note, y + 1):
        sheet.put(1, down, line, "muted")
    right, left = room.width, draw_title(sheet, 0, tray.title)
    for at, (command, label) in reversed(list(enumerate(tray.tools))):
        key = spell(f"{{{command}}}", room.glyphs)
        if right - (size := cell_len(f" {key} {label}")) >= left:
            right -= size
            sheet.put(right, 0, f" {key} {label}", "muted")
            sheet.put(right + 1, 0, key, "gold bold")
            sheet.spots.append(Spot(_NOWHERE, 0, right, size, node=TOOLS + at))
    for index, x, y, part in placed:
        option = tray.options[index]
        if option.key and index not in keyed:
            sheet.put(x - 2, y, option.key, "gold bold")
        keyed.add(index)
        sheet.write(x, y, part, "plain bold chosen under" if option.is_chosen else "plain")
        lead = 2 if option.key else 1
        sheet.spots.append(Spot(_NOWHERE, y, x - lead, cell_len(part) + lead + 1, node=index))
    return sheet.drawing()


def draw_beside(board: Columns, room: RenderContext) -> Drawing:
    """The column at the right: Orders from the top, and the tray at the bottom."""
    options = draw_tray(board.tray, replace(room, height=room.height * 2 // 3)) if board.tray else Drawing([])
    sheet, above = Sketch(room, room.height), max(3, room.height - len(options.lines))
    if board.code:
        draw_title(sheet, 0, "Orders")
        code = board.code(replace(room, width=room.width - 1, height=above - 1))
        paste(sheet, Drawing(code.lines[: above - 1]), 1, 1)
    elif board.orders:
        paste(sheet, draw_orders(board.orders, replace(room, height=above)), 0, 0)
    paste(sheet, options, 0, room.height - len(options.lines))
    return sheet.drawing()


def draw_below(blocks: Sequence[OrderBlock], tray: Tray | None, room: RenderContext) -> Drawing:
    """The same as one more band, for a cast that needs the whole width."""
    if not blocks:
        return draw_tray(tray, replace(room, height=0)) if tray else Drawing([])
    half = room.width // 2 if tray else room.width
    orders = draw_orders(blocks, replace(room, width=half, height=room.height // 2))
    options = draw_tray(tray, replace(room, width=room.width - half, height=0)) if tray else Drawing([])
    sheet = Sketch(room, max(len(orders.lines), len(options.lines)))
    sheet.put(0, 0, room.glyphs.rule * room.width, "line")
    paste(sheet, orders, 0, 0)
    paste(sheet, options, half, 0)
    return sheet.drawing()
