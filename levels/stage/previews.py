"""Caches the latest previews. One key press asks for the same one from the move, the goal and the board."""

from collections.abc import Mapping
from functools import lru_cache
from typing import Any

from engine.model.run import Run
from levels.stage import preview
from levels.stage.turns import Turns


def cached_preview(turns: Turns, run: Run[Any], drafts: Mapping[int, str]) -> Run[Any] | None:
    """Like `preview_run`. The result is shared: continue it with `then`, never with `extend`."""
    return _preview(turns, run, frozenset(drafts.items()))


@lru_cache(maxsize=4)
def _preview(turns: Turns, run: Run[Any], drafts: frozenset[tuple[int, str]]) -> Run[Any] | None:
    return preview.preview_run(turns, run, dict(drafts))
