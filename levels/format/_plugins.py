"""Finds the modules that level files name: tasks, judges and arguments."""

from collections.abc import Mapping
from functools import cache
from importlib import import_module
from pkgutil import iter_modules
from typing import Final

_PRIVATE: Final = {
    "levels.tasks._rows",
    "levels.tasks.arguments._chains",
    *(f"levels.tasks.judges._{each}" for each in ("lookalike", "stories", "tents", "worlds")),
}
"""Modules that are not part of the Python API. Level files name them without the underscore."""


def plugins(package: str) -> Mapping[str, str]:
    """Each name that a level file can use for a module of this package, and the module's full name."""
    return _found(package, *import_module(package).__path__)


@cache
def _found(package: str, *folders: str) -> Mapping[str, str]:
    names = (module.name for module in iter_modules(folders) if not module.ispkg)
    usable = (name for name in names if not name.startswith("_") or f"{package}.{name}" in _PRIVATE)
    return dict(sorted((name.removeprefix("_"), f"{package}.{name}") for name in usable))
