"""The second view of a run: a sequence chart below the figures, and beside it the orders that are running."""

from collections.abc import Callable
from dataclasses import dataclass, replace
from itertools import chain, product
from typing import Final, Literal, get_args

from levels.format.orders.night import Night
from levels.phrases import count
from levels.tasks.orders import OrdersState, Phase
from tui.view.panels.body import RenderContext
from tui.view.panels.drawing import Drawing
from tui.view.panels.glyphs import spell
from tui.view.panels.lines import wrap
from tui.view.scenes.orders import picture
from tui.view.scenes.orders._progress import progress_at
from tui.view.scenes.orders.chart import RunChart
from tui.view.scenes.orders.diagram import chart_of, rows_of, width_for
from tui.view.scenes.orders.listing import Listing, Progress
from tui.view.scenes.orders.run import Run
from tui.view.scenes.orders.table import draw_table, table_of
from tui.view.scenes.orders.typed import draw_handler
from tui.view.scenes.orders.worlds import rule
from tui.view.scenes.sketch import Sketch, paste

WIDE: Final = 100
"""The least width at which chart, table and code are all shown. A narrower board shows at most two of them."""
_BYSTANDER_WIDTH: Final = 16
_MIN_CHART_HEIGHT: Final = 8
_MIN_LISTING_WIDTH: Final = 24
_MAX_SQUEEZE: Final = 10
"""How many columns the chart of a win gives up, if the winning orders need them."""
_CROWD: Final = 5
"""With this many processes, the long chart of a result takes the place of the orders on a small screen."""
_TALL: Final = 24
"""Above this height, the picture of a result gives up nothing to a long chart."""

_Crop = Literal["nothing", "notes", "bystanders"]
"""What the picture of a result gives up, if the chart or the winning orders would have to scroll."""


