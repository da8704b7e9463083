"""Lines that have several wordings, for several widths."""

from tui.view.draw.cells import cell_len
from tui.view.verdicts.toned import YOU, YOUR, joined

CAMP_WIDTH = 26

Caption = tuple[str, ...]
"""Alternative wordings of one line, longest first."""


def wording_for(caption: Caption, width: int) -> str:
    """The first wording that fits, or else the last one."""
    return next((text for text in caption if cell_len(text) <= width), caption[-1])


def check_title(checker: str, author: str, what: str) -> str:
    """The title of a cross-check, such as "L2 checks your note:"."""
    return joined(checker, " checks ", YOUR if author is YOU else f"{author}'s", f" {what}:")
