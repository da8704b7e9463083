"""Hides what would give away a page's attack from a student who opens their file in an editor."""

from typing import Any, Final

_HIDDEN: Final = "The game shows this text."


def without_spoilers(page: dict[str, Any]) -> dict[str, Any]:
    """Leaves out the enemy's playbook, the hints, and the texts that explain the bug. It is still a level."""
    return {
        **without(page, "simulation", "hint", "recap", "summary"),
        "idea": _HIDDEN,
        "theorem": _HIDDEN,
        "text": {**page["text"], "won": _HIDDEN},
        "attack": without(page["attack"], "broken", "hints", "guide", "cursor"),
    }


def without(table: dict[str, Any], *keys: str) -> dict[str, Any]:
    return {key: value for key, value in table.items() if key not in keys}
