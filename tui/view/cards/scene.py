"""The scene of a level of cards: where its cursor can go, and when its run is animated."""

from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import partial
from typing import Final

from engine.language.parse.syntax import CodeError
from tui.view.board.scene import Scene, band_stops, order_stops
from tui.view.cards.attack import changes_at
from tui.view.cards.board import CardsBoard
from tui.view.cards.entries import BLANKS, LETTERS, VICTIMS
from tui.view.cards.run import BOXES
from tui.view.draw.body import Row
from tui.view.draw.lines import Place

_OPEN, _SETTLED = Row((), state="open"), Row(())
_ENDS_OF_A_RUN: Final = ("refuted", "broken", "held", "untouched")


@dataclass(frozen=True)
class CardsScene(Scene):
    cards: CardsBoard = field(kw_only=True, hash=False)

    @property
    def reminder(self) -> str:
        return (self.cards.is_attack and self.cards.night.attack) or ""


def cards_scene(board: CardsBoard) -> CardsScene:
    """One click changes a thing that has a single option. Any other is selected first, to show them."""
    content = board.describe(None)
    places = *order_stops(content), *(at for row in band_stops(content) for at in row.values())
    return CardsScene(
        content,
        {at: _OPEN if _has_one_option(board, at) else _SETTLED for at in places},
        partial(_first_place, board, places),
        board.describe,
        cards=board,
        is_run=bool(board.runs) and board.is_run,
        is_old_run=board.now.phase != "won" and board.now.news not in _ENDS_OF_A_RUN,
    )


def watched_scene(board: CardsBoard) -> Scene:
    """A run that an audience only watches. The cursor goes through all its steps, and starts at the last."""
    steps = {(at, LETTERS): _SETTLED for at in range(len(board.entries))}
    return replace(cards_scene(board), rows=steps, first=max(steps, default=None))


def _has_one_option(board: CardsBoard, at: Place) -> bool:
    is_letter = bool(board.runs) and board.is_attack and at[1] in (LETTERS, BLANKS, VICTIMS)
    return at[1] == BOXES or (is_letter and len(changes_at(board.runs[0], at)) == 1)


def _first_place(board: CardsBoard, places: tuple[Place, ...]) -> Place | None:
    """The first thing that can be changed, unless changing it once is the whole attack."""
    stops = sorted(places, key=lambda at: (at[1] != BLANKS, at[1] == VICTIMS))
    return next((each for each in stops if not _wins_at_once(board, each)), stops[0] if stops else None)


def _wins_at_once(board: CardsBoard, at: Place) -> bool:
    changes = changes_at(board.runs[0], at) if board.runs and board.is_attack else ()
    with suppress(CodeError):  # The move itself reports a mistake in the level.
        return any(each.key and each.make and each.make()[0].failure for each in changes[:1])
    return False
