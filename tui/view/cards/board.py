"""Puts together the board of a level of cards, for a position of the cursor."""

from collections.abc import Callable
from dataclasses import replace
from typing import NamedTuple

from engine.language.setup import HandlerId, Handlers, Line
from levels.cards.outcome_table import Box
from levels.cards.task import OrdersState
from levels.cards.worlds import fixed_run, seen
from levels.format.orders.night import Night
from tui.view.board.description import (
    FEW_OPTIONS,
    Columns,
    Option,
    OrderBlock,
    ShownRun,
    Tray,
    compared,
    outcome_table,
)
from tui.view.cards.attack import changes_at
from tui.view.cards.crashes import crash_of
from tui.view.cards.entries import BLANKS, LETTERS, VICTIMS, Entry, entries_of
from tui.view.cards.listing import WRITING, BlockProgress, Listing, line_at
from tui.view.cards.messages import Telling
from tui.view.cards.orders import Card, orders_of, other_settings, spare_cards
from tui.view.cards.picture import progress_at
from tui.view.cards.run import NightRun
from tui.view.cards.typed import draw_code, draw_handler
from tui.view.cards.wording import value_colours
from tui.view.cards.world import columns_in, opening_world, run_world, tally_of
from tui.view.draw.body import RenderContext
from tui.view.draw.lines import Drawing, Place


