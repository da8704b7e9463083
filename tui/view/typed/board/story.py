"""The story below the board of an attack."""

from collections.abc import Sequence

from tui.view.draw.code_lines import paragraph_lines
from tui.view.draw.glyphs import Glyphs, spell
from tui.view.draw.lines import InkLine, Span


def story_lines(paragraphs: Sequence[Sequence[Span]], width: int, glyphs: Glyphs) -> list[InkLine]:
    """A rule, and below it the wrapped paragraphs."""
    spelled = ([(spell(words, glyphs), style) for words, style in each] for each in paragraphs)
    text = [((" ", "plain"), *line) for each in spelled for line in paragraph_lines(each, width - 2)]
    return [((f" {glyphs.rule * (width - 2)}", "line"),), *text]
