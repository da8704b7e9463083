"""Lays out the board of standing orders. The cursor decides whether it shows the orders or the run."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import chain, product
from typing import ClassVar, Final, Literal, get_args

from engine.cached import cached_property
from engine.checker.setup import Block
from levels.cards.outcome_table import Box
from levels.cards.tricks import main_steps
from levels.format.orders.night import Night
from levels.phrases import count
from levels.tasks.orders import OrdersState, Phase
from tui.view.panels.body import Body, RenderContext, Row
from tui.view.panels.drawing import Drawing, Spot
from tui.view.panels.glyphs import spell
from tui.view.panels.lines import Place, wrap
from tui.view.panels.prose import Prose
from tui.view.panels.scene import Scene
from tui.view.scenes.orders import picture
from tui.view.scenes.orders._sections import draw_sections, draw_titles, tally_of
from tui.view.scenes.orders.chart import RunChart
from tui.view.scenes.orders.diagram import chart_of, rows_of, width_for
from tui.view.scenes.orders.listing import WRITING, Listing, Progress, place_of
from tui.view.scenes.orders.run import BOXES, OUTCOME, WATCHING, Run
from tui.view.scenes.orders.table import draw_table, next_box, table_of
from tui.view.scenes.orders.typed import draw_code, draw_handler
from tui.view.scenes.orders.worlds import draw_worlds, rule
from tui.view.scenes.sketch import Sketch, paste

TOOLS: Final = ("line-up", "line-down", "replace-line")
"""The commands that the scene has buttons for. A click reports the index as its node."""
WIDE: Final = 100
"""The least width at which chart, table and code are all shown.

A narrower board shows at most two of them, unless the table has sections.
"""
_TICKS_PER_FRAME: Final = 2
_BYSTANDER_WIDTH: Final = 16
_MIN_CHART_HEIGHT: Final = 8
_MIN_LISTING_WIDTH: Final = 24
_MAX_SQUEEZE: Final = 10
"""How many columns the chart of a win gives up, if the winning orders need them."""
_CROWD: Final = 5
"""With this many processes, the long chart of a result takes the place of the orders on a small screen."""
_TABLE_WIDTH: Final = 80
"""The width of a table with boxes, if the orders fit beside it."""
_TABLE_FILM: Final = 24
"""The animation ticks in which the table fills up, with more than `_CROWD` processes.

