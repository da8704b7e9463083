"""Draws what an audience needs to join a room: a QR code, the address and the room code."""

from functools import lru_cache
from itertools import groupby, zip_longest
from urllib.parse import urlsplit

import segno
from textual.content import Content

from tui.app.look.block_letters import block_letters
from tui.app.widgets.wall import _block_text, _centred, _text

_TEXT_WIDTH = 25
"""The columns to leave beside the QR code."""
_MIN_BORDER = 2
_FOOTER_HEIGHT = 3
"""The lines of the window below the page."""

# Scanners expect black on white, whatever the theme.
_COLOURS = ("#ffffff", "#000000")


@lru_cache(maxsize=4)
def qr_code(url: str, width: int, height: int, ascii: bool) -> tuple[Content, ...]:
    """The lines of the largest QR code that fits, or () if none does."""
    code = segno.make_qr(url)
    # A cell shows two pixels, one above the other. Without half blocks, both must have the same colour.
    for scale in (4, 2) if ascii else (4, 3, 2, 1):
        border = min(4, (min(width, 2 * height) // scale - len(code.matrix)) // 2)
        if border >= _MIN_BORDER:
            rows = [tuple(row) for row in code.matrix_iter(scale=scale, border=border)]
            return tuple(_cells(*pair) for pair in zip_longest(rows[::2], rows[1::2], fillvalue=rows[0]))
    return ()


def _cells(upper: tuple[int, ...], lower: tuple[int, ...]) -> Content:
    """Solid cells use the background colour, since many fonts leave gaps around a full block."""
    return Content("").join(
        Content.styled((" " if up == low else "▄") * len(list(run)), f"{_COLOURS[low]} on {_COLOURS[up]}")
        for (up, low), run in groupby(zip(upper, lower, strict=True))
    )


def _too_small(url: str, ascii: bool) -> str:
    side = (len(segno.make_qr(url).matrix) + 2 * _MIN_BORDER) * (2 if ascii else 1)
    size = f"{side + _TEXT_WIDTH + 2} columns and {(side + 1) // 2 + _FOOTER_HEIGHT} lines"
    return f"This window is too small for the QR code, which needs {size}{' in ASCII mode' if ascii else ''}."


def _short_url(url: str) -> str:
    return f"http://{urlsplit(url).netloc}"


def join_line(url: str, code: str) -> Content:
    """A one-line version of the join page, for latecomers."""
    return Content.assemble("Join at ", (_short_url(url), "$gold bold"), " with code ", (code, "$gold bold"))


def join_page(url: str, code: str, joined: int, width: int, height: int, ascii: bool) -> Content:
    """A whole page: the QR code of `url`, and beside it the address, the code and how many have joined."""
    qr = qr_code(url, width - _TEXT_WIDTH - 2, height, ascii)
    beside = width - 2 - (qr[0].cell_length if qr else 0)
    blank = Content("")
    typed = _short_url(url)
    address = [typed] if len(typed) <= beside else typed.replace("//", "// ").split()
    text = [
        *_text(
            "Scan with your phone, or open" if qr else f"{_too_small(url, ascii)} On your phone, open", beside
        ),
        *(line for part in address for line in _text(part, beside, "$gold bold")),
        Content.assemble("and enter code ", (code, "$gold bold")),
        blank,
    ]
    if letters := block_letters(f"{code[:4]} {code[4:]}".strip(), beside - 2, height - len(text) - 4, ascii):
        text += [*(Content.styled(row, "$gold") for row in letters), blank]
    text += [Content("Phones connected"), *([blank] if height - len(text) > 4 else [])]
    text += _block_text(str(joined), beside, min(5, height - len(text)), ascii, "$holds")
    indent = Content(" " * (width - 2 - beside))
    left = [indent] * ((height - len(qr)) // 2) + [*qr] + [indent] * height
    right = [blank] * ((height - len(text)) // 2) + text + [blank] * height
    return Content("\n").join(
        Content.assemble("  ", left[row], _centred(right[row], beside)) for row in range(height)
    )
