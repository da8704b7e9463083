"""The symbols with which a widget draws."""

from textual.widget import Widget

from tui.view.draw.glyphs import UNICODE, Glyphs


def glyphs_of(widget: Widget) -> Glyphs:
    return getattr(widget.app, "glyphs", UNICODE)
