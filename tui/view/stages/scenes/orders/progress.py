"""Finds how far the lines of a block have run at one moment of a run."""

from levels.format.orders.night import Night
from tui.view.stages.scenes.orders.listing import Progress
from tui.view.stages.scenes.orders.run import Run


def timer_note(night: Night) -> str:
    """The note of a figure whose timer is running."""
    return f"{night.words.timer} running"


def progress_at(run: Run, index: int) -> Progress | None:
    """How far the block of a frame has run. The result shows the decisive step, or else the last crash."""
    crashes = [step for step, move in enumerate(run.trace.moves) if move.crash is not None]
    decisive = run.explanation.step if run.explanation else None
    result = max(crashes, default=None) if decisive is None else decisive
    step, lines = run.frames[index] if index < len(run.frames) else (result, None)
    if step is None or (block := run.block(step)) is None:
        return None
    results = reaction.lines if (reaction := run.reactions[step]) else ()
    crashed = run.trace.moves[step].crash is not None and (lines is None or lines > len(results))
    ran = results[:lines]
    return Progress(block, len(ran), bool(ran) and ran[-1].stopped, bool(lines) and not crashed, crashed)
