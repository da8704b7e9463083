"""Draws the ends of several runs, one below the other."""

from collections.abc import Sequence

from tui.view.panels.body import RenderContext
from tui.view.panels.drawing import Drawing
from tui.view.panels.lines import wrap
from tui.view.scenes.orders import picture
from tui.view.scenes.orders.run import Run
from tui.view.scenes.sketch import Sketch, paste


def draw_worlds(runs: Sequence[Run], room: RenderContext) -> Drawing:
    captions = [wrap(run.explanation.consequence if run.explanation else "", room.width - 4) for run in runs]
    needed = sum(len(each) + picture.HEIGHT for each in captions)
    sketch, y = Sketch(room, max(room.height, needed)), 0
    for run, lines in zip(runs, captions, strict=True):
        for caption in lines:
            rule(sketch, y, caption, "gold bold")
            y += 1
        part = Sketch(room, picture.HEIGHT)
        picture.picture_in(run, len(run.frames)).draw(part)
        paste(sketch, part.drawing(), 0, y)
        y += picture.HEIGHT + (room.height > needed + len(runs))
    return sketch.drawing()


def rule(sketch: Sketch, y: int, text: str, style: str) -> None:
    sketch.put(0, y, sketch.glyphs.rule * sketch.width, "line")
    sketch.stamp(1, y, f" {text} ", style)
