"""The panels that are plain lists: the Log, Messages in words, and a game's moves with their verdicts."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import lru_cache
from typing import ClassVar, NamedTuple

from tui.view.draw.body import Body, RenderContext, TextTable
from tui.view.draw.cells import cell_len
from tui.view.draw.glyphs import Glyphs, spell
from tui.view.draw.lines import (
    Drawing,
    InkLine,
    Line,
    Spot,
    Tone,
    all_prose,
    fit,
    pad,
    restyle,
    tint,
    wrap,
    wrap_tinted,
)

TALLER_THAN_SCREEN = 1_000


@dataclass(frozen=True, slots=True)
class Event:
    """A log entry with its time ("round 1"). `matters` marks decisive events, such as a lie or a capture."""

    moment: str
    text: str
    matters: bool = False


@dataclass(frozen=True, slots=True)
class Chronicle(Body):
    """The event log, oldest first."""

    MIN_WIDTH: ClassVar[int] = 28
    LOG: ClassVar[bool] = True

    events: tuple[Event, ...]

    def draw(self, room: RenderContext) -> Drawing:
        """Draw the events, filtered by the search text."""
        width, glyphs = room.width, room.glyphs
        wanted = room.search.casefold().strip()
        events = [
            event
            for event in self.events
            if not wanted or wanted in event.text.casefold() or wanted in event.moment.casefold()
        ]
        if not events:
            words = f"No events match “{room.search.strip()}”." if wanted else "Nothing has happened yet."
            return Drawing(wrap_tinted(spell(words, glyphs), width, "muted"))
        moments = max(cell_len(event.moment) for event in events)
        stacked = width < 40 and moments > 3
        if stacked:
            moments = 0
        gap = "  " if moments else ""
        moments = min(moments, max(4, width // 4))
        room_for_text = width - moments - len(gap)
        lines: list[InkLine] = []
        before = None
        for event in events:
            moment = event.moment if event.moment != before else ""
            before = event.moment
            newest = event is self.events[-1] and len(self.events) > 1
            if stacked and moment:
                lines.append(((pad(spell(moment, glyphs), width, glyphs), "gold"),))
            name = pad(spell(moment, glyphs), moments, glyphs) + gap if moments else ""
            style = "plain bold" if newest else "plain"
            for part in _wrapped(spell(event.text, glyphs), max(8, room_for_text), style):
                lines.append(((name, "muted"), *part))
                name = " " * (moments + len(gap))
        return Drawing(lines, width=width if room_for_text >= 8 else 0)

    def text(self) -> Sequence[str]:
        return [f"{event.moment}: {event.text}" if event.moment else event.text for event in self.events]

    def natural_width(self, glyphs: Glyphs) -> int:
        return 36

    def natural_height(self, room: RenderContext) -> int:
        """The number of lines, or just a lower bound if the log is taller than any screen."""
        least = sum(len(event.text) for event in self.events) // max(1, room.width)
        return least if least > TALLER_THAN_SCREEN else len(self.draw(room).lines)


@lru_cache(maxsize=256)
def _wrapped(text: str, width: int, style: str) -> tuple[InkLine, ...]:
    """Wrap and colour an event. In a large army, one event can take thousands of lines."""
    return tuple(wrap_tinted(text, width, style))


# The panel that lists a game's moves with the oracle's verdicts.

MIN_STEPS = 3
"""The minimum number of steps to show when there is text below them."""


@dataclass(frozen=True, slots=True)
class PastMove:
    """A move in a game.

    Attributes:
        node: its number in the history.
        verdict, tone: the oracle's verdict on the resulting position ("" if unknown), and its colour.
        loses: whether this was the losing move.
    """

    node: int
    title: str
    verdict: str = ""
    tone: Tone = "plain"
    loses: bool = False


@dataclass(frozen=True, slots=True)
class Course(Body):
    """A clickable list of moves. `now` indexes the current step, and `below` describes its position."""

    MIN_WIDTH: ClassVar[int] = 30

    steps: tuple[PastMove, ...]
    now: int = 0
    below: tuple[Line, ...] = ()

    def draw(self, room: RenderContext) -> Drawing:
        """Draw as many steps around the current one as fit, then the text below."""
        glyphs, width = room.glyphs, room.width
        below = all_prose(self.below, width, glyphs)
        count = len(self.steps)
        if room.height:
            below = below[: max(0, room.height - min(count, MIN_STEPS))]
            count = min(count, max(1, room.height - len(below)))
        begin = max(0, min(self.now - count // 2, len(self.steps) - count))
        shown = self.steps[begin : begin + count]
        numbers = len(str(len(self.steps)))
        beside = max((cell_len(step.verdict) for step in shown), default=0)
        room_left = width - 2 - numbers - 1
        beside = min(beside, room_left // 2)
        lines: list[InkLine] = []
        for at, step in enumerate(shown, begin):
            here = at == self.now
            title, verdict = spell(step.title, glyphs), fit(spell(step.verdict, glyphs), beside, glyphs)
            repeated = at > begin and not here and step.verdict == self.steps[at - 1].verdict
            if repeated and cell_len(title) + 2 + cell_len(verdict) > room_left:
                verdict = ""
            title = _fitted(title, room_left - (cell_len(verdict) + 2 if verdict else 0), glyphs)
            gap = " " * max(2, room_left - beside - cell_len(title))
            line: InkLine = (
                (f"{glyphs.cursor} " if here else "  ", "gold bold"),
                (f"{at + 1:>{numbers}} ", "muted"),
                *tint(title, "lie" if step.loses else "plain"),
            )
            if verdict:
                line = (*line, (gap, "plain"), (verdict, step.tone))
            lines.append(restyle(line, "bold") if here else line)
        spots = tuple(Spot((0, 0), y, 0, width, node=step.node) for y, step in enumerate(shown))
        return Drawing([*lines, *below], spots)

    def text(self) -> Sequence[str | TextTable]:
        rows = [
            (
                str(number),
                step.title + (" (losing move)" if step.loses else ""),
                step.verdict,
                "(here)" if number == self.now + 1 else "",
            )
            for number, step in enumerate(self.steps, 1)
        ]
        return [TextTable(rows, ("step", "move", "the oracle", "")), *(line.text for line in self.below)]

    def natural_width(self, glyphs: Glyphs) -> int:
        """The width of the longest step with its verdict, but at most 56."""
        longest = max((cell_len(step.title) + cell_len(step.verdict) for step in self.steps), default=20)
        return min(56, longest + 5 + len(str(len(self.steps))))


def _fitted(title: str, width: int, glyphs: Glyphs) -> str:
    """Shorten a title to this width, keeping the chosen value at its end."""
    head, colon, label = title.rpartition(": ")
    room = width - cell_len(colon + label)
    if cell_len(title) <= width or not colon or room < MIN_STEPS:
        return fit(title, width, glyphs)
    return fit(head, room, glyphs) + colon + label


# The Messages panel: the messages in words, the faulty ones first.

STATES = {"waiting": "gold", "delivered": "loyal", "lost": "lie"}
"""The states of a message, with their tones."""
_MAX_ORDINARY = 4


class Queue(NamedTuple):
    """One recipient's messages in one state. `size` is None if the player cannot know it."""

    size: int | None
    latest: tuple[str, ...] = ()

    def __str__(self) -> str:
        return "?" if self.size is None else f"{self.size:,}"


