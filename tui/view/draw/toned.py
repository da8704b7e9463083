"""Texts whose parts have tones, so that a picture can colour them without reading them."""

from collections.abc import Iterable, Iterator
from typing import Final

from tui.view.draw.cells import cell_len


class _Toned(str):
    """`tones` has the tone of each character, or "". Any operation of `str` gives a text without tones."""

    tones: tuple[str, ...]


def toned(text: str, tones: Iterable[str]) -> str:
    found = _Toned(text)
    found.tones = tuple(tones)
    return found


def in_tone(text: str, tone: str) -> str:
    return toned(text, [tone] * len(text))


YOU: Final = in_tone("you", "gold")
YOUR: Final = in_tone("your", "gold")


def tones_of(text: str) -> tuple[str, ...]:
    return text.tones if isinstance(text, _Toned) else ("",) * len(text)


def joined(*parts: str, between: str = "") -> str:
    """Like `str.join`, but the parts keep their tones."""
    pieces = [piece for each in parts for piece in (between, each)][1:]
    return toned("".join(pieces), (tone for each in pieces for tone in tones_of(each)))


def lines_of(text: str) -> Iterator[str]:
    start = 0
    for line in text.splitlines():
        yield toned(line, tones_of(text)[start : start + len(line)])
        start += len(line) + 1


# Lines that have several wordings, for several widths.

CAMP_WIDTH = 26

Caption = tuple[str, ...]
"""Alternative wordings of one line, longest first."""


def wording_for(caption: Caption, width: int) -> str:
    """The first wording that fits, or else the last one."""
    return next((text for text in caption if cell_len(text) <= width), caption[-1])


def check_title(checker: str, author: str, what: str) -> str:
    """The title of a cross-check, such as "L2 checks your note:"."""
    return joined(checker, " checks ", YOUR if author is YOU else f"{author}'s", f" {what}:")
