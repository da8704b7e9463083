"""The space on an 80x24 briefing page that shows a panel beside the bet."""

from tui.view.board.model import Panel
from tui.view.draw.body import RenderContext, drawn
from tui.view.draw.lines import wrap

WIDTH = 74

LINES = 18
"""The height available for the text, panel, question and options."""

QUESTION_WIDTH = 64
"""The width of the question and of each option, which have a label or marker on their left."""


def lines_needed(text: str, panel: Panel, question: str, options: tuple[str, ...]) -> int:
    shown = len(drawn(panel.body, RenderContext(WIDTH, lit=False)).lines)
    prose = sum(len(wrap(line, WIDTH)) for line in text.strip().splitlines())
    return shown + prose + sum(len(wrap(each, QUESTION_WIDTH)) for each in (question, *options))