class Section(NamedTuple):
    """Messages under one heading. Each item is a text and the number of messages that it stands for."""

    heading: str
    tone: str
    size: int
    items: tuple[tuple[str, int], ...]
    latest: bool = False
    """Whether to keep the last items if not all fit."""


@dataclass(frozen=True, slots=True)
class Queues(Body):
    """`recipients` has each name with a queue for each of the `STATES`. The screen shows the `sections`."""

    recipients: tuple[tuple[str, tuple[Queue, ...]], ...]
    sections: tuple[Section, ...] = ()

    def draw(self, room: RenderContext) -> Drawing:
        """Without the focus, it lists what fits, and few of the ordinary messages. With it, all scroll."""
        spare = room.height - len(self.sections) if room.height and not room.lit else None
        lines: list[InkLine] = []
        for heading, tone, size, items, latest in self.sections:
            listed, blocks = 0, []
            ordered = items[::-1] if latest else items
            for text, number in ordered if room.lit or tone == "lie" else ordered[:_MAX_ORDINARY]:
                parts = wrap(spell(text, room.glyphs), max(8, room.width - 2))
                if spare is not None and (spare := spare - len(parts)) < 0:
                    break
                blocks.append([tint(("  " if at else " ") + part) for at, part in enumerate(parts)])
                listed += number
            note = f" ({'last ' if latest else ''}{listed:,} shown)" if 0 < listed < size else ""
            lines.append(((f"{heading}: {size:,}", f"{tone} bold"), (note, "muted")))
            lines += (line for block in (reversed(blocks) if latest else blocks) for line in block)
        return Drawing(lines)

    def natural_height(self, room: RenderContext) -> int:
        return len(self.draw(replace(room, lit=False)).lines)

    def text(self) -> Sequence[TextTable]:
        """Only the counts: plain mode prints the messages in the log."""
        return [
            TextTable([(f"to {name}", *map(str, queues)) for name, queues in self.recipients], ("", *STATES))
        ]
