"""Finds the names of a page that the game would mistake for its own.

`check` reports them. The reader does not, so that packs that are handed out still open.
"""

from collections.abc import Collection, Iterator

from engine.checker.world.goals import JAM, TIMER_FLOOD, UNASKED
from engine.language.setup import CRASHES, HISTORY_NAMES
from levels.format.io.problems import Problem
from levels.format.io.toml_positions import Path
from levels.format.page.tables import PageFile


def name_clashes(file: PageFile) -> Iterator[Problem]:
    page = file.page
    in_goals = {"it", "traitors", CRASHES, *(HISTORY_NAMES if file.service else ())}
    taken = {*in_goals, *(f"{role}s" for role in file.roles), "me", "sender"}
    taken.update(["round"] if page.rounds else [], ["number"] if file.service else [])
    for key, names in (("cast", page.cast), ("constants", page.constants), ("inputs", page.inputs)):
        yield from _clashes(("page", key), names, taken)
    yield from _clashes(("goals",), file.goals, (JAM, TIMER_FLOOD, UNASKED))
    for id_, role in file.roles.items():
        if f"{id_}s" in in_goals:
            yield Problem(("roles", id_), f"in a goal, “{id_}s” already means something else: rename this role")
        yield from _clashes(("roles", id_, "deeds"), role.deeds, ("start_timer", "cancel_timer"))
        for name, deed in role.deeds.items() if file.service else ():
            for field in (each for each in deed.fields if each in ("kind", "process")):
                yield Problem(("roles", id_, "deeds", name, "fields"), _message(field))


def _clashes(path: Path, names: Collection[str], taken: Collection[str]) -> Iterator[Problem]:
    return (Problem((*path, name), _message(name)) for name in names if name in taken)


def _message(name: str) -> str:
    return f"“{name}” already means something else: rename it"
