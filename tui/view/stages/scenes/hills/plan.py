"""The generals' plan: a row for each thread of letters, with an arrow from each letter to its reply."""

from collections.abc import Mapping, Sequence

from levels.phrases import number_word
from tui.view.accounts.letters import GATE, UNSENT, LetterGroup
from tui.view.draw.lines import fit
from tui.view.stages.scenes.sketch import Sketch

_NARROW, _WIDE = 15, 19
"""The range of a column's width, which includes the arrow."""

Thread = dict[int, LetterGroup]
"""Letters by column. Those in even columns go to the second camp, and the others to the first."""


def threads(letters: Sequence[LetterGroup], width: int) -> list[Thread]:
    """The rows of the plan; [] if it does not fit, or is too simple to need a diagram."""
    rows: list[Thread] = []
    for letter in letters:
        if letter.answers is None:
            rows.append({letter.sender: letter})
            continue
        for row in rows:
            if row[max(row)] is letters[letter.answers]:
                row[max(row) + 1] = letter
    drawn = sum(map(len, rows))
    return rows if len(rows) < drawn == len(letters) and _columns(rows) * _NARROW <= width else []


def _columns(rows: Sequence[Thread]) -> int:
    return 1 + max(map(max, rows))


def paint(sheet: Sketch, top: int, rows: list[Thread], camps: Sequence[str], tones: Mapping[str, str]) -> None:
    """Draw a line of headings, and the rows below it."""
    columns = _columns(rows)
    size = min(_WIDE, sheet.width // columns)
    arrow = "─" * (size - _NARROW - 2) + "→"
    left = (sheet.width - columns * size + len(arrow) + 1) // 2
    for column in range(columns):
        x = left + column * size
        sheet.write(x, top, fit(f"to {camps[1 - column % 2]}", size - 1, sheet.glyphs), "muted")
        for y, row in enumerate(rows, top + 1):
            if letter := row.get(column):
                partly = 0 < letter.arrived < letter.copies
                fate = f"{number_word(letter.arrived)} arrived" if partly else letter.state
                tone = tones.get(letter.state, "muted") + (" bold" if letter.state == GATE else "")
                sheet.write(x, y, letter.name, f"{tones.get(letter.state, 'plain')} bold")
                sheet.write(x + len(letter.name) + 1, y, "planned" if fate == UNSENT else fate, tone)
                if letter.answers is not None:
                    sheet.stamp(x - len(arrow) - 1, y, arrow, "muted")
