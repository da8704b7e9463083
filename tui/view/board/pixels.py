"""Draws sprites with half blocks, at two pixels to a cell."""

import re
from functools import lru_cache
from typing import Final

from levels.format.art import Pixels, sprites
from tui.view.board.description import LOYAL, Figure
from tui.view.draw.sketch import Sketch

HEIGHT: Final = 4
"""The lines of a sprite at its natural size."""
_HEAD_WIDTH: Final = 7
_CLEAR: Final = "."
_TONES: Final = {
    "w": "plain",
    "m": "muted",
    "d": "line",
    "g": "gold",
    "a": "attack",
    "b": "retreat",
    "p": "lie",
    "n": "loyal",
    "v": "network",
}


def width_of(figure: Figure) -> int:
    return len(sprites()[figure.sprite][0])


def paint(sheet: Sketch, x: int, ground: int, figure: Figure, scale: int, size: tuple[int, int]) -> None:
    """Stand a figure on the line `ground`, centred on `x`. Its feet and its sides are cut to `size`."""
    rows = _cells(figure.sprite, figure.tone, figure.is_down, scale)
    is_lying = figure.is_down or figure.sprite.endswith("-fallen")
    rows = rows[max(0, len(rows) - size[1]) :] if is_lying else rows[: size[1]]
    full_width = len(rows[0]) if rows else 0
    cut = max(0, full_width - size[0] + 1) // 2
    for y, row in enumerate(rows, ground - len(rows)):
        for dx in range(cut, full_width - cut):
            block, style = row[dx]
            if "on-" in style and sheet.glyphs.name == "ascii":
                block, style = "█", style.split()[0]
            if block:
                sheet.stamp(x - full_width // 2 + dx, y, block, style)


@lru_cache(maxsize=128)
def _cells(sprite: str, tone: str, is_down: bool, scale: int) -> list[list[tuple[str, str]]]:
    """The block character and style of each cell, without the empty lines at the top."""
    pixels = sprites()[sprite]
    if is_down:
        pixels = sprites().get(f"{sprite.partition('-')[0]}-down") or _lying(pixels)
    rows = ["".join(each * scale for each in row) for row in pixels for _ in range(scale)]
    if len(rows) % 2:
        rows.insert(0, _CLEAR * len(rows[0]))
    while rows and not (rows[0] + rows[1]).strip(_CLEAR):
        del rows[:2]
    tones = {**_TONES, "o": tone, _CLEAR: ""}
    return [
        [_cell(tones[top], tones[bottom]) for top, bottom in zip(upper, lower, strict=True)]
        for upper, lower in zip(rows[::2], rows[1::2], strict=True)
    ]


def _cell(top: str, bottom: str) -> tuple[str, str]:
    if not top:
        return "▄" if bottom else "", bottom
    if not bottom:
        return "▀", top
    return ("█", top) if top == bottom else ("▀", f"{top} on-{bottom}")


def _lying(pixels: Pixels) -> Pixels:
    """A figure on its side, for a sprite that has no picture of its own for that."""
    face = next((row for row in pixels if "w.w.w" in row), None)
    left = face.index("w.w.w") if face else len(pixels[0]) // 2 - 2
    columns = ["".join(row[x] for row in pixels) for x in range(left, left + 5)]
    return tuple(reversed(columns))


def sprite_named(name: str) -> str:
    """The sprite that suits a name, such as "scribe 2", "L1" or "the bank"."""
    if re.fullmatch(r"C|[GL]\d+", name):
        return "caesar" if name == "C" else "general"
    known = (each for each in name.lower().split() if each in sprites())
    is_machine = re.fullmatch(r"[A-Z]\d+", name) or name.partition(" ")[0] in ("server", "node", "replica")
    return next(known, "computer" if is_machine else "person")


def portrait(sheet: Sketch, x: int, y: int, name: str, tone: str = LOYAL, sprite: str = "") -> None:
    """A head on two lines from `y` down, with a name below it."""
    figure = Figure(name, sprite or sprite_named(name), tone)
    paint(sheet, x, y + 2, figure, 1, (_HEAD_WIDTH, 2))
    sheet.label(x, y + 2, name)
