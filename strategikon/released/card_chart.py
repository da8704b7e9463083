"""Draws the chart of a run of standing orders. No label is cut: one that does not fit gets its own line."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import accumulate, groupby, pairwise
from typing import Final, NamedTuple

from levels.phrases import count
from tui.view.panels.body import RenderContext
from tui.view.panels.cells import cell_len
from tui.view.panels.drawing import Drawing
from tui.view.panels.glyphs import Glyphs, spell
from tui.view.panels.lines import Place, wrap
from tui.view.scenes._lifelines import Lifelines
from tui.view.scenes.schedule.cast import Person, Sheet
from tui.view.scenes.schedule.chart import Chart, End, Event
from tui.view.scenes.sketch import columns

_GUTTER: Final = 3
"""The width of the step numbers."""
_MIN_SHAFT: Final = 3


class _Piece(NamedTuple):
    """A text in a row, `down` lines below its arrow."""

    x: int
    text: str
    style: str
    at: Place | None = None
    down: int = 0

    @property
    def right(self) -> int:
        return self.x + cell_len(self.text)


@dataclass(frozen=True)
class RunChart:
    """The sequence chart of a run, which either scrolls with the cursor or is an overview of the main events.

    An overview grows taller rather than hide a pinned event.

    Attributes:
        playhead: during an animation, the number of events played so far.
        wanted: in an overview, the indices of the events to show after the pinned ones, best first.
        key: the command that shows what an overview hides, as in "{up}"; "" if there is none.
        lanes: the position of each lifeline; () for equal columns.
        inset: whether the names are already above the lifelines.
    """

    people: tuple[Person, ...]
    events: tuple[Event, ...]
    playhead: float | None = None
    inset: bool = False
    wanted: tuple[int, ...] | None = None
    lanes: tuple[int, ...] = ()
    key: str = ""

    def step(self, cursor: Place, dx: int, dy: int) -> Place | None:
        return Chart(self.people, self.events, (), "").step(cursor, dx, dy)

    def draw(self, room: RenderContext) -> Drawing:
        lanes, top = self.lanes or columns(room.width, len(self.people)), int(not self.inset)
        rows = [_Layout(event, lanes, room).pieces() for event in self.events]
        heights, size = [1 + max(each.down for each in row) for row in rows], room.height - top
        gap = int(sum(heights) + len(rows) <= size)
        kept = self._shown(room.cursor, heights, size)
        hidden = [at for at in range(len(rows)) if at not in kept and self.wanted is not None]
        sheet = Sheet(room, top + sum(heights[at] for at in kept) + bool(hidden))
        for person, x in zip(self.people, lanes, strict=True) if top else ():
            sheet.centre(x, 0, person.name, f"{person.tone} bold", tinted=False)
        lifelines, y = Lifelines(sheet, lanes), top
        numbers = list(accumulate((each.steps for each in self.events), initial=1))
        for is_shown, group in groupby(range(len(rows)), kept.__contains__):
            indices = list(group)
            for at in indices:
                event, done = self.events[at], 1.0 if self.playhead is None else self.playhead - at
                lifelines.draw(y, is_shown)
                if done >= 1:
                    _follow_run(lifelines, event)
                if is_shown:
                    lifelines.draw(y + 1, heights[at] + gap - 1)
                    if done > 0:
                        _number(sheet, y, event, numbers[at])
                        _row(sheet, y, event, rows[at], lanes, done)
                    y += heights[at] + gap
            if not is_shown and not hidden:
                sheet.heading(y, self._amount(indices, "later" if indices[0] else "earlier"), "muted")
                y += 1
        if hidden:
            sheet.heading(y, self._summary(hidden, room), "plain")
            y += 1
        lifelines.draw(y, sheet.height - y)
        return sheet.drawing()

    def _summary(self, hidden: Sequence[int], room: RenderContext) -> str:
        amount = self._amount(hidden, "hidden")
        texts = (spell(f"{amount}: press {self.key}{why}", room.glyphs) for why in (" to see all", ""))
        return next((each for each in texts if self.key and cell_len(each) + 3 <= room.width), amount)

    def _amount(self, indices: Sequence[int], adjective: str) -> str:
        events = [self.events[at] for at in indices]
        steps = sum(each.steps for each in events)
        lost = sum(end.fate == "lost" for each in events if each.steps for end in each.targets)
        amount = count(steps or len(events), f"{adjective} {'step' if steps else 'letter'}")
        return amount + (f" ({count(lost, 'letter')} lost)" if lost else "")

    def _shown(self, cursor: Place | None, heights: Sequence[int], size: int) -> set[int]:
        """The indices of the events to draw in `size` lines.

        The hidden events are counted on one line in an overview, and otherwise on a line at each end.
        """
        everything = range(len(heights))
        if sum(heights) <= size or not heights:
            return set(everything)
        focus = next((at for at, each in enumerate(self.events) if each.marked), everything[-1])
        if self.playhead is not None:
            focus = min(int(self.playhead), everything[-1])
        elif cursor:
            focus = next(
                (at for at, e in enumerate(self.events) if cursor in (end.at for end in e.ends)), focus
            )
        kept, nearest = {focus}, sorted(everything, key=lambda at: abs(at - focus))
        if self.wanted is not None:
            kept = {at for at, each in enumerate(self.events) if each.pinned or each.marked}
            for at in (*self.wanted, *nearest):
                if sum(heights[each] for each in {*kept, at}) < size:
                    kept.add(at)
            return kept
        for at in nearest:
            more = {*kept, at}
            folds = (0 not in more) + (everything[-1] not in more)
            if kept & {at - 1, at + 1} and sum(heights[each] for each in more) + folds <= size:
                kept = more
        return kept


def _follow_run(lifelines: Lifelines, event: Event) -> None:
    """Update the lifelines after an event. A crash is final, and a held message keeps its arrow's colour."""
    if event.kind == "crash":
        lifelines.crashed |= {end.lane for end in event.sources}
    for end in event.targets:
        lifelines.delayed.pop((end.lane, end.letter), None)
        if end.fate == "late":
            lifelines.delayed[end.lane, end.letter] = event.tone


