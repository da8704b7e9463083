"""An output filter for ASCII-only terminals. It preserves the width of every character."""

from rich.segment import Segment
from textual.color import Color
from textual.filter import LineFilter

from tui.app.look.spelling import to_ascii


class AsciiFilter(LineFilter):
    def apply(self, segments: list[Segment], background: Color) -> list[Segment]:
        return [Segment(to_ascii(text), style, control) for text, style, control in segments]
