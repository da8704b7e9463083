"""Names a student's drafts and settings after their ID, so that the names mean the same in every folder.

A name without an ID belongs to `Students.unnamed`. Up to release 1.0.0, that student saved all work under such
names, so they must get their owner's ID before they go to another folder.
"""

import re
import zlib
from collections.abc import Iterable, Mapping
from typing import Any, Final

from levels.store.progress import ATTACKS, best_attacks

_PERSONAL: Final = (
    *(ATTACKS, "best-streak", "homework", "hall"),
    *("chapters", "lesson-end", "path-end", "page-track", "bug-track", "systems-track"),
)
"""The settings that each student has for themselves. `hall` has one for each level, as in `hall.last-word`."""
_DRAFT: Final = re.compile(r"(?P<stem>(?P<level>[^.]+?)(-[0-9a-f]{8})?)(?P<rest>\..*)")


def personal_key(student: str, name: str) -> str:
    return f"{student.casefold()}/{name}" if student else name


def draft_stem(level: str, student: str, pack: str) -> str:
    key = personal_key(student, pack)
    return f"{level}-{zlib.crc32(key.encode(errors='replace')):08x}" if key else level


def owned_draft(file: str, owner: str, packs: Iterable[str]) -> str:
    """The owner's name for a draft or copy that has no ID in its name. Any other name is returned as it is.

    A name has only a checksum of its pack's ID, so `packs` lists the candidates.
    """
    if found := _DRAFT.fullmatch(file):
        level = found["level"]
        # A level file is a pack with the ID of its level.
        for pack in ("", level, *packs):
            if found["stem"] == draft_stem(level, "", pack):
                return draft_stem(level, owner, pack) + found["rest"]
    return file


def owned_symbols(lines: bytes, owner: str) -> bytes:
    """The explained symbols, with the owner's ID in each line that has none. A symbol has one slash itself."""
    prefix = personal_key(owner, "").encode()
    return b"".join(each if each.count(b"/") > 1 else prefix + each for each in lines.splitlines(keepends=True))


def is_personal(name: str) -> bool:
    return "/" not in name and name.partition(".")[0] in _PERSONAL


def merged_setting(key: str, ours: Any, theirs: Any) -> Any:
    """Of two values, ours is kept, except that an attack keeps its better stars."""
    if ours is None:
        return theirs
    return best_attacks(ours, theirs) if key.rpartition("/")[2] == ATTACKS else ours


def owned_settings(settings: Mapping[str, Any], owner: str) -> dict[str, Any]:
    """The settings, with the owner's ID in each personal key that has none."""
    owned = {key: value for key, value in settings.items() if not is_personal(key)}
    for name in filter(is_personal, settings):
        key = personal_key(owner, name)
        owned[key] = merged_setting(key, settings[name], owned.get(key))
    return owned


def copied_settings(settings: Mapping[str, Any], old: str, new: str, unnamed: str) -> dict[str, Any]:
    """The settings, with a copy of one student's personal ones for another. `unnamed` is as in `Students`."""
    copied = owned_settings(settings, unnamed)
    for key, value in [*copied.items()]:
        if is_personal(name := key.rpartition("/")[2]) and key == personal_key(old, name):
            own = personal_key(new, name)
            copied[own] = merged_setting(own, copied.get(own), value)
    return copied
