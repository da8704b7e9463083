"""Numbers a board's choices. Where the board numbers its letters, the menu uses the same numbers."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import count, groupby

from levels.format.io.problems import join_words
from tui.plain.options import Option, numbers_letters, options
from tui.view.board.model import Board
from tui.view.draw.rows import Rows


class Menu:
    """The options by the number that picks them. The options for one letter share its number.

    In a `scripted` menu, every option has its own number, counting from 1.
    """

    def __init__(self, board: Board, scripted: bool = False) -> None:
        listed = [replace(option, letter=0) for option in options(board)] if scripted else options(board)
        # Every row of the table keeps its number, even if nothing can be done with it.
        free = count(1 if scripted else max(_letter_numbers(board, listed), default=0) + 1)
        self.numbered: dict[int, list[Option]] = {}
        for option in listed:
            self.numbered.setdefault(option.letter or next(free), []).append(option)

    def lines(self) -> Iterator[tuple[str, str]]:
        """(prefix, text) for each line. Letters are listed on the board, so they share a line."""
        letters: dict[str, list[int]] = {}
        for number, found in sorted(self.numbered.items()):
            if found[0].letter:
                letters.setdefault(actions(found), []).append(number)
        for words, numbers in letters.items():
            yield "  ", f"Type a letter's number ({_ranges(numbers)}): {words}"
        for number, (option, *_) in self.numbered.items():
            if not option.letter:
                yield f"  {number:>2}  ", option.text

    def short_lines(self) -> Iterator[tuple[str, str]]:
        """Like `lines`, but the options for one place share a line if they begin with the same name."""
        yield from (line for line in self.lines() if not line[0].strip())
        others = ((number, first) for number, (first, *_) in self.numbered.items() if not first.letter)
        for (_, name), same in groupby(others, lambda each: (each[1].place, each[1].text.partition(": ")[0])):
            texts = {number: option.text for number, option in same}
            if len(texts) > 1 and name not in texts.values():
                answers = (f"({number}) {text.removeprefix(f'{name}: ')}" for number, text in texts.items())
                yield "  ", f"{name}: {', '.join(answers)}"
            else:
                yield from ((f"  {number:>2}  ", text) for number, text in texts.items())

    @property
    def invalid(self) -> str:
        """The reply to a number that picks nothing."""
        numbers = _ranges(sorted(self.numbered))
        return f"That is not one of the choices: {numbers}." if numbers else "There is nothing to choose."


def actions(found: Sequence[Option]) -> str:
    return join_words([option.action for option in found], "or")


def _letter_numbers(board: Board, listed: Sequence[Option]) -> Iterator[int]:
    yield from (option.letter for option in listed)
    for panel in board.panels:
        if isinstance(panel.body, Rows) and numbers_letters(panel.body):
            yield from (int(row.cells[0]) for row in panel.body.rows if row.cells[0].isdecimal())


def _ranges(numbers: Sequence[int]) -> str:
    """Sorted numbers, such as "1 to 4, 6"."""
    runs = ([n for _, n in run] for _, run in groupby(enumerate(numbers), lambda pair: pair[1] - pair[0]))
    return ", ".join(f"{run[0]} to {run[-1]}" if len(run) > 2 else ", ".join(map(str, run)) for run in runs)
