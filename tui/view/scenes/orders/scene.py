"""The board of standing orders: where its cursor can go, and whether that shows the frame or the chart."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from typing import ClassVar, Final

from engine.cached import cached_property
from engine.checker.setup import Block
from levels.cards.outcome_table import Box
from levels.cards.tricks import main_steps
from levels.format.orders.night import Night
from levels.tasks.orders import OrdersState
from tui.view._frame.cards.frame import Shown, film_ticks, frame_of
from tui.view._frame.cards.letters import LETTERS, Entry, entries_of
from tui.view._frame.cards.orders import OrdersPane
from tui.view._frame.description import BUTTONS, Button
from tui.view._frame.layout import draw_frame
from tui.view.panels.body import Body, RenderContext, Row
from tui.view.panels.drawing import Drawing
from tui.view.panels.lines import Place
from tui.view.panels.prose import Prose
from tui.view.panels.scene import Scene, nearest
from tui.view.scenes.orders._chart_view import WIDE as WIDE
from tui.view.scenes.orders._chart_view import ChartView
from tui.view.scenes.orders.diagram import rows_of
from tui.view.scenes.orders.listing import WRITING, Listing, place_of
from tui.view.scenes.orders.run import BOXES, OUTCOME, WATCHING, Run
from tui.view.scenes.orders.table import next_box, table_of

TOOLS: Final = ("line-up", "line-down", "replace-line")
"""The commands that move or replace a line."""
_OPEN, _SETTLED = Row((), state="open"), Row(())


@dataclass(frozen=True)
class OrdersScene(Scene):
    """The board of a level of standing orders: the orders to edit, and a run to read or to interfere in.

    `playhead` is the index of a frame during the animation. Its fraction moves a message along. `twin` and
    `third` are further runs, whose ends are shown beside that of the first.
    """

    HAS_OVERVIEW: ClassVar[bool] = True
    MIN_WIDTH: ClassVar[int] = 72
    ROOMY_WIDTH: ClassVar[int] = 110
    FILMS_NEW_RUN: ClassVar[bool] = True
    LONG_FILM: ClassVar[int] = 100
    STEPS_IN_RESULT: ClassVar[bool] = True

    night: Night
    now: OrdersState
    run: Run | None = field(compare=False)
    playhead: float | None = None
    source: Callable[[RenderContext], Drawing] | None = field(default=None, compare=False)
    """Draws the player's own code beside the chart of a run, in place of the cards."""
    twin: Run | None = field(default=None, compare=False)
    third: Run | None = field(default=None, compare=False)
    buttons: tuple[Button, ...] = field(default=(), kw_only=True)

    # The cursor.

    @property
    def boxes(self) -> list[Box]:
        """The lies that the attacking player switches on and off."""
        table = table_of(self.run) if self.run and self.now.phase == "attacking" else None
        return table.boxes if table else []

    @cached_property
    def _entries(self) -> tuple[Entry, ...]:
        return entries_of(self.run, self.now.phase == "attacking") if self.run and not self.boxes else ()

    @cached_property
    def _lines(self) -> list[Place]:
        """The positions of the lines that can be edited, with those for adding one."""
        night, orders = self.night, self.now.orders
        blocks = night.open if self.now.phase == "writing" else ()
        return [place_of(night, block, at) for block in blocks for at in range(len(orders[block]) + 1)]

    def choices(self) -> Mapping[Place, Row]:
        return self._choices

    @cached_property
    def _choices(self) -> dict[Place, Row]:
        boxes = [(index, BOXES) for index in range(len(self.boxes))]
        found = dict.fromkeys((*self._lines, *boxes, *(each.at for each in self.buttons)), _OPEN)
        for index, each in enumerate(self._entries):
            found[index, LETTERS] = _OPEN if self.now.phase == "attacking" and each.letter.at else _SETTLED
        if self.run and not boxes:
            frames = [(index, WATCHING) for index in range(len(self.run.frames) + 1)]
            found |= dict.fromkeys(self.run.places if self.steps_in_rows else frames, _SETTLED)
        return found

    def start(self) -> Place | None:
        if self.boxes:
            return 0, BOXES
        if self._lines:
            return self.first_line
        if not (self.run and self._entries):
            return None
        if self.now.phase != "attacking":
            return len(self._entries) - 1, LETTERS
        # The first letter that the player can interfere with, or else the first such event.
        possible = main_steps(self.run.trace)
        rows = [at for at, each in enumerate(self._entries) if each.step in possible]
        return min(rows, key=lambda at: not self._entries[at].letter.opens, default=0), LETTERS

    @property
    def first_line(self) -> Place:
        """Where to begin editing: at the decisive line, or else at the top of its block."""
        blamed = self._blamed
        block, line = blamed if blamed and blamed[0] in self.night.open else (self.night.open[0], 0)
        return place_of(self.night, block, line or 0)

    @property
    def steps_in_rows(self) -> bool:
        """Whether a row of the chart has several steps, so that left and right go by steps."""
        rows = rows_of(self.run) if self.run and self.now.phase == "attacking" else ()
        return any(len(row.steps) > 1 for row in rows)

    def way_back(self, cursor: Place) -> Place:
        return (cursor[0], WATCHING) if cursor[1] == OUTCOME else cursor

    def step(self, cursor: Place, dx: int, dy: int) -> Place | None:
        """The position that an arrow key moves to. In the frame, the last row is followed by the first."""
        if self.run and cursor[1] in (WATCHING, OUTCOME):
            return self._step_in_chart(self.run, self.way_back(cursor), dx, dy)
        if self.run and cursor[1] == BOXES and not self.night.sections and (table := table_of(self.run)):
            index = next_box(table, cursor[0], dx, dy)
            return None if index is None else (index, BOXES)
        if dx and cursor[1] == WRITING:
            orders = OrdersPane(Listing(self.night, self.now.orders, editable=True), is_editing=True)
            return nearest(orders.draw(RenderContext(78, 0)), self._lines, cursor, dx, 0)
        is_reading = cursor[1] == LETTERS and bool(self._lines)
        columns = (LETTERS,) if is_reading else (WRITING, BUTTONS) if self._lines else (BOXES, LETTERS, BUTTONS)
        places = [at for column in columns for at in self._choices if at[1] == column]
        return places[(places.index(cursor) + dx + dy) % len(places)] if cursor in places else None

    def _step_in_chart(self, run: Run, cursor: Place, dx: int, dy: int) -> Place | None:
        """Up and down go by the chart's rows. Left and right go by lines, or by steps if `steps_in_rows`."""
        *steps, result = run.places
        if dx and not self.steps_in_rows:
            return (cursor[0] + dx, WATCHING) if 0 <= cursor[0] + dx <= result[0] else None
        if cursor == result:
            return steps[-1] if steps and dy < 0 else None
        step = run.frames[cursor[0]].step
        if dx:
            return steps[step + dx] if 0 <= step + dx < len(steps) else None
        return self._chart.chart(run, False).step(steps[step], 0, dy) or (result if dy > 0 else None)

    def detail_pane(self, cursor: Place | None) -> Body:
        return Prose(())

    @property
    def _blamed(self) -> tuple[Block, int | None] | None:
        """The block and line to blame for the failure; None if there is none, or the orders have changed."""
        found = self.run.explanation if self.run and self.run.trace.world.orders == self.now.orders else None
        return (found.block, found.line) if found and found.block else None

    # The film.

    def ticks(self, before: Scene) -> int:
        """A run is played when it is new. Before the scene itself, it is played again."""
        if not (self.run and self.run.frames):
            return 0
        is_new = not isinstance(before, OrdersScene) or before.now != self.now
        begins = isinstance(before, OrdersScene) and before.now.phase == "invited"
        ends = self.now.phase == "won" or self.now.news in ("refuted", "broken", "held")
        return min(self.LONG_FILM, film_ticks(self.run)) if before is self or begins or (is_new and ends) else 0

    def frame(self, before: Scene, tick: int) -> Scene:
        last = self.ticks(before) - 1
        return replace(self, playhead=len(self.run.frames) * tick / last) if self.run and tick < last else self

    # Drawing.

    @property
    def _chart(self) -> ChartView:
        return ChartView(self.night, self.now, self.playhead, self.source)

    def draw(self, room: RenderContext) -> Drawing:
        cursor = room.cursor
        if self.run and cursor and cursor[1] in (WATCHING, OUTCOME):
            return self._chart.draw(self.run, cursor[0], cursor[1] == OUTCOME, room)
        if self.now.phase == "won" and cursor == self.start():
            room = replace(room, cursor=None)  # Messages then shows what the enemy did, and not its last rows.
        worlds = tuple(filter(None, (self.run, self.twin, self.third))) if self.twin else ()
        shown = Shown(
            self.night, self.now, self.run, worlds, self.boxes, self._blamed, self.buttons, self.playhead
        )
        return draw_frame(frame_of(shown, cursor), room)
