"""Line-based input and output for plain mode."""

import os
import re
import sys
import textwrap
from collections import deque
from collections.abc import Callable, Container, Iterable, Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass, replace
from enum import IntEnum, auto
from importlib import import_module
from io import BufferedReader, TextIOWrapper, UnsupportedOperation
from itertools import accumulate, groupby
from typing import Final, TextIO

from engine.util.grammar import plural
from levels.format.io.text_encoding import encoding_of
from levels.key_text import DEFAULT_KEYS, fill_keys, template, without_keys
from levels.store.home import Home
from tui.app.input.terminal import FALLBACK_SIZE
from tui.view.draw.cells import cell_len
from tui.view.draw.lines import wrap

MIN_WRAP_WIDTH = 20
_MIN_ROWS = 16


def parse_number(text: str) -> int:
    """Parse a non-negative integer, or return -1. Only the first eight significant digits are read."""
    if not (text.isascii() and text.isdecimal()):
        return -1
    return int(text.lstrip("0")[:8] or "0")


class Ended(Exception):
    """The input ended, or the player left."""


class Console:
    """Prints text and reads answers, line by line.

    On a terminal, all text is wrapped to fit, up to `width`. In a file or pipe, choices and panel lines are
    never wrapped, so that programs can parse them. `rows` counts the rows that the output has filled.

    The input is `scripted` if it is a file or pipe. A script cannot see the questions, so their order and the
    numbers of the choices are the same in every release.
    """

    def __init__(self, lines: TextIO, out: TextIO, width: int = 78, home: Home | None = None) -> None:
        self._lines, self._out, self._width = lines, out, width
        self.home, self._warned = home, list[str]()
        self.rows = 0
        self.scripted = not (hasattr(lines, "isatty") and lines.isatty())
        self._unread: str | None = None
        self.script: list[str] = []
        """The lines of a script that have been read."""
        self._again = deque[str]()
        self._is_paged, self._rank = False, Rank.REPLY
        self._held: list[Block] = []
        """What has been said since the last prompt, while output is paged."""
        self._left: list[Block] = []
        """What did not fit on the last screen, with the question that was asked there."""
        self._notice_rows = 0

    @contextmanager
    def paged(self) -> Iterator[None]:
        """Print at most a screenful before each prompt, and the rest on request. Games run inside this."""
        self._is_paged = True
        try:
            yield
            # A script is not asked, since the program that writes it may be waiting for this one to end.
            if not self.scripted and self._screenful()[1]:
                self.offer("end? > ")
        finally:
            self._print_held(is_last=True)
            self._is_paged = False

    @contextmanager
    def ranked(self, rank: Rank | None = None, name: str = "") -> Iterator[None]:
        """Give a rank to what is printed inside. With a `name`, it stays together if it can."""
        rank = self._rank if rank is None else rank
        before, first, self._rank = self._rank, len(self._held), rank
        try:
            yield
        finally:
            self._rank = before
            if name and self._held[first:]:
                lines = tuple(line for block in self._held[first:] for line in block.lines)
                self._held[first:] = [Block(rank, lines, name)]

    @property
    def _screen_rows(self) -> int:
        rows = parse_number(os.environ.get("LINES", ""))
        if rows <= 0 and self.terminal:
            rows = os.get_terminal_size(self._out.fileno()).lines
        return max(_MIN_ROWS, rows) if rows > 0 else FALLBACK_SIZE[1]

    def _screenful(self) -> tuple[list[str], list[Block]]:
        return screenful(self._held, self._screen_rows - self._notice_rows - 1, self._height)

    def _print_held(self, is_last: bool = False) -> None:
        lines, left = self._screenful()
        if left:
            lines.append(note(left, "Set LINES=9999" if is_last else f"Type {REST}", self.width))
            left += (block for block in self._held if block.rank == Rank.PROMPT and block not in left)
            self.rows += self._screen_rows  # By the next prompt, any of these lines may have scrolled off.
        self._held, self._left, self._notice_rows = [], left, 0
        self._out.writelines(f"{line}\n" for line in lines)

    def prompt_again(self, typed: str) -> None:
        """After a notice, repeat the prompt with what the player has typed so far."""
        print(">", "" if typed.endswith("\n") else typed, end="", file=self._out, flush=True)

    def notify(self, text: str) -> None:
        """Print news of a running search at once. On a paged screen, it gets up to a third of the rows."""
        lines = list(self._wrapped(text))
        if self._is_paged and self._notice_rows + len(lines) > self._screen_rows // 3:
            return
        self._notice_rows += len(lines)
        self.rows += len(lines)
        print(*lines, sep="\n", file=self._out, flush=True)

    def rewind(self, lines: int) -> None:
        """Go back in a script to the point where this many lines had been read."""
        self._again.extendleft(reversed(self.script[lines:]))
        del self.script[lines:]

    def warn(self) -> None:
        """Print the data folder's warnings that are new."""
        shown, self._warned = self._warned, self.home.warnings if self.home is not None else []
        for warning in self._warned:
            if warning not in shown:
                self.say(warning)

    @property
    def terminal(self) -> int:
        """The wrap width for the terminal's current size, or 0 if the output is a file or pipe."""
        try:
            if not self._out.isatty():
                return 0
            columns = os.get_terminal_size(self._out.fileno()).columns
        except OSError, ValueError:
            return 0
        if (preferred := parse_number(os.environ.get("COLUMNS", ""))) > 0:
            columns = preferred
        return max(MIN_WRAP_WIDTH, min(self._width, columns or FALLBACK_SIZE[0]))

    @property
    def width(self) -> int:
        return self.terminal or self._width

    def say(self, text: str = "") -> None:
        self._print(*self._wrapped(text))

    def _wrapped(self, text: str) -> Iterator[str]:
        width = self.terminal
        for paragraph in with_words(text).split("\n"):
            yield from (wrap(paragraph, width) if width else textwrap.wrap(paragraph, self._width)) or [""]

    def _print(self, *lines: str) -> None:
        if self._is_paged:
            self._held.append(Block(self._rank, lines))
        else:
            print(*lines, sep="\n", file=self._out)
        self.rows += self._height(lines)

    def _height(self, lines: Iterable[str]) -> int:
        """The rows that lines fill, since a terminal wraps those that are too long."""
        columns = self.terminal or FALLBACK_SIZE[0]
        return sum(max(1, -(-cell_len(line) // columns)) for line in lines)

    def item(self, head: str, text: str) -> None:
        """Print `head` and then `text`, with a hanging indent on a terminal."""
        self._print(*self._folded(head, text))

    def _folded(self, head: str, text: str) -> list[str]:
        text, width = with_words(text), self.terminal
        first, *more = (wrap(text, width - len(head)) if width else []) or [text]
        return [head + first, *(" " * len(head) + line for line in more)]

    def line(self, text: str = "") -> None:
        """Print a line without wrapping."""
        self._print(text)
        self._out.flush()

    def ask(self, prompt: str = "> ") -> str:
        """Read a line from the player. Raises `Ended` at the end of the input."""
        if (answer := self._unread) is not None:
            self._unread = None
            self.line(prompt + answer)
            return answer
        asked = prompt.rstrip(" ")
        *above, last = self._folded("", asked)
        with self.ranked(Rank.PROMPT):
            for text in above:
                self._print(text)
        while True:
            self._print_held()
            self.rows += 1
            try:
                answer = self._read_line(last + prompt[len(asked) :]).strip()
            except EOFError:
                print(file=self._out)
                raise Ended from None
            if not (self._is_paged and answer.lower() == REST):
                return answer
            del self.script[-1:]  # It is no move, so a replay must not see it.
            self._held = self._left or [Block(Rank.REPLY, ("Nothing was left out.",))]

    def offer(self, prompt: str, word: str = "") -> bool:
        """Pause, and return whether `word` was typed. An answer meant for the next question goes there."""
        try:
            answer = self.ask(prompt)
        except Ended:
            return False
        if answer.lower() not in ("", "next", word):
            self._unread = answer
        return bool(word) and answer.lower() == word

    def _read_line(self, prompt: str) -> str:
        """Like `input`, on our streams. On a terminal it has line editing and history."""
        if self._lines is sys.stdin and self._out is sys.stdout and self._lines.isatty() and self.terminal:
            # Importing it is what turns editing on. Windows lacks it, but its console edits lines itself.
            with suppress(ImportError):
                import_module("readline")
            return input(prompt)
        print(prompt, end="", file=self._out, flush=True)
        if self.scripted and not self.script:
            _set_encoding(self._lines)
        line = self._again.popleft() if self._again else self._lines.readline().removeprefix("\ufeff")
        if not line:
            raise EOFError
        if self.scripted:
            self.script.append(line)
        return line

    def number(self, question: str, texts: list[str], other: Callable[[str], bool] | None = None) -> int:
        """Ask until an option is chosen, and return its index. Returns -1 if `other` accepts the answer."""
        return self.choose_from(question, texts, other)

    def choose_from(
        self, question: str, texts: list[str], other: Callable[[str], bool] | None, first: Container[int] = ()
    ) -> int:
        """The options at the indexes `first` are shown even if the others do not fit.

        An option without a text is not shown, but keeps its number and can be chosen.
        """
        with self.ranked(Rank.PROMPT):
            self.say(question)
        shown = [(at, text) for at, text in enumerate(texts) if text]
        for is_first, part in groupby(shown, lambda each: each[0] in first):
            with self.ranked(Rank.REPLY if is_first else Rank.CHOICES, "choices"):
                for at, text in part:
                    self.item(f"  {at + 1}  ", text)
        while True:
            answer = self.ask()
            if answer.lower() in ("quit", "q"):
                raise Ended
            if 1 <= parse_number(answer) <= len(texts):
                return parse_number(answer) - 1
            if other is not None and other(answer):
                return -1
            with self.ranked(Rank.PROMPT):
                self.say(f"Type a number from 1 to {len(texts)}, or quit.")


def _set_encoding(script: TextIO) -> None:
    """Set a piped script's encoding from its first bytes, unless it has been read from. Waits for input."""
    if isinstance(script, TextIOWrapper) and isinstance(script.buffer, BufferedReader):
        with suppress(UnsupportedOperation):
            script.reconfigure(errors="replace", newline=None)
            script.reconfigure(encoding=encoding_of(script.buffer.peek()), errors="replace")


# The words that plain mode prints in place of key names.

_TYPED: Final = {
    "act": "go", "claim": "impossible", "no-orders": "impossible", "forge": "forge", "finish": "finish",
    "undo": "undo", "redo": "redo",
    "restart": "restart", "hint": "hint", "consult": "oracle", "worlds": "worlds", "timeline": "board",
    "next-panel": "board", "describe": "describe", "help": "help", "leave": "leave",
}  # fmt: skip

KEY_WORDS: Final = {
    **DEFAULT_KEYS,
    **{id: f'"{word}"' for id, word in _TYPED.items()},
    "press": "type",
    "cycle": "a number",
    "left-right": "numbers",
}

_PRESS: Final = re.compile(r"\b([Pp])ress(?= \{[a-z-]+\})")
"""The verb before a key in a level's text. The game's own texts have the placeholder `{press}` instead."""


def with_words(text: str) -> str:
    """Fill in a text's keys with what the player types instead."""
    return fill_keys(_PRESS.sub(lambda press: "Type" if press[1] == "P" else "type", template(text)), KEY_WORDS)


def without_pointing(text: str) -> str:
    """One of the game's own instructions, without the sentences about moving around the screen."""
    return without_keys(text, ("pointing", "cycle", "left-right"))


# Chooses what fits on one screen, from all that a move has printed.

REST: Final = "rest"
"""The command that prints the next screenful."""

_MIN_PART: Final = 3
"""The fewest lines that are worth showing of a block that does not fit."""

Height = Callable[[Iterable[str]], int]


class Rank(IntEnum):
    """The order in which texts get room on the screen."""

    PROMPT = auto()
    VERDICT = auto()
    REPLY = auto()
    CHOICES = auto()
    STORY = auto()
    MORE_CHOICES = auto()
    BOARD = auto()
    DETAILS = auto()


@dataclass(frozen=True)
class Block:
    """Lines that belong together. `name` says what they are, if they are left out."""

    rank: Rank
    lines: tuple[str, ...]
    name: str = ""


def screenful(blocks: Sequence[Block], rows: int, height: Height) -> tuple[list[str], list[Block]]:
    """The lines to print, in their original order, and the blocks that are left.

    If any are left, one of the `rows` stays free for a note. A line that is taller than the screen is printed
    whole when its turn comes, since it may be a code to copy.
    """
    every = [line for block in blocks for line in block.lines]
    if height(every) <= rows:
        return every, []
    room, shown = rows - 1, [0] * len(blocks)
    for _, same in groupby(sorted(enumerate(blocks), key=lambda e: e[1].rank), lambda e: e[1].rank):
        may_cut = True
        for at, block in same:
            count = sum(total <= room for total in accumulate(height([line]) for line in block.lines))
            is_whole = count == len(block.lines)
            if is_whole or (count >= _MIN_PART and (may_cut or height(block.lines) > rows - _MIN_PART)):
                shown[at], room = count, room - height(block.lines[:count])
            if not is_whole:
                break
            may_cut &= not any(block.lines)
    texts = [at for at, block in enumerate(blocks) if block.rank > Rank.PROMPT and any(block.lines)]
    if texts and not any(shown[at] for at in texts):
        shown[min(texts, key=lambda at: blocks[at].rank)] = 1
    pairs = list(zip(blocks, shown, strict=True))
    left = [replace(block, lines=block.lines[count:]) for block, count in pairs]
    return [line for block, count in pairs for line in block.lines[:count]], [e for e in left if any(e.lines)]


def note(left: Sequence[Block], command: str, width: int) -> str:
    """One line that says what is left, and how to get it."""
    count = sum(len(block.lines) for block in left)
    text = f"{command} for {count:,} more {plural(count, 'line')}"
    names = list(dict.fromkeys(e.name for e in sorted(left, key=lambda block: block.rank) if e.name))
    for shown in range(len(names), 0, -1):
        if len(full := f"{text}: {'; '.join(names[:shown])}{'; …' if names[shown:] else '.'}") <= width:
            return full
    return f"{text}."
