"""Renders a presentation page, centred and in large type."""

import re
import textwrap
from collections.abc import Sequence
from typing import Final

from rich.cells import cell_len
from textual.content import Content

from tui.app.look.rich_text import prose, styled_line
from tui.view.board.scene import Scene
from tui.view.draw.body import RenderContext, drawn
from tui.view.draw.glyphs import ASCII, UNICODE
from tui.view.pages.hall.pages import HallSlide

MAX_LINE_LENGTH = 64
"""The maximum line length, so that text is readable from the back row."""

_MARGIN = 2
_TONES = {"ATTACK": "$vote-attack", "RETREAT": "$vote-retreat"}
_MAX_LETTER_HEIGHT = 10


def render_slide(
    page: HallSlide, width: int, height: int, ascii: bool, counts: Sequence[int | None] = (), field: int = 0
) -> Content:
    """Render a page as centred lines. In a vote, `counts` has the totals and `field` is the selection."""
    cells = width - 2 * _MARGIN
    if page.film is not None:
        return _scene_page(page, page.film.after, width, height, ascii)
    if page.ballot is not None:
        lines = _vote(page, cells, height, ascii, counts, field)
    else:
        lines = _text_page(page, cells, height, ascii)
    while len(lines) > height and any(not line.plain for line in lines):
        # Drop blank lines rather than cut off text.
        lines.remove(next(line for line in lines if not line.plain))
    top = max(0, (height - len(lines)) // 2)
    return Content("\n").join([Content("")] * top + [centred(line, width) for line in lines[:height]])


def _scene_page(page: HallSlide, scene: Scene, width: int, height: int, ascii: bool) -> Content:
    above = [centred(line, width) for line in text_lines(page.head, width, "bold")]
    room = RenderContext(width, height - len(above), ASCII if ascii else UNICODE, page.cursor)
    return Content("\n").join([*above, *map(styled_line, drawn(scene, room).lines[: room.height])])


_SELECTED = re.compile(r"^ *([>›] |[=━]+$)", re.MULTILINE)


def selected_cell(drawn: str) -> tuple[int, int]:
    """The column and row of the marker or underline of the selected option, in the text of a drawn vote."""
    at = max((found.start(1) for found in _SELECTED.finditer(drawn)), default=0)
    return at - drawn.rfind("\n", 0, at) - 1, drawn.count("\n", 0, at)


def centred(line: Content, width: int) -> Content:
    return Content.assemble(" " * max(0, (width - line.cell_length) // 2), line)


_SENTENCES = re.compile(r"""(?:(?<=[.?!])|(?<=[.?!]["”])) (?=["“]?[A-Z0-9])""")


def _sentences(text: str, cells: int, style: str = "", gap: bool = False) -> list[Content]:
    """Wrap text, starting each sentence on a new line. `gap` adds blank lines between them."""
    lines: list[Content] = []
    for sentence in _SENTENCES.split(text):
        lines += [*([Content("")] if gap and lines else []), *text_lines(sentence, cells, style)]
    return lines


def text_lines(text: str, cells: int, style: str = "") -> list[Content]:
    lines = textwrap.wrap(text, min(cells, MAX_LINE_LENGTH))
    # Balance the line lengths, so that no word is left alone on the last line.
    longest = max(map(len, lines), default=0)
    while longest > 1 and len(narrower := textwrap.wrap(text, longest - 1)) == len(lines):
        lines, longest = narrower, max(map(len, narrower))
    return [prose(line, style) for line in lines]


def block_text(text: str, cells: int, height: int, ascii: bool, style: str) -> list[Content]:
    """Render text in block letters, or in bold if they do not fit."""
    drawn = block_letters(text, cells, height, ascii)
    return [Content.styled(row, style) for row in drawn] or text_lines(text.upper(), cells, f"{style} bold")


def table_lines(page: HallSlide) -> list[Content]:
    """The table's lines, padded to one width so that centring keeps the columns aligned."""
    widest = max(map(cell_len, page.table), default=0)
    return [prose(line.ljust(widest)) for line in page.table]


def _text_page(page: HallSlide, cells: int, height: int, ascii: bool) -> list[Content]:
    """Render a page without a vote. The headline gets whatever space the text leaves."""
    tone = {True: "$holds", False: "$lie", None: "$gold"}[page.right]
    head = text_lines(page.head, cells, "$muted")
    spaced = page.kind == "text" and sum(len(line) for line in page.lines) * 2 < cells * (height - 4)
    below: list[Content] = []
    for line in page.lines:
        below += [Content(""), *(_sentences(line, cells, gap=True) if spaced else text_lines(line, cells))]
    below += [Content(""), *table_lines(page)] if page.table else []
    room = height - len(head) - len(below) - bool(head)
    if page.deed:
        middle = _count_and_action(page, cells, room, ascii, tone)
    elif page.big:
        middle = block_text(page.big, cells, room, ascii, "$gold")
    else:
        middle, below = [], below[1:]
    return [*head, *([Content("")] if head else []), *middle, *below]


def _count_and_action(page: HallSlide, cells: int, room: int, ascii: bool, tone: str) -> list[Content]:
    """Render a count and an action. The count is larger if both still fit in block letters."""
    if not page.big:
        return block_text(page.deed, cells, room, ascii, tone)
    for height in range(min(room // 2, _MAX_LETTER_HEIGHT), 2, -1):
        number = block_letters(page.big, cells, height, ascii)
        deed = block_letters(page.deed, cells, min(height, room - len(number) - 3), ascii)
        if number and deed:
            lines = [Content.styled(row, "$gold") for row in number]
            lines += [Content(""), *text_lines(page.of, cells), Content("")]
            return lines + [Content.styled(row, tone) for row in deed]
    number = block_letters(f"{page.big} {page.of}", cells, 3, ascii)
    deed = block_letters(page.deed, cells, room - 4, ascii)
    if number and deed:
        lines = [Content.styled(row, "$gold") for row in number]
        return [*lines, Content(""), *(Content.styled(row, tone) for row in deed)]
    lines = block_text(page.big, cells, room - 4, ascii, "$gold")
    deed_text = text_lines(page.deed.upper(), cells, f"{tone} bold")
    return [*lines, Content(""), *text_lines(page.of, cells), Content(""), *deed_text]


def _vote(
    page: HallSlide, cells: int, height: int, ascii: bool, counts: Sequence[int | None], field: int
) -> list[Content]:
    """Render a question and its options with their counts, in block letters if they all fit."""
    assert page.ballot is not None
    head = [*text_lines(page.head, cells, "$muted"), *table_lines(page)]
    gap = [Content("")] if head else []
    above = [*head, *gap, *_sentences(page.ballot.question, cells, "bold"), Content("")]
    room = height - len(above)
    options = [each.says for each in page.ballot.options]
    rows = _large_rows(options, cells, room, ascii, counts, field)
    return above + (rows or _rows(options, cells, room, ascii, counts, field))


def _large_rows(
    options: Sequence[str], cells: int, room: int, ascii: bool, counts: Sequence[int | None], field: int
) -> list[Content]:
    """Render the options in block letters of one size, or return [] if they do not fit."""
    for size in range(room // len(options) - 1, 2, -1):
        names = [block_letters(option, cells, size, ascii) for option in options]
        numbers = [block_letters(_number(count), cells, size, ascii) for count in counts]
        drawn = [*names, *numbers]
        if not all(drawn) or len({len(rows) for rows in drawn}) > 1:
            continue
        # The column is as wide as three digits, so that nothing moves while they are typed.
        numbers.append(block_letters("888", cells, size, ascii))
        name, number = (max(len(rows[0]) for rows in column if rows) for column in (names, numbers))
        gap = 2 * len(drawn[0])
        if name + gap + number > cells:
            continue
        lines: list[Content] = []
        for place, option in enumerate(options):
            here = place == field
            tone = _TONES.get(option, "$foreground" if here else "$muted")
            for label, count in zip(names[place], numbers[place], strict=True):
                typed = "$gold" if here or counts[place] is not None else "$line"
                parts = (label.ljust(name), tone), " " * gap, (count.rjust(number), typed)
                lines.append(Content.assemble(*parts))
            underline = ("=" if ascii else "━") * (name + gap + number)
            lines.append(Content.styled(underline, "$gold") if here else Content(""))
        return lines
    return []


def _number(count: int | None) -> str:
    return "__" if count is None else str(count)


def _rows(
    options: Sequence[str], cells: int, room: int, ascii: bool, counts: Sequence[int | None], field: int
) -> list[Content]:
    wrapped = [textwrap.wrap(option, min(cells, MAX_LINE_LENGTH) - 8) for option in options]
    longest = max(cell_len(line) for lines in wrapped for line in lines)
    spaced = sum(map(len, wrapped)) + len(wrapped) <= room
    rows: list[Content] = []
    for place, lines in enumerate(wrapped):
        here = place == field
        mark = (">" if ascii else "›") if here else " "
        number = "$gold bold" if here else "$muted" if counts[place] is None else "$gold"
        if spaced:
            rows.append(Content(""))
        first, count = prose(lines[0].ljust(longest), "bold" if here else ""), f"{_number(counts[place]):>6}"
        rows.append(Content.assemble((f"{mark} ", "$gold bold"), first, (count, number)))
        rows += [prose(f"  {line}".ljust(longest + 8)) for line in lines[1:]]
    return rows


# A small bitmap font, drawn with block characters, for lecture hall projectors.

_ROWS: Final = 5
_SHAPES: Final = {
    "A": "010 101 111 101 101", "B": "110 101 110 101 110", "C": "011 100 100 100 011",
    "D": "110 101 101 101 110", "E": "111 100 110 100 111", "F": "111 100 110 100 100",
    "G": "0111 1000 1011 1001 0111", "H": "101 101 111 101 101", "I": "1 1 1 1 1",
    "J": "001 001 001 101 010", "K": "1001 1010 1100 1010 1001", "L": "100 100 100 100 111",
    "M": "10001 11011 10101 10001 10001", "N": "1001 1101 1011 1001 1001", "O": "0110 1001 1001 1001 0110",
    "P": "110 101 110 100 100", "Q": "0110 1001 1001 1010 0101", "R": "110 101 110 101 101",
    "S": "011 100 010 001 110", "T": "111 010 010 010 010", "U": "101 101 101 101 111",
    "V": "101 101 101 101 010", "W": "10001 10001 10101 11011 10001", "X": "101 101 010 101 101",
    "Y": "101 101 010 010 010", "Z": "111 001 010 100 111",
    "0": "111 101 101 101 111", "1": "010 110 010 010 111", "2": "111 001 111 100 111",
    "3": "111 001 011 001 111", "4": "101 101 111 001 001", "5": "111 100 111 001 111",
    "6": "111 100 111 101 111", "7": "111 001 010 010 010", "8": "111 101 111 101 111",
    "9": "111 101 111 001 111",
    "?": "110 001 010 000 010", "!": "1 1 1 0 1", ".": "0 0 0 0 1", ",": "00 00 00 01 10",
    "'": "1 1 0 0 0", "’": "1 1 0 0 0", "-": "00 00 11 00 00",
    "_": "000 000 000 000 111", ":": "0 1 0 1 0", " ": "00 00 00 00 00",
}  # fmt: skip
"""Each character as five rows of pixels."""

SIZES: Final = (4, 2, 1)
"""The pixel sizes: a pixel is this many cells wide, and half as many rows high."""

_HALVES: Final = {(False, False): " ", (True, False): "▀", (False, True): "▄", (True, True): "█"}


def _pixel_rows(text: str) -> list[str]:
    """A line of text as five rows of pixels."""
    shapes = [_SHAPES[letter].split() for letter in text]
    return ["0".join(shape[row] for shape in shapes) for row in range(_ROWS)]


def _render_line(text: str, size: int, ascii: bool) -> list[str]:
    """A line of text in block letters. In ASCII there are no half blocks, so the size must be even."""
    rows = ["".join(dot * size for dot in row) for row in _pixel_rows(text) for _ in range(size)]
    if ascii:
        return ["".join("#" if dot == "1" else " " for dot in row) for row in rows[::2]]
    rows += ["0" * len(rows[0])] * (len(rows) % 2)
    return [
        "".join(_HALVES[up == "1", low == "1"] for up, low in zip(*pair, strict=True))
        for pair in zip(rows[::2], rows[1::2], strict=True)
    ]


def _wrap(words: list[str], size: int, width: int) -> list[str]:
    """Wrap the words to `width` cells at this pixel size."""
    lines: list[str] = []
    for word in words:
        longer = f"{lines[-1]} {word}" if lines else word
        if lines and len(_pixel_rows(longer)[0]) * size <= width:
            lines[-1] = longer
        else:
            lines.append(word)
    return lines


def block_letters(text: str, width: int, height: int, ascii: bool = False) -> list[str]:
    """Render text in the largest block letters that fit, or return [] if none do.

    All rows have the same length, so they stay aligned when centred.
    """
    words = text.upper().split()
    if not words or any(letter not in _SHAPES for word in words for letter in word):
        return []
    for size in SIZES:
        if ascii and size == 1:
            continue
        lines = _wrap(words, size, width)
        parts = [_render_line(line, size, ascii) for line in lines]
        longest = max(len(part[0]) for part in parts)
        rows = [row.center(longest) for part in parts for row in (" " * longest, *part)][1:]
        if longest <= width and len(rows) <= height:
            return rows
    return []
