"""Draws Messages: a row for each letter, with its route, its text and its state."""

from collections.abc import Sequence
from typing import Final

from tui.view._frame.description import SELECT_ONLY, Letter
from tui.view.panels.body import RenderContext
from tui.view.panels.cells import cell_len
from tui.view.panels.drawing import Drawing, Spot
from tui.view.panels.glyphs import spell
from tui.view.panels.lines import InkLine, fill, restyle, tint, width_of, wrap
from tui.view.scenes.sketch import Sketch

_STATE_TONES: Final = {
    "read": "muted",
    "unread": "muted",
    "waits": "network",
    "unsent": "muted",
}
_SYMBOLS: Final = {"read": "✓", "waits": "·", "traitor": "!", "a lie": "!", "[traitor]": "[!]", "[read]": "[✓]"}
"""The short forms of the states that are not worth a second line."""
_INDENT: Final = 3


def queue_height(letters: Sequence[Letter], room: RenderContext) -> int:
    return sum(map(len, _rows(letters, room)))


def draw_queue(letters: Sequence[Letter], anchor: int, room: RenderContext) -> Drawing:
    """Draw the rows around the selected letter, or else those that matter most.

    The first line is left for the title. At its right end, arrows count the rows that are out of view.
    """
    rows, lines = _rows(letters, room), room.height - 1
    heights, anchor = [len(each) for each in rows], min(anchor, len(rows) - 1)
    focus = next((n for n, each in enumerate(letters) if room.cursor and each.at == room.cursor), None)
    shown = (
        _highlights(letters, heights, anchor, lines) if focus is None else list(_window(heights, focus, lines))
    )
    sheet, y = Sketch(room, room.height), 1
    for index in shown:
        for line in rows[index]:
            sheet.spans(0, y, line)
            if (at := letters[index].at) and y < room.height:
                sheet.spots.append(Spot(at, y, 0, room.width))
            y += 1
    hidden = {"+": [each for n, each in enumerate(letters) if n not in shown]}
    if focus is not None:
        hidden = {"↓": list(letters[shown[-1] + 1 :]), "↑": list(letters[: shown[0]][::-1])}
    x = room.width
    for sign, others in hidden.items():
        if number := sum(bool(each.route or each.at) for each in others):
            text = f" {sign}{number} more " if sign != "↑" else f" {sign}{number} "
            x -= len(text)
            sheet.stamp(x, 0, text, "gold")
            if at := next((each.at for each in others if each.at), None):
                sheet.spots.append(Spot(at, 0, x, len(text), sets=SELECT_ONLY))
    return sheet.drawing()


def _highlights(letters: Sequence[Letter], heights: Sequence[int], anchor: int, lines: int) -> list[int]:
    """The rows that matter most and fit: the `anchor`, what the enemy did, and copies of the anchor.

    Then comes whatever is nearest. Each row comes with its heading.
    """
    headings = [n for n, each in enumerate(letters) if not (each.route or each.at)]

    def rank(n: int) -> tuple[bool, bool, bool, int]:
        letter, decisive = letters[n], letters[anchor]
        is_repeat = bool(letter.route) and (letter.route, letter.text) == (decisive.route, decisive.text)
        return n != anchor, letter.tone not in ("lie", "gold"), not is_repeat, abs(n - anchor)

    by_importance = sorted(range(len(letters)), key=rank)
    shown: set[int] = set()
    for index in (each for each in by_importance if each not in headings[: len(letters) - 1]):
        wider = shown | {index, *[n for n in headings if n < index][-1:]}
        if not shown or sum(heights[n] for n in wider) <= lines:
            shown = wider
    return sorted(shown)


def _window(heights: Sequence[int], focus: int, lines: int) -> range:
    """The rows to show: `focus` and the row after it, then as many earlier ones as fit, and then later ones."""
    start, stop = focus, focus + 1
    if stop < len(heights) and sum(heights[start : stop + 1]) <= lines:
        stop += 1
    while start and sum(heights[start - 1 : stop]) <= lines:
        start -= 1
    while stop < len(heights) and sum(heights[start : stop + 1]) <= lines:
        stop += 1
    return range(start, stop)


def _rows(letters: Sequence[Letter], room: RenderContext) -> list[list[InkLine]]:
    """The lines of each row. The texts start in one column if they all fit that way."""
    routed = [each for each in letters if each.route]
    routes = max((cell_len(each.route) for each in routed), default=0)
    rests = max((cell_len(_text(each, room)) + cell_len(_state(each)) for each in routed), default=0)
    return [_row(each, routes if routes + rests + 3 <= room.width else 0, room) for each in letters]


def _text(letter: Letter, room: RenderContext) -> str:
    text = spell(letter.text, room.glyphs)
    return f"[{text}]" if letter.opens == "text" else text


def _state(letter: Letter) -> str:
    return f"[{letter.state}]" if letter.opens == "state" else letter.state


def _row(letter: Letter, routes: int, room: RenderContext) -> list[InkLine]:
    is_selected = letter.at is not None and letter.at == room.cursor
    mark = room.glyphs.cursor if is_selected else " "
    text, width = _text(letter, room), room.width
    if letter.route:
        route, *others = wrap(spell(letter.route, room.glyphs), width - _INDENT)
        lines: list[InkLine] = [((mark, "gold bold"), (f"{route.ljust(routes)} ", letter.tone))]
        lines += [((" " * _INDENT, "plain"), (f"{each} ", letter.tone)) for each in others]
        style = "plain bold" if letter.opens == "text" else "plain"
        if width_of(lines[-1]) + cell_len(text) <= width:
            lines[-1] += tint(text, style, letters=False)
        else:
            parts = wrap(text, width - _INDENT)
            lines += [((" " * _INDENT, "plain"), *tint(each, style, letters=False)) for each in parts]
        lines = _with_state(lines, letter, room)
    else:
        first, *rest = wrap(text, width - 1) or [""]
        lines = [((mark, "gold bold"), (first, letter.tone)), *(((f" {e}", letter.tone),) for e in rest)]
    return [restyle(fill(each, width), "chosen") for each in lines] if is_selected and room.lit else lines


def _with_state(lines: list[InkLine], letter: Letter, room: RenderContext) -> list[InkLine]:
    """Put the state at the right end of the last line, or else on a line of its own."""
    state, free = _state(letter), room.width - width_of(lines[-1])
    if not state:
        return lines
    if cell_len(state) >= free:
        state = spell(_SYMBOLS.get(state, state), room.glyphs)
    if cell_len(state) > free or free == cell_len(state) > 1:
        lines = [*lines, ()]
    is_unchanged = letter.opens == "state" and letter.tone != "lie"
    tone = "plain" if is_unchanged else _STATE_TONES.get(letter.state, "lie")
    return [*lines[:-1], (*fill(lines[-1], room.width - cell_len(state)), (state, tone))]
