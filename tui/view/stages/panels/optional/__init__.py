"""Panels that can be added to any board, one module each.

Each module defines `panels(scene, sight)`, which returns its panels for a snapshot. New modules are found
automatically.
"""

from collections.abc import Iterator
from functools import lru_cache
from importlib import import_module
from pkgutil import iter_modules

from levels.stage.snapshot import Snapshot
from tui.view.board.model import Panel
from tui.view.stages.panels.visibility import Visibility


def panels(scene: Snapshot, sight: Visibility | None) -> Iterator[Panel]:
    """The optional panels for a snapshot. `sight` is None for tasks without a run."""
    for name in _names(tuple(__path__)):
        yield from import_module(f"{__name__}.{name}").panels(scene, sight)


@lru_cache(maxsize=4)
def _names(folders: tuple[str, ...]) -> tuple[str, ...]:
    return tuple(sorted(module.name for module in iter_modules(folders)))
