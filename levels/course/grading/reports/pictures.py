"""Puts a picture of the game's board, which the interface has drawn, into the class report."""

from collections.abc import Sequence
from html import escape
from typing import Final

from levels.format.io.sanitize import clean

PICTURE_STYLE: Final = """\
.board { --ink: #ece6da; background: #1d1925; padding: .6rem; overflow-x: auto; print-color-adjust: exact }
.board { font-size: .85rem; line-height: 1.3; width: fit-content; max-width: 100%; box-sizing: border-box }
.board span { color: var(--ink) }
.ink-muted { --ink: #a79fb3 } .ink-gold { --ink: #e0b84c } .ink-attack { --ink: #ff8a5c }
.ink-retreat { --ink: #6db7ff } .ink-lie { --ink: #f06fa6 } .ink-loyal { --ink: #8fd694 }
.ink-network { --ink: #b48ade } .ink-line { --ink: #6e647d } .ink-bold { font-weight: bold }
.ink-solid, .ink-edge { background: var(--ink) } .board .ink-solid { color: #15121b }
"""


Picture = Sequence[Sequence[tuple[str, str]]]
"""Each line is a row of texts, each with the names of its styles."""


def picture_html(picture: Picture) -> str:
    lines = "\n".join("".join(_span(*each) for each in line if each[0]) for line in picture)
    return f'<pre class="board">{lines}</pre>'


def _span(text: str, style: str) -> str:
    classes = " ".join(f"ink-{each}" for each in style.split())
    return f'<span class="{classes}">{escape(clean(text, len(text) + 1))}</span>'
