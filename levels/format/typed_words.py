"""Normalizes keywords as people type them: the game shows ATTACK in capitals, and a file has `attack`."""

import re
import unicodedata
from dataclasses import replace
from typing import Any, Final

from levels.format.io.toml_source import Source

_KEYS: Final = {
    "about",
    "agent",
    "asks",
    "break",
    "claim",
    "decide",
    "decides",
    "expect",
    "fill",
    "judge",
    "keep",
    "kind",
    "law",
    "make",
    "measure",
    "order",
    "orders",
    "role",
    "saying",
    "sees",
    "words",
}
"""The keys whose values are keywords. In `[scenario]`, every string is one."""
_NAME: Final = re.compile(r"[A-Z][0-9]*\Z")
"""A general's name, such as L3. It is never a keyword, and the error should show what was typed."""
_WORD: Final = re.compile(r"[a-z0-9]+(-[a-z0-9]+)*\Z")


def with_plain_words(source: Source) -> Source:
    """Convert the keywords in a level or scenario file to lower case, and strip surrounding spaces."""
    return replace(source, data=_plain(source.data, False, False))


def _plain(value: Any, is_word: bool, in_scenario: bool) -> Any:
    if isinstance(value, dict):
        return {
            key: _plain(item, in_scenario or key in _KEYS, in_scenario or key == "scenario")
            for key, item in value.items()
        }
    if isinstance(value, list):
        return [_plain(item, is_word, in_scenario) for item in value]
    if is_word and isinstance(value, str) and not _NAME.match(value):
        plain = unicodedata.normalize("NFKC", value).strip(" .").lower()
        return plain if _WORD.match(plain) else value
    return value