The chart of so many would be too long to watch.
"""
_TALL: Final = 24
"""Above this height, the chart of the last run matters more than space between the blocks."""

_Crop = Literal["nothing", "notes", "bystanders"]
"""What the picture of a result gives up, if the chart or the winning orders would have to scroll."""


@dataclass(frozen=True)
class OrdersScene(Scene):
    """The board of a level of standing orders, which shows the orders to edit or a run to step through.

    `playhead` is the index of a frame during the animation. Its fraction moves a message along. `twin` and
    `third` are further runs, whose ends are shown below that of the first.
    """

    MIN_WIDTH: ClassVar[int] = 72
    ROOMY_WIDTH: ClassVar[int] = 110
    FILMS_NEW_RUN: ClassVar[bool] = True
    LONG_FILM: ClassVar[int] = 60
    STEPS_IN_RESULT: ClassVar[bool] = True

    night: Night
    now: OrdersState
    run: Run | None = field(compare=False)
    playhead: float | None = None
    source: Callable[[RenderContext], Drawing] | None = field(default=None, compare=False)
    """Draws the player's own code beside a run, in place of the cards."""
    twin: Run | None = field(default=None, compare=False)
    third: Run | None = field(default=None, compare=False)

    # The cursor.

    @property
    def boxes(self) -> list[Box]:
        """The lies that the attacking player switches on and off in the table, which replaces the chart."""
        table = table_of(self.run) if self.run and self.now.phase == "attacking" else None
        return table.boxes if table else []

    def choices(self) -> Mapping[Place, Row]:
        return self._choices

    @cached_property
    def _choices(self) -> dict[Place, Row]:
        if boxes := self.boxes:
            return {(index, BOXES): Row((), state="open") for index in range(len(boxes))}
        lines = self._lines(self.night.open) if self.now.phase in ("writing", "invited") else []
        frames = [(index, WATCHING) for index in range(len(self.run.frames) + 1)] if self.run else []
        if self.run and self.steps_in_rows:
            frames = list(self.run.places)
        if self.run and self.now.phase == "attacking":
            frames = [*((index, OUTCOME) for index, _ in self.run.places), *frames]
        return dict.fromkeys((*lines, *frames), Row((), state="open"))

    def _lines(self, blocks: Sequence[Block]) -> list[Place]:
        """The cursor positions in these blocks, with those for adding a line."""
        night, orders, adds = self.night, self.now.orders, not self.night.attack_wins
        return [place_of(night, block, at) for block in blocks for at in range(len(orders[block]) + adds)]

    def start(self) -> Place | None:
        if self.boxes:
            return 0, BOXES
        if self.run and self.now.phase == "attacking":
            # The first arrival of a letter in which the player can interfere, or else any such step.
            possible = main_steps(self.run.trace)
            arrivals = [each.ended for each in self.run.journeys if each.ended and each.ended in possible]
            return self.run.places[[*arrivals, *possible, 0][0]]
        if self.run and (self.now.phase == "won" or self.now.news in ("refuted", "broken")):
            return self.run.places[-1]
        return self.first_line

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
        """The position that an arrow key moves to.

        In a run, up and down go by the chart's rows. Left and right go by lines, or by steps if
        `steps_in_rows`.
        """
        if self.run and cursor[1] == BOXES and (table := table_of(self.run)):
            index = next_box(table, cursor[0], dx, dy)
            return None if index is None else (index, BOXES)
        if cursor[1] == OUTCOME:
            return self.step(self.way_back(cursor), dx, dy) or self.way_back(cursor)
        if self.run and cursor[1] == WATCHING and (self.steps_in_rows or dy):
            *steps, result = self.run.places
            if cursor == result:
                return steps[-1] if steps and dy < 0 else None
            step = self.run.frames[cursor[0]].step
            if dx:
                return steps[step + dx] if 0 <= step + dx < len(steps) else None
            return self._chart(self.run, False).step(steps[step], 0, dy) or (result if dy > 0 else None)
        if self.run and cursor[1] == WATCHING:
            places = [at for at in self.choices() if at[1] == WATCHING]
        else:
            own, other = map(self._lines, self._halves(self.night.open))
            own, other = (own, other) if cursor in own else (other, own)
            if dx:
                goes = other and (other[0] > own[0]) == (dx > 0)
                return other[min(own.index(cursor), len(other) - 1)] if goes else None
            places = own
        ahead = [at for at in places if (at[0] - cursor[0]) * (dx + dy) > 0]
        return min(ahead, key=lambda at: abs(at[0] - cursor[0]), default=None)

    def detail_pane(self, cursor: Place | None) -> Body:
        return Prose(())

    @property
    def _blamed(self) -> tuple[Block, int | None] | None:
        """The block and line to blame for the failure; None if there is none, or the orders have changed."""
        found = self.run.explanation if self.run and self.run.trace.world.orders == self.now.orders else None
        return (found.block, found.line) if found and found.block else None

    # The film.

    def ticks(self, before: Scene) -> int:
        fresh = not isinstance(before, OrdersScene) or before.now != self.now
        plays = self.run and fresh and (self.now.phase == "won" or self.now.news in ("refuted", "broken"))
        if not (plays and self.run) or _has_boxes(self.run):  # The player has watched those take effect.
            return 0
        return min(
            _TABLE_FILM if _is_big(self.run) else self.LONG_FILM, _TICKS_PER_FRAME * len(self.run.frames)
        )

    def frame(self, before: Scene, tick: int) -> Scene:
        last = self.ticks(before) - 1
        return replace(self, playhead=len(self.run.frames) * tick / last) if self.run and tick < last else self

    # Drawing.

    def draw(self, room: RenderContext) -> Drawing:
        cursor = room.cursor or self.start()
        if self.playhead is not None:
            cursor = int(self.playhead), WATCHING
        if self.run and self.twin and cursor == self.run.places[-1]:
            return draw_worlds((self.run, self.twin, *filter(None, [self.third])), room)
        if self.run and tally_of(self.run) and not self.source and cursor and cursor[1] != WRITING:
            return self._draw_vote(self.run, len(self.run.frames) if self.boxes else cursor[0], room)
        if self.run and _has_boxes(self.run) and (self.boxes or cursor == self.run.places[-1]):
            split = _TABLE_WIDTH if room.width > _TABLE_WIDTH + _MIN_LISTING_WIDTH else room.width
            return self._draw_split(self.run, len(self.run.frames), False, room, split, "nothing")
        if self.run and cursor and cursor[1] in (WATCHING, OUTCOME):
            return self._draw_run(self.run, cursor[0], cursor[1] == OUTCOME, room)
        if self.night.sections:
            return self._draw_orders_and_vote(room)
        return draw_code(self.night.typed, room) if self.night.typed else self._draw_orders(room)

    def _draw_orders_and_vote(self, room: RenderContext) -> Drawing:
        """Draw the orders, with the sections of the last run's table below them."""
        table = draw_titles(self.night, room)
        if self.run and tally_of(self.run):
            listing, column = (
                Listing(self.night, self.now.orders, True),
                replace(room, width=room.width // 2 - 1),
            )
            needed = 1 + max(len(listing.draw(half, column).lines) for half in self._halves(self.night.open))
            below = replace(room, height=max(room.height - needed, room.height // 2))
            table = draw_sections(self.run, below, if_folded="Press {last-run} to see them.")
        return _stacked(room, self._draw_orders(replace(room, height=room.height - len(table.lines))), table)

    def _draw_vote(self, run: Run, index: int, room: RenderContext) -> Drawing:
        """Draw a run whose table has sections. The figures, chart and orders share the room that is left."""
        step = run.frames[index].step if index < len(run.frames) else None
        attacks, stepping = self.now.phase == "attacking", step is not None and self.playhead is None
        text, style = self._title(run, index, room)
        if step is not None and not stepping:
            text = _round_name(run, step)
        elif attacks and self.playhead is not None:
            text, style = "If you send this letter:", "plain bold"
        captions = wrap(text, room.width - 4)
        title, free = Sketch(room, len(captions)), room.height - len(captions)
        for y, caption in enumerate(captions):
            rule(title, y, caption, style)
        table = draw_sections(
            run,
            replace(room, height=free - _MIN_CHART_HEIGHT * stepping),
            None if attacks or step is None else step + (run.places[step][0] == index),
            boxes=bool(self.boxes),
            if_folded="See the chart." * stepping,
        )
        free -= len(table.lines)
        filled = table_of(run)
        assert filled is not None
        has_marks = not self.boxes or run.trace.world.enemy.repeats
        notes = wrap(spell(filled.legend, room.glyphs), room.width - 2) if filled.legend and has_marks else []
        legend = Drawing([((f" {each}", "muted"),) for each in notes if len(notes) <= free and not stepping])
        free -= len(legend.lines)
        height = min(free - _MIN_CHART_HEIGHT * stepping, picture.FACES + 1)
        faces = Sketch(room, height * (height >= picture.FACES))
        if faces.height:
            _faces(run, index).draw(faces, height=height)
        below = self._below_vote(run, index, stepping, replace(room, height=free - faces.height))
        return _stacked(room, title.drawing(), faces.drawing(), table, legend, below)

    def _below_vote(self, run: Run, index: int, stepping: bool, room: RenderContext) -> Drawing:
        """Draw what fits below the table: the chart, the orders, or both side by side."""
        sketch, split = Sketch(room, max(room.height, _MIN_CHART_HEIGHT * stepping, 0)), 0
        inner = replace(room, height=sketch.height - 1)
        if stepping or (room.height > _MIN_CHART_HEIGHT and not self.boxes):
            split = min(max(width_for(run), room.width * 3 // 5), room.width - _MIN_LISTING_WIDTH)
            cursor = run.places[run.frames[index].step] if stepping and room.cursor else None
            chart = replace(self._chart(run, index >= len(run.frames)), key="{up}" * bool(room.cursor))
            drawn = chart.draw(replace(inner, width=split, cursor=cursor))
            if stepping or len(drawn.lines) <= inner.height:
                paste(sketch, drawn, 0, 1)
            else:
                split = 0
        listing = self._running(run, index, replace(inner, width=room.width - split - 1))
        if len(listing.lines) <= inner.height and inner.height > picture.HEIGHT:
            paste(sketch, listing, split + 1, 1)
        elif not split:
            return Drawing([])
        sketch.put(0, 0, room.glyphs.rule * room.width, "line")
        return sketch.drawing()

    def _title(self, run: Run, index: int, room: RenderContext) -> tuple[str, str]:
        if boxes := self.boxes:
            return boxes[room.cursor[0] if room.cursor and room.cursor[1] == BOXES else 0].offer, "plain bold"
        return _caption(run, index, self.now.phase)

    def _draw_orders(self, room: RenderContext) -> Drawing:
        """Draw the orders in two columns. The picture, and then the last run, are added if they fit."""
        night, first = self.night, picture.first_picture(self.night)
        if self.run and night.sections:
            first = _faces(self.run, len(self.run.frames))
        column, everything = replace(room, width=room.width // 2 - 1), list(night.headings)
        related = [each for each in everything if each.role in {block.role for block in night.open}]
        listing = Listing(night, self.now.orders, editable=True, blamed=self._blamed)
        chart = (_MIN_CHART_HEIGHT + 1) * (self.run is not None and room.height > _TALL and not night.sections)
        # From the roomiest layout to the tightest, each with the lines that it leaves free above and below.
        for blocks, spaced, top, below in (
            (everything, True, picture.HEIGHT, chart),
            (everything, False, first.height, 0),
            (related, False, first.height, 0),
            (night.open, False, first.height, 0),
            (everything, False, 0, 0),
            (night.open, False, 0, 0),
        ):
            columns = [listing.draw(half, column, spaced) for half in self._halves(blocks)]
            height = max(len(each.lines) for each in columns)
            if top + 1 + height + below <= room.height:
                break
        else:
            # The fixed blocks have given way. If they had a column to themselves, the player's take it over.
            width = column.width if self._halves(blocks)[1] else room.width - 2
            short = replace(room, width=width, height=room.height - 1)
            columns = [listing.collapsed(half, short) for half in self._halves(blocks)]
            height = max(len(each.lines) for each in columns)
        sketch = Sketch(room, max(room.height, top + 1 + height))
        if top:
            first.draw(sketch, height=top)
        rule(sketch, top, f"Night {night.number}: {night.title}", "plain bold")
        if room.cursor and self.now.phase == "writing":
            _tools(sketch, top)
        for x, drawing in zip((1, room.width // 2 + 1), columns, strict=True):
            paste(sketch, drawing, x, top + 1)
        if (hidden := [each for each in everything if each not in blocks]) and top + 1 + height < room.height:
            spare = room.height - top - 1 - height
            spare = 1 if self.run and spare - 2 >= _MIN_CHART_HEIGHT else spare
            hidden.sort(key=lambda each: each not in related)
            below_columns = replace(room, width=room.width - 2, height=spare)
            summary = listing.summary(hidden, below_columns, continued=len(blocks) > len(night.open))
            paste(sketch, summary, 1, top + 1 + height)
            height += len(summary.lines)
        spare = room.height - (y := top + 1 + height) - 1
        if self.run and spare >= _MIN_CHART_HEIGHT and not night.sections:
            lanes = picture.picture_in(self.run, len(self.run.frames)).lanes(room.width)
            overview = replace(self._chart(self.run), lanes=lanes, key="{last-run}" * bool(room.cursor))
            last_run = overview.draw(replace(room, height=spare, cursor=None))
            if len(last_run.lines) <= spare:
                whose = "these" if self.run.trace.world.orders == self.now.orders else "earlier"
                rule(sketch, y, f"A run of {whose} orders", "muted")
                paste(sketch, last_run, 0, y + 1)
                height += 1 + len(last_run.lines)
        if self.run and self.now.phase == "writing":
            self._draw_story(sketch, room, top + 1 + height)
        return sketch.drawing()

    def _draw_story(self, sketch: Sketch, room: RenderContext, first_free: int) -> None:
        """Draw the night's story at the bottom of the scene, if it fits.

        Its usual place below the board is taken by the explanation after a run.
        """
        lines = wrap(spell(self.night.story, room.glyphs), room.width - 2)
        top = room.height - len(lines)
        if top >= first_free:
            paste(sketch, Drawing([((each, "muted"),) for each in lines]), 1, top)

    def _halves(self, blocks: Sequence[Block]) -> tuple[list[Block], list[Block]]:
        """Split blocks into the left and the right column.

        The first role's editable blocks go on the left, or half of them if they are all or nearly all the
        blocks.
        """
        night = self.night
        left = [block for block in night.open if block.role == night.open[0].role]
        alone = len(left) == len(night.headings) or len(left) == len(night.open) == len(night.headings) - 1 > 2
        left = left[: (len(left) + 1) // 2] if alone else left
        return left, [each for each in blocks if each not in left]

    def _draw_run(self, run: Run, index: int, outcome: bool, room: RenderContext) -> Drawing:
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
        text, style = self._title(run, index, room)
        step = run.frames[index].step if index < len(run.frames) else None
        if outcome and step is not None:
            where = "table" if self._table_below_chart(run, room) else "picture"
            text = f"The {where} shows how this run ends. Step {step + 1} is selected."
        if films_table := self.playhead is not None and _is_big(run):
            text = _round_name(run, step or 0)
        captions = wrap(text, room.width - 4)
        top, height = len(captions), max(_MIN_CHART_HEIGHT, room.height - len(captions))
        shown = picture.picture_in(run, len(run.frames) if outcome else index)
        if crop == "bystanders":
            shown = replace(shown, people=tuple(each for each in shown.people if each.process))
        most = picture.HEIGHT if crop == "notes" else max(picture.HEIGHT, 2 * height // 5)
        charted = step is not None and not films_table
        table = self._table(run, not charted, replace(room, width=split), step if films_table else None)
        if table.lines and height - len(table.lines) < picture.HEIGHT + _MIN_CHART_HEIGHT * charted:
            most = picture.FACES
        limits = room.width, split, most
        left, right = shown.heights(*limits) if step is None else picture.heights_in(run, *limits)
        figures = Sketch(room, most)
        shown.draw(figures, split, most)
        cursor = None if step is None or room.cursor is None else run.places[step]
        chart = replace(self._chart(run, step is None), lanes=shown.lanes(room.width, split), inset=True)
        chart = replace(chart, key="{up}" * bool(room.cursor and not self.source))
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

    def _table(self, run: Run, is_result: bool, room: RenderContext, until: int | None) -> Drawing:
        """Draw the night's table, or nothing if it is not shown now.

        It replaces the chart of a result. An attacking player has it below the chart.
        """
        if not (is_result or self._table_below_chart(run, room)) or (table := table_of(run)) is None:
            return Drawing([])
        note = table.legend + " Press {up} for the chart." * bool(room.cursor and not self.boxes)
        note = spell(note, room.glyphs).strip() * is_result
        return draw_table(table, room, note, boxes=bool(self.boxes), until=until)

    def _running(self, run: Run, index: int, room: RenderContext) -> Drawing:
        """Draw the orders beside a run: the block that runs in a frame, or the decisive one in the result.

        As many other blocks as fit are added, the player's own first. Winning orders scroll rather than lose a
        line.
        """
        if self.night.typed:
            return draw_handler(run, index, room)
        found, orders = run.explanation, run.trace.world.orders
        blamed = (found.block, found.line) if found and found.block and index >= len(run.frames) else None
        progress = _progress(run, index)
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

    def _chart(self, run: Run, overview: bool = True) -> RunChart:
        """The chart of a run. An `overview` keeps the important rows in view, not those around the cursor."""
        lesson = (self.night.lesson_for(self.now.orders) or self.night.lesson) * (self.now.phase == "won")
        return chart_of(run, self.playhead, overview, lesson)


def _stacked(room: RenderContext, *parts: Drawing) -> Drawing:
    sketch, y = Sketch(room, max(room.height, sum(len(each.lines) for each in parts))), 0
    for each in parts:
        paste(sketch, each, 0, y)
        y += len(each.lines)
    return sketch.drawing()


def _faces(run: Run, index: int) -> picture.Picture:
    """The picture above a table. It does not repeat what the columns say of loyal processes."""
    shown, traitors = picture.picture_in(run, index), run.trace.world.enemy.traitors
    columns = table.headings if (table := table_of(run)) else ()
    people = (
        e._replace(notes=()) if e.name in columns and e.process not in traitors else e for e in shown.people
    )
    return replace(shown, people=tuple(people))


def _round_name(run: Run, step: int) -> str:
    round_ = run.trace.states[step].round
    return f"Round {round_ or 1}" if round_ <= run.trace.world.setup.rounds else "Dawn"


def _has_boxes(run: Run) -> bool:
    return bool(run.night.attack and (table := table_of(run)) and table.boxes)


def _is_big(run: Run) -> bool:
    return run.trace.world.machine.processes > _CROWD and bool(run.trace.world.setup.rounds and table_of(run))


def _progress(run: Run, index: int) -> Progress | None:
    """How far the block of a frame has run. The result shows the decisive step, or else the last crash."""
    crashes = [step for step, move in enumerate(run.trace.moves) if move.crash is not None]
    decisive = run.explanation.step if run.explanation else None
    result = max(crashes, default=None) if decisive is None else decisive
    step, lines = run.frames[index] if index < len(run.frames) else (result, None)
    if step is None or (block := run.block(step)) is None:
        return None
    results = reaction.lines if (reaction := run.reactions[step]) else ()
    crashed = run.trace.moves[step].crash is not None and (lines is None or lines > len(results))
    ran = results[:lines]
    return Progress(block, len(ran), bool(ran) and ran[-1].stopped, bool(lines) and not crashed, crashed)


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


def _tools(sketch: Sketch, y: int) -> None:
    x = sketch.width - 1
    texts = " {line-up} move up ", " {line-down} move down ", " {replace-line} replace "
    for node, text in reversed(list(enumerate(texts))):
        width = len(spell(text, sketch.glyphs))
        x -= width + 1
        sketch.stamp(x, y, text, "muted")
        sketch.spots.append(Spot((-1, -1), y, x, width, node=node))
