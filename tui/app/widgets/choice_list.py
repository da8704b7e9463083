"""A short list of options with a cursor, for bets and settings."""

from collections.abc import Sequence
from dataclasses import dataclass

from textual import events
from textual.content import Content
from textual.geometry import Offset, Region
from textual.message import Message
from textual.widgets import Static

from tui.app.look.rich_text import prose
from tui.app.widgets.selectable import cell_of


class Choices(Static):
    """Shows the options, and posts `Clicked` when one is clicked. An option may have several lines."""

    @dataclass
    class Clicked(Message):
        list_id: str | None
        place: int

    def __init__(self, options: Sequence[str], *, ascii: bool = False, id: str | None = None) -> None:
        super().__init__(id=id)
        self.options, self.ascii = tuple(options), ascii
        self.cursor = 0

    @property
    def cursor_screen_offset(self) -> Offset:
        return cell_of(self, 1, self.cursor_region.y)

    @property
    def _rows(self) -> list[tuple[int, str]]:
        """Each line, with the index of its option."""
        return [(place, line) for place, option in enumerate(self.options) for line in option.split("\n")]

    @property
    def cursor_region(self) -> Region:
        places = [place for place, _ in self._rows]
        return Region(0, sum(each < self.cursor for each in places), 1, places.count(self.cursor))

    def on_mount(self) -> None:
        self.draw()

    def draw(self) -> None:
        here = ">" if self.ascii else "›"
        rows, marked = self._rows, self.cursor_region.y
        width = max((len(option) for _, option in rows), default=0)
        lines = []
        for y, (place, option) in enumerate(rows):
            on = place == self.cursor
            text = prose(f"{option:<{width}}", "$gold bold" if on else "")
            line = Content.assemble((f" {here} " if y == marked else "   ", "$gold bold"), text, "  ")
            lines.append(line.stylize("on $chosen") if on else line)
        self.update(Content("\n").join(lines))

    def move(self, step: int) -> None:
        """Move the cursor, stopping at either end."""
        if self.options:
            self.cursor = max(0, min(len(self.options) - 1, self.cursor + step))
            self.draw()

    def on_click(self, event: events.Click) -> None:
        if 0 <= event.y < len(rows := self._rows):
            self.cursor = rows[event.y][0]
            self.draw()
            self.post_message(self.Clicked(self.id, self.cursor))
