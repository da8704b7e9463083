"""Draws the bands across the columns: Messages, and the tables below it."""

from collections.abc import Sequence
from typing import Final

from tui.view._columns.cast import Lanes, draw_cell, shortened, wrap_list
from tui.view._columns.description import (
    CAPTION,
    SELECT_ONLY,
    UNKNOWN,
    Cell,
    Message,
    Table,
    TableRow,
    World,
)
from tui.view._columns.rows import Laid, lay_out, legend_of
from tui.view.panels.cells import cell_len
from tui.view.panels.drawing import Spot
from tui.view.panels.glyphs import spell
from tui.view.panels.lines import Place, wrap
from tui.view.scenes.sketch import Sketch

_MOST_FOR_ARROWS: Final = 2
"""Among more correspondents, even a single letter is written under its receiver, to line up with the others.

That does not hold beside a spy, whose letters are all single.
"""


def draw_title(sheet: Sketch, y: int, text: str, left: int = 0, right: int | None = None) -> int:
    """Draw a rule with a title, and return where the title ends."""
    sheet.put(left, y, sheet.glyphs.rule * ((right or sheet.width) - left), "line")
    sheet.write(left + 1, y, f" {text} ", "plain bold")
    return left + 3 + cell_len(text)


class Queue:
    """The Messages of a world: which rows fit, and how they are drawn."""

    def __init__(self, world: World, lanes: Lanes, cursor: Place | None) -> None:
        self._world, self._lanes, self._cursor = world, lanes, cursor
        self._lifelines = [x for at, x in lanes.xs.items() if not world.cast[at].is_scenery]
        self._has_arrows = len(self._lifelines) <= _MOST_FOR_ARROWS or any(each.is_spy for each in world.cast)
        self._laid = [self._lay_out(each) for each in world.messages]
        self.heights = [each.height for each in self._laid]
        rows = enumerate(world.messages)
        self._selected = next((at for at, each in rows if cursor in each.stops.values()), None)

    def _lay_out(self, message: Message, travelled: float = 1) -> Laid:
        return lay_out(message, self._lanes, self._cursor, self._has_arrows, travelled)

    def height(self, rank: int) -> int:
        """The lines of all rows of this rank or better."""
        rows = zip(self._world.messages, self.heights, strict=True)
        return sum(height for message, height in rows if message.rank <= rank)

    def share_heights(self, other: "Queue") -> None:
        """Worlds with equally many rows draw them on the same lines, and scroll together."""
        if len(self.heights) == len(other.heights):
            self.heights = list(map(max, self.heights, other.heights))
            self._selected = other._selected if self._selected is None else self._selected

    def _fitting(self, lines: int) -> list[int]:
        """The rows to show: those around the cursor, or else the best, and of equally good ones the latest."""
        messages, at = self._world.messages, self._selected
        if self.height(CAPTION) <= lines:
            return list(range(len(messages)))
        if self._world.is_scrolling and at is not None:
            first = min(at + 1, len(messages) - 1)
            order = [at, *sorted(set(range(len(messages))) - {at}, key=lambda n: (n > first, abs(n - first)))]
        else:
            order = sorted(range(len(messages)), key=lambda n: (n != at, messages[n].rank, -n))
        shown = list[int]()
        for index in (each for each in order if messages[each].rank != CAPTION):
            if (lines := lines - self.heights[index]) < 0 and shown:
                break
            shown.append(index)
        return sorted(shown)

    def draw(self, sheet: Sketch, top: int, lines: int, playhead: float | None) -> Message | None:
        """Draw the title and `lines` lines below it. Returns the row that travels at the `playhead`."""
        messages, shown = self._world.messages, self._fitting(lines)
        rows = {at: self._laid[at] for at in shown}
        # Where there is room, an empty line follows each row, unless that is a caption.
        gaps = {at: int(bool(messages[at].letters) or messages[at].sender is None) for at in shown}
        spare = lines - sum(self.heights[at] for at in shown) - sum(gaps.values())
        moving = [at for at in shown if messages[at].letters]
        beat, travelled = divmod((1 if playhead is None else playhead) * len(moving), 1)
        current = moving[int(beat)] if beat < len(moving) else None
        for y in range(top + 1, top + 1 + lines):
            for x in self._lifelines:
                sheet.put(x, y, sheet.glyphs.wall, "line")
        y = top + 1 + (spare >= 0)
        for at, laid in rows.items():
            now = laid if current is None or at < current else self._in_motion(at, current, travelled)
            for x, line, text, style, place in now.pieces:
                is_plain = style.partition(" ")[0] == "plain"
                (sheet.write if is_plain else sheet.stamp)(x, y + line, text, style)
                if place:
                    sheet.spots.append(Spot(place, y + line, x, cell_len(text)))
            y += self.heights[at] + (gaps[at] if spare >= -1 else 0)
        self._draw_title(sheet, top, rows)
        return None if current is None else messages[current]

    def _in_motion(self, at: int, current: int, travelled: float) -> Laid:
        """A row while the `current` one travels: it waits in the queue if it has been sent."""
        message, now = self._world.messages[at], self._world.messages[current]
        if at == current:
            return self._lay_out(message, min(1, travelled * 1.3))
        if message.sender is None or message.sent >= now.arrives:
            return Laid([])
        waiting = tuple(
            each._replace(fate="waits", deed="") for each in message.letters if each.fate != "blank"
        )
        laid = self._lay_out(message._replace(letters=waiting)) if waiting else Laid([])
        return Laid([each for each in laid.pieces if each.line < self.heights[at]])

    def _draw_title(self, sheet: Sketch, y: int, rows: dict[int, Laid]) -> None:
        """The title counts the rows that are left out. A click on the count brings them in."""
        world, right = self._world, sheet.width
        left = draw_title(sheet, y, ": ".join(filter(None, ("Messages", world.note))))
        hidden = [at for at, each in enumerate(world.messages) if at not in rows and each.rank != CAPTION]
        key = spell(f"{{{world.more}}}", sheet.glyphs) if world.more else ""
        groups = {f"{key}: {len(hidden)} more" if key else f"{len(hidden)} left out": hidden}
        if world.is_scrolling and self._selected is not None:
            above, below = [n for n in hidden[::-1] if n < min(rows)], [n for n in hidden if n > max(rows)]
            groups = {f"↓{len(below)}": below, f"↑{len(above)}": above}
        for text, group in groups.items():
            if group:
                right -= len(text) + 2
                sheet.stamp(right, y, f" {text} ", "gold")
                for place in [each for at in group for each in world.messages[at].stops.values()][:1]:
                    sheet.spots.append(Spot(place, y, right, len(text) + 2, sets=SELECT_ONLY))
        for entry in legend_of(rows.values()):
            if right - len(entry) - 1 >= left:
                right -= len(entry) + 1
                sheet.stamp(right, y, f" {entry}", "muted")
                sheet.stamp(right + len(entry) + 1, y, " ", "muted")


