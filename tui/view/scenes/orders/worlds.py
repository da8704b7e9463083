"""Draws the caption above the picture of a run."""

from tui.view.scenes.sketch import Sketch


def rule(sketch: Sketch, y: int, text: str, style: str) -> None:
    sketch.put(0, y, sketch.glyphs.rule * sketch.width, "line")
    sketch.stamp(1, y, f" {text} ", style)
