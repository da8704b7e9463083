"""A sequence diagram: a lifeline for each process, with time running downwards."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import groupby, pairwise
from typing import Literal

from tui.view.draw.body import Body, RenderContext, Row
from tui.view.draw.cells import cell_len
from tui.view.draw.drawing import Drawing, Line
from tui.view.draw.glyphs import UNICODE, Glyphs
from tui.view.draw.lines import Place, wrap
from tui.view.draw.prose import Prose
from tui.view.draw.scene import Scene
from tui.view.stages.scenes.lifelines import Lifelines
from tui.view.stages.scenes.schedule.cast import Person, Sheet
from tui.view.stages.scenes.sketch import columns

RESTARTS = "crashes and restarts"
Fate = Literal["arrives", "waiting", "late", "lost"]


@dataclass(frozen=True)
class End:
    """The point where an event meets a lifeline. It is selectable if it has a cursor position `at`.

    `letter` links a late message to its arrival.
    """

    lane: int
    label: str = ""
    fate: Fate = "arrives"
    at: Place | None = None
    letter: int = 0


@dataclass(frozen=True)
class Event:
    """A row of the chart. An "arrival" ends the wait of late messages; "heading" and "option" are only text.

    A `marked` event decided the result. It is highlighted, and stays in view. A `pinned` one stays in view
    after those. `steps` is what it counts for when it is folded.
    """

    kind: Literal["message", "arrival", "action", "crash", "restart", "heading", "option"]
    text: str
    sources: tuple[End, ...] = ()
    targets: tuple[End, ...] = ()
    tone: str = "plain"
    marked: bool = False
    pinned: bool = False
    steps: int = 1

    @property
    def is_fault(self) -> bool:
        return self.kind in ("crash", "arrival") or any(end.fate in ("late", "lost") for end in self.targets)

    @property
    def ends(self) -> list[End]:
        return sorted((*self.sources, *self.targets), key=lambda end: end.lane)


def merged(events: Iterable[Event]) -> tuple[Event, ...]:
    """Merge consecutive events that fit into one row."""
    rows: list[Event] = []
    for event in events:
        if rows and (both := _joined(rows[-1], event)):
            rows[-1] = replace(both, marked=rows[-1].marked or event.marked, pinned=both.pinned or event.pinned)
        else:
            rows.append(event)
    return tuple(rows)


def _joined(last: Event, event: Event) -> Event | None:
    """One row for the copies of a message, the same action of several processes, or a crash and its restart."""
    if (last.kind, event.kind) == ("crash", "restart") and last.sources[0].lane == event.sources[0].lane:
        return replace(last, text=RESTARTS)
    if (last.kind, last.text) != (event.kind, event.text):
        return None
    lanes = {end.lane for end in last.targets or last.sources}
    if any(end.lane in lanes for end in event.targets or event.sources):
        return None
    if event.targets:
        return replace(last, targets=last.targets + event.targets) if last.sources == event.sources else None
    selectable = any(end.at for end in (*last.ends, *event.ends))
    return None if selectable else replace(last, sources=last.sources + event.sources)


@dataclass(frozen=True)
class Chart(Scene):
    """A sequence diagram. If the events do not fit, those far from the cursor or the marked ones are folded.

    Attributes:
        caption: the heading of the notes below the lifelines.
        outlook: the consequences of the choices so far.
        first: the initial cursor position, if it exists.
        news: the events to animate; if empty, all from the first one that changed.
        present: the event to keep in view when there is no cursor; None for the last.
        playhead: during an animation, the number of events played so far. Its fraction moves a message along.
        planned: while faults are being chosen, the number of events to leave room for, so that the rows stay
            in place. Such a chart changes at once, without an animation.
        inset: whether it is part of another scene, which has the figures.
    """

    people: tuple[Person, ...]
    events: tuple[Event, ...]
    rows: tuple[tuple[Place, Row], ...]
    caption: str
    outlook: tuple[Line, ...] = ()
    first: Place | None = None
    news: range = range(0)
    present: int | None = None
    playhead: float | None = None
    planned: int = 0
    inset: bool = False

    def choices(self) -> Mapping[Place, Row]:
        return dict(self.rows)

    def start(self) -> Place | None:
        return self.first if self.first in self.choices() else super().start()

    def detail_pane(self, cursor: Place | None) -> Body:
        row = self.choices().get(cursor) if cursor else None
        return Prose((*([Line(row.why)] if row and row.why else ()), *self.outlook))

    def _positions(self) -> dict[Place, tuple[int, int]]:
        return {end.at: (y, end.lane) for y, event in enumerate(self.events) for end in event.ends if end.at}

    def step(self, cursor: Place, dx: int, dy: int) -> Place | None:
        positions = self._positions()
        row, lane = positions[cursor]
        senders = {end.at for event in self.events for end in event.sources}
        ahead = [
            (abs(y - row), bool(dy) and (at in senders) != (cursor in senders), abs(x - lane), at)
            for at, (y, x) in positions.items()
            if (y - row) * dy > 0 or (y == row and (x - lane) * dx > 0)
        ]
        return min(ahead)[-1] if ahead else None

    def _played(self, before: Scene) -> range:
        old = before.events if isinstance(before, Chart) else ()
        changed = (y for y, event in enumerate(self.events) if old[y : y + 1] != (event,))
        return self.news or range(next(changed, len(self.events)), len(self.events))

    def ticks(self, before: Scene) -> int:
        return 0 if self.planned else min(14 if self.headline else 8, 4 * len(self._played(before)))

    def frame(self, before: Scene, tick: int) -> Scene:
        played, ticks = self._played(before), self.ticks(before)
        if tick >= ticks - 1:
            return self
        return replace(self, playhead=played.start + len(played) * (tick + 1) / ticks)

    def draw(self, room: RenderContext) -> Drawing:
        sheet, count = Sheet(room, 3 if self.inset else 10), len(self.people)
        width = self._chart_width(room.width)
        lanes, column = columns(width, count), width // count
        texts = [_text_lines(event, lanes, width, room.width) for event in self.events]
        needed = max(self.planned, sum(map(len, texts)))
        most = max(4 if self.headline else 3 if sheet.height >= 15 else 2, min(5, sheet.height - 3 - needed))
        notes = [_wrapped(person.notes, column - 1, most) if column > 7 else [] for person in self.people]
        ground = sheet.height - max(len(lines) + bool(lines) for lines in notes)
        top = sheet.people(self.people, lanes, column, None if self.inset else ground - needed)
        gap = int(needed + max(self.planned, len(texts)) <= ground - top)
        # At the end, the caption counts the hidden events, which leaves more lines for the others.
        folding = not self.headline or ground == sheet.height
        kept = self._kept(room.cursor, [len(lines) + gap for lines in texts], ground - top, folding)
        lifelines, y = Lifelines(sheet, lanes), top
        for shown, group in groupby(range(len(texts)), kept.__contains__):
            indices = list(group)
            for index in indices:
                event, lines = self.events[index], texts[index]
                done = 1.0 if self.playhead is None else self.playhead - index
                if event.kind == "arrival" and done >= 1:
                    _follow_schedule(lifelines, event)
                lifelines.draw(y, shown)
                if done >= 1:
                    _follow_schedule(lifelines, event)
                if shown:
                    lifelines.draw(y + 1, len(lines) + gap - 1)
                    if done > 0:
                        _event(sheet, event, lines, lanes, y, width, done)
                    y += len(lines) + gap
            if folding and not shown:
                where = "earlier" if not indices[0] else "later" if index == len(texts) - 1 else "more"
                steps = max(1, sum(self.events[each].steps for each in indices))
                sheet.heading(y, _steps(steps, where), "muted")
                y += 1
        lifelines.draw(y, ground - y)
        if ground < sheet.height:
            sheet.put(0, ground, room.glyphs.full * room.width, "line")
            hidden = 0 if folding else len(texts) - len(kept)
            caption = self.caption + (f" ({_steps(hidden, 'other')} not shown)" if hidden else "")
            sheet.clip(1, ground, f" {caption} ", "muted", room.width)
        for x, lines in zip(lanes, notes, strict=True) if self.playhead is None else ():
            for y, line in enumerate(lines, ground + 1):
                sheet.in_lane(x, y, line, "plain", column - 1)
        return sheet.drawing()

    def _chart_width(self, width: int) -> int:
        """Leave a column for the texts on the right if they do not fit between the lines."""
        lanes = columns(width, len(self.people))
        events = [event for event in self.events if event.kind not in ("heading", "option")]
        if width < 50 or all(_text_gap(event, lanes, width)[1] >= cell_len(event.text) for event in events):
            return width
        words = [
            word
            for p in self.people
            for word in (p.name + (" traitor" if p.traitor else ""), *" ".join(p.notes).split())
        ]
        named = len(lanes) * max(8, *(cell_len(word) + 1 for word in words))
        least = max(min(width - 24, named), min(width, 5 * len(lanes)))
        return max(least, width - max(cell_len(e.text) for e in events) - 1)

    def _kept(self, cursor: Place | None, heights: Sequence[int], size: int, folding: bool) -> set[int]:
        """The events that fit in `size` lines. If `folding`, each run of the others takes one line."""
        everything = range(len(heights))
        if sum(heights) <= max(0, size):
            return set(everything)
        focus = [index for index in reversed(everything) if self.events[index].marked]
        faults = [index for index in reversed(everything) if self.events[index].pinned]
        faults += [index for index in everything if self.events[index].is_fault and self.headline]
        if cursor in (positions := self._positions()):
            focus = [positions[cursor][0]]
        elif not focus:
            present = len(everything) if self.present is None else self.present
            focus = [min(everything[-1], int(present if self.playhead is None else self.playhead))]
        kept: set[int] = set()
        used = int(folding)
        first, last = min(focus + faults), max(focus + faults)
        rest = sorted(everything, key=lambda at: (not first < at < last, min(abs(at - f) for f in focus)))
        for index in (*focus, *faults, *rest):
            folds = folding * (sum(at in everything and at not in kept for at in (index - 1, index + 1)) - 1)
            wanted = index in focus or index in faults or not folding or kept & {index - 1, index + 1}
            if wanted and index not in kept and (used + heights[index] + folds <= size or not kept):
                kept.add(index)
                used += heights[index] + folds
        return kept


def _follow_schedule(lifelines: Lifelines, event: Event) -> None:
    """Update the lifelines after an event. A crash lasts until a "restart", and a delay until an "arrival"."""
    for end in event.ends:
        if event.kind == "arrival":
            lifelines.delayed.pop((end.lane, end.letter), None)
        elif end.fate == "late":
            lifelines.delayed[end.lane, end.letter] = "gold"
    if event.kind == "crash" and event.text != RESTARTS:
        lifelines.crashed |= {end.lane for end in event.sources}
    elif event.kind == "restart":
        lifelines.crashed -= {end.lane for end in event.sources}


def _steps(count: int, adjective: str) -> str:
    return f"{count} {adjective} step{'s' if count > 1 else ''}"


def _wrapped(notes: tuple[str, ...], width: int, height: int) -> list[str]:
    """The first note, and as many more as fit in full."""
    lines: list[str] = []
    for note in notes:
        if lines and len(lines) + len(wrap(note, width)) > height:
            break
        lines += wrap(note, width)
    return lines


def _text_lines(event: Event, lanes: Sequence[int], width: int, full_width: int) -> list[str]:
    if event.kind in ("heading", "option"):
        return [event.text]
    space = full_width - width or _text_gap(event, lanes, width)[1]
    return wrap(event.text, space) or [""] if space > 7 else [event.text if space > 2 else ""]


def _text_gap(event: Event, lanes: Sequence[int], width: int) -> tuple[int, int]:
    """The position and width of an event's text: on its arrow if it fits there, or else beside it."""
    ends, size = event.ends, cell_len(event.text)
    xs = [lanes[end.lane] for end in ends]
    # Leave room for each end's mark, its arrowhead and a space.
    pads = [max(3, len(_mark(event, end, UNICODE, width // len(lanes)))) // 2 + 2 for end in ends]
    gaps = [
        (max(a + left + 1, min((a + b - size + 1) // 2, b - right - size)), b - a - left - right)
        if a + left + size + right < b
        else (a + left + (event.sources[0].lane > ends[0].lane if event.sources else 0), b - a - left - right)
        for (a, left), (b, right) in pairwise(zip(xs, pads, strict=True))
    ]
    gaps += [
        (xs[-1] + pads[-1], width - xs[-1] - pads[-1]),
        (max(3, xs[0] - pads[0] - size), xs[0] - pads[0] - 3),
    ]
    return next((gap for gap in gaps if gap[1] >= size), max(gaps, key=lambda gap: gap[1]))


def _event(
    sheet: Sheet, event: Event, lines: Sequence[str], lanes: Sequence[int], y: int, width: int, done: float
) -> None:
    if event.kind == "heading":
        sheet.heading(y, event.text, event.tone)
        return
    if event.kind == "option":
        sheet.button(1, y, f"  {event.text}  ", event.tone, event.sources[0].at)
        return
    _wires(sheet, replace(event, tone="gold bold") if event.marked else event, lanes, y, min(1, done))
    if done < 1:
        return
    x, space = (width, sheet.width - width) if width < sheet.width else _text_gap(event, lanes, width)
    tone = event.tone if event.tone in ("lie", "muted") or not event.targets else "plain"
    if event.marked:
        tone = "gold bold"
        sheet.put(0, y, sheet.glyphs.cursor * 2, tone)
    elif any(end.at and end.at == sheet.room.cursor for end in event.ends):
        tone += " bold"
    for down, line in enumerate(filter(None, lines)):
        sheet.put(x - 1, y + down, " " * (min(space, cell_len(line)) + 2), "plain")
        sheet.clip(x, y + down, line, tone, space)
    for end in event.ends:
        _end(sheet, event, end, lanes[end.lane], y, width // len(lanes))


def _wires(sheet: Sheet, event: Event, lanes: Sequence[int], y: int, done: float) -> None:
    """Draw the arrows, with the solid ones on top of those that do not arrive yet."""
    for target in sorted(event.targets, key=lambda end: end.fate == "arrives"):
        wire = sheet.glyphs.rule if target.fate == "arrives" else sheet.glyphs.road
        for source in event.sources:
            start = lanes[source.lane]
            tip = start + round((lanes[target.lane] - start) * done)
            sheet.put(min(start, tip), y, wire * abs(tip - start), event.tone)
            if done < 1:
                sheet.put(tip, y, sheet.glyphs.square, "gold bold")


def _mark(event: Event, end: End, glyphs: Glyphs, column: int) -> str:
    """What a lifeline shows of an event. Brackets mean that it can be selected."""
    target = end in event.targets
    if end.fate == "lost" or (event.kind == "crash" and not target):
        return " crash " if event.targets and not target else " × "
    if end.fate == "late":
        return " late "
    if end.label and len(end.label) + 3 < column:
        return f"[{end.label}]" if end.at else f" {end.label} "
    if target:
        return f"[{glyphs.square}]" if end.at else glyphs.square
    return f"({glyphs.bullet})" if end.at else glyphs.bullet


def _end(sheet: Sheet, event: Event, end: End, x: int, y: int, column: int) -> None:
    glyphs, target, text = sheet.glyphs, end in event.targets, _mark(event, end, sheet.glyphs, column)
    tone = {"late": "gold bold", "lost": "lie bold"}.get(end.fate, event.tone)
    if event.kind == "crash" and not target:
        tone = "lie bold"
    x -= len(text) // 2
    if target and any(source.lane < end.lane for source in event.sources):
        sheet.put(x - 1, y, glyphs.right, tone)
    if target and any(source.lane > end.lane for source in event.sources):
        sheet.put(x + len(text), y, glyphs.left, tone)
    sheet.button(x, y, text, tone, end.at)