class Tables:
    """The bands below Messages. A cell wraps in its column, or else is written out below."""

    def __init__(self, world: World, lanes: Lanes) -> None:
        self._world, self._lanes = world, lanes
        self._lines = [[line for row in each.rows for line in self._lines_of(row)] for each in world.tables]

    @property
    def height(self) -> int:
        return sum(1 + len(each) for each in self._lines)

    def share_heights(self, other: "Tables") -> None:
        for own, others in zip(self._lines, other._lines, strict=False):
            own += [TableRow({})] * (len(others) - len(own))

    def _lines_of(self, row: TableRow) -> list[TableRow]:
        if row.items:
            return self._flowed(row.items)
        lanes, cells = self._lanes, {at: cell for at, cell in row.cells.items() if cell.text}
        room = lanes.room(row.cells)
        if not all(self._fits(cell, room[at]) for at, cell in cells.items() if at in room):
            cells = {at: cell._replace(text=cell.brief or cell.text) for at, cell in cells.items()}
        room = {at: width for at, width in room.items() if at not in cells or self._fits(cells[at], width)}
        texts = {
            at: [cells[at].text] if cells[at].at else self._wrapped(cells[at].text, room[at])
            for at in room
            if at in cells
        }
        lines = [
            TableRow({at: cells[at]._replace(text=own[n]) for at, own in texts.items() if n < len(own)})
            for n in range(max(map(len, texts.values()), default=0))
        ]
        free = min((lanes.left_of(at, f"[{own[0]}]") for at, own in texts.items()), default=lanes.width)
        if row.label and lines and cell_len(row.label) < free:
            lines[0] = lines[0]._replace(label=row.label)
        elif row.label:
            lines[:0] = (TableRow({}, each) for each in wrap(row.label, lanes.width - 1))
        others = (
            f"{self._world.cast[at].name}: {', '.join(e.text.splitlines())}"
            for at, e in cells.items()
            if at not in room and e != UNKNOWN
        )
        lines += (TableRow({}, each) for each in wrap(", ".join(others), lanes.width - 1) if each)
        return lines or [TableRow({})]

    def _flowed(self, items: Sequence[Cell]) -> list[TableRow]:
        lines = [list[Cell]()]
        for item in items:
            if (
                lines[-1]
                and sum(cell_len(each.text) + 2 for each in (*lines[-1], item)) > self._lanes.width + 1
            ):
                lines.append([])
            lines[-1].append(item)
        return [TableRow({}, items=tuple(each)) for each in lines]

    def _fits(self, cell: Cell, width: int) -> bool:
        """Whether no word of a cell would have to be broken."""
        words = (shortened(each, self._lanes, 3) for each in cell.text.split())
        return cell.at is not None or all(cell_len(each) <= width for each in words)

    def _wrapped(self, text: str, width: int) -> list[str]:
        """ "3 ATTACK" becomes "3 A" rather than two lines."""
        if cell_len(text) > width and len(text.split()) <= 2:
            text = " ".join(shortened(each, self._lanes, 3) for each in text.split())
        return wrap_list(text.splitlines(), width)

    def draw(self, sheet: Sketch, y: int, hides_results: bool) -> None:
        for table, lines in zip(self._world.tables, self._lines, strict=True):
            is_hidden = hides_results and table.is_result
            draw_title(sheet, y, table.title + ("" if is_hidden or not table.verdict else f": {table.verdict}"))
            for down, line in enumerate(self._unknown(table) if is_hidden else lines, y + 1):
                sheet.write(1, down, line.label, "muted")
                x = 1
                for item in line.items:
                    sheet.write(x - 2, down, ", " if x > 1 else "", "muted")
                    sheet.write(x, down, item.text, item.style)
                    x += cell_len(item.text) + 2
                for column, cell in line.cells.items():
                    draw_cell(sheet, self._lanes, column, down, cell)
            y += 1 + len(lines)

    def _unknown(self, table: Table) -> Sequence[TableRow]:
        columns = {at for row in table.rows for at in row.cells if at in self._lanes.xs}
        return [TableRow(dict[int, Cell].fromkeys(columns, UNKNOWN))]
