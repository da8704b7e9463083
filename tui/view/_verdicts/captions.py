"""Lines that have several wordings, for several widths."""

from tui.view.panels.cells import cell_len

CAMP_WIDTH = 26

Caption = tuple[str, ...]
"""Alternative wordings of one line, longest first."""


def wording_for(caption: Caption, width: int) -> str:
    """The first wording that fits, or else the last one."""
    return next((text for text in caption if cell_len(text) <= width), caption[-1])
