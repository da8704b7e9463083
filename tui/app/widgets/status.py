"""The status line: describes the selection or the task, or explains why a key did nothing."""

from collections.abc import Callable

from rich.segment import Segment
from rich.style import Style
from textual.strip import Strip

from levels.key_text import fill_keys
from tui.app.look.theme import ink_for
from tui.app.widgets.selectable import Selectable, glyphs_of
from tui.view.draw.glyphs import Glyphs, spell
from tui.view.draw.lines import InkLine, Tone, fit, tint, wrap_lines


def draw(text: str, tone: Tone, width: int, glyphs: Glyphs, lines: int = 1) -> list[InkLine]:
    """Wrap the text to at most `lines` lines, truncating at a word boundary with an ellipsis."""
    text = spell(text, glyphs)
    parts = wrap_lines(text, width)
    if len(parts) > lines:
        rest = parts[lines - 1]
        while rest and len(rest) + 2 > width and " " in rest:
            rest = rest.rsplit(" ", 1)[0]
        parts = [*parts[: lines - 1], fit(f"{rest} {glyphs.more}", width, glyphs)]
    return [tint(part, tone, letters=False) for part in parts]


class StatusLine(Selectable):
    """The status line. It grows to two lines if needed."""

    DEFAULT_CSS = """
    StatusLine {
        height: auto;
        min-height: 1;
        max-height: 2;
        padding: 0 1;
        background: $background;
    }
    """

    def __init__(self) -> None:
        super().__init__()
        self._text = ""
        self._tone: Tone = "plain"
        self._status: tuple[str, Tone] = ("", "plain")
        self._overlaid = False

    @property
    def text(self) -> str:
        """The current message, with key names filled in."""
        return fill_keys(self._text, glyphs_of(self).keys)

    @property
    def status(self) -> str:
        """The message from `show`, even while a notice hides it."""
        return self._status[0]

    def show(self, text: str, tone: Tone = "plain") -> None:
        """Set the status, which is visible unless a notice hides it."""
        changed, self._status = (text, tone) != self._status, (text, tone)
        if changed and not self._overlaid:
            self._display(text, tone)

    def overlay(self, notice: str, tone: Tone) -> None:
        """Hide the status behind a notice, however the status changes. "" shows it again. See `Notices`."""
        self._overlaid = bool(notice)
        self._display(*((notice, tone) if notice else self._status))

    def cover(self, notice: str) -> None:
        """Hide the status behind a notice until the status changes. "" shows it again."""
        self.overlay(notice, "gold")
        self._overlaid = False

    def _display(self, text: str, tone: Tone) -> None:
        if (text, tone) == (self._text, self._tone):
            return
        before = len(self._drawn(self.content_size.width))
        self._text, self._tone = text, tone
        # Redo the layout only if the height has changed.
        self.refresh(layout=len(self._drawn(self.content_size.width)) != before)

    def _drawn(self, width: int) -> list[InkLine]:
        return draw(self._text, self._tone, max(1, width), glyphs_of(self), lines=2)

    @property
    def lines(self) -> int:
        """The current height: 1 or 2."""
        return max(1, len(self._drawn(self.app.size.width - 2)))

    def get_content_height(self, container: object, viewport: object, width: int) -> int:
        return max(1, len(self._drawn(width)))

    def render_line(self, y: int) -> Strip:
        ink = ink_for(self.app)
        width = self.content_size.width
        lines = self._drawn(width)
        line = lines[y] if y < len(lines) else ()
        ground = self.visual_style.rich_style.bgcolor
        on_ground = Style(bgcolor=ground)
        segments = [Segment(text, ink(style) + on_ground) for text, style in line]
        return self.with_selection(Strip(segments).adjust_cell_length(width, ink.blank + on_ground), y)


# The story below the scene, which feedback and other messages replace.


class StoryView(StatusLine):
    """A board's status line. It has the lines that the board gives it, and calls `changed` to ask for more."""

    DEFAULT_CSS = "StoryView { max-height: initial; background: $frame-ground; }"

    def __init__(self, changed: Callable[[], None]) -> None:
        super().__init__()
        self._changed = changed

    def _display(self, text: str, tone: Tone) -> None:
        before = self._text
        super()._display(text, tone)
        if self._text != before:
            self._changed()

    def height_for(self, width: int, text: str | None = None) -> int:
        """The number of lines that a text, or else the current message, takes up."""
        text = spell(self._text if text is None else text, glyphs_of(self))
        return len(wrap_lines(text, width)) if text else 0

    def _drawn(self, width: int) -> list[InkLine]:
        glyphs, height = glyphs_of(self), self.content_size.height
        return draw(self._text, self._tone, max(1, width), glyphs, max(1, height))
