"""Recognises files that a later release wrote."""

from typing import Final

FORMAT: Final = 1
"""The newest format that this release reads."""

NEEDS_UPGRADE: Final = "is in a newer format: upgrade Strategikon to use it"


def is_newer(content: object) -> bool:
    """Whether parsed JSON or TOML declares a format that this release does not know yet."""
    return isinstance(content, dict) and type(content.get("format")) is int and content["format"] > FORMAT
