"""A footer in which clicking a key is the same as pressing it."""

from rich.cells import cell_len
from textual import events
from textual.message import Message

from tui.app.widgets import footer


class KeyLine(footer.FooterLine):
    class Clicked(Message):
        """A key was clicked. `key` is its display name."""

        def __init__(self, key: str) -> None:
            super().__init__()
            self.key = key

    def key_at(self, x: int) -> str:
        """The key whose name or label is at column `x`, or "" in a gap."""
        at, key = 0, ""
        for text, style in self._line:
            if style == "gold bold":
                key = text
            elif not text.strip():
                key = ""
            at += cell_len(text)
            if x < at:
                return key
        return ""

    def on_click(self, event: events.Click) -> None:
        offset = event.get_content_offset(self)
        if offset is not None and (key := self.key_at(offset.x)):
            self.post_message(self.Clicked(key))
