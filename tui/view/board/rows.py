"""Lays out one row of Messages: an arrow with its label, or a text under each receiver.

Every mark is named in its own row, so Messages needs no legend.
"""

from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import Final, NamedTuple

from tui.view.board.bands import Lanes, bracketed, initial, shortened
from tui.view.board.description import SILENCE, Fate, Letter, Message, ShownRun
from tui.view.draw.cells import cell_len
from tui.view.draw.lines import Place, tone_of, wrap

ACTS: Final = "●"
_TIPS: Final[dict[Fate, str]] = {
    "lost": "×",
    "held": "║",
    "pending": "┄",
    "unread": "┄",
    "unsent": "·",
    "blank": "·",
}
"""What a line ends in, if not in an arrowhead."""
_LINES: Final[dict[Fate, str]] = {"waits": "┄", "pending": "┄", "unread": "┄", "unsent": "·", "blank": "·"}
_WORDS: Final[dict[Fate, str]] = {
    "read": "",
    "blank": "",
    "waits": "queued",
    "pending": "on its way",
    "unread": "never read",
    "unsent": "never sent",
}
"""The word for a fate, where that is not its name."""
_STOPPED: Final = ("lost", "held", "waits", "pending", "unread")
"""These letters are drawn short of their receivers."""
_BY_ENEMY: Final = ("lost", "held", "late", "copy", "forged", "overheard")
_FAINT: Final = ("ignored", "pending", "unread", "unsent")
_SHORT_BY: Final = 4
_LEAST_LINE: Final = 5
_WIDEST_CONTROL: Final = len("[RETREAT]")


class Piece(NamedTuple):
    """A text on line `line` of a row. Later pieces cover earlier ones."""

    x: int
    line: int
    text: str
    style: str
    at: Place | None = None


