"""Measures text in terminal cells, with the same results as Rich but without importing it."""

import unicodedata
from functools import lru_cache
from typing import Final

_JOINED: Final = ((0x1160, 0x11FF), (0xD7B0, 0xD7FF), (0x1F3FB, 0x1F3FF))
"""Characters that join the one before them: Hangul vowels and finals, and skin tones."""

_WIDE: Final = ((0x2630, 0x2637), (0x268A, 0x268F), (0x4DC0, 0x4DFF), (0x1D300, 0x1D376))
"""Characters that are wide since Unicode 16, which older Python versions do not know."""


def cell_len(text: str) -> int:
    return len(text) if text.isascii() else _unicode_width(text)


@lru_cache(maxsize=4096)
def _unicode_width(text: str) -> int:
    return sum(map(_char_width, text))


@lru_cache(maxsize=4096)
def _char_width(char: str) -> int:
    code = ord(char)
    if unicodedata.category(char)[0] in "MC" or _within(code, _JOINED):
        return 0
    return 2 if unicodedata.east_asian_width(char) in "WF" or _within(code, _WIDE) else 1


def _within(code: int, ranges: tuple[tuple[int, int], ...]) -> bool:
    return any(first <= code <= last for first, last in ranges)


def set_cell_size(text: str, width: int) -> str:
    """Crop or pad text to exactly this width. Half of a wide character becomes a space."""
    if text.isascii():
        return text[: max(0, width)].ljust(width)
    kept, used = [], 0
    for char in text:
        size = _char_width(char)
        if used + size > width:
            break
        kept.append(char)
        used += size
    return "".join(kept) + " " * (width - used)
