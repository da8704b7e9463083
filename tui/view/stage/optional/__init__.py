"""Panels that can be added to any board, one module each."""

from collections.abc import Iterator
from typing import Final

from levels.stage.snapshot import Snapshot
from tui.view.board.model import Panel
from tui.view.stage.optional import growth, purse, worlds
from tui.view.stage.visibility import Visibility

MODULES: Final = (growth, purse, worlds)


def panels(snapshot: Snapshot, sight: Visibility | None) -> Iterator[Panel]:
    """The optional panels for a snapshot. `sight` is None for tasks without a run."""
    for module in MODULES:
        yield from module.panels(snapshot, sight)
