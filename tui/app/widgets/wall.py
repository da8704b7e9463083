"""Renders a presentation page, centred and in large type."""

import re
import textwrap
from collections.abc import Sequence

from rich.cells import cell_len
from textual.content import Content

from tui.app.look.block_letters import block_letters
from tui.app.look.rich_text import prose, styled_line
from tui.view.board.scene import Scene
from tui.view.draw.body import RenderContext, drawn
from tui.view.draw.glyphs import ASCII, UNICODE
from tui.view.hall.pages import HallSlide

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
