"""The words that plain mode prints in place of key names."""

import re
from typing import Final

from levels.key_text import DEFAULT_KEYS, fill_keys, template, without_keys

_TYPED: Final = {
    "act": "go", "claim": "impossible", "no-orders": "impossible", "forge": "forge", "finish": "finish",
    "undo": "undo", "redo": "redo",
    "restart": "restart", "hint": "hint", "consult": "oracle", "worlds": "worlds", "timeline": "board",
    "next-panel": "board", "describe": "describe", "help": "help", "leave": "leave",
}  # fmt: skip

KEY_WORDS: Final = {
    **DEFAULT_KEYS,
    **{id: f'"{word}"' for id, word in _TYPED.items()},
    "press": "type",
    "cycle": "a number",
    "left-right": "numbers",
}

_PRESS: Final = re.compile(r"\b([Pp])ress(?= \{[a-z-]+\})")
"""The verb before a key in a level's text. The game's own texts have the placeholder `{press}` instead."""


def with_words(text: str) -> str:
    """Fill in a text's keys with what the player types instead."""
    return fill_keys(_PRESS.sub(lambda press: "Type" if press[1] == "P" else "type", template(text)), KEY_WORDS)


def without_pointing(text: str) -> str:
    """One of the game's own instructions, without the sentences about moving around the screen."""
    return without_keys(text, ("pointing", "cycle", "left-right"))
