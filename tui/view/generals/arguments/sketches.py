"""What several pictures of arguments share: a stamped and sealed letter, and the hours of a night."""

from typing import Any, Final

from levels.generals.judges.watch import HOURS
from tui.view.draw.sketch import Sketch
from tui.view.generals.arguments import CaseView

# Shared by the pictures of forgeries and replays: a letter with a stamp, an order and a wax seal.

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


# Shared by the pictures of a watcher and a tower: the hours of a night, with a target under each.

_MARGIN: Final = 9
_TARGET_WIDTH: Final = 7


def column(sketch: Sketch, hour: float) -> int:
    """Where an hour is drawn. There is room for a title on the left, and for one more target on the right."""
    return _MARGIN + round(hour * max(1, (sketch.width - _MARGIN - 8) // (HOURS + 1)))


def axis(sketch: Sketch, y: int, title: str) -> None:
    sketch.write(1, y, title, "muted")
    bar(sketch, y, 0, HOURS, "line", "─")
    for hour in range(1, HOURS + 1):
        sketch.stamp(column(sketch, hour), y, "┼", "line")


def bar(sketch: Sketch, y: int, start: float, end: float, style: str, symbol: str = "━") -> None:
    left = column(sketch, start) + 1
    sketch.stamp(left, y, symbol * (column(sketch, end) + 1 - left), style)


def moments(sketch: Sketch, y: int, wait: int | None, arrival: int | None) -> None:
    """Mark the hours at which the watcher gives up and the answer arrives."""
    if wait:
        sketch.stamp(column(sketch, wait), y, "●", "gold")
    if arrival:
        text = "●answer" if wait == arrival + 1 else "● answer "
        sketch.stamp(min(column(sketch, arrival), sketch.width - len(text)), y, text, "loyal bold")


def submitted(view: CaseView[Any]) -> int | None:
    """The target that was submitted."""
    return None if view.verdict == "open" else min(view.marks)


def hour_targets(view: CaseView[Any], sketch: Sketch, last: str) -> None:
    """Draw the targets on the bottom line: the hours, then `last`. A narrow picture needs two lines."""
    y, count = sketch.height - 1, len(view.case.targets)
    narrow = column(sketch, 1) - column(sketch, 0) < _TARGET_WIDTH
    sketch.write(1, y, "hour", "muted")
    for index in range(count - 1):
        view.target(sketch, column(sketch, index + 1), y - narrow * (index % 2), index, str(index + 1))
    x = min(column(sketch, count) + len(last) // 2, sketch.width - (len(last) + 7) // 2)
    view.target(sketch, x, y - 2 * narrow, count - 1, last)
