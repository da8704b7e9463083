"""Lists a board's choices as numbered menu lines."""

from dataclasses import dataclass

from levels.phrases import shown
from tui.view.board.model import Board
from tui.view.draw.body import Body
from tui.view.draw.rows import Rows

MAX_LISTED_NUMBERS = 5
"""A numeric choice with more options than this is shown as a single range."""


@dataclass(frozen=True, slots=True)
class Option:
    """One menu line: the place and label that it sets, and whether it is dispatched immediately.

    For a range of numbers, `among` holds the labels, and the player types one of them. If it is about a letter
    that the board numbers, `letter` is that number, and `action` is what it does to the letter.
    """

    text: str
    place: int
    label: str
    immediate: bool
    among: tuple[str, ...] = ()
    letter: int = 0
    action: str = ""


def numbers_letters(body: Body) -> bool:
    """Whether this is a list of letters with their numbers in the first column."""
    return isinstance(body, Rows) and body.columns[:1] == ("no",)


def options(board: Board) -> list[Option]:
    """All of a board's choices, in panel order. Their numbers stay the same when one is picked."""
    if "set" not in board.moves:
        return []
    letters = {letter.label: letter for letter in board.letters if letter.label}
    by_row = {letter.key: letter.words for letter in board.letters if letter.by_row}
    found: list[Option] = []
    seen: set[tuple[int, str]] = set()

    def add(name: str, place: int, label: str, current: bool, done: bool = False, title: str = "") -> None:
        if (place, label) in seen:
            return
        seen.add((place, label))
        letter = letters.get(label)
        answer = board.option_text(place, label) if board.option_text else shown(label)
        words = letter.words if letter is not None and letter.immediate else answer
        text = title or (f"{name}: {words}" if name and name != words else words)
        at_once = done or bool(letter and letter.immediate)
        text = f"{text} (current)" if current and not at_once else text
        action = (title.rpartition(": ")[2] or words).removesuffix(f" {number}")
        found.append(Option(text, place, label, at_once, letter=number, action=action))

    for panel in board.panels:
        for row in panel.body.choices().values():
            if row.place is None:
                continue
            # Cells after the value describe only the current value, such as the seals on a letter.
            cells = row.cells[: row.shows] if row.shows > 0 else row.cells
            name = " ".join(cell for at, cell in enumerate(cells) if at != row.shows and cell.strip())
            first = name.partition(" ")[0]
            number = int(first) if first.isdecimal() and (row.keys or numbers_letters(panel.body)) else 0
            if row.sets:
                # Name an alternative after its row. If it takes effect immediately, add its label.
                add(name, row.place, row.sets, row.chosen, row.at_once, "" if row.at_once else name)
                continue
            if not row.options:
                for key, label in row.keys:
                    add(name, row.place, label, False, True, f"{name}: {by_row.get(key, label)}")
            if len(row.options) > MAX_LISTED_NUMBERS and all(label.isdecimal() for label in row.options):
                text = f"{name}: {row.options[0]} to {row.options[-1]} (now {row.value})"
                found.append(Option(text, row.place, "", False, row.options))
                continue
            for label in row.options:
                add(name, row.place, label, label == row.value)
    return found
