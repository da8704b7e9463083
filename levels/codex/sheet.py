"""The revision sheet: algorithms and their levels' words, as one HTML file to print."""

from collections.abc import Iterator, Sequence
from html import escape
from typing import Final

from levels.codex.algorithms import Algorithm
from levels.printable import document

_TITLE: Final = "Distributed algorithms: revision sheet"
_STYLE: Final = """
body { font: 13px/1.35 system-ui, sans-serif; max-width: 48rem; margin: 2rem auto; padding: 0 1rem }
section { break-inside: avoid; border-top: 1px solid #999 } h1 { font-size: 1.4rem }
h2 { font-size: 1.1rem; margin: .6rem 0 .3rem } p, ol { margin: .25rem 0 } small { color: #444 }
"""


def revision_sheet(won: Sequence[Algorithm]) -> str:
    sections = ("<section>" + "\n".join(_section(each)) + "</section>" for each in won)
    return document(_TITLE, _STYLE, f"<h1>{_TITLE}</h1>\n" + "\n".join(sections))


def _section(algorithm: Algorithm) -> Iterator[str]:
    yield f"<h2>{escape(algorithm.title)} <small>({escape(algorithm.source)})</small></h2>"
    yield from (f"<p><b>{head}:</b> {escape(text)}</p>" for head, text in algorithm.summary)
    yield "<ol>"
    yield from (f"<li>{escape(e.text)} <small>({escape(e.origin)})</small></li>" for e in algorithm.rules)
    yield "</ol>"
    yield f"<p><small><b>In the game:</b> {escape(algorithm.story_words)}</small></p>"
