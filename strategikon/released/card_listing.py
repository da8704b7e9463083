"""Draws blocks of orders as numbered lines, as the board did before it had columns."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any, Final

from engine.checker.setup import Block
from levels.key_text import KeyText
from levels.phrases import count
from tui.view.panels.body import RenderContext
from tui.view.panels.cells import cell_len
from tui.view.panels.drawing import Drawing, Spot
from tui.view.panels.glyphs import spell
from tui.view.panels.lines import InkLine, Place, fill, plain, restyle, wrap
from tui.view.scenes.orders.listing import WRITING, line_at, place_of

ADD: Final = "+ add a line"
FIXED: Final = "Fixed orders"


def _fixed_rule(room: RenderContext, title: str = FIXED) -> str:
    return f"{room.glyphs.rule * 2} {title} ".ljust(room.width, room.glyphs.rule)


class Listing:
    def draw(self: Any, blocks: Sequence[Block], room: RenderContext, spaced: bool = False) -> Drawing:
        lines, spots = list[InkLine](), list[Spot]()
        fixed = [each for each in blocks if _is_closed(self, each)]
        for block in (*(each for each in blocks if each not in fixed), *fixed):
            if spaced and lines:
                lines.append(())
            if block in fixed[:1] and not self.night.attack_wins:
                lines.append(((_fixed_rule(room), "muted"),))
            for place, drawn in _rows(self, block, room):
                if place and self.editable and block in self.night.open:
                    spots += (Spot(place, len(lines) + y, 0, room.width) for y in range(len(drawn)))
                    if place == room.cursor:
                        drawn[0] = ((room.glyphs.cursor, "gold bold"), *drawn[0][1:])
                        drawn = [
                            restyle(fill(each, room.width), "chosen") if room.lit else each for each in drawn
                        ]
                lines += drawn
        return Drawing(lines, spots)

    def summary(self: Any, blocks: Sequence[Block], room: RenderContext, *, continued: bool = False) -> Drawing:
        """Draw read-only blocks compactly, each as one paragraph. Any that do not fit are only counted.

        They are `continued` if other fixed blocks are on the screen.
        """
        title = "More fixed orders" if continued else FIXED
        night, rows = self.night, list[str]()
        for at, block in enumerate(blocks):
            lines = ". ".join(map(night.text, self.orders[block])) or "(no orders)"
            own = wrap(spell(f"{night.headings[block]}: {lines}", room.glyphs), room.width - 2)
            own = [own[0], *(f"  {each}" for each in own[1:])]
            own = own if rows else [_fixed_rule(room, title), *own]
            if len(rows) + len(own) + (block != blocks[-1]) > room.height:
                left = count(len(blocks) - at, "fixed block")
                rows.append(KeyText(f"({left} not shown: press {{code}} to see all orders)"))
                break
            rows += own
        return Drawing([((each, "muted"),) for each in rows], [])

    def excerpt(self: Any, block: Block, room: RenderContext) -> Drawing:
        """As many lines of a block as fit, around the blamed one, or else the last that ran."""
        ran, blamed = self.progress.lines - 1 if self.progress else 0, self.blamed and self.blamed[1]
        focus, shown = blamed if isinstance(blamed, int) else ran, range(len(self.orders[block]))
        drawing: Drawing
        while (
            len((drawing := replace(self, shown=shown).draw([block], room)).lines) > room.height and shown[1:]
        ):
            shown = shown[1:] if focus - shown[0] > shown[-1] - focus else shown[:-1]
        return drawing

    def collapsed(self: Any, blocks: Sequence[Block], room: RenderContext) -> Drawing:
        """Every heading, with the lines of the selected and the blamed block, and of as many others as fit."""
        selected = room.cursor and room.cursor[1] == WRITING and line_at(self.night, room.cursor)
        focus = next((blocks.index(e[0]) for e in (selected, self.blamed) if e and e[0] in blocks), 0)
        listing = replace(self, shut=frozenset(e for e in blocks if not self.blamed or e != self.blamed[0]))
        for at in sorted(range(len(blocks)), key=lambda at: (abs(at - focus), -at)):
            wider = replace(listing, shut=listing.shut - {blocks[at]})
            if at == focus or len(wider.draw(blocks, room).lines) <= room.height:
                listing = wider
        drawing: Drawing = listing.draw(blocks, room)
        return drawing


def _is_closed(listing: Any, block: Block) -> bool:
    return listing.editable and block not in listing.night.open


def _rows(listing: Any, block: Block, room: RenderContext) -> Iterator[tuple[Place | None, list[InkLine]]]:
    night, glyphs, lines = listing.night, room.glyphs, listing.orders[block]
    progress = listing.progress if listing.progress and listing.progress.block == block else None
    digits = len(str(len(lines))) + 1
    gutter = digits + 2

    def row(mark: str, number: str, text: str, style: str) -> list[InkLine]:
        first, *rest = wrap(spell(text, glyphs), room.width - gutter) or [""]
        head = (" ", "plain"), (mark, style), (f"{number:<{digits}}", "muted")
        return [(*head, (first, style)), *(((" " * gutter + each, style),) for each in rest)]

    resting = _is_closed(listing, block) or (listing.progress is not None and progress is None)
    tone = "lie" if listing.blamed == (block, None) else "muted" if resting else "network"
    heading = night.headings[block]
    title: list[InkLine] = [((e, f"{tone} bold"),) for e in wrap(spell(f"{heading}:", glyphs), room.width)]
    if block in listing.shut:
        note = f" ({count(len(lines), 'line') if lines else 'no orders'})"
        if cell_len(plain(title[-1]) + note) > room.width:
            title.append(())
        yield place_of(night, block, 0), [*title[:-1], (*title[-1], (note, "muted"))]
        return
    yield None, title
    for at in range(len(lines) + 1):
        if progress and progress.crashed and at == progress.lines:
            yield None, row(glyphs.cross, "", f"{night.words.crashes} here", "lie bold")
        if at == len(lines):
            break
        if at not in listing.shown:
            folded = listing.shown.start if at == 0 else len(lines) - at if at == listing.shown.stop else 0
            yield None, row(" ", "", f"({count(folded, 'more line')})", "muted") if folded else []
            continue
        ran = progress is not None and at < progress.lines
        mark = glyphs.bullet if ran else " "
        style = "muted" if resting or (progress and not ran) else "plain"
        text, answer = night.text(lines[at]), ""
        if progress and ran and night.cards[lines[at].card].code[lines[at].setting].is_check:
            answer = " (stops)" if progress.stopped and at == progress.lines - 1 else " (goes on)"
        if progress and progress.lit and at == progress.lines - 1:
            mark, style = glyphs.right, "gold bold chosen"
        elif listing.blamed == (block, at):
            mark, style = "!", "lie bold"
        yield place_of(night, block, at), row(mark, str(at + 1), text + answer, style)
    if listing.editable and block in night.open and not night.attack_wins:
        end = place_of(night, block, len(lines))
        yield end, row(" ", "", KeyText(f"{ADD}: {{cycle}}") if end == room.cursor else ADD, "muted")
    elif not lines:
        yield None, row(" ", "", "(no orders)", "muted")
