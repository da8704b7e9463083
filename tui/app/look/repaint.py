"""Shortens Textual's frames, for slow connections and the browser.

Textual rewrites whole lines, and sets and resets both colours around every run of text. Here a run that is
already on the screen is skipped, and only the part of the style that changes is sent.
"""

import re
from collections import defaultdict
from functools import lru_cache
from typing import NamedTuple

from rich.cells import cell_len
from rich.console import Console

from tui.textual_internals import CompositorUpdate, LayoutUpdate

_TOKEN = re.compile(r"\x1b\[(\d+);(\d+)H|(?:\x1b\[([\d;]+)m)?([^\x1b\n]*)(?:\x1b\[0m)?")
"""A cursor move (row, column), or a run (style codes, text)."""
_CODE = re.compile(r"[34]8;5;\d+|[34]8;2;\d+;\d+;\d+|\d+")
_INVISIBLE_ON_BLANKS = {"1", "2", "3"}
"""Bold, dim and italic."""

Painted = defaultdict[int, dict[int, tuple[int, str, str]]]
"""What the terminal shows: row -> column -> the run that covers the cell, as (first column, codes, text)."""


class Repaint(CompositorUpdate):
    """A frame that draws the same as `update` in fewer bytes. Rendering it updates `painted`."""

    def __init__(self, update: CompositorUpdate, painted: Painted) -> None:
        self._update, self._painted = update, painted

    def render_segments(self, console: Console) -> str:
        frame = self._update.render_segments(console)
        has_link = "\x1b]" in frame
        # A full frame follows a resize or a suspension, after which the terminal may show anything.
        if has_link or isinstance(self._update, LayoutUpdate):
            self._painted.clear()
        return frame if has_link else _shortened(frame, self._painted)


def _shortened(frame: str, painted: Painted) -> str:
    output: list[str] = []
    x, y, in_place, current = 1, 1, False, ""
    for row, column, codes, text in _TOKEN.findall(frame):
        if row:
            x, y, in_place = int(column), int(row), False
        if not text:
            continue
        width = cell_len(text)
        cells = dict.fromkeys(range(x, x + width), (x, codes, text))
        if cells and cells.items() <= painted[y].items():
            in_place = False
        else:
            painted[y].update(cells)
            change, current = _restyle(current, codes, blank=not text.strip(" "))
            output += "" if in_place else f"\x1b[{y};{x}H", change, text
            in_place = True
        x += width
    return "".join(output) + ("\x1b[0m" if current else "")


class _Pen(NamedTuple):
    """A style, as SGR codes."""

    attributes: frozenset[str] = frozenset()
    foreground: str = "39"
    background: str = "49"


def _pen(codes: str) -> _Pen:
    pen = _Pen()
    for code in _CODE.findall(codes):
        if re.match(r"[39]\d", code):
            pen = pen._replace(foreground=code)
        elif re.match(r"(4|10)\d", code):
            pen = pen._replace(background=code)
        else:
            pen = pen._replace(attributes=pen.attributes | {code})
    return pen


@lru_cache(maxsize=4096)
def _restyle(current: str, wanted: str, *, blank: bool) -> tuple[str, str]:
    """The escape sequence to write before a run, and the codes in effect after it."""
    old, new = _pen(current), _pen(wanted)
    if blank and old.background == new.background and old.attributes | new.attributes <= _INVISIBLE_ON_BLANKS:
        return "", current
    if old.attributes - new.attributes:
        return f"\x1b[0;{wanted}m" if wanted else "\x1b[0m", wanted
    codes = sorted(new.attributes - old.attributes)
    codes += (code for code in (new.foreground, new.background) if code not in (old.foreground, old.background))
    return f"\x1b[{';'.join(codes)}m" if codes else "", wanted
