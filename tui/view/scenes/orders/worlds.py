"""Draws the ends of several runs, one below the other."""

from collections.abc import Sequence
from dataclasses import replace

from engine.standing_orders.world.state import Failure
from levels.format.orders.night import Night
from levels.standing_orders.explain.look_alikes import real_failure
from tui.view.panels.body import RenderContext
from tui.view.panels.drawing import Drawing
from tui.view.panels.lines import wrap
from tui.view.scenes.orders import picture
from tui.view.scenes.orders.run import Run
from tui.view.scenes.sketch import Sketch, paste


def draw_worlds(runs: Sequence[Run], room: RenderContext) -> Drawing:
    """Three runs are a proof, so each has its verdict beside it."""
    captions = [wrap(run.explanation.consequence if run.explanation else "", room.width - 4) for run in runs]
    needed, judged = sum(len(each) + picture.HEIGHT for each in captions), len(runs) > 2
    width = room.width - room.width // 4 * judged
    sketch, y = Sketch(room, max(room.height, needed)), 0
    for run, lines in zip(runs, captions, strict=True):
        for caption in lines:
            rule(sketch, y, caption, "gold bold")
            y += 1
        failure = real_failure(run.night, run.trace) if judged else None
        part = Sketch(replace(room, width=width), picture.HEIGHT)
        replace(picture.picture_in(run, len(run.frames)), failure=failure).draw(part)
        paste(sketch, part.drawing(), 0, y)
        if judged:
            _verdict(sketch, width + 1, y + 1, run.night, failure)
        y += picture.HEIGHT + (room.height > needed + len(runs))
    return sketch.drawing()


def _verdict(sketch: Sketch, x: int, y: int, night: Night, failure: Failure | None) -> None:
    mark, text, style = sketch.glyphs.check, "all is well", "loyal bold"
    if failure:
        labels = dict(zip(night.impossible, night.failure_labels, strict=True))
        mark, text, style = sketch.glyphs.cross, labels.get(failure.goal, "the orders fail"), "lie bold"
    sketch.put(x, y, mark, style)
    for below, line in enumerate(wrap(text, sketch.width - x - 3)):
        sketch.put(x + 2, y + below, line, style)


def rule(sketch: Sketch, y: int, text: str, style: str) -> None:
    sketch.put(0, y, sketch.glyphs.rule * sketch.width, "line")
    sketch.stamp(1, y, f" {text} ", style)
