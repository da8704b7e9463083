"""Cell widths must match those of the rendering library, or borders are misaligned."""

from rich import cells

from tui.view.draw.cells import cell_len, set_cell_size

FAMILY = "\U0001f468\u200d\U0001f469\u200d\U0001f467"


def test_joined_emoji_are_as_wide_as_one() -> None:
    assert cell_len(FAMILY) == 2
    assert set_cell_size(f"{FAMILY}abc", 3) == f"{FAMILY}a"


def test_truncation_and_padding_match_the_renderer() -> None:
    for text in ("", "Belisar", "軍は夜明け", "a軍b", "Zoë", "Zoe\u0301x"):
        for width in range(12):
            assert set_cell_size(text, width) == cells.set_cell_size(text, width), (text, width)
