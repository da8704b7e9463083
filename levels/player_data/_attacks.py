"""On the main path, its attack completes a page. Only the fix wins its game, so a setting records that."""

from collections.abc import Mapping
from typing import Final

ATTACKS: Final = "path-attacks"
"""The name of a personal setting, with words such as "bad-sensor:3" for a page and the stars of its attack."""


def attack_stars(setting: object) -> dict[str, int]:
    words = (each.rpartition(":") for each in str(setting or "").split())
    return {id: int(stars) for id, _, stars in words if stars in ("1", "2", "3")}


def attacks_setting(stars: Mapping[str, int]) -> str:
    return " ".join(f"{id}:{number}" for id, number in stars.items())
