"""Assignments: the levels of a pack as one student gets them, in one small file."""

import hashlib
import re
import unicodedata
from collections import Counter
from collections.abc import Callable, Iterable
from typing import Any, Final

from levels.course.archive import archive_of, with_scrambled
from levels.course.identity import same_id
from levels.course.night_marks import has_attack
from levels.course.pack import ASSIGNMENT_FILE, PACK_FILE, Pack, digest_of
from levels.course.variants import VERSION, variant, variants
from levels.format.io.toml_text import toml_text
from levels.format.level import Level
from levels.game.stars import best_lines

SUFFIX: Final = ".assignment"

_STEM: Final = 80
"""The maximum length of a file name without its extension."""
_RESERVED: Final = re.compile(r"(con|prn|aux|nul|com\d|lpt\d)(\..*)?\Z", re.IGNORECASE)
"""The names that Windows reserves for devices, whatever the extension."""


def assigned_level(pack: Pack, id: str, key: bytes, student: str, version: int = VERSION) -> Level:
    """A student's variant of a pack's level. Raises `ValueError` for an unknown `version`."""
    level = pack.level(id)
    return level if id in pack.alike else variant(level, key, student, version)


def variants_in(pack: Pack, id: str) -> tuple[Level, ...]:
    """Every variant of a pack's level that a student can get."""
    level = pack.level(id)
    return (level,) if id in pack.alike else tuple(map(pack.under_own_rules, variants(level)))


def assignment_of(pack: Pack, key: bytes, student: str, name: str = "") -> bytes:
    """A student's assignment: a pack of their own variants, without readable solutions."""
    levels = [assigned_level(pack, id, key, student) for id in pack.ids]
    about: dict[str, Any] = {"format": 1, "student": student}
    if name:
        about["name"] = name
    about |= {"pack": pack.id, "pack_digest": pack.digest, "version": VERSION}
    about["digest"] = digest_of(pack.id, levels)
    files = level_files(levels, pack.gives_solution) | head_files(pack.head)
    return archive_of({**files, ASSIGNMENT_FILE: toml_text(about)})


def level_files(levels: Iterable[Level], gives_solution: Callable[[str], bool]) -> dict[str, bytes]:
    """The files for these levels in a student's pack. What the hints need of a solution is scrambled."""
    files: dict[str, bytes] = {}
    for level in levels:
        readable, complete = readable_text(level), toml_text(students_data(level, gives_solution(level.id)))
        files |= with_scrambled(f"{level.id}.toml", readable, complete)
    return files


def readable_text(level: Level) -> str:
    """The level file as a student may see it in an editor: no solutions, wrong designs or comments."""
    data = students_data(level, False)
    return toml_text(without_spoilers(data) if has_attack(level) else data)


def students_data(level: Level, move_hints: bool) -> dict[str, Any]:
    """Format 3 needs the length of each night's solution, and the solutions that students start from."""
    data = without_solution(level, move_hints)
    if len(data.get("hint", ())) > len(level.hints):
        data["hint"] = [hint for hint in data["hint"] if not hint.get("outline")]
    for at, stage in enumerate(level.stages if level.is_marked_by_night else ()):
        if (best := best_lines(stage)) is not None:
            data["night"][at]["best_lines"] = best
        if at < level.first_stage and (solution := level.data["night"][at].get("solution")):
            data["night"][at]["solution"] = solution
    return data


def head_files(head: dict[str, Any]) -> dict[str, bytes]:
    return {PACK_FILE: toml_text(head).encode()}


def without_solution(level: Level, move_hints: bool = True) -> dict[str, Any]:
    """The content of a level file without its solutions, or whether each goal is reachable.

    With `move_hints`, nights keep the orders that those hints lead to.
    """
    data = {key: value for key, value in level.data.items() if key != "reference"}
    if "page" in data:
        attack = {"attack": without(data["attack"], "solution")} if "attack" in data else {}
        return without(data, "protocol", "solutions_from") | attack
    if "night" in data:
        return {**data, "night": [_night_for_students(each, move_hints) for each in data["night"]]}
    if "stage" in data:
        return {**data, "stage": [_stage_without_solution(stage) for stage in data["stage"]]}
    return _stage_without_solution(data)


def _night_for_students(night: dict[str, Any], move_hints: bool) -> dict[str, Any]:
    """Hints that give the move lead to the solution, or to the wrong designs if no orders can hold."""
    needed = ("wrong" if night.get("impossible") else "solution", "lessons") if move_hints else ()
    spoilers = {"solution", "wrong", "lessons"}.difference(needed)  # A lesson's condition lists winning lines.
    return {key: value for key, value in night.items() if key not in spoilers}


def _stage_without_solution(tables: dict[str, Any]) -> dict[str, Any]:
    found = {key: value for key, value in tables.items() if key != "reference"}
    return {**found, "goal": {key: value for key, value in found["goal"].items() if key != "expect"}}


def file_names(students: Iterable[str]) -> dict[str, str]:
    """Map student IDs to file names that are safe on every system and in email.

    Accents and symbols are removed. If two IDs then collide, a short hash tells them apart.
    """
    ids = tuple(students)
    stems = {id: file_stem(id) for id in ids}
    count = Counter(stem.lower() for stem in stems.values())
    return {
        id: f"{stem}{id_suffix(id) if count[stem.lower()] > 1 and stem != id else ''}{SUFFIX}"
        for id, stem in stems.items()
    }


def submission_name(pack: str, student: str) -> str:
    return f"{pack}-{file_stem(student)}.jsonl" if student else f"{pack}.jsonl"


def file_stem(id: str) -> str:
    plain = "".join(c for c in unicodedata.normalize("NFKD", id) if not unicodedata.combining(c))
    stem = re.sub(r"[^A-Za-z0-9@+_.-]+", "-", plain).strip("-. ")[:_STEM]
    if len(stem) < len(id) / 2:
        # Almost nothing is left of a name in a non-Latin script.
        return f"student{id_suffix(id)}"
    return f"student-{stem}" if _RESERVED.match(stem) else stem


def id_suffix(id: str) -> str:
    return "-" + hashlib.sha256(same_id(id).encode()).hexdigest()[:6]


# Hides what would give away a page's attack from a student who opens their file in an editor.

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
