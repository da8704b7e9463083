"""The scene that `board_of` gave in 0.7.0 in a level with an overview, and its members."""

from collections.abc import Callable, Iterator
from dataclasses import replace
from typing import Any, NamedTuple

from levels.stage.snapshot import Snapshot
from levels.tasks.cases import Cases
from tui.view._columns.description import World
from tui.view.panels.drawing import Line
from tui.view.panels.prose import Prose
from tui.view.panels.scene import Scene


def scene_of(picture: Callable[[], Scene | None], board: Scene | None, snapshot: Snapshot) -> Scene | None:
    """The board only where 0.7.0 had one, and otherwise the stage's own picture with the board's texts."""
    model = snapshot.model
    machine = getattr(getattr(model, "stage", None), "scenario", model)
    had_board = (snapshot.task or snapshot.part.role == "traitor") and getattr(machine, "processes", 0) != 2
    if (had_board and not isinstance(model, Cases)) or board is None or (old := picture()) is None:
        return board
    return replace(old, headline=board.headline, cause=board.cause, story=board.story)


class _Section(NamedTuple):
    title: str
    parts: tuple[Prose, ...]
    width: int = 0


class ColumnScene:
    @property
    def picture(self: Any) -> Scene | None:
        picture: Scene | None = self.source() if self.source else None
        return picture

    @property
    def sections(self: Any) -> tuple[_Section, ...]:
        """Messages, Votes and Outcome."""
        world: World = self.content.worlds[-1]
        texts = {"Messages": list(_letters(world)), "Votes": [], "Outcome": []}
        for table in world.tables:
            for cells, label, _ in table.rows:
                said = (
                    f"{world.cast[column].name}: {cell.text}" for column, cell in cells.items() if cell.text
                )
                texts["Votes" if table.title.startswith("Votes") else "Outcome"].append(
                    "  ".join((label, *said)).strip()
                )
        return tuple(_Section(title, (Prose(tuple(map(Line, own))),)) for title, own in texts.items())


def _letters(world: World) -> Iterator[str]:
    for row in world.messages:
        if row.sender is None:
            yield row.kind
        else:
            yield from (
                f"{world.cast[row.sender].name} → {world.cast[e.column].name} {e.text}" for e in row.letters
            )
