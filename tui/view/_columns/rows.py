"""Lays out one row of Messages: an arrow with its label, or a text under each receiver."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import pairwise
from typing import Final, NamedTuple

from tui.view._columns.cast import Lanes, bracketed, initial, shortened
from tui.view._columns.description import Fate, Letter, Message
from tui.view.panels.cells import cell_len
from tui.view.panels.lines import Place, tone_of, wrap

MARKS: Final[dict[Fate, str]] = {
    "lost": "×",
    "held": "║",
    "copy": "=",
    "forged": "!",
    "waits": "┄",
    "ignored": "( )",
}
ACTS: Final = "●"
_WORDS: Final[dict[Fate, str]] = {"read": "", "waits": "", "blank": "", "unsent": "never sent"}
"""The word for a fate, where that is not its name."""
_STOPPED: Final = ("lost", "held", "waits")
"""These letters are drawn short of their receivers."""
_BY_ENEMY: Final = ("lost", "held", "late", "copy", "forged", "overheard")
_SHORT_BY: Final = 4
_LEAST_LINE: Final = 5
_QUEUED: Final = f"{MARKS['waits']} queued"


class Piece(NamedTuple):
    """A text on line `line` of a row. Later pieces cover earlier ones."""

    x: int
    line: int
    text: str
    style: str
    at: Place | None = None


class Laid(NamedTuple):
    """A row's pieces, and the marks in it that the title has to explain."""

    pieces: list[Piece]
    legend: tuple[str, ...] = ()

    @property
    def height(self) -> int:
        return 1 + max((each.line for each in self.pieces), default=0)


def legend_of(rows: Iterable[Laid]) -> list[str]:
    """The entries that explain these rows. If several deeds share their symbol, it names none of them."""
    entries = list(dict.fromkeys(each for row in rows for each in row.legend))
    deeds = [each for each in entries if each.startswith(ACTS)]
    return list(dict.fromkeys(f"{ACTS} acts" if deeds[1:] and each in deeds else each for each in entries))


