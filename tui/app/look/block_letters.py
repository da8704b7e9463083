"""A small bitmap font, drawn with block characters, for lecture hall projectors."""

from typing import Final

_ROWS: Final = 5
_SHAPES: Final = {
    "A": "010 101 111 101 101", "B": "110 101 110 101 110", "C": "011 100 100 100 011",
    "D": "110 101 101 101 110", "E": "111 100 110 100 111", "F": "111 100 110 100 100",
    "G": "0111 1000 1011 1001 0111", "H": "101 101 111 101 101", "I": "1 1 1 1 1",
    "J": "001 001 001 101 010", "K": "1001 1010 1100 1010 1001", "L": "100 100 100 100 111",
    "M": "10001 11011 10101 10001 10001", "N": "1001 1101 1011 1001 1001", "O": "0110 1001 1001 1001 0110",
    "P": "110 101 110 100 100", "Q": "0110 1001 1001 1010 0101", "R": "110 101 110 101 101",
    "S": "011 100 010 001 110", "T": "111 010 010 010 010", "U": "101 101 101 101 111",
    "V": "101 101 101 101 010", "W": "10001 10001 10101 11011 10001", "X": "101 101 010 101 101",
    "Y": "101 101 010 010 010", "Z": "111 001 010 100 111",
    "0": "111 101 101 101 111", "1": "010 110 010 010 111", "2": "111 001 111 100 111",
    "3": "111 001 011 001 111", "4": "101 101 111 001 001", "5": "111 100 111 001 111",
    "6": "111 100 111 101 111", "7": "111 001 010 010 010", "8": "111 101 111 101 111",
    "9": "111 101 111 001 111",
    "?": "110 001 010 000 010", "!": "1 1 1 0 1", ".": "0 0 0 0 1", ",": "00 00 00 01 10",
    "'": "1 1 0 0 0", "’": "1 1 0 0 0", "-": "00 00 11 00 00",
    "_": "000 000 000 000 111", ":": "0 1 0 1 0", " ": "00 00 00 00 00",
}  # fmt: skip
"""Each character as five rows of pixels."""

SIZES: Final = (4, 2, 1)
"""The pixel sizes: a pixel is this many cells wide, and half as many rows high."""

_HALVES: Final = {(False, False): " ", (True, False): "▀", (False, True): "▄", (True, True): "█"}


def _pixel_rows(text: str) -> list[str]:
    """A line of text as five rows of pixels."""
    shapes = [_SHAPES[letter].split() for letter in text]
    return ["0".join(shape[row] for shape in shapes) for row in range(_ROWS)]


def _render_line(text: str, size: int, ascii: bool) -> list[str]:
    """A line of text in block letters. In ASCII there are no half blocks, so the size must be even."""
    rows = ["".join(dot * size for dot in row) for row in _pixel_rows(text) for _ in range(size)]
    if ascii:
        return ["".join("#" if dot == "1" else " " for dot in row) for row in rows[::2]]
    rows += ["0" * len(rows[0])] * (len(rows) % 2)
    return [
        "".join(_HALVES[up == "1", low == "1"] for up, low in zip(*pair, strict=True))
        for pair in zip(rows[::2], rows[1::2], strict=True)
    ]


def _wrap(words: list[str], size: int, width: int) -> list[str]:
    """Wrap the words to `width` cells at this pixel size."""
    lines: list[str] = []
    for word in words:
        longer = f"{lines[-1]} {word}" if lines else word
        if lines and len(_pixel_rows(longer)[0]) * size <= width:
            lines[-1] = longer
        else:
            lines.append(word)
    return lines


def block_letters(text: str, width: int, height: int, ascii: bool = False) -> list[str]:
    """Render text in the largest block letters that fit, or return [] if none do.

    All rows have the same length, so they stay aligned when centred.
    """
    words = text.upper().split()
    if not words or any(letter not in _SHAPES for word in words for letter in word):
        return []
    for size in SIZES:
        if ascii and size == 1:
            continue
        lines = _wrap(words, size, width)
        parts = [_render_line(line, size, ascii) for line in lines]
        longest = max(len(part[0]) for part in parts)
        rows = [row.center(longest) for part in parts for row in (" " * longest, *part)][1:]
        if longest <= width and len(rows) <= height:
            return rows
    return []
