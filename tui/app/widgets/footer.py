"""The footer: the available keys and their labels."""

from collections.abc import Iterable, Sequence

from rich.cells import cell_len
from textual.strip import Strip

from tui.app.widgets.selectable import Selectable
from tui.view.draw.glyphs import UNICODE, Glyphs, spell
from tui.view.draw.lines import InkLine, Span

GAP = 3
_ROOMY = 100
"""The width from which a board's keys always fit with the wider gap."""

ANY_KEY = "any key"
"""Takes the place of a key's name while a film plays."""


def draw(keys: Sequence[tuple[str, str]], width: int, glyphs: Glyphs, max_gap: int = GAP) -> InkLine:
    """Render as many keys as fit, narrowing the gaps first and then dropping keys from the end."""
    shown = list(keys)
    while shown:
        words = sum(cell_len(key) + 1 + cell_len(text) for key, text in shown)
        gaps = len(shown) - 1
        gap = next((gap for gap in (max_gap, 2) if words + gap * gaps <= width), 0)
        if gap:
            break
        shown.pop()
    spans: list[Span] = []
    for key, text in shown:
        if spans:
            spans.append((" " * gap, "plain"))
        spans += [(spell(key, glyphs), "gold bold"), (" " + spell(text, glyphs), "muted")]
    return tuple(spans)


class FooterLine(Selectable):
    DEFAULT_CSS = """
    FooterLine {
        height: 1;
        padding: 0 1;
        background: $frame-ground;
    }
    """

    def __init__(self, steady: bool = False) -> None:
        """If `steady`, the gaps do not depend on the keys, so that a new key does not move the others."""
        super().__init__()
        self._steady = steady
        self._keys: tuple[tuple[str, str], ...] = ()

    def show(self, keys: Iterable[tuple[str, str]]) -> None:
        """Show (key, label) pairs, most important first."""
        now = tuple(keys)
        if now != self._keys:
            self._keys = now
            self.refresh()

    @property
    def _line(self) -> InkLine:
        width = self.content_size.width
        gap = 2 if self._steady and width < _ROOMY else GAP
        return draw(self._keys, width, getattr(self.app, "glyphs", UNICODE), gap)

    def render_line(self, y: int) -> Strip:
        return self.strip_of(self._line, self.content_size.width, y)