def lay_out(
    message: Message, lanes: Lanes, cursor: Place | None, has_arrows: bool, travelled: float = 1
) -> Laid:
    """With `has_arrows`, a single letter is a labelled arrow if that fits. `travelled` is for the animation."""
    if not message.letters and message.sender is not None:
        return Laid([Piece(1, 0, f"{message.kind} ", message.tone)])
    if not message.letters:
        lines = enumerate(wrap(message.kind, lanes.width - 2))
        return Laid([Piece((lanes.width - cell_len(e)) // 2, n, e, message.tone) for n, e in lines])
    if message.sender is None:
        return Laid(list(_event(message, lanes, cursor)))
    if has_arrows and len(message.letters) == 1 and (arrow := _arrow(message, lanes, cursor, travelled)):
        (letter,), is_short = message.letters, any(each.text == ACTS for each in arrow)
        legend = (_QUEUED if letter.fate == "waits" else "", f"{ACTS} {letter.deed}" if is_short else "")
        return Laid(arrow, tuple(filter(None, legend)))
    return _Spread(message, lanes, cursor, travelled).laid()


def _word(fate: Fate) -> str:
    return _WORDS.get(fate, fate)


def _labelled(letter: Letter, text: str, style: str, cursor: Place | None) -> tuple[str, str]:
    """A letter's text and style, in brackets if it is open, and highlighted if it is selected."""
    is_selected = letter.at is not None and letter.at == cursor
    text = bracketed(text, is_selected) if letter.is_open or is_selected else text
    return text, f"{style} bold chosen" if is_selected else style


def _event(message: Message, lanes: Lanes, cursor: Place | None) -> Iterator[Piece]:
    """An event begins at its column, or ends there if that leaves more room."""
    (event,) = message.letters
    x, said = lanes.xs[event.column], ": ".join(filter(None, (event.text, event.deed)))
    text, style = _labelled(event, said, "plain bold" if event.deed else message.tone, cursor)
    right, left = lanes.width - x - 2, x - 1
    is_right = cell_len(text) <= right or right >= left
    yield Piece(x, 0, ACTS if event.deed else "×" if message.tone == "lie" else "○", style.split()[0], event.at)
    for line, part in enumerate(wrap(text, right if is_right else left)):
        yield Piece(x + 2 if is_right else left - cell_len(part), line, part, style, event.at)


def _arrow(message: Message, lanes: Lanes, cursor: Place | None, travelled: float) -> list[Piece]:
    """An arrow with its label, and below it what does not fit on it; [] if not even the letter's text does."""
    (letter,) = message.letters
    assert message.sender is not None
    text, word = f"{message.kind} {letter.text}".strip(), _word(letter.fate)
    text = f"{letter.text} {message.kind}" if letter.fate == "blank" else text
    short = f"{text}: {word}" if word else text
    whole = short.replace(text, f"{text}, {message.remark}", 1) if message.remark else short
    for label, rest in (
        (whole, ""),
        (short, message.remark),
        (text, ", ".join(filter(None, (word, message.remark)))),
    ):
        if pieces := _shaft(message, label, lanes, cursor, travelled):
            middle = (lanes.xs[message.sender] + lanes.xs[letter.column]) // 2
            for line, part in enumerate(wrap(rest, lanes.width - 2) if rest and travelled == 1 else (), 1):
                x = max(1, min(middle - cell_len(part) // 2, lanes.width - cell_len(part)))
                pieces.append(Piece(x, line, part, "lie" if letter.fate in _BY_ENEMY else "muted"))
            return pieces
    return []


def _shaft(message: Message, label: str, lanes: Lanes, cursor: Place | None, travelled: float) -> list[Piece]:
    """A line from lifeline to lifeline, with the receiver's deed at its head; [] if the label is too long."""
    (letter,) = message.letters
    assert message.sender is not None
    start, end, fate = lanes.xs[message.sender], lanes.xs[letter.column], letter.fate
    way, has_arrived = 1 if end > start else -1, travelled == 1
    tone = "line" if fate == "unsent" else "lie" if fate in _BY_ENEMY else message.tone
    style = "muted" if fate in ("unsent", "ignored") else "lie" if tone == "lie" else "plain"
    shown, style = _labelled(letter, label, style, cursor)
    label = f" {label} " if shown == label else shown
    size = cell_len(label)
    for deed in (f"{ACTS} {letter.deed}", ACTS) if letter.deed else ("",):
        left = lanes.left_of(letter.column, deed)
        head = end - way if not deed else left - 1 if way > 0 else left + cell_len(deed)
        if (spare := (head - start) * way - 1 - size) >= 0:
            break
    else:
        return []
    rest = min(_SHORT_BY, spare) if fate in _STOPPED else 0
    head = start + way * round(size + 1 + (spare - rest) * travelled)
    low, high = sorted((start, head))
    tip = MARKS[fate] if fate in ("lost", "held") and has_arrived else "←→"[way > 0]
    x = (low + high + 2 - size) // 2 if has_arrived else high - size if way > 0 else low + 1
    return [
        Piece(low, 0, ("·" if fate in ("unsent", "blank") else "─") * (high - low), tone),
        Piece(
            head + 1 if way > 0 else head - rest, 0, MARKS["waits"] * rest if fate == "waits" else "", "line"
        ),
        Piece(start, 0, "├" if way > 0 else "┤", tone),
        Piece(head, 0, "·" if fate == "unsent" else tip, f"{tone} bold"),
        Piece(max(low + 1, min(x, high - size)), 0, label, style, letter.at),
        Piece(left, 0, deed if has_arrived else "", "plain bold"),
    ]


class _Spread:
    """A row with the kind of letter under the sender, and each text under its receiver."""

    def __init__(self, message: Message, lanes: Lanes, cursor: Place | None, travelled: float) -> None:
        assert message.sender is not None
        self._message, self._lanes, self._cursor, self._travelled = message, lanes, cursor, travelled
        self._sender, self._start = message.sender, lanes.xs[message.sender]
        self._room = lanes.room({message.sender, *(each.column for each in message.letters)})
        if not message.letters[1:]:
            # A single letter may reach over the empty columns beyond its receiver.
            column = message.letters[0].column
            beyond = lanes.width - self._start if column > message.sender else self._start
            self._room[column] = max(self._room[column], beyond - _LEAST_LINE)
        self._pieces = list[Piece]()
        self._cut = list[str]()
        """The texts that were too long for their columns."""

    def laid(self) -> Laid:
        message = self._message
        whole = [f"{message.kind} {each.text}".strip() for each in message.letters]
        # "OPEN 1" is one thought, but an order stands alone, in its colour.
        is_whole = (
            message.kind.isupper() and not message.at and all(map(self._is_whole, message.letters, whole))
        )
        texts = whole if is_whole else [each.text or message.kind for each in message.letters]
        cells = list(map(self._cell, message.letters, texts))
        verb = self._verb("" if is_whole else message.kind)
        # Only the nearest letter on each side has a line. More would look as if each receiver passed it on.
        placed = sorted(zip(message.letters, cells, strict=True))
        for letter, cell in (
            *[each for each in placed if each[0].column < self._sender][-1:],
            *[each for each in placed if each[0].column > self._sender][:1],
        ):
            self._pieces += self._line(letter, cell)
        self._pieces += (verb, *cells)
        return Laid(self._pieces, self._annotate(sorted((e.x, e.x + cell_len(e.text)) for e in (verb, *cells))))

    def _is_whole(self, letter: Letter, text: str) -> bool:
        fits = cell_len(text) + 2 <= self._room[letter.column]
        return not letter.text or (fits and tone_of(letter.text) == "plain" and letter.fate != "blank")

    def _line(self, letter: Letter, cell: Piece) -> Iterator[Piece]:
        """The line from the sender to a letter. It has an arrowhead if that arrives."""
        is_right = self._lanes.xs[letter.column] > self._start
        head = cell.x - 1 if is_right else cell.x + cell_len(cell.text)
        low, high = sorted((self._start, head))
        tone = "line" if letter.fate == "blank" else "lie" if letter.fate in _BY_ENEMY else self._message.tone
        yield Piece(
            low, 0, {"blank": "·", "waits": MARKS["waits"]}.get(letter.fate, "─") * (high - low + 1), tone
        )
        if letter.fate not in ("lost", "held", "blank"):
            yield Piece(head, 0, "←→"[is_right], tone)

    def _verb(self, text: str) -> Piece:
        message, x = self._message, self._start
        if message.at:
            is_selected = message.at == self._cursor
            text = bracketed(text, is_selected)
            style = "gold bold chosen" if is_selected else message.tone
            return Piece(self._lanes.left_of(self._sender, text), 0, text, style, message.at)
        if text and cell_len(text) <= self._room[self._sender]:
            return Piece(self._lanes.left_of(self._sender, text), 0, text, message.tone)
        self._cut += filter(None, [text])
        ways = {self._lanes.xs[each.column] > x for each in message.letters}
        return Piece(x, 0, "┼" if len(ways) > 1 else "├" if True in ways else "┤", message.tone)

    def _cell(self, letter: Letter, text: str) -> Piece:
        fate, lanes = letter.fate, self._lanes
        text = shortened(text, lanes, 2 * letter.is_open)
        if cell_len(text) > self._room[letter.column]:
            if cell_len(brief := " ".join(map(initial, text.split()))) > self._room[letter.column]:
                self._cut.append(text)
                brief = "…"
            text = brief
        style = f"{tone_of(text)} bold" if tone_of(text) != "plain" else "plain"
        if fate == "ignored":
            text, style = text if letter.is_open else f"({text})", "muted"
        elif fate in ("lost", "held"):
            text, style = MARKS[fate] + text, "lie bold"
        elif fate in ("blank", "unsent"):
            style = "gold" if letter.at else "muted"
        text, style = _labelled(letter, text, style, self._cursor)
        x = lanes.left_of(letter.column, text)
        if cell_len(text) > self._room[letter.column]:  # Its brackets need the margin.
            x = max(0, min(lanes.xs[letter.column] - cell_len(text) // 2, lanes.width - cell_len(text)))
        if not self._message.letters[1:]:
            is_right, gap = letter.column > self._sender, _LEAST_LINE - 1
            x = (
                max(x, self._start + gap)
                if is_right
                else max(0, min(x, self._start - gap + 1 - cell_len(text)))
            )
        x -= round((lanes.xs[letter.column] - self._start) * (1 - self._travelled))
        text += ACTS if letter.deed and self._travelled == 1 else ""
        return Piece(x, 0, text, style, letter.at)

    def _annotate(self, taken: Sequence[tuple[int, int]]) -> tuple[str, ...]:
        """Write the words for the marks beside the row. Returns those that are left to the title."""
        message, letters = self._message, self._message.letters
        fates = list(dict.fromkeys(each.fate for each in letters))
        words = {each: f"{MARKS.get(each, '')} {each}".strip() for each in fates}
        by_enemy = (
            each if each in ("lost", "held") and not letters[1:] else words[each]
            for each in fates
            if each in _BY_ENEMY
        )
        needed = ", ".join(filter(None, (*dict.fromkeys(self._cut), *by_enemy, message.remark)))
        deeds = list(dict.fromkeys(each.deed for each in letters if each.deed))
        legend = [_QUEUED if e == "waits" else words[e] for e in fates if e in ("waits", "ignored")]
        if self._travelled < 1:
            return ()
        if needed and not self._beside(needed, taken):
            for line, part in enumerate(wrap(needed, self._lanes.width - 2), 1):
                part = f"{'└' if line == 1 else ' '} {part}"
                x = min(self._lanes.xs[letters[0].column], self._lanes.width - cell_len(part))
                self._pieces.append(Piece(x, line, part, self._note_tone))
        all_act = all(each.deed and self._lanes.xs[each.column] > self._start for each in letters)
        if all_act and not needed and len(deeds) == 1 and taken[-1][1] + cell_len(deeds[0]) < self._lanes.width:
            self._pieces.append(Piece(taken[-1][1] + 1, 0, deeds.pop(), "plain bold"))
        return *legend, *[f"{ACTS} {deeds[0] if len(deeds) == 1 else 'acts'}" for _ in deeds[:1]]

    @property
    def _note_tone(self) -> str:
        message = self._message
        return "lie" if message.tone == "lie" or any(e.fate in _BY_ENEMY for e in message.letters) else "muted"

    def _beside(self, text: str, taken: Sequence[tuple[int, int]]) -> bool:
        """Write a text beyond the receivers, on the line, or behind the sender. False if it fits nowhere."""
        size, right, left = cell_len(text), taken[-1][1] + 1, taken[0][0] - 1
        sides = (right, left - size)
        beyond, behind = (
            sides if self._lanes.xs[self._message.letters[-1].column] > self._start else sides[::-1]
        )
        gaps = ((one[1], other[0]) for one, other in pairwise(taken))
        inside = [(low + high - size) // 2 for low, high in gaps if size + 3 <= high - low]
        x = next((each for each in (beyond, *inside, behind) if 0 <= each <= self._lanes.width - size), None)
        if x is not None:
            self._pieces.append(Piece(x, 0, text, self._note_tone))
        return x is not None
