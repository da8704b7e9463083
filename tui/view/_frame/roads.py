"""Draws letters between the figures of a scene, each on a dotted road from its sender to its receiver."""

from collections.abc import Sequence
from typing import Final

from tui.view._frame.description import Letter
from tui.view.panels.cells import cell_len
from tui.view.panels.drawing import Spot
from tui.view.panels.glyphs import spell
from tui.view.panels.lines import fit
from tui.view.scenes.sketch import Sketch

_FEW: Final = 4
"""Up to this many letters are all drawn. Of more, only those that are selected, moving or interfered with."""
_NO_LETTER: Final = ("silence", "nothing", "no note")
_LOST: Final = ("lost", "captured")
_ORDINARY: Final = ("", "read", "waits", "traitor")


def draw_roads(sheet: Sketch, letters: Sequence[Letter], xs: Sequence[int], lanes: range) -> None:
    """Draw the most important letters that fit on the lines `lanes`. `xs` has each figure's centre."""
    cursor, drawable = sheet.room.cursor, [each for each in letters if each.ends]
    moving = [each for each in drawable if each.progress is not None]
    selected = [each for each in drawable if cursor and each.at == cursor]
    striking = [
        e for e in drawable if (e.tone in ("lie", "gold") and e.text not in _NO_LETTER) or e in selected
    ]
    if len(striking) > _FEW:
        striking = selected or striking[-len(lanes) :]
    ordinary = (
        [e for e in drawable if e not in striking and e.text not in _NO_LETTER] if len(drawable) <= _FEW else []
    )
    roads = [
        _Road(sheet, each, xs, each in selected and not moving) for each in moving or (*striking, *ordinary)
    ]
    if len(roads) == 1 and len(lanes) >= 3:
        roads[0].draw(lanes[1], as_card=True)
        return
    # The letters keep their lanes as the cursor moves, unless that would leave out the selected one.
    placed = _packed(roads, lanes)
    if any(each.is_selected and each not in placed for each in roads):
        placed = _packed(sorted(roads, key=lambda each: not each.is_selected), lanes)
    for road, y in placed.items():
        road.draw(y)


def _packed(roads: Sequence["_Road"], lanes: range) -> dict["_Road", int]:
    """Give each road the first lane on which it crosses no other."""
    placed: dict[_Road, int] = {}
    for road in roads:
        crossed = {y for other, y in placed.items() if road.crosses(other.extent)}
        if free := [y for y in lanes if y not in crossed]:
            placed[road] = free[0]
    return placed


class _Road:
    """The cells of one letter's road and label."""

    def __init__(self, sheet: Sketch, letter: Letter, xs: Sequence[int], is_selected: bool) -> None:
        assert letter.ends is not None
        self._sheet, self._letter, self.is_selected = sheet, letter, is_selected
        start, end = (xs[each] for each in letter.ends)
        way = 1 if end >= start else -1
        # Roads that meet below a figure must not touch.
        self._start, self._end = start + way, end - way
        self._left, self._right = sorted((self._start, self._end))
        text = fit(
            spell((letter.words or letter.text).strip("“”"), sheet.glyphs), sheet.width // 2, sheet.glyphs
        )
        self._text = f"‹{text}›" if is_selected else f"[{text}]" if letter.opens == "text" else f"“{text}”"
        is_moving = letter.progress is not None and letter.progress < 1
        is_ordinary = letter.state in _ORDINARY or (letter.tone == "plain" and not is_selected)
        self._state = "" if is_ordinary or is_moving else f" {letter.state}"
        self._size = cell_len(self._text + self._state)
        self._x = self._label_left(way)

    def _label_left(self, way: int) -> int:
        """The label lies on its road. If the road is too short, it lies beside the receiver's end."""
        play = self._right - self._left - 3 - self._size
        if play < 0 and self._letter.progress is None:
            fits_right = self._right + 2 + self._size <= self._sheet.width
            on_right = fits_right and (way > 0 or self._left - 1 - self._size < 0)
            return self._right + 2 if on_right else max(0, self._left - 1 - self._size)
        travelled = 0.5 if self._letter.progress is None else self._letter.progress
        if self._letter.state in _LOST:
            travelled = min(travelled, 0.5)
        if play < 0:
            middle = round(self._start + (self._end - self._start) * travelled)
            return max(0, min(middle - self._size // 2, self._sheet.width - self._size))
        return self._left + 2 + round(play * (travelled if way > 0 else 1 - travelled))

    @property
    def extent(self) -> range:
        return range(min(self._left, self._x), max(self._right + 1, self._x + self._size))

    def crosses(self, other: range) -> bool:
        return self.extent.start <= other.stop and other.start <= self.extent.stop

    def draw(self, y: int, as_card: bool = False) -> None:
        sheet, letter, x = self._sheet, self._letter, self._x
        tone = "gold" if self.is_selected else "lie" if letter.tone == "lie" else "network"
        for dot in range(self._left, self._right, 2):
            sheet.stamp(dot, y, "∙", tone)
        sheet.stamp(self._start, y, "╰" if self._end > self._start else "╯", tone)
        sheet.stamp(self._end, y, "×" if self._state.strip() in _LOST else "↑", f"{tone} bold")
        sheet.write(x, y, self._text, "plain bold chosen" if self.is_selected else "plain bold")
        sheet.stamp(x + cell_len(self._text), y, self._state, f"{letter.tone} bold")
        rows = [y]
        if as_card:
            rows = [y - 1, y, y + 1]
            sheet.stamp(x - 1, y - 1, f"╭{'─' * self._size}╮", tone)
            sheet.stamp(x - 1, y + 1, f"╰{'─' * self._size}╯", tone)
            for side in (x - 1, x + self._size):
                sheet.stamp(side, y, "│", tone)
        if letter.at:
            sheet.spots += (Spot(letter.at, row, x, self._size) for row in rows)
