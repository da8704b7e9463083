"""On the main path, its attack completes a page. Only the fix wins its game, so a setting records that."""

from collections.abc import Mapping
from dataclasses import replace
from types import MappingProxyType
from typing import Final

from levels.format.upgrade.splits import SPLIT_FROM
from levels.store.progress import Progress

ATTACKS: Final = "path-attacks"
"""The name of a personal setting, with words such as "bad-sensor:3" for a page and the stars of its attack."""


def attack_stars(setting: object) -> dict[str, int]:
    words = (each.rpartition(":") for each in str(setting or "").split())
    return {id: int(stars) for id, _, stars in words if stars in ("1", "2", "3")}


def attacks_setting(stars: Mapping[str, int]) -> str:
    return " ".join(f"{id}:{number}" for id, number in stars.items())


def best_attacks(one: object, other: object) -> str:
    """The setting with the better stars of two."""
    ours, theirs = attack_stars(one), attack_stars(other)
    return attacks_setting({id: max(ours.get(id, 0), theirs.get(id, 0)) for id in ours | theirs})


def on_path(progress: Progress, successors: Mapping[str, str] = MappingProxyType({})) -> Progress:
    """The progress as the main path counts it. A page is won by its attack, and has nothing to resume.

    A level also has the stars of the retired ones that `successors` maps to it.
    """
    stars = dict(progress._stars)
    parts = ((old, new) for new, olds in SPLIT_FROM.items() for old in olds if old in successors)
    heirs = (*successors.items(), *parts)
    earned = (*progress._attacks.items(), *((new, progress.stars(old)) for old, new in heirs))
    for id, number in (each for each in earned if each[1]):
        stars[id] = max(number, stars.get(id, 0))
    left = tuple(each for each in progress.unfinished if each.level_id not in progress._attacks)
    is_same = stars == progress._stars and not progress._attacks
    return progress if is_same else replace(progress, unfinished=left, _stars=stars, _attacks={})