class RowLayout(NamedTuple):
    """How the rows of one world are laid out.

    Attributes:
        has_arrows: whether a single letter is a labelled arrow, if that fits.
        is_queue: whether a title says which letters are queued, so that the rows need not.
    """

    lanes: Lanes
    cursor: Place | None
    has_arrows: bool
    is_queue: bool
    lifelines: Sequence[int]
    names: Sequence[str]

    def pieces(self, message: Message, travelled: float = 1) -> list[Piece]:
        """`travelled` is for the animation."""
        if not message.letters:
            lines = enumerate(wrap(message.kind, self.lanes.width - 2))
            return [Piece((self.lanes.width - cell_len(e)) // 2, n, e, message.tone) for n, e in lines]
        if self.lanes.gutter:
            return self._beside_gutter(message, travelled)
        if message.sender is None:
            return list(self._event(message))
        spread = _Spread(message, self, travelled)
        is_single, is_uniform = not message.letters[1:], not (message.at or message.stops)
        is_one_control = len({*message.stops.values()}) == 1 < len(message.stops)
        if (is_single and self.has_arrows and not message.at) or is_one_control or message.others:
            return self._arrow(message, travelled)
        if not (is_single or is_uniform) or not spread.is_cut():
            usual = spread.pieces()
            if not (is_single and message.kind.isupper() and any(each.line for each in usual)):
                return usual
            return min(usual, self._arrow(message, travelled), key=lambda own: max(each.line for each in own))
        return self._arrow(message, travelled)

    def word(self, letter: Letter) -> str:
        is_said = (letter.fate == "waits" and self.is_queue) or letter.text == SILENCE
        return "" if is_said and letter.fate not in _BY_ENEMY else _WORDS.get(letter.fate, letter.fate)

    def labelled(self, letter: Letter, text: str, style: str) -> tuple[str, str]:
        """A letter's text and style, in brackets if it is open, and highlighted if it is selected."""
        is_selected = letter.at is not None and letter.at == self.cursor
        text = bracketed(text, is_selected) if letter.is_open else text
        return text, f"{style} bold chosen" if is_selected else style

    def below(self, text: str, x: int, style: str) -> Iterator[Piece]:
        """A note on the next lines, which hangs from `x`."""
        for line, part in enumerate(wrap(text, self.lanes.width - 2), 1):
            if x + 2 + cell_len(part) <= self.lanes.width or cell_len(part) >= x:
                part = f"{'└' if line == 1 else ' '} {part}"
                yield Piece(min(x, self.lanes.width - cell_len(part)), line, part, style)
            else:
                yield Piece(x - cell_len(part) - 1, line, f"{part} {'┘' if line == 1 else ' '}", style)

    def _event(self, message: Message) -> Iterator[Piece]:
        """An event begins at its last column, or ends at its first if that leaves more room."""
        event, xs = message.letters[0], [self.lanes.xs[each.column] for each in message.letters]
        said = ": ".join(filter(None, (event.text, self.word(event), event.deed)))
        is_nameless = self.lanes.gutter and not xs[1:] and not said.startswith(self.names[event.column])
        said = f"{self.names[event.column]}: {said}" if is_nameless else said
        text, style = self.labelled(event, said, "plain bold" if event.deed else message.tone)
        start, left, at = self.lanes.gutter or max(xs) + 2, min(xs) - 1, event.at
        right = self.lanes.width - start
        is_right = cell_len(text) <= right or right >= left or self.lanes.gutter
        mark = ACTS if event.deed else "×" if message.tone == "lie" else "○"
        yield from (Piece(x, 0, mark, style.split()[0], at) for x in xs)
        for line, part in enumerate(wrap(text, right if is_right else left)):
            yield Piece(start if is_right else left - cell_len(part), line, part, style, at)

    def _beside_gutter(self, message: Message, travelled: float) -> list[Piece]:
        """Bare arrows, with their label in the gutter. If each letter is a control, its head is a box."""
        if message.sender is None:
            return list(self._event(message))
        arrow, has_boxes = _Arrow(message, self, travelled), len({*message.stops.values()}) > 1
        letter, pieces = arrow.letter, arrow.lines("[■]" if has_boxes else "")
        if has_boxes:
            boxes = ((each, *self.labelled(each, "■", "plain")) for each in message.letters)
            pieces += (Piece(self.lanes.left_of(e.column, box), 0, box, style, e.at) for e, box, style in boxes)
            letter = letter._replace(at=None, is_open=False)
        label, style = self.labelled(letter, _label(message, letter, self.word(letter)), arrow.style)
        lines = enumerate(wrap(label, self.lanes.width - self.lanes.gutter))
        return [*pieces, *(Piece(self.lanes.gutter, n, each, style, letter.at) for n, each in lines)]

    def _arrow(self, message: Message, travelled: float) -> list[Piece]:
        """An arrow with its whole label on it or at one end, and below it what does not fit."""
        arrow = _Arrow(message, self, travelled)
        letter = arrow.letter
        text, word = f"{message.kind} {letter.text}".strip(), self.word(letter)
        text = f"{letter.text} {message.kind}" if letter.fate == "blank" else text
        ending, deed = f": {word}" if word else "", f"{ACTS} {letter.deed}" if letter.deed else ""
        full, mark = _joined(text, message.remark) + ending, deed[:1]
        for place, label, head, rest in (
            (arrow.on_line, full, deed, ""),
            (arrow.beside, _joined(full, letter.deed), mark, ""),
            (arrow.on_line, text + ending, deed, message.remark),
            (arrow.on_line, full, mark, letter.deed),
            (arrow.on_line, text + ending, mark, _joined(letter.deed, message.remark)),
            (arrow.on_line, text, mark, _joined(word, letter.deed, message.remark)),
            (arrow.beside, text + ending, mark, _joined(letter.deed, message.remark)),
            (arrow.beside, text, mark, _joined(word, letter.deed, message.remark)),
        ):
            if pieces := place(label, head):
                x = arrow.end if head != deed else arrow.middle
                tone = "plain bold" if head != deed else "lie" if letter.fate in _BY_ENEMY else "muted"
                return [*pieces, *(self.below(rest, x, tone) if rest and travelled == 1 else ())]
        label, style = self.labelled(letter, full, arrow.style)
        hanging = self.below(_joined(label, letter.deed), arrow.end, style)
        return [*arrow.lines(mark), *(each._replace(at=letter.at) for each in hanging)]


def _label(message: Message, letter: Letter, word: str) -> str:
    return _joined(f"{message.kind} {letter.text}".strip(), message.remark) + (f": {word}" if word else "")


def longest_label(world: ShownRun) -> int:
    """The width of the longest label, with room for brackets and a fate, so that no move changes it."""
    labels = (
        f"{world.cast[each.column].name}: {each.text}" if row.sender is None else _label(row, each, "held")
        for row in world.messages
        for each in row.letters
    )
    return max(map(cell_len, labels), default=0) + len("[]")


def _joined(*parts: str) -> str:
    return ", ".join(filter(None, parts))


def _line_tone(message: Message, letter: Letter) -> str:
    return "line" if letter.fate in ("unsent", "blank") else "lie" if letter.fate in _BY_ENEMY else message.tone


class _Arrow:
    """A line from the sender to the nearest receiver on each side, and a head at each of the others."""

    def __init__(self, message: Message, layout: RowLayout, travelled: float) -> None:
        assert message.sender is not None
        self._layout, self._lanes, self._travelled = layout, layout.lanes, travelled
        self._start, self._message = layout.lanes.xs[message.sender], message
        self.letter = max(message.letters, key=lambda each: each.at == layout.cursor)
        self._letters = sorted(message.letters, key=lambda each: abs(self._lanes.xs[each.column] - self._start))
        self._tone = _line_tone(message, self.letter)
        self.style = "muted" if self.letter.fate in _FAINT else "lie" if self._tone == "lie" else "plain"
        self.end = self._lanes.xs[self._letters[0].column]
        self.middle = (self._start + self.end) // 2

    def _way(self, letter: Letter) -> int:
        return 1 if self._lanes.xs[letter.column] > self._start else -1

    def _head(self, letter: Letter, deed: str) -> int:
        left, way = self._lanes.left_of(letter.column, deed), self._way(letter)
        if not deed:
            return self._lanes.xs[letter.column] - way
        return left - 1 if way > 0 else left + cell_len(deed)

    def lines(self, deed: str, label: int = 0) -> list[Piece]:
        """The nearest line keeps room for a `label` of this width."""
        fate, has_arrived, ways, pieces = self.letter.fate, self._travelled == 1, set[int](), list[Piece]()
        for each in self._letters:
            way, head = self._way(each), self._head(each, deed)
            least = 0 if ways else label
            spare = max(0, (head - self._start) * way - 1 - least)
            rest = min(_SHORT_BY, spare) if fate in _STOPPED and least else 0
            head = self._start + way * round(least + 1 + (spare - rest) * self._travelled)
            low, high = sorted((head - 2 * way if way in ways else self._start, head))
            tip = _TIPS.get(fate) if has_arrived or fate == "unsent" else None
            pieces += (
                Piece(low, 0, _LINES.get(fate, "─") * (high - low + 1), self._tone),
                Piece(head, 0, tip or "←→"[way > 0], f"{self._tone} bold"),
                Piece(self._lanes.left_of(each.column, deed), 0, deed if has_arrived else "", "plain bold"),
            )
            ways.add(way)
        tail = Piece(self._start, 0, "┼" if len(ways) > 1 else "├" if 1 in ways else "┤", self._tone)
        return [*pieces, tail, *self._other_tails()]

    def _other_tails(self) -> Iterator[Piece]:
        """The line goes on to each further sender, from the sender or the receiver that is next to him."""
        senders = [self._lanes.xs[each] for each in self._message.others]
        for x in senders:
            way = 1 if self.end > x else -1
            stops = [each for each in (*senders, self._start, self.end) if (each - x) * way > 0]
            stop = min(stops, key=lambda each: abs(each - x), default=self.end)
            low, high = sorted((x, stop - way))
            yield Piece(low, 0, _LINES.get(self.letter.fate, "─") * (high - low + 1), self._tone)
            yield Piece(x, 0, "├" if way > 0 else "┤", self._tone)
            if stop == self.end:
                yield Piece(stop - way, 0, _TIPS.get(self.letter.fate, "←→"[way > 0]), f"{self._tone} bold")

    def on_line(self, label: str, deed: str) -> list[Piece]:
        """The arrow with a label on it; [] if that is too long."""
        nearest, start = self._letters[0], self._start
        shown, style = self._layout.labelled(self.letter, label, self.style)
        text, way = f" {label} " if shown == label else shown, self._way(nearest)
        size, is_crowded = cell_len(text), self._letters[1:] and cell_len(deed) >= self._lanes.narrowest - 2
        head = self._head(nearest, deed)
        is_astray = abs(head - self.end) >= self._lanes.narrowest - 1  # It would point at a neighbour.
        if is_crowded or is_astray or (head - start) * way <= size:
            return []
        pieces = self.lines(deed, size)
        low, high = sorted((start, pieces[1].x))
        x = (low + high + 2 - size) // 2 if self._travelled == 1 else high - size if way > 0 else low + 1
        return [*pieces, Piece(max(low + 1, min(x, high - size)), 0, text, style, self.letter.at)]

    def beside(self, label: str, mark: str) -> list[Piece]:
        """The arrow with a label at its head, or else at its tail; [] if there is no room."""
        shown, style = self._layout.labelled(self.letter, label, self.style)
        columns, size = (*self._message.others, *(each.column for each in self._letters)), cell_len(shown)
        ends = [self._start, *(self._lanes.xs[each] for each in columns)]
        sides = max(ends) + 2, min(ends) - 1 - size
        for x in sides if self._way(self._letters[0]) > 0 else sides[::-1]:
            if 0 <= x <= self._lanes.width - size:
                gap = Piece(x - 1, 0, " " * (size + 2), "plain")
                return [gap, *self.lines(mark), Piece(x, 0, shown, style, self.letter.at)]
        return []


class _Spread:
    """A row with the kind of letter under the sender, and each text under its receiver."""

    def __init__(self, message: Message, layout: RowLayout, travelled: float) -> None:
        assert message.sender is not None
        self._message, self._layout, self._lanes, self._travelled = message, layout, layout.lanes, travelled
        self._sender, self._start = message.sender, layout.lanes.xs[message.sender]
        self._letters = sorted(message.letters, key=lambda each: each.column)
        self._room = self._lanes.room({message.sender, *(each.column for each in message.letters)})
        if not message.letters[1:]:
            # A single letter may reach over empty columns, as long as its middle stays under its receiver.
            (letter,), lanes = message.letters, self._lanes
            x, slack = lanes.xs[letter.column], max(0, lanes.narrowest // 2 - 1)
            edge = lanes.width - 1 - x if x > self._start else x
            near, far = abs(x - self._start) - _LEAST_LINE + 1, edge - bool(letter.deed) - lanes.margin
            self._room[letter.column] = max(1, min(near + far + 1, 2 * (min(near, far) + slack) + 1))
            if abs(letter.column - self._sender) > 1:  # The arrow's head must not point at a neighbour.
                side = lanes.narrowest - 2
                self._room[letter.column] = min(self._room[letter.column], side + min(side, far) + 1)
        self._cut = list[str]()
        """The texts that were too long for their columns."""

    def is_cut(self) -> bool:
        """Whether a label would not be whole. An order says enough alone, so its kind may head the row."""
        self.pieces()
        is_order = all(tone_of(each.text) != "plain" or each.text == SILENCE for each in self._letters)
        return bool(self._cut) or (self._message.kind.isupper() and self._whole is None and not is_order)

    @property
    def _whole(self) -> list[str] | None:
        """The kind and the text of each letter, if they all fit. A kind in lower case only heads its row."""
        message = self._message
        whole = [f"{message.kind} {each.text}".strip() for each in self._letters]
        is_label = message.kind.isupper() and not message.at
        return whole if is_label and all(map(self._is_whole, self._letters, whole, strict=False)) else None

    def pieces(self) -> list[Piece]:
        message, letters, whole, self._cut = self._message, self._letters, self._whole, []
        cells = list(map(self._cell, letters, whole or [e.text or message.kind for e in letters], strict=False))
        verb = self._verb("" if whole else message.kind)
        texts = [verb, *cells]
        deeds = [self._deed(*each) for each in zip(letters, cells, strict=True) if each[0].deed]
        taken = sorted((each.x, each.x + cell_len(each.text)) for each in (*texts, *deeds))
        lines = [piece for each in zip(letters, cells, strict=True) for piece in self._line(*each)]
        return [*deeds, *lines, *texts, *self._note(taken)] if self._travelled == 1 else [*lines, *texts]

    def _is_whole(self, letter: Letter, text: str) -> bool:
        fits = cell_len(text) + (2 if letter.text else 0) <= self._room[letter.column]
        return fits and letter.fate != "blank"

    def _line(self, letter: Letter, cell: Piece) -> Iterator[Piece]:
        """Each letter has its own tip. Only the nearest on each side has a line, or it would seem passed on."""
        is_right, tone = letter.column > self._sender, _line_tone(self._message, letter)
        head = cell.x - 1 if is_right else cell.x + cell_len(cell.text)
        low, high = sorted((self._sender, letter.column))
        if not any(low < each.column < high for each in self._letters):
            low, high = sorted((self._start, head))
            yield Piece(low, 0, _LINES.get(letter.fate, "─") * (high - low + 1), tone)
        elif letter.is_open and letter.fate not in _BY_ENEMY and self._room[letter.column] <= _WIDEST_CONTROL:
            return  # Its brackets need the room.
        yield Piece(head, 0, _TIPS.get(letter.fate, "←→"[is_right]), tone)

    def _deed(self, letter: Letter, cell: Piece) -> Piece:
        x = cell.x + cell_len(cell.text) if letter.column > self._sender else cell.x - 1
        return Piece(x, 0, ACTS, "plain bold")

    def _verb(self, text: str) -> Piece:
        message, x = self._message, self._start
        if message.at:
            is_selected = message.at == self._layout.cursor
            text = bracketed(text, is_selected)
            style = "gold bold chosen" if is_selected else message.tone
            return Piece(self._lanes.left_of(self._sender, text), 0, text, style, message.at)
        if text and cell_len(text) < self._room[self._sender]:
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
        if fate in ("lost", "held"):
            style = "lie bold"
        elif fate in (*_FAINT, "blank"):
            style = "gold" if letter.is_open and fate in ("blank", "unsent") else "muted"
        text, style = self._layout.labelled(letter, text, style)
        x = lanes.left_of(letter.column, text)
        if cell_len(text) > self._room[letter.column]:  # Its brackets need the margin.
            x = max(0, min(lanes.xs[letter.column] - cell_len(text) // 2, lanes.width - cell_len(text)))
        if not self._message.letters[1:]:
            is_right, gap = letter.column > self._sender, _LEAST_LINE - 1
            x = max(x, bool(letter.deed))
            x = (
                max(x, self._start + gap)
                if is_right
                else max(0, min(x, self._start - gap + 1 - cell_len(text)))
            )
        x -= round((lanes.xs[letter.column] - self._start) * (1 - self._travelled))
        return Piece(x, 0, text, style, letter.at)

    def _note(self, taken: Sequence[tuple[int, int]]) -> Iterator[Piece]:
        """The words for the row's marks: on its line, beyond its receivers, behind its sender, or below."""
        message, letter = self._message, max(self._letters, key=lambda e: (e.fate != "blank", e.column))
        word = next(filter(None, map(self._layout.word, self._letters)), "")
        text = _joined(*dict.fromkeys(self._cut), word, letter.deed, message.remark)
        is_hostile = message.tone == "lie" or letter.fate in _BY_ENEMY
        style = "plain bold" if letter.deed else "lie" if is_hostile else "muted"
        size, sides = cell_len(text), (taken[-1][1] + 1, taken[0][0] - 1 - cell_len(text))
        beyond, behind = sides if letter.column > self._sender else sides[::-1]
        gaps = ((one[1], other[0]) for one, other in pairwise(taken))
        inside = [(low + high - size) // 2 for low, high in gaps if size + 4 <= high - low]
        # Across another man's lifeline, it would read as his, unless it goes on from its only label.
        free = [x for x in (beyond, behind) if not any(x <= each < x + size for each in self._layout.lifelines)]
        is_own = not self._letters[1:] and (letter.column > self._sender or not letter.deed)
        ahead = [beyond] if is_own or beyond in free else []
        places = ahead if letter.deed else [*inside, *ahead, *free]
        if (x := next((each for each in places if 0 <= each <= self._lanes.width - size), None)) is not None:
            yield Piece(x, 0, text, style)
        elif text:
            yield from self._layout.below(text, self._lanes.xs[letter.column], style)
