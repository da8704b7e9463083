"""Cell widths must match those of the rendering library, or borders are misaligned."""

from itertools import chain

from rich import cells

from levels.format.io.sanitize import clean
from tui.view.draw.cells import cell_len, set_cell_size

BLOCKS = (
    (0x20, 0x3400),
    (0xA000, 0xAC10),
    (0xD7A0, 0xD800),
    (0xF900, 0x10000),
    (0x1D300, 0x1D380),
    (0x1F000, 0x1FB00),
)
SIGNS = [chr(code) for code in chain(*(range(*block) for block in BLOCKS)) if chr(code).isprintable()]
"""All but long rows of ideographs."""


def test_every_allowed_character_has_its_rendered_width() -> None:
    differs = [sign for sign in SIGNS if cell_len(sign) != cells.get_character_cell_size(sign)]
    assert [sign for sign in differs if clean(f"a{sign}") == f"a{sign}"] == []


def test_truncation_and_padding_match_the_renderer() -> None:
    for text in ("", "Belisar", "軍は夜明け", "a軍b", "Zoë", "Zoe\u0301x"):
        for width in range(12):
            assert set_cell_size(text, width) == cells.set_cell_size(text, width), (text, width)