def _number(sheet: Sheet, y: int, event: Event, number: int) -> None:
    text = sheet.glyphs.cursor * 2 if event.marked else (str(number) if event.steps else "")
    sheet.put(0, y, text.rjust(_GUTTER), "gold bold" if event.marked else "muted")


def _row(sheet: Sheet, y: int, event: Event, pieces: list[_Piece], lanes: Sequence[int], done: float) -> None:
    """Draw an event's arrow and texts. During an animation, `done` is how far its message has come."""
    for target in event.targets:
        glyphs, start = sheet.glyphs, lanes[event.sources[0].lane]
        shaft = {"arrives": glyphs.rule, "late": glyphs.lane_ahead}.get(target.fate, glyphs.road)
        tip = start + round((lanes[target.lane] - start) * min(1, done))
        sheet.put(min(start, tip), y, shaft * abs(tip - start), event.tone)
        if done < 1:
            sheet.put(tip, y, glyphs.square, f"{event.tone} bold")
    if event.kind in ("heading", "option"):
        sheet.put(_GUTTER, y, sheet.glyphs.rule * (lanes[-1] + 2 - _GUTTER), "line")
    for each in pieces if done >= 1 else ():
        style = each.style + (" bold" if event.marked and "bold" not in each.style else "")
        sheet.button(each.x, y + each.down, each.text, style, each.at)