@dataclass(frozen=True)
class ChartView:
    """See `OrdersScene` for the attributes."""

    night: Night
    now: OrdersState
    playhead: float | None
    source: Callable[[RenderContext], Drawing] | None

    def draw(self, run: Run, index: int, outcome: bool, room: RenderContext) -> Drawing:
        narrowest = _MIN_LISTING_WIDTH - 4 * (run.trace.world.machine.processes > 3)
        split = min(max(width_for(run), room.width * 3 // 5), room.width - narrowest)
        split = min(split, room.width * 3 // 5) if self.night.typed else split
        if self._omits_code(run, index, room):
            bystanders = sum(not each.process for each in picture.picture_in(run, index).people)
            split = max(split, room.width - _BYSTANDER_WIDTH * bystanders)
        squeezes = range(0, 1 + _MAX_SQUEEZE * self._shows_win(run, index), 2)
        crops = get_args(_Crop) if index >= len(run.frames) else ("nothing",)
        if index >= len(run.frames) and room.height <= _TALL and self._needs_room(run, room):
            crops, people = crops[1:], picture.picture_in(run, index).people
            if len(people) >= _CROWD and all(each.process for each in people) and not self.source:
                return self._draw_split(run, index, outcome, room, room.width, "notes")
        ways = product(crops, squeezes)
        drawings = (self._draw_split(run, index, outcome, room, split - by, crop) for crop, by in ways)
        first = next(drawings)
        return next((each for each in chain([first], drawings) if len(each.lines) <= room.height), first)

    def _table_below_chart(self, run: Run, room: RenderContext) -> bool:
        return self.now.phase == "attacking" and not room.hides_table and table_of(run) is not None

    def _omits_code(self, run: Run, index: int, room: RenderContext) -> bool:
        return room.width < WIDE and index < len(run.frames) and self._table_below_chart(run, room)

    @staticmethod
    def _needs_room(run: Run, room: RenderContext) -> bool:
        """Whether the picture should give up room to a chart that is too long even without it.

        It never does in a run with rounds, where the picture shows the outcome.
        """
        return run.crowded and not run.trace.world.setup.rounds and len(rows_of(run)) > room.height

    def _shows_win(self, run: Run, index: int) -> bool:
        return self.now.phase == "won" and index >= len(run.frames)

    def _draw_split(
        self, run: Run, index: int, outcome: bool, room: RenderContext, split: int, crop: _Crop
    ) -> Drawing:
        """The picture of one frame or of the `outcome`, with the chart below the processes.

        The bystanders and the block that is running are to the right of `split`.
        """
        text, style = _caption(run, index, self.now.phase)
        step = run.frames[index].step if index < len(run.frames) else None
        if outcome and step is not None:
            where = "table" if self._table_below_chart(run, room) else "picture"
            text = f"The {where} shows how this run ends. Step {step + 1} is selected."
        captions = wrap(text, room.width - 4)
        top, height = len(captions), max(_MIN_CHART_HEIGHT, room.height - len(captions))
        shown = picture.picture_in(run, len(run.frames) if outcome else index)
        # A bystander without notes is only scenery.
        people = (each for each in shown.people if each.process or (each.notes and crop != "bystanders"))
        shown = replace(shown, people=tuple(people))
        most = picture.HEIGHT if crop == "notes" else max(picture.HEIGHT, 2 * height // 5)
        charted = step is not None
        table = self._table(run, not charted, replace(room, width=split))
        if table.lines and height - len(table.lines) < picture.HEIGHT + _MIN_CHART_HEIGHT * charted:
            most = picture.FACES
        limits = room.width, split, most
        left, right = shown.heights(*limits) if step is None else picture.heights_in(run, *limits)
        figures = Sketch(room, most)
        shown.draw(figures, split, most)
        cursor = None if step is None or room.cursor is None else run.places[step]
        chart = replace(self.chart(run, step is None), lanes=shown.lanes(room.width, split), inset=True)
        chart = replace(chart, key="{up}" if room.cursor and not self.source else "")
        drawn = table
        if charted or not table.lines:
            drawn = chart.draw(
                replace(room, width=split, height=height - left - len(table.lines), cursor=cursor)
            )
            drawn = Drawing([*drawn.lines, *table.lines], drawn.spots)
        column = replace(room, width=room.width - split - 1, height=height - right)
        listing = Drawing([])
        if column.width > 0 and not self._omits_code(run, index, room):
            listing = self.source(column) if self.source else self._running(run, index, column)
        sketch = Sketch(room, top + max(left + len(drawn.lines), right + len(listing.lines)))
        for y, caption in enumerate(captions):
            rule(sketch, y, caption, style)
        paste(sketch, figures.drawing(), 0, top)
        paste(sketch, drawn, 0, top + left)
        paste(sketch, listing, split + 1, top + right)
        return sketch.drawing()

    def _table(self, run: Run, is_result: bool, room: RenderContext) -> Drawing:
        """Draw the night's table, or nothing if it is not shown now.

        It replaces the chart of a result. An attacking player has it below the chart.
        """
        if not (is_result or self._table_below_chart(run, room)) or (table := table_of(run)) is None:
            return Drawing([])
        note = table.legend + (" Press {up} for the chart." if room.cursor else "")
        note = spell(note, room.glyphs).strip() if is_result else ""
        return draw_table(table, room, note)

    def _running(self, run: Run, index: int, room: RenderContext) -> Drawing:
        """Draw the orders beside a run: the block that runs in a frame, or the decisive one in the result.

        As many other blocks as fit are added, the player's own first. Winning orders scroll rather than lose a
        line.
        """
        if self.night.typed:
            return draw_handler(run, index, room)
        found, orders = run.explanation, run.trace.world.orders
        blamed = (found.block, found.line) if found and found.block and index >= len(run.frames) else None
        progress = progress_at(run, index)
        if blamed and (progress is None or progress.block != blamed[0]):
            progress = Progress(blamed[0], 0)
        shown = progress.block if progress else max(self.night.open, key=lambda block: len(orders[block]))
        if shown not in self.night.headings:
            return Drawing([])
        listing, everything = Listing(self.night, orders, False, progress, blamed), list(self.night.headings)
        heights = {block: len(listing.draw([block], room).lines) for block in everything}
        if heights[shown] > room.height and not self._shows_win(run, index):
            return listing.excerpt(shown, room)
        kept, spare = {shown}, room.height - heights[shown]
        is_strip = room.width <= _MIN_LISTING_WIDTH and run.trace.world.machine.processes >= _CROWD
        if is_strip and progress and not self._shows_win(run, index):
            spare = 0  # Other blocks would bury this one in wrapped lines.
        for block in sorted(everything, key=lambda e: (e not in self.night.open, e.role != shown.role)):
            if block not in kept and heights[block] <= spare:
                kept, spare = kept | {block}, spare - heights[block]
        return listing.draw([each for each in everything if each in kept], room)

    def chart(self, run: Run, overview: bool = True) -> RunChart:
        """The chart of a run. An `overview` keeps the important rows in view, not those around the cursor."""
        lesson = self.night.lesson_for(self.now.orders) or self.night.lesson if self.now.phase == "won" else ""
        return chart_of(run, self.playhead, overview, lesson)


def _caption(run: Run, index: int, phase: Phase) -> tuple[str, str]:
    won = phase == "won"
    if index < len(run.frames):
        step = run.frames[index].step
        return f"Step {step + 1}: {run.sentence(step)}", "plain"
    if run.explanation:
        return run.explanation.consequence, "gold bold" if won else "lie bold"
    if run.trace.ending == "cut":
        return "This run goes on and on.", "muted"
    if run.night.attack_wins or phase == "attacking":
        return "So far, the attack fails.", "muted"
    if not won or run.night.impossible:
        return "This run ends well.", "loyal bold"
    if not run.trace.tricks:
        return "Your orders hold! Here they are at work.", "loyal bold"
    times = "once" if run.trace.tricks == 1 else count(run.trace.tricks, "time")
    return f"Your orders hold! Here {run.night.words.enemy} interferes {times}, in vain.", "loyal bold"
