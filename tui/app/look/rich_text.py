"""Helpers for styled text. They colour the orders ATTACK and RETREAT, which are always in capitals."""

import re

from textual.content import Content
from textual.style import Style

from levels.key_text import fill_keys
from tui.textual_internals import active_app
from tui.view.draw.glyphs import UNICODE
from tui.view.draw.lines import InkLine

_ORDER = re.compile(r"\b(ATTACK|RETREAT)\b")
_STYLE = {"ATTACK": "$vote-attack bold", "RETREAT": "$vote-retreat bold"}

_INKS = {
    "muted": "$muted",
    "gold": "$gold",
    "attack": "$vote-attack",
    "retreat": "$vote-retreat",
    "lie": "$traitor",
    "loyal": "$loyal",
    "network": "$network",
    "line": "$line",
    "bold": "bold",
    "under": "underline",
}


def keys_line(*pairs: tuple[str, str]) -> Content:
    """A line of (key, label) pairs, for the bottom of a dialog. Each pair carries its key, for a click."""
    return Content("").join(
        Content.assemble((key, "$gold bold"), (f" {words}   ", "$muted")).stylize(Style.from_meta({"key": key}))
        for key, words in pairs
    )


def styled_line(line: InkLine) -> Content:
    return Content.assemble(*((text, _variables(style)) for text, style in line))


def _variables(style: str) -> str:
    """Translate a drawing's style names to theme variables."""
    return " ".join(_INKS.get(word, "") for word in style.split())


def prose(text: str, style: str = "") -> Content:
    """Style a text, colour its orders and fill in the player's keys. It is never parsed as markup."""
    text = fill_keys(text, getattr(active_app.get(None), "glyphs", UNICODE).keys)
    content = Content.styled(text, style) if style else Content(text)
    for found in _ORDER.finditer(text):
        content = content.stylize(_STYLE[found.group()], found.start(), found.end())
    return content
