"""Draws a hosted room for the projector: how to join it, and a tent for each army."""

from collections.abc import Sequence
from functools import lru_cache
from itertools import groupby, zip_longest
from math import ceil
from urllib.parse import urlsplit

import segno
from textual.content import Content

from tui.app.look.block_letters import block_letters
from tui.app.widgets.wall import block_text, centred, table_lines, text_lines
from tui.view.hall.pages import HallSlide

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
        *text_lines(
            "Scan with your phone, or open" if qr else f"{_too_small(url, ascii)} On your phone, open", beside
        ),
        *(line for part in address for line in text_lines(part, beside, "$gold bold")),
        Content.assemble("and enter code ", (code, "$gold bold")),
        blank,
    ]
    if letters := block_letters(f"{code[:4]} {code[4:]}".strip(), beside - 2, height - len(text) - 4, ascii):
        text += [*(Content.styled(row, "$gold") for row in letters), blank]
    text += [Content("Phones connected"), *([blank] if height - len(text) > 4 else [])]
    text += block_text(str(joined), beside, min(5, height - len(text)), ascii, "$holds")
    indent = Content(" " * (width - 2 - beside))
    left = [indent] * ((height - len(qr)) // 2) + [*qr] + [indent] * height
    right = [blank] * ((height - len(text)) // 2) + text + [blank] * height
    return Content("\n").join(
        Content.assemble("  ", left[row], centred(right[row], beside)) for row in range(height)
    )


# Draws a page in large type above a field of tents, one for each army.

_SHAPES = (
    (("    ▄█▄    ", "  ▄█████▄  ", "▄████ ████▄"), ("           ", "           ", "▄▄▀▄▄ ▄▄█▄▄")),
    (("  ▄█▄  ", "▄██▀██▄"), ("       ", "▄▀▄ ▄▄▄")),
    (("▄█▄",), ("_x_",)),
    (("▲",), ("x",)),
)
"""A standing and a fallen tent in each size. They differ in shape as well as in colour."""

_ASCII = str.maketrans("▄█▀▲", '.#"^')
_BLANK = Content("")


def render_camp_slide(
    page: HallSlide, timer: str, tents: Sequence[float | None], width: int, height: int, ascii: bool
) -> Content:
    """Render a page. Each tent is a fill fraction from 0 to 1, or None if it has fallen."""
    cells = width - 4
    tone = {True: "$holds", False: "$lie", None: "$gold"}[page.right]
    head = [*text_lines(page.head, cells, "bold"), _BLANK]
    below = [
        _BLANK,
        *(line for text in page.lines for line in text_lines(text, cells, "bold")),
        *table_lines(page),
    ]
    free = height - len(head) - len(below) - 1
    title = _with_timer(page.big, timer, cells, free // 2, ascii) if timer else []
    title = title or _headline(f"{page.big}  {timer}".strip(), cells, min(11, free - 5), ascii, tone)
    field = _tent_rows(tents, cells, free - len(title), "$gold" if page.right is None else "$holds", ascii)
    lines = [*head, *title, _BLANK, *field, *below]
    return Content("\n").join([_BLANK] * ((height - len(lines)) // 2) + [centred(row, width) for row in lines])


def _headline(text: str, cells: int, height: int, ascii: bool, tone: str) -> list[Content]:
    """Large type, wrapped into lines of similar length."""
    rows = block_letters(text, cells, height, ascii)
    if rows and len(block_letters(text, len(rows[0]) - 1, height, ascii)) == len(rows):
        cells = len(rows[0]) - 1
    return block_text(text, cells, height, ascii, tone)


def _with_timer(title: str, timer: str, cells: int, height: int, ascii: bool) -> list[Content]:
    """The title and the timer side by side in block letters, if they fit."""
    for rows in (5, 3):
        left, right = (block_letters(text, cells, min(rows, height), ascii) for text in (title, timer))
        if left and len(left) == len(right) and len(left[0]) + len(right[0]) + 2 * rows <= cells:
            pairs = zip(left, right, strict=True)
            return [Content.assemble((words, "$gold"), "  " * rows, digits) for words, digits in pairs]
    return []


def _tent_rows(tents: Sequence[float | None], width: int, height: int, tone: str, ascii: bool) -> list[Content]:
    """The tents in even rows, as large as will fit."""
    if not tents:
        return []
    for standing, fallen in _SHAPES:  # noqa: B007 (the first shape that fits is used below)
        rows = ceil(len(tents) / (width // (len(standing[0]) + 1)))
        if rows * len(standing) <= height:
            break
    columns = ceil(len(tents) / rows)
    spaced = rows * (len(standing) + 1) - 1 <= height

    def part(share: float | None, y: int) -> Content:
        text = (fallen if share is None else standing)[y].translate(_ASCII if ascii else {})
        if share is None:
            return Content.styled(text, "$lie bold")
        filled = int(share * len(text))
        return Content.assemble((text[:filled], tone), (text[filled:], "$line"))

    lines: list[Content] = []
    for start in range(0, len(tents), columns):
        row = tents[start : start + columns]
        if spaced and start > 0:
            lines.append(_BLANK)
        lines += [Content(" ").join(part(share, y) for share in row) for y in range(len(standing))]
    return lines
