"""Shared by the pictures of forgeries and replays: a letter with a stamp, an order and a wax seal."""

from typing import Final

from tui.view.stages.scenes.sketch import Sketch

WIDTH: Final = 22
HEIGHT: Final = 5


def letter(sketch: Sketch, x: int, y: int, stamp: str, order: str, seal: str, style: str = "gold") -> None:
    """Draw a letter centred on `x`, from line `y` down. `seal` is written on its lower edge, in `style`."""
    inner = WIDTH - 2
    sides = (f"│{' ' * inner}│",) * (HEIGHT - 2)
    sketch.sprite(x, y, (f"╭{'─' * inner}╮", *sides, f"╰{'─' * inner}╯"), "plain")
    sketch.centre(x, y + 1, stamp, "plain bold")
    sketch.centre(x, y + 2, order, "plain bold")
    if seal:
        sketch.centre(x, y + HEIGHT - 1, f" {seal} ", style)
