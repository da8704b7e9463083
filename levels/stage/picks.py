"""Turns a level file's flat list of labels into dispatches."""

from collections.abc import Mapping, Sequence
from typing import Any

from engine.model.run import Run
from levels.stage.turns import Turns


class CannotBePlayed(ValueError):
    """A `[hall]` table names a label that no pending choice offers. The message is the label."""


def split_dispatches(playing: Turns, run: Run[Any], labels: Sequence[str]) -> tuple[Mapping[int, str], ...]:
    """Split labels into one dispatch per batch. Raises `CannotBePlayed` if a label fits no choice."""
    found: list[Mapping[int, str]] = []
    left = list(labels)
    while left:
        batch = playing.batch(run)
        drafts = {place: left.pop(0) for place in range(min(len(batch), len(left)))}
        wrong = next((label for place, label in drafts.items() if batch[place].index(label) is None), None)
        if not drafts or wrong is not None:
            raise CannotBePlayed(left[0] if wrong is None else wrong)
        found.append(drafts)
        run = playing.dispatch(run, drafts)
    return tuple(found)
