"""The panel with the space-time diagram: a lane for each general, with time running to the right."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import ClassVar, Literal

from engine.model.orders import ORDERS
from levels.stage.tree import TimelineStep
from tui.view.draw.body import Body, RenderContext
from tui.view.draw.cells import cell_len
from tui.view.draw.glyphs import Glyphs, spell
from tui.view.draw.lines import Canvas, Drawing, InkLine, Span, Spot, fit, tone_of
from tui.view.draw.messages import OPEN, dagger_legend, message_lines

SPREAD = 4


@dataclass(frozen=True, slots=True)
class Arrow:
    """A message in the diagram, between two lane indices.

    Attributes:
        column: the column in which it was sent; -1 if that was before the first one.
        order: as in `FieldRoad`.
        state: "open" means that it is still in transit.
        arrives: the column in which it arrives; None in synchronous protocols.
        text: the full content, if it is shown.
    """

    column: int
    sender: int
    receiver: int
    order: str = ""
    state: Literal["draft", "gate", "sent", "captured", "silent", "open"] = "sent"
    lie: bool = False
    arrives: int | None = None
    text: str = ""

    @property
    def content_text(self) -> str:
        """The content: the order, or the text if there is more than an order."""
        return f"“{self.text}”" if self.order == "notes" and self.text else self.order

    @property
    def drawn_column(self) -> int:
        """The column in which it is drawn."""
        return max(0, self.column) if self.arrives is None else self.arrives


@dataclass(frozen=True, slots=True)
class Mark:
    """An event on one lane that is not a message, such as a crash."""

    column: int
    lane: int
    kind: Literal["crashed", "restarted", "timeout", "coin", "decided"]
    text: str = ""


@dataclass(frozen=True, slots=True)
class Timeline(Body):
    """The space-time diagram. Columns are rounds or steps.

    `decisions` holds "attack", "retreat" or "" for each lane. A leading `?` marks a provisional decision.
    """

    MIN_WIDTH: ClassVar[int] = 36

    lanes: tuple[str, ...]
    columns: tuple[str, ...]
    arrows: tuple[Arrow, ...]
    decisions: tuple[str, ...]
    now: int = 0
    steps: tuple[TimelineStep, ...] = ()
    marks: tuple[str, ...] = ()
    """A text for each lane: "traitor", "you", "crashed", or ""."""
    events: tuple[Mark, ...] = ()
    stepwise: bool = False
    """Whether the columns are the latest steps of an asynchronous run."""

    def draw(self, room: RenderContext) -> Drawing:
        """The diagram, and under it the steps of the history, which can be clicked."""
        height, glyphs = room.height, room.glyphs
        legend = self._legend(glyphs)
        below = max(1, height - len(self.lanes) - len(legend) - 1)
        steps, spots = _steps(self.steps, room.width, below, glyphs)
        free = height - len(steps) - len(legend) - 1
        count = max(1, len(self.lanes))
        most = SPREAD + 1 if count == 2 else SPREAD
        spread = max(1, min(most, (free - 1) // (count - 1) if count > 1 else 1))
        canvas = Canvas(room.width, 2 + spread * (count - 1))
        Diagram(self, canvas, spread, glyphs).draw()
        lines = [*canvas.lines(), *legend]
        if not self.arrows and len(lines) + len(steps) + 2 < height:
            lines += [(), (("No letter has been written yet.", "muted"),)]
        if steps and len(lines) + 1 + len(steps) <= height:
            lines.append(())
        spots = tuple(Spot(spot.at, spot.y + len(lines), spot.x, spot.width, node=spot.node) for spot in spots)
        return Drawing([*lines, *steps], spots)

    def _legend(self, glyphs: Glyphs) -> list[InkLine]:
        line = dagger_legend("traitor" in self.marks, any(arrow.lie for arrow in self.arrows), glyphs)
        return [line] if line else []

    def text(self) -> Sequence[str]:
        lines = []
        for number, column in enumerate(self.columns):
            arrows = [
                (arrow.sender, arrow.receiver, arrow.content_text, arrow.state, arrow.lie)
                for arrow in self.arrows
                if arrow.drawn_column == number
            ]
            if arrows:
                lines += [f"{column}:", *(f"  {line}" for line in message_lines(arrows, self.lanes))]
        for lane, decision in zip(self.lanes, self.decisions, strict=False):
            if decision.startswith("?"):
                would = decision[1:]
                lines.append(f"{lane} would {would if would in ORDERS else f'decide: {would}'}")
            elif decision:
                # Orders are always shown in capitals.
                shown = decision.upper() if decision in ("attack", "retreat") else decision
                lines.append(f"{lane} decides: {shown}")
        return lines

    def natural_width(self, glyphs: Glyphs) -> int:
        return 60

    def natural_height(self, room: RenderContext) -> int:
        return len(self.lanes) + 1 + len(self._legend(room.glyphs)) + (2 if len(self.steps) > 1 else 0)


def _steps(
    steps: Sequence[TimelineStep], width: int, height: int, glyphs: Glyphs
) -> tuple[list[InkLine], tuple[Spot, ...]]:
    """The steps of the history, with a line for each branch. The current step is filled and has its title."""
    if len(steps) < 2:
        return [], ()
    branches = sorted({step.branch for step in steps})
    current = next((step for step in steps if step.current), None)
    title = spell(current.title, glyphs) if current else ""
    lines: list[InkLine] = []
    spots: list[Spot] = []
    for branch in branches[: max(1, height)]:
        beads = [step for step in steps if step.branch == branch]
        head = "steps " if not lines else "    " + glyphs.branch + glyphs.rule
        tail = f"  {title}" if any(step.current for step in beads) else ""
        room = max(1, (width - len(head) - min(cell_len(tail), width // 2) - 4 + 1) // 2)
        if cell_len(head) + 2 * len(beads) - 1 + cell_len(tail) <= width:
            room = len(beads)
        at = next((index for index, step in enumerate(beads) if step.current), len(beads) - 1)
        begin = max(0, min(at - room // 2, len(beads) - room))
        shown = beads[begin : begin + room]
        spans: list[Span] = [(head, "muted" if not lines else "line")]
        if begin:
            spans.append((glyphs.more, "muted"))
        x = len(head) + (1 if begin else 0)
        for index, step in enumerate(shown):
            if index:
                spans.append((glyphs.rule, "line"))
                x += 1
            spans.append((glyphs.bullet, "gold bold") if step.current else (glyphs.hollow, "muted"))
            spots.append(Spot((0, 0), len(lines), x, 1, node=step.node))
            x += 1
        if begin + room < len(beads):
            spans.append((glyphs.more, "muted"))
            x += 1
        if tail:
            spans.append((fit(tail, width - x, glyphs), "plain"))
        lines.append(tuple(spans))
    return lines, tuple(spots)


# Draws the space-time diagram: lanes, messages and decisions.


class Diagram:
    def __init__(self, body: "Timeline", canvas: Canvas, spread: int, glyphs: Glyphs) -> None:
        self.body = body
        self.canvas = canvas
        self.spread = spread
        self.glyphs = glyphs
        self.names = [self._name(index) for index in range(len(body.lanes))]
        longest = max((cell_len(name) for name, _ in self.names), default=0)
        self.left = min(longest, max(3, canvas.width // 4)) + 1
        words = max((cell_len(self._decision(text)[0]) for text in body.decisions), default=0)
        self.short = canvas.width < 44 or words == 0
        self.right = canvas.width - (words + 2 if words and not self.short else 4 if words else 0)
        count = max(1, len(body.columns))
        span = max(count, self.right - self.left)
        loads = [self._column_width(column) for column in range(count)]
        total = sum(loads)
        edges = [self.left]
        for load in loads:
            edges.append(edges[-1] + max(1, span * load // total))
        edges[-1] = self.right
        self.edges = edges
        self.daggers: list[tuple[int, int]] = []

    def _column_width(self, column: int) -> int:
        name = cell_len(self.body.columns[column]) + 2 if column < len(self.body.columns) else 4
        return max(name, 3 * len(self._wires(column)) + 2, 4)

    def _name(self, lane: int) -> tuple[str, str]:
        mark = self.body.marks[lane] if lane < len(self.body.marks) else ""
        name = spell(self.body.lanes[lane], self.glyphs)
        if mark == "traitor":
            return name + self.glyphs.dagger, "lie bold"
        if mark == "crashed":
            return name + self.glyphs.cross, "muted"
        if mark:
            return name, "plain bold under"
        return name, "plain bold"

    def _y(self, lane: int) -> int:
        return 1 + lane * self.spread

    def _decision(self, text: str) -> tuple[str, str]:
        """The text at the end of a lane, and its tone."""
        if not text:
            return "", "muted"
        undecided = text.startswith("?")
        word = text.lstrip("? ")
        tone = tone_of(word, "plain")
        if tone != "plain":
            word = word.upper()
        return f"{'?' if undecided else self.glyphs.right} {spell(word, self.glyphs)}", tone

    def draw(self) -> None:
        for column, name in enumerate(self.body.columns):
            room = self.edges[column + 1] - self.edges[column] - 1
            now = column == self.body.now
            self.canvas.put(
                self.edges[column], 0, self._head(column, name, room), "gold bold" if now else "muted"
            )
        for lane in range(len(self.body.lanes)):
            self._lane(lane)
        for column in range(len(self.edges) - 1):
            self._column(column)
        self._marks()
        glyphs = self.glyphs
        # Daggers are drawn last, so that a message close by does not hide them.
        strokes = " " + glyphs.rule + glyphs.lane_ahead + glyphs.crossing + glyphs.wall + glyphs.wire_draft
        for x, y in self.daggers:
            if self.canvas.at(x, y) in strokes:
                self.canvas.put(x, y, self.glyphs.dagger, "lie bold")

    def _marks(self) -> None:
        """Draw crashes, restarts and timeouts on their lanes, where their columns have space."""
        glyphs = self.glyphs
        symbols = {
            "crashed": (glyphs.cross, "network bold"),
            "restarted": (glyphs.up, "loyal bold"),
            "timeout": ("!", "gold"),
        }
        for mark in self.body.events:
            symbol = symbols.get(mark.kind)
            if symbol is None or mark.column >= len(self.edges) - 1:
                continue
            y, cells = self._y(mark.lane), range(self.edges[mark.column] + 1, self.edges[mark.column + 1])
            # In a round, messages come first.
            ordered = cells if self.body.stepwise else reversed(cells)
            free = (x for x in ordered if self.canvas.at(x, y) in (glyphs.rule, glyphs.lane_ahead))
            self.canvas.put(next(free, self.edges[mark.column]), y, *symbol)

    def _head(self, column: int, name: str, room: int) -> str:
        """A column's heading: its name, or its number if the name is too long."""
        text = spell(name, self.glyphs)
        numbered = any(other.isdigit() for other in self.body.columns)
        if cell_len(text) > room and not numbered:
            text = str(column + 1)
        return fit(text, room, self.glyphs)

    def _lane(self, lane: int) -> None:
        y = self._y(lane)
        name, style = self.names[lane]
        self.canvas.put(0, y, fit(name, self.left - 1, self.glyphs), style)
        text, tone = self._decision(self.body.decisions[lane] if lane < len(self.body.decisions) else "")
        end = self.right if text else self.canvas.width
        past_end = self.edges[min(len(self.edges) - 1, self.body.now + 1)]
        for x in range(self.left, end):
            self.canvas.put(x, y, self.glyphs.rule if x < past_end else self.glyphs.lane_ahead, "line")
        if text:
            if self.short:
                text = text[:3]
            self.canvas.put(self.right + 1, y, text[:1], "muted" if text[0] == "?" else f"{tone} bold")
            self.canvas.put(self.right + 3 if not self.short else self.right + 2, y, text[2:], f"{tone} bold")

    def _wires(self, column: int) -> "list[list[Arrow]]":
        """Group a column's messages into lines: one per sender, or one each if there is only one sender."""
        arrows = [arrow for arrow in self.body.arrows if arrow.drawn_column == column]
        senders = sorted({arrow.sender for arrow in arrows})
        if len(senders) == 1 or len(arrows) <= 3:
            return [[arrow] for arrow in sorted(arrows, key=lambda arrow: (arrow.sender, arrow.receiver))]
        return [[arrow for arrow in arrows if arrow.sender == sender] for sender in senders]

    def _column(self, column: int) -> None:
        bundles = self._wires(column)
        first, last = self.edges[column], self.edges[column + 1] - 1
        room = max(1, last - first)
        if len(self.body.lanes) == 2 and self.spread >= 3 and len(bundles) == 1:
            self._draw_diagonal(bundles[0][0], first, room)
            return
        step = max(1, room // max(1, len(bundles)))
        step = min(step, 8)
        if len(bundles) > room and bundles and len({bundle[0].sender for bundle in bundles}) == 1:
            # The column is too narrow for a line for each message.
            bundles, step = [[arrow for bundle in bundles for arrow in bundle]], room
        for index, bundle in enumerate(bundles):
            x = min(last, first + min(1, room - 1) + index * step)
            self._draw_vertical(bundle, x, last)

    def _draw_vertical(self, bundle: "Sequence[Arrow]", x: int, last: int) -> None:
        """Draw a sender's vertical line, with a symbol on each receiver's lane."""
        sender = bundle[0].sender
        ends = [self._y(arrow.receiver) for arrow in bundle]
        start = self._y(sender)
        by_row = {self._y(arrow.receiver): arrow for arrow in bundle}
        lanes = {self._y(lane) for lane in range(len(self.body.lanes))}
        alone = tone_of(bundle[0].order, "line") if len(bundle) == 1 else "line"
        draft = all(arrow.state in ("open", *OPEN) for arrow in bundle)
        for y in range(min(start, *ends), max(start, *ends) + 1):
            if y == start or y in by_row:
                continue
            symbol = (
                self.glyphs.crossing if y in lanes else self.glyphs.wire_draft if draft else self.glyphs.wall
            )
            if y not in lanes or len(bundle) == 1:
                self.canvas.put(x, y, symbol, alone)
        self.canvas.put(x, start, self.glyphs.hollow if draft else self.glyphs.bullet, "plain")
        for y, arrow in by_row.items():
            self._draw_message(arrow, x, y, last)

    def _draw_message(self, arrow: "Arrow", x: int, y: int, last: int) -> None:
        """Draw a message at its receiver: A or R, a cross if it was captured, a dash for silence."""
        if arrow.state == "captured":
            self.canvas.put(x, y, self.glyphs.cross, "network bold")
            return
        if arrow.state == "silent":
            self.canvas.put(x, y, self.glyphs.dash, "muted")
            return
        if arrow.state == "open":
            self.canvas.put(x, y, self.glyphs.hollow, "muted")
            return
        tone = tone_of(arrow.order, "muted")
        # A dot stands for several things at once, a question mark for hidden content.
        several = self.glyphs.dot if arrow.order else "?"
        self.canvas.put(x, y, arrow.order[:1].upper() if tone != "muted" else several, f"{tone} bold")
        if arrow.lie and x < last:
            self.daggers.append((x + 1, y))

    def _draw_diagonal(self, arrow: "Arrow", first: int, room: int) -> None:
        """Draw a message as a diagonal line between two widely spaced lanes."""
        top, bottom = self._y(0), self._y(1)
        rows = bottom - top - 1
        down = arrow.sender == 0
        lean = 1 if room > rows + 3 else 0
        tone = tone_of(arrow.order, "plain")
        start = top if down else bottom
        x = first + 1
        self.canvas.put(x, start, self.glyphs.hollow if arrow.state in OPEN else self.glyphs.bullet, "plain")
        taken_at = (rows + 1) // 2
        for step in range(1, rows + 1):
            y = start + step if down else start - step
            x = first + 1 + lean * step
            if arrow.state == "captured" and step == taken_at:
                self.canvas.put(x, y, self.glyphs.cross, "network bold")
                return
            if arrow.state == "silent":
                continue
            if arrow.state in OPEN:
                symbol = self.glyphs.dot
            elif lean == 0:
                symbol = self.glyphs.wall
            else:
                symbol = self.glyphs.falling if down else self.glyphs.rising
            self.canvas.put(x, y, symbol, tone)
        self._draw_message(arrow, first + 1 + lean * (rows + 1), bottom if down else top, first + room)
