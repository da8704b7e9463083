"""The one name that each general has on a board in columns. Files, scripts and plain mode keep their labels."""

import re
from collections.abc import Iterable
from dataclasses import replace
from functools import lru_cache
from typing import Final

from levels.given_names import given_name
from tui.view.panels.glyphs import Glyphs

_LIEUTENANTS: Final = "Geta Numa Otho Remus Livy Pliny Cato Ovid Sulla Varro Galba Piso Nerva"
_BY_LABEL: Final = {"C": "Caesar", "G0": "Dio"} | {
    f"{rank}{number}": name for rank in "LG" for number, name in enumerate(_LIEUTENANTS.split(), 1)
}
_NAMES: Final = _BY_LABEL | {given_name(label): name for label, name in _BY_LABEL.items()}

Renaming = tuple[str, ...]
"""The labels that a board replaces."""


def name_of(label: str) -> str:
    return _NAMES.get(label, label)


def renaming_for(labels: Iterable[str]) -> Renaming:
    """Nothing is replaced in a cast that already has one of the names, since two men would share it."""
    cast = set(labels)
    own = {each for label in cast for each in (label, given_name(label)) if name_of(each) != each}
    if cast & {name_of(each) for each in own}:
        return ()
    if "L1" in cast:  # A text may compare this army with a larger one.
        own |= {label for label, name in _BY_LABEL.items() if label[0] == "L" and name not in cast}
    return tuple(sorted(own))


@lru_cache(maxsize=16)
def _pattern(labels: Renaming) -> re.Pattern[str]:
    one = "|".join(labels)
    return re.compile(rf"\bCaesar \(C\)|\b(?:[LG]\d+ (?=[A-Z][a-z]+us\b))?({one})\b")


def renamed(text: str, labels: Renaming) -> str:
    """A text with names in place of labels. "L2 Secundus" and "Caesar (C)" each become one name."""
    return _pattern(labels).sub(lambda found: name_of(found[1] or "C"), text) if labels else text


@lru_cache(maxsize=16)
def with_names(glyphs: Glyphs, labels: Renaming) -> Glyphs:
    """Symbols with which every text gets these names when it is spelled."""
    return replace(glyphs, _rename=lambda text: renamed(text, labels)) if labels else glyphs
