"""Draws what an audience needs to join a room: a QR code, the address and the room code."""

from functools import lru_cache
from itertools import groupby, zip_longest
from urllib.parse import urlsplit

import segno
from textual.content import Content

from tui.widgets.wall import _centred, _large, _text

_TEXT_WIDTH = 36
"""The columns to leave beside the QR code."""

# Scanners expect black on white, whatever the theme.
_COLOURS = ("#ffffff", "#000000")


@lru_cache(maxsize=4)
def qr_code(url: str, width: int, height: int, ascii: bool) -> tuple[Content, ...]:
    """The lines of the largest QR code that fits; none if there is no room."""
    code = segno.make_qr(url)
    # A cell shows two pixels, one above the other. Without half blocks, both must have the same colour.
    for scale in (4, 2) if ascii else (4, 3, 2, 1):
        border = min(4, (min(width, 2 * height) // scale - len(code.matrix)) // 2)
        if border >= 2:
            rows = [tuple(row) for row in code.matrix_iter(scale=scale, border=border)]
            return tuple(_cells(*pair) for pair in zip_longest(rows[::2], rows[1::2], fillvalue=rows[0]))
    return ()


def _cells(upper: tuple[int, ...], lower: tuple[int, ...]) -> Content:
    """Solid cells use the background colour, since many fonts leave gaps around a full block."""
    return Content("").join(
        Content.styled((" " if up == low else "▄") * len(list(run)), f"{_COLOURS[low]} on {_COLOURS[up]}")
        for (up, low), run in groupby(zip(upper, lower, strict=True))
    )


def _typed(url: str) -> str:
    return f"http://{urlsplit(url).netloc}"


def join_line(url: str, code: str) -> Content:
    """One line for latecomers."""
    return Content.assemble("Join at ", (_typed(url), "$gold bold"), " with code ", (code, "$gold bold"))


def join_page(url: str, code: str, joined: int, width: int, height: int, ascii: bool) -> Content:
    """A whole page: the QR code of `url`, and beside it the address, the code and how many have joined."""
    qr = qr_code(url, width - _TEXT_WIDTH - 2, height, ascii)
    beside = width - 2 - (qr[0].cell_length if qr else 0)
    blank = Content("")
    text = [
        Content("Scan with your phone, or open" if qr else "On your phone, open"),
        *_text(_typed(url), beside, "$gold bold"),
        Content.assemble("and enter the code ", (code, "$gold bold")),
        blank,
        *_large(code, beside - 2, 5, ascii, "$gold"),
        blank,
        blank,
        Content("Phones connected"),
        blank,
    ]
    text += _large(str(joined), beside, min(5, height - len(text)), ascii, "$holds")
    indent = Content(" " * (width - 2 - beside))
    left = [indent] * ((height - len(qr)) // 2) + [*qr] + [indent] * height
    right = [blank] * ((height - len(text)) // 2) + text + [blank] * height
    return Content("\n").join(
        Content.assemble("  ", left[row], _centred(right[row], beside)) for row in range(height)
    )
