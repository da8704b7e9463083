"""Test helpers for reading a board: panels by id, tables as text, and all its strings."""

from collections.abc import Iterator
from dataclasses import fields, is_dataclass
from typing import Any

from levels.format.campaign import shipped
from levels.format.load import loads
from levels.game.session import LevelSession
from tests.earlier_levels import earlier_level
from tui.view.board.model import Board, Panel
from tui.view.draw.chronicle import Chronicle
from tui.view.draw.grid import Grid
from tui.view.draw.rows import Rows

PACK = shipped()


def opened(id: str) -> LevelSession:
    return LevelSession(PACK.level(id), chapter="a chapter")


def opened_earlier(id: str) -> LevelSession:
    """An earlier version of a level, after its bet. It has all the default panels, like a teacher's level."""
    return begun(LevelSession(earlier_level(id), chapter="a chapter"))


def of_text(text: str) -> LevelSession:
    """A level written in a test, its bet made."""
    return begun(LevelSession(loads(text)))


def begun(session: LevelSession) -> LevelSession:
    if session.bet_options:
        session.bet(0)
    return session


def panel(board: Board, id: str) -> Panel:
    return next(panel for panel in board.panels if panel.id == id)


def ids(board: Board) -> list[str]:
    return [panel.id for panel in board.panels]


def rows(board: Board, id: str) -> Rows:
    body = panel(board, id).body
    assert isinstance(body, Rows)
    return body


def grid(board: Board, id: str) -> Grid:
    body = panel(board, id).body
    assert isinstance(body, Grid)
    return body


def cells(board: Board, id: str) -> list[tuple[str, ...]]:
    """The cells of a list, a tuple a row."""
    return [row.cells for row in rows(board, id).rows]


_MARKS = {"own": "(%s)", "lie": "%s†", "fixed": "%s!", "wrong": "%s×", "right": "%s✓", "blank": "_%s"}


def table(board: Board, id: str) -> list[str]:
    """A table as lines: the label, the cells with their marks, the note."""
    lines = []
    for row in grid(board, id).rows:
        texts = [_MARKS.get(cell.mark, "%s") % cell.text for cell in row.cells]
        lines.append(" ".join([row.label, *texts, row.note]).strip())
    return lines


def events(board: Board) -> list[str]:
    body = panel(board, "chronicle").body
    assert isinstance(body, Chronicle)
    return [f"{event.moment}: {event.text}" for event in body.events]


def strings(thing: Any) -> Iterator[str]:
    """Every string anywhere in a board."""
    if isinstance(thing, str):
        yield thing
    elif isinstance(thing, tuple | list | frozenset):
        for part in thing:
            yield from strings(part)
    elif is_dataclass(thing):
        for field in fields(thing):
            yield from strings(getattr(thing, field.name))
