"""On the main path, its attack completes a page. Only the fix wins its game, so a setting records that."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Final

from levels.player_data.progress import Progress

ATTACKS: Final = "path-attacks"
"""The name of a personal setting, with words such as "bad-sensor:3" for a page and the stars of its attack."""


def attack_stars(setting: object) -> dict[str, int]:
    words = (each.rpartition(":") for each in str(setting or "").split())
    return {id: int(stars) for id, _, stars in words if stars in ("1", "2", "3")}


def attacks_setting(stars: Mapping[str, int]) -> str:
    return " ".join(f"{id}:{number}" for id, number in stars.items())


def on_path(progress: Progress) -> Progress:
    """The progress as the main path counts it: a page is won by its attack, and has nothing to resume."""
    if not progress._attacks:
        return progress
    stars = {id: max(number, progress.stars(id)) for id, number in progress._attacks.items()}
    left = tuple(each for each in progress.unfinished if each.level_id not in stars)
    return replace(progress, unfinished=left, _stars={**progress._stars, **stars}, _attacks={})
