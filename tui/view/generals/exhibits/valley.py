"""The landscape: a camp on each hill, the city between them, and the march at dawn."""

from collections.abc import Sequence
from dataclasses import dataclass
from math import cos, pi
from typing import Final

from tui.view.draw.sketch import Sketch, paint_sky

Sprite = tuple[str, ...]

TENTS: Final = ("    ▄█▄    ", "▲ ▄██▀██▄ ▲")
HOUSE: Final = ("▄▄█████▄▄", " █▪█▀█▪█ ")
TOWER: Final = ("█▄█▄█", " █▪█ ", " ███ ")
RUIN: Final = (" ) ( ", " ▄ ) ", ".██▄.")
_CITY: Final = (
    "         ┼         ",
    "       ▄███▄       ",
    "█▄█▄█  █▪█▪█  █▄█▄█",
    " █▪█▄ ▄█████▄ ▄█▪█ ",
    " ███████▀▀▀███████ ",
    " ███████   ███████ ",
)
_FALLEN: Final = (
    "   (      )        ",
    "    )    (     )   ",
    "█▄ (    ▲ )   (    ",
    " █▄ ▲  ▄█▲    ▲ ▄█ ",
    " ███▄▄██   ▄▲▄████ ",
)
_TOWN: Final = ("█▄█ ┼ █▄█", "█▪█████▪█", "███▀ ▀███")
_FALLEN_TOWN: Final = (" )  (  ) ", "▄ ▲  ) ▲ ", "██▄. .▄██")
_SOLDIERS: Final = 8
_AT_THE_WALL: Final = 0.6
"""The fraction of the dawn animation spent marching. The rest is the battle."""


@dataclass(frozen=True)
class HillCamp:
    """A camp on a hill. `marches` is None before dawn, or if the player cannot know."""

    name: str
    note: str = ""
    marches: bool | None = None
    sprite: Sprite = TENTS


def summits(width: int) -> tuple[int, int]:
    return width // 7, width - 1 - width // 7


def paint(
    sheet: Sketch, lines: int, camps: Sequence[HillCamp], dawn: float = 1.0, city: str | None = ""
) -> None:
    """Draw the landscape in the top `lines`. `dawn` runs from 0 to 1. `city` is a label; None hides it."""
    ground, middle = lines - 1, sheet.width // 2
    rise = max(
        1, min(lines - 2 - max(len(camp.sprite) for camp in camps), lines * 2 // 5 + 1, sheet.width // 10)
    )
    heights = _heights(sheet.width, rise)
    day = dawn > 0 and any(camp.marches is not None for camp in camps)
    paint_sky(sheet, ground - rise, day)
    for x, height in enumerate(heights):
        for up in range(0, height, 2):
            sheet.stamp(x, ground - up // 2, {1: "▄", 2: "█", 3: "█"}.get(height - up, "░"), "loyal")
    large = sheet.width >= 60 and lines >= len(_CITY) + bool(city)
    standing, fallen = (_CITY, _FALLEN) if large else (_TOWN, _FALLEN_TOWN)
    if city is not None:
        falls = dawn > _AT_THE_WALL and all(camp.marches for camp in camps)
        sheet.sprite_on(middle, ground, fallen if falls else standing, "attack" if falls else "gold")
        sheet.centre(middle, ground - len(standing), city, "gold bold")
    for side, (camp, x) in enumerate(zip(camps, summits(sheet.width), strict=True)):
        alone, note, tone = camps[1 - side].marches is False, camp.note, "muted"
        if day and camp.marches:
            note, tone = "marches alone" if alone else "marches", "attack bold"
        elif day and camp.marches is not None:
            note, tone = "stays in camp", "retreat bold"
        top = ground - rise - len(camp.sprite)
        sheet.sprite_on(x, ground - rise, camp.sprite, "line" if day and camp.marches else "plain")
        sheet.centre(x, top - bool(note), f" {camp.name} ", "plain bold", middle)
        sheet.centre(x, top, note and f" {note} ", tone, middle)
        if day and camp.marches:
            way = -1 if side else 1
            path = range(x, middle - way * (len(standing[0]) // 2 + 1), way)
            _march(sheet, [(at, ground - (heights[at] + 1) // 2) for at in path], dawn, alone)
            if alone and dawn == 1 and sheet.width >= 60:
                sheet.centre(path[-4], ground - 1 - (heights[path[-_SOLDIERS]] + 1) // 2, "beaten", "lie bold")


def _heights(width: int, rise: int) -> list[int]:
    """The height of the land in each column, in half lines."""
    slopes = ((min(abs(x - top) for top in summits(width)) - 4) / max(1, width / 4 - 6) for x in range(width))
    return [round(rise * (1 + cos(pi * max(0, min(1, slope))))) for slope in slopes]


def _march(sheet: Sketch, path: Sequence[tuple[int, int]], dawn: float, alone: bool) -> None:
    """Draw a file of soldiers on its way to the wall. A lone army falls there, from the front."""
    reached = round(len(path) * min(1, dawn / _AT_THE_WALL))
    fallen = round(_SOLDIERS * (dawn - _AT_THE_WALL) / (1 - _AT_THE_WALL)) if alone else 0
    for rank, (x, y) in enumerate(reversed(path[:reached][-_SOLDIERS:])):
        sheet.stamp(x, y, *(("x", "lie bold") if rank < fallen else ("i", "attack bold")))
