"""Finds the modules that level files name: tasks, judges and arguments."""

from collections.abc import Mapping
from functools import cache
from importlib import import_module
from pkgutil import iter_modules


def plugins(package: str) -> Mapping[str, str]:
    """Each name that a level file can use for a module of this package, and the module's full name."""
    return _found(package, *import_module(package).__path__)


@cache
def _found(package: str, *folders: str) -> Mapping[str, str]:
    names = (module.name for module in iter_modules(folders) if not module.ispkg)
    return {name: f"{package}.{name}" for name in sorted(names)}
