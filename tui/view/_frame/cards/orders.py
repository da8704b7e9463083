"""Draws the Orders of a level of cards in the room that the frame has for them."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Final

from engine.checker.setup import Block
from levels.key_text import KeyText
from tui.view.panels.body import Body, RenderContext
from tui.view.panels.drawing import Drawing, Line, Spot
from tui.view.panels.lines import InkLine, fill, plain, prose, width_of
from tui.view.scenes.orders.listing import Listing, place_of
from tui.view.scenes.orders.run import Run
from tui.view.scenes.orders.typed import draw_code, draw_handler
from tui.view.scenes.sketch import Sketch, paste

_TWO_COLUMNS: Final = 58
"""The least width at which blocks stand side by side."""
_PLUS: Final = "[+ add]"


@dataclass(frozen=True)
class OrdersPane(Body):
    """Fixed blocks give way first. While the player `is_editing`, their own lines are never left out."""

    listing: Listing
    is_editing: bool = False

    def text(self) -> Sequence[str]:
        return [plain(each) for each in self.draw(RenderContext(40, 1000)).lines]

    def draw(self, room: RenderContext) -> Drawing:
        night = self.listing.night
        own, fixed = list(night.open), [each for each in night.headings if each not in night.open]
        if not self.listing.editable:
            own, fixed = sorted(night.headings, key=lambda each: each.event != "start"), []
        tight = self._columns(own, room, is_tight=True)
        if len(tight.lines) > room.height:
            return tight if self.is_editing else self._excerpt(room)
        return next((each for each in self._roomier(own, fixed, room) if len(each.lines) <= room.height), tight)

    def _roomier(self, own: list[Block], fixed: list[Block], room: RenderContext) -> Iterator[Drawing]:
        yield self._columns([*own, *fixed], room, is_spaced=True)
        yield self._columns([*own, *fixed], room)
        yield self._columns([*own, *fixed], room, is_tight=True)
        note = prose(Line(KeyText("{Code} shows all the fixed orders."), "muted"), room.width, room.glyphs)
        for kept in reversed(range(len(fixed))):
            yield self._columns([*own, *fixed[:kept]], room, below=note)

    def _columns(
        self,
        blocks: Sequence[Block],
        room: RenderContext,
        *,
        is_spaced: bool = False,
        is_tight: bool = False,
        below: Sequence[InkLine] = (),
    ) -> Drawing:
        """Draw blocks in one column, or in two of about the same height."""

        def column(part: Sequence[Block], width: int) -> Drawing:
            drawing = self.listing.draw(part, replace(room, width=width), is_spaced)
            return self._tightened(drawing, replace(room, width=width)) if is_tight else drawing

        if room.width < _TWO_COLUMNS or len(blocks) < 2:
            whole = column(blocks, room.width)
            return Drawing([*whole.lines, *below], whole.spots)
        width = room.width // 2 - 1
        heights = [len(column([each], width).lines) for each in blocks]
        cut = min(range(1, len(blocks)), key=lambda at: (max(sum(heights[:at]), sum(heights[at:])), -at))
        left, right = column(blocks[:cut], width), column(blocks[cut:], width)
        right = Drawing([*right.lines, *below], right.spots)
        sheet = Sketch(room, max(len(left.lines), len(right.lines)))
        paste(sheet, left, 0, 0)
        paste(sheet, right, width + 2, 0)
        return sheet.drawing()

    def _tightened(self, drawing: Drawing, room: RenderContext) -> Drawing:
        """Turn each “add a line” into a button at the end of the row above it, if that has room."""
        night, orders = self.listing.night, self.listing.orders
        ends = {place_of(night, block, len(orders[block])) for block in night.open}
        adds = {spot.y: spot.at for spot in drawing.spots if spot.at in ends}
        lines, spots, left = list[InkLine](), list[Spot](), room.width - len(_PLUS)
        for y, line in enumerate(drawing.lines):
            if y in adds and width_of(above := _stripped(lines[-1])) < left:
                plus = ("‹+ add›", "gold bold chosen") if adds[y] == room.cursor else (_PLUS, "muted")
                lines[-1] = (*fill(above, left), plus)
                spots.append(Spot(adds[y], len(lines) - 1, left, len(_PLUS)))
            else:
                spots += (replace(spot, y=len(lines)) for spot in drawing.spots_on(y))
                lines.append(line)
        return Drawing(lines, spots)

    def _excerpt(self, room: RenderContext) -> Drawing:
        """The block that is running, or to blame: with its neighbours, alone, or as one paragraph."""
        listing = replace(self.listing, editable=False)
        night, marked = listing.night, listing.progress or listing.blamed
        block = marked[0] if marked and marked[0] in night.headings else night.open[0]
        others = sorted((each for each in night.headings if each != block), key=lambda e: e.role != block.role)
        for kept in reversed(range(1, len(others) + 1)):
            drawing = OrdersPane(listing)._columns([block, *others[:kept]], room)
            if len(drawing.lines) <= room.height:
                return drawing
        if len((alone := listing.draw([block], room)).lines) <= room.height:
            return alone
        lines = "  ".join(f"{n} {night.text(each)}." for n, each in enumerate(listing.orders[block], 1))
        paragraph = prose(Line(f"{night.headings[block]}: {lines or '(no orders)'}"), room.width, room.glyphs)
        return Drawing(paragraph if len(paragraph) <= room.height else [])


def _stripped(line: InkLine) -> InkLine:
    while line and not line[-1][0].strip():
        line = line[:-1]
    return line


@dataclass(frozen=True)
class CodePane(Body):
    """The Orders of a typed protocol: the handler that runs at `index` in a run, or else all its code."""

    listing: Listing
    run: Run | None
    index: int

    def text(self) -> Sequence[str]:
        return [plain(each) for each in self.draw(RenderContext(40, 1000)).lines]

    def draw(self, room: RenderContext) -> Drawing:
        typed = self.listing.night.typed
        if typed is None or room.height < 3:
            return Drawing([])
        handler = draw_handler(self.run, self.index, room) if self.run else Drawing([])
        return handler if 0 < len(handler.lines) <= room.height else draw_code(typed, room)
