"""Measures text in terminal cells, as Rich does when it paints the screen.

Rich is imported only for text that is not ASCII, so most commands start without it.
"""

from functools import lru_cache


def cell_len(text: str) -> int:
    return len(text) if text.isascii() else _unicode_width(text)


@lru_cache(maxsize=4096)
def _unicode_width(text: str) -> int:
    from rich import cells

    return cells.cell_len(text)


def set_cell_size(text: str, width: int) -> str:
    """Crop or pad text to exactly this width. Half of a wide character becomes a space."""
    if text.isascii():
        return text[: max(0, width)].ljust(width)
    from rich import cells

    return cells.set_cell_size(text, width)
