"""A board in columns as the scene of a stage: what the cursor can change, and the animation of a run."""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING, ClassVar

from levels.phrases import shown, upper
from tui.view.board.cursor import band_stops, neighbour
from tui.view.board.description import FEW_OPTIONS, Columns, Option, Tray, World, digit_for
from tui.view.board.layout import draw_board, film_ticks
from tui.view.board.model import KeyAction
from tui.view.board.numbers import numbers
from tui.view.draw.body import Body, RenderContext, Row
from tui.view.draw.drawing import Drawing
from tui.view.draw.lines import Place
from tui.view.draw.prose import Prose
from tui.view.draw.scene import Scene

if TYPE_CHECKING:
    from levels.game.answers import Key


@dataclass(frozen=True)
class InColumns:
    """What the scenes of both engines share, as a mixin. `_playhead` runs from 0 to 1 during the animation."""

    HAS_OVERVIEW: ClassVar[bool] = True
    MIN_WIDTH: ClassVar[int] = 78
    LONG_FILM: ClassVar[int] = 100
    STEPS_IN_RESULT: ClassVar[bool] = True

    _playhead: float | None = field(default=None, kw_only=True)

    def _describe(self, cursor: Place | None) -> Columns:
        raise NotImplementedError

    @property
    def _is_run(self) -> bool:
        """Whether the board shows how a run has ended."""
        raise NotImplementedError

    def draw(self, room: RenderContext) -> Drawing:
        return draw_board(replace(self._describe(room.cursor), playhead=self._playhead), room)

    def detail_pane(self, cursor: Place | None) -> Body:
        return Prose(())

    def step(self, cursor: Place, dx: int, dy: int) -> Place | None:
        return neighbour(self._describe(cursor), cursor, dx, dy)


def description_of(scene: Scene | None, cursor: Place | None = None) -> Columns | None:
    """What a scene shows; None if it is no board in columns."""
    return scene._describe(cursor) if isinstance(scene, InColumns) else None


@dataclass(frozen=True)
class ColumnScene(InColumns, Scene):
    """A stage of the protocol engine. A row's first cell names it, and its `why` is a note for the tray.

    Attributes:
        first: where the cursor starts, if not at the top.
        option_texts: for a position, label -> its text in the tray, where the label would not do.
        keys: for a position in a protocol's run, the answers that it sets. A task has only `Row.place`.
        letters: the letter keys for those answers.
        blocks: for a position in a task that sets several choices, their places.
        defaults: place -> the label that the board shows, for a choice of a task that has no draft yet.
        worlds_at: the world to show instead while the cursor is at a position.
        is_run: whether the board shows a run that has been played, and so has an animation.
    """

    content: Columns = field(hash=False)
    rows: Mapping[Place, Row] = field(default_factory=dict, hash=False)
    first: Place | None = None
    option_texts: Mapping[Place, Mapping[str, str]] = field(default_factory=dict, hash=False)
    keys: "Mapping[Place, tuple[Key, ...]]" = field(default_factory=dict, hash=False)
    letters: tuple[KeyAction, ...] = ()
    blocks: Mapping[Place, tuple[int, ...]] = field(default_factory=dict, hash=False)
    defaults: Mapping[int, str] = field(default_factory=dict, hash=False)
    worlds_at: Mapping[Place, World] = field(default_factory=dict, hash=False)
    is_run: bool = False

    @property
    def _is_run(self) -> bool:
        return self.is_run

    def options_at(self, cursor: Place | None) -> Mapping[str, str]:
        """Label -> text, for the options that lie in the tray."""
        row = self.rows.get(cursor) if cursor else None
        if cursor is None or row is None or len(self.option_texts.get(cursor, row.options)) <= FEW_OPTIONS:
            return {}
        return self.option_texts.get(cursor) or {each: shown(each) for each in row.options}

    def _describe(self, cursor: Place | None) -> Columns:
        content = (
            replace(self.content, worlds=(self.worlds_at[cursor],))
            if cursor and cursor in self.worlds_at
            else self.content
        )
        if cursor and (texts := self.options_at(cursor)):
            row = self.rows[cursor]
            return replace(content, tray=tray_of(upper(row.cells[0]), texts, row.value, row.why))
        # A tray below the bands keeps its room, so that nothing moves with the cursor.
        keeps_room = not content.orders and any(map(self.options_at, self.rows))
        return replace(content, tray=Tray("Options", (Option("", ""),))) if keeps_room else content

    def choices(self) -> Mapping[Place, Row]:
        return self.rows

    def start(self) -> Place | None:
        return self.first or next(iter(self.rows), None)

    def block(self, cursor: Place) -> tuple[int, ...]:
        return self.blocks.get(cursor, ())

    def ticks(self, before: Scene) -> int:
        return film_ticks(self.content) if self.is_run else 0

    def frame(self, before: Scene, tick: int) -> Scene:
        last = self.ticks(before) - 1
        return replace(self, _playhead=tick / last) if tick < last else self

    def place_under(self, general: int, cursor: Place | None) -> Place | None:
        """Something in a general's column, in the cursor's row if that has one."""
        own = (row[general] for row in band_stops(self.content) if general in row)
        return min(own, key=lambda at: cursor is None or at[0] != cursor[0], default=None)


def tray_of(title: str, texts: Mapping[str, str], value: str, note: str = "") -> Tray:
    """The values of a dial or a letter. Numbers are typed, and anything else has a digit."""
    is_typed = bool(numbers(tuple(texts)))
    options = (
        Option("" if is_typed else digit_for(at) or " ", text, each == value)
        for at, (each, text) in enumerate(texts.items())
    )
    return Tray(f"{title}: type a number" if is_typed else title, tuple(options), note=note)
