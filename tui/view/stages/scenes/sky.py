"""The sky above a scene: the stars and the moon, or the sun."""

from typing import Final

from tui.view.stages.scenes.sketch import Sketch

_MOON: Final = ("▄▀", "▀▄")
_SUN: Final = ("╲ │ ╱", "─ ● ─")


def paint_sky(sheet: Sketch, lines: int, day: bool) -> None:
    for y in range(0 if day else lines):
        for x in range((3 + 17 * y * y + 5 * y) % 29, sheet.width, 23 + 7 * (y % 4)):
            sheet.stamp(x, y, *(("+", "retreat") if (x + y) % 5 == 0 else ("·", "line")))
    if sheet.width >= 60:
        sheet.sprite_on(
            sheet.width * 2 // 3, max(1, lines // 4), _SUN if day else _MOON, "gold" if day else "plain"
        )
