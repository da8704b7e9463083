"""The player's winning cards beside their code, for the ending of a night with `shows_code`."""

from collections.abc import Iterator, Sequence
from itertools import zip_longest
from textwrap import wrap as wrap_code
from typing import Final, NamedTuple

from levels.cards.text.writing import heading
from levels.format.io.sanitize import clean
from levels.game.position import Position
from levels.tasks.orders import StandingOrders
from tui.view.debugger.highlight import highlighted
from tui.view.draw.glyphs import Glyphs, spell
from tui.view.draw.lines import InkLine, pad, wrap

TITLE: Final = "Your cards, as code"
_INDENT: Final = "  "


class Pair(NamedTuple):
    """A block's heading or a card, in words and in code."""

    words: str
    code: str
    is_heading: bool = False


def pairs_of(position: Position) -> Iterator[Pair]:
    task = position.turns.model
    if position.status == "lost" or not isinstance(task, StandingOrders) or not task.night.shows_code:
        return
    for block in (night := task.night).open:
        yield Pair(night.headings[block], heading(night, block), is_heading=True)
        for line in position.run.now.orders[block]:
            card, setting = night.cards[line.card], line.setting
            yield Pair(card.text.replace("[…]", card.settings[setting]), card.code[setting].source.strip())


def side_by_side(pairs: Sequence[Pair], width: int, glyphs: Glyphs) -> Iterator[InkLine]:
    left = width * 2 // 5
    for at, (words, code, is_heading) in enumerate(pairs):
        indent, style = ("", "plain bold") if is_heading else (_INDENT, "plain")
        texts = wrap(spell(words, glyphs), left - len(indent) - 1)
        rows = [row for line in code.split("\n") for row in _rows(indent + clean(line), width - left - 2)]
        if at and is_heading:
            yield ()
        for text, row in zip_longest(texts, rows, fillvalue=""):
            yield ((pad(indent + text, left, glyphs), style), (f"{glyphs.wall} ", "line"), *highlighted(row))


def _rows(line: str, width: int) -> list[str]:
    margin = line.removesuffix(line.lstrip())
    return wrap_code(line, width, subsequent_indent=margin + 2 * _INDENT, break_on_hyphens=False)
