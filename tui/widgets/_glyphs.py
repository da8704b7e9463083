"""The symbols with which a widget draws."""

from textual.widget import Widget

from tui.view._columns.names import with_names
from tui.view.panels.glyphs import UNICODE, Glyphs


def glyphs_of(widget: Widget) -> Glyphs:
    """Those of the app. On a board in columns, they also give every text the generals' names."""
    labels = getattr(widget.screen, "_labels", ()) if widget.is_attached else ()
    return with_names(getattr(widget.app, "glyphs", UNICODE), labels)