class _Layout:
    """Places the marks and the texts of one event."""

    def __init__(self, event: Event, lanes: Sequence[int], room: RenderContext) -> None:
        self._event, self._lanes, self._width, self._glyphs = event, lanes, room.width, room.glyphs
        self._text = spell(event.text, room.glyphs)
        self._end = (event.targets or event.sources or [End(0)])[-1]
        """The end that may have a label."""
        self._lane = lanes[self._end.lane]
        self._start = lanes[event.sources[0].lane] if event.targets else self._lane

    def pieces(self) -> list[_Piece]:
        event, label = self._event, spell(self._end.label, self._glyphs)
        if event.kind in ("heading", "option"):
            return [_Piece(_GUTTER + 1, f" {self._text} ", event.tone, self._end.at)]
        labelled, bare = list(self._labelled(label)), self._marks(self._mark(self._end))
        rows = [[text, *marks] for marks in labelled for text in self._beside(marks, self._text)]
        if label and event.targets and not self._end.at:
            rows += self._with_fate(bare, label)
        if rows:
            return min(rows, key=self._hidden_lifelines)
        if rows := [[text, *bare] for text in self._beside(bare, self._text)]:
            return [*min(rows, key=self._hidden_lifelines), *self._below(label, self._lane, "plain", 1)]
        lines = self._below(self._text, (self._start + self._lane) // 2, event.tone, 1)
        if labelled:
            return [*labelled[0], *lines]
        return [*bare, *lines, *self._below(label, self._lane, "plain", 1 + len(lines))]

    def _mark(self, end: End, label: str = "") -> _Piece:
        """The symbol or label at one end of the event. Brackets mean that the step can be selected."""
        is_target = any(end is each for each in self._event.targets)
        text, style = label or _symbol(end, is_target, self._glyphs), self._event.tone
        if end.at or label:
            text = f" {text} " if not end.at else f"[{text}]" if is_target or label else f"({text})"
        style = {"lost": "lie bold", "late": "gold bold"}.get(end.fate, style)
        return _Piece(self._lanes[end.lane] - cell_len(text) // 2, text, style, end.at)

    def _marks(self, last: _Piece) -> list[_Piece]:
        """All marks of the row from left to right, given that of the labelled end."""
        event, glyphs = self._event, self._glyphs
        if not event.targets:
            return sorted([*map(self._mark, event.sources[:-1]), last], key=lambda each: each.x)
        tail = self._mark(event.sources[0])
        if self._start < self._lane:
            return [tail, _Piece(last.x - 1, glyphs.right, event.tone), last]
        return [last, _Piece(last.right, glyphs.left, event.tone), tail] if self._start > self._lane else [last]

    def _labelled(self, label: str) -> Iterator[list[_Piece]]:
        """Yield the row's marks with `label` on the lifeline: centred, then moved to show more of the arrow."""
        mark = self._mark(self._end, label)
        size, outermost = cell_len(mark.text), self._end.lane in (0, len(self._lanes) - 1)
        away = self._lane - 1 if self._start < self._lane else self._lane + 2 - size
        has_room = outermost or sum(away <= each < away + size for each in self._lanes) == 1
        for wanted in (mark.x, away)[: 1 + has_room] if label else ():
            x = max(_GUTTER + 1, min(wanted, self._width - size))
            is_clear = self._start == self._lane or not x - _MIN_SHAFT <= self._start < x + size + _MIN_SHAFT
            if is_clear and x + size <= self._width:
                yield self._marks(mark._replace(x=x))

    def _with_fate(self, marks: list[_Piece], fate: str) -> Iterator[list[_Piece]]:
        """The rows in which a letter's fate is written off the lifeline: after its text, or by its arrow."""
        yield from ([text, *marks] for text in self._beside(marks, f"{self._text}, {fate}"))
        for text in self._beside(marks, self._text):
            if marks[0].x < text.x < marks[-1].x:
                notes = (each for each in self._beside(marks, fate) if not marks[0].x < each.x < marks[-1].x)
                yield from ([text, note, *marks] for note in reversed(list(notes)))

    def _hidden_lifelines(self, row: list[_Piece]) -> int:
        """How many lifelines a row writes over, except those that its arrow crosses or its marks stand for."""
        low, high = sorted((self._start, self._lane))
        words = [each for each in row if each.at is None and len(each.text) > 1]
        hidden = (x for x in self._lanes if any(each.x <= x < each.right for each in words))
        return sum(not low < x < high for x in hidden)

    def _beside(self, marks: list[_Piece], text: str) -> list[_Piece]:
        """The places for a text, best first: on the arrow, and then next to it."""
        text = f" {text} "
        size, style = cell_len(text), self._event.tone
        between = [(a.right + b.x - size) // 2 for a, b in pairwise(marks) if b.x - a.right >= size]
        left = [marks[0].x - size] if marks[0].x - size >= _GUTTER else []
        right = [marks[-1].right] if marks[-1].right + size - 1 <= self._width else []
        if not self._event.targets:
            places = right + left + between
        else:
            places = between + (left + right if self._start < self._lane else right + left)
        return [_Piece(x, text[: -1 if x + size > self._width else None], style) for x in places]

    def _below(self, text: str, x: int, style: str, down: int) -> list[_Piece]:
        lines = [f" {each} " for each in wrap(text, self._width - _GUTTER - 2)] if text else []
        return [
            _Piece(
                max(_GUTTER, min(x - cell_len(each) // 2, self._width - cell_len(each))), each, style, down=y
            )
            for y, each in enumerate(lines, down)
        ]


def _symbol(end: End, is_target: bool, glyphs: Glyphs) -> str:
    if end.fate != "arrives":
        return glyphs.cross if end.fate == "lost" else glyphs.hollow
    return glyphs.square if is_target else glyphs.bullet