class CardsBoard(NamedTuple):
    """A position of cards. `runs` has the run on the board, and after a win perhaps others to put beside it.

    `is_run` is False while an attack waits for enter. `source` draws the player's own code in place of cards.
    `opening` has the orders with which the stage began.
    """

    night: Night
    now: OrdersState
    runs: tuple[NightRun, ...]
    is_run: bool = True
    source: Callable[[RenderContext], Drawing] | None = None
    opening: Handlers | None = None

    @property
    def is_attack(self) -> bool:
        return self.now.phase == "attacking"

    @property
    def run(self) -> NightRun | None:
        return self.runs[0] if self.runs else None

    @property
    def boxes(self) -> list[Box]:
        """The lies that the attacking player switches on and off."""
        found = tally_of(self.runs[0]) if self.runs and self.is_attack else None
        return found.table.boxes if found else []

    @property
    def entries(self) -> tuple[Entry, ...]:
        return entries_of(self.runs[0], self.is_attack) if self.runs and not self.boxes else ()

    @property
    def is_stale(self) -> bool:
        return (
            self.now.phase == "writing"
            and bool(self.runs)
            and self.runs[0].trace.world.handlers != self.now.orders
        )

    @property
    def blamed(self) -> tuple[HandlerId, int | None] | None:
        """The block and line to blame, if any. Orders that have changed, hold or are under attack have none."""
        holds = self.now.phase == "won" and not (self.night.attack_wins or self.night.impossible)
        found = (
            self.runs[0].explanation if self.runs and not (self.is_stale or self.is_attack or holds) else None
        )
        return (found.block, found.line) if found and found.block else None

    def entry_at(self, cursor: Place | None) -> Entry | None:
        return (
            self.entries[cursor[0]] if cursor and cursor[1] == LETTERS and self.entries[cursor[0] :] else None
        )

    def row_of(self, step: int) -> Place | None:
        """The row of Messages that shows a step, or else the next one that has a row."""
        entries = self.entries
        own = [
            at for at, each in enumerate(entries) if each.step == step and (each.arrives or not each.journey)
        ]
        later = [at for at, each in enumerate(entries) if each.step >= step]
        return ((*own, *later, len(entries) - 1)[0], LETTERS) if entries else None

    def describe(self, cursor: Place | None) -> Columns:
        has_code = self.night.typed or self.source
        return Columns(
            self._worlds(cursor),
            () if has_code else self._orders(cursor),
            self._tray(cursor),
            "right" if self._needs_orders or self.source else "spare",
            code=self.source or (lambda room: self._code(cursor, room)) if has_code else None,
            verdict=found.text if self.runs and self.is_run and (found := self.runs[0].explanation) else "",
            colours=value_colours(self.night),
        )

    @property
    def _needs_orders(self) -> bool:
        return self.now.phase == "writing" or (self.is_attack and not (self.boxes or self.night.world))

    def _orders(self, cursor: Place | None) -> tuple[OrderBlock, ...]:
        """After a win, these are the orders of the run on the board."""
        phase = self.now.phase
        orders = self.runs[0].trace.world.handlers if self.runs and phase == "won" else self.now.orders
        listing = Listing(self.night, orders, phase == "writing", self._progress(cursor), self.blamed)
        return orders_of(listing, cursor, self.runs[0] if self.is_attack else None)

    def _worlds(self, cursor: Place | None) -> tuple[ShownRun, ...]:
        night, now = self.night, self.now
        is_mine = self.is_attack or night.attack_wins or now.news == "broken"
        if not self.runs:
            return (opening_world(night, now.orders, is_mine or now.phase == "invited"),)
        if len(self.runs) > 1:
            return tuple(map(self._captioned_world, self.runs))
        world = self._world(self.runs[0], is_mine)
        if night.world and (fixed := fixed_run(night, self.runs[0].trace.world.handlers)):
            return self._two_worlds(NightRun(night, fixed), world)
        is_reading = cursor is not None and cursor[1] != WRITING and not (self.is_attack and self.is_run)
        return (replace(world, note="before your edit" if self.is_stale else "", is_scrolling=is_reading),)

    def _world(self, run: NightRun, is_mine: bool) -> ShownRun:
        return run_world(Telling(run, columns_in(run), is_mine, self.is_attack, self.is_run))

    def _captioned_world(self, run: NightRun) -> ShownRun:
        """One of several runs, under its consequence. Its only table is the outcome."""
        world, caption = self._world(run, False), run.explanation.consequence if run.explanation else ""
        return replace(world, caption=caption, tables=(outcome_table(world.tables[-1].rows[-1].cells),))

    def _two_worlds(self, fixed: NightRun, own: ShownRun) -> tuple[ShownRun, ...]:
        """The fixed world, and the player's. Each has only the columns of its processes."""
        night = self.night
        assert night.world is not None
        first = run_world(Telling(fixed, columns_in(fixed)))
        rows = (row._replace(letters=tuple(e._replace(at=None) for e in row.letters)) for row in first.messages)
        views = [seen(night, each.trace) for each in (fixed, self.runs[0])]
        worlds = [
            replace(each, is_scrolling=self.is_attack) for each in (replace(first, messages=tuple(rows)), own)
        ]
        return compared(worlds, night.world.title, night.name(night.world.victim), views)

    def _progress(self, cursor: Place | None) -> BlockProgress | None:
        """The block that the selected entry runs, or else that of a crash. Its lines are marked after a run."""
        if not self.runs or self.is_stale:
            return None
        run, entry = self.runs[0], self.entry_at(cursor)
        if cursor and cursor[1] == VICTIMS and (step := crash_of(run, cursor[0]).step) is not None:
            return progress_at(run, run.places[step][0])
        if entry is None or (entry.journey and not entry.arrives):
            found = progress_at(run, len(run.frames))
            return found if found and found.crashed and cursor and cursor[1] == WRITING else None
        found = progress_at(run, run.places[entry.step][0])
        return found and found._replace(lit=self.is_run and run.reactions[entry.step] is not None)

    def _code(self, cursor: Place | None, room: RenderContext) -> Drawing:
        """A typed protocol: the handler of the selected entry, or else all its code."""
        assert self.night.typed is not None
        entry, handler = self.entry_at(cursor), Drawing([])
        if entry and entry.step < len(self.runs[0].reactions):
            handler = draw_handler(self.runs[0], self.runs[0].places[entry.step][0], room)
        return handler if 0 < len(handler.lines) <= room.height else draw_code(self.night.typed, room)

    def _card_text(self, block: HandlerId, card: Card) -> str:
        """A setting of a card that the block has already changes that line."""
        if card.is_setting and any(each.card == card.line.card for each in self.now.orders[block]):
            return f"Change to [{self.night.cards[card.line.card].settings[card.line.setting]}]"
        return self.night.text(card.line)

    def _tray(self, cursor: Place | None) -> Tray | None:
        if cursor is None or self.source:
            return None
        if self.is_attack:
            return self._attack_tray(cursor)
        return self._card_tray(cursor) if self.now.phase == "writing" and cursor[1] == WRITING else None

    def _attack_tray(self, cursor: Place) -> Tray | None:
        run, changes = self.runs[0], changes_at(self.runs[0], cursor)
        if not changes or (self.night.world and not changes[1:]):
            return None  # Two worlds need the room, and space takes the only option.
        options = tuple(Option(each.key, each.text) for each in changes if each.key)
        if cursor[1] == VICTIMS:
            return Tray(crash_of(run, cursor[0]).title, options, note=crash_of(run, cursor[0]).note)
        title = f"To {run.name(cursor[0])}" if cursor[1] == BLANKS else "Options"
        return Tray(title, options, tuple((each.command, each.text) for each in changes if not each.key))

    def _card_tray(self, cursor: Place) -> Tray:
        block, at = line_at(self.night, cursor)
        lines, cards = self.now.orders[block], spare_cards(self.night, self.now.orders, block, self.opening)
        options = tuple(Option(each.key, self._card_text(block, each)) for each in cards)
        if at >= len(lines):
            return Tray("Spare cards", options)
        title = "Spare cards" if options else "This line"
        return Tray(title, options, _line_tools(at, len(lines)), self._settings_note(lines[at]))

    def _settings_note(self, line: Line) -> str:
        others = [self.night.cards[line.card].settings[e.setting] for e in other_settings(self.night, line)]
        return f"{{cycle}} tries: {' / '.join(others)}" if 0 < len(others) < FEW_OPTIONS else ""


def _line_tools(at: int, length: int) -> tuple[tuple[str, str], ...]:
    """The commands for a line of a block, with their labels."""
    tools = {("line-up", "up"): at > 0, ("line-down", "down"): at + 1 < length, ("remove", "remove"): True}
    return tuple(each for each, works in tools.items() if works)
