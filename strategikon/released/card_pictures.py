"""Texts and drawings of the board of cards from before it had the frame."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from engine.checker.setup import Block
from engine.events import Send
from engine.grammar import upper
from levels.cards.journeys import Journey
from levels.cards.tricks import Trick
from tui.view.panels.body import RenderContext
from tui.view.panels.drawing import Drawing
from tui.view.panels.lines import wrap
from tui.view.scenes.orders import picture
from tui.view.scenes.orders.attack_words import letter_text
from tui.view.scenes.orders.listing import WRITING, line_at
from tui.view.scenes.orders.run import Run
from tui.view.scenes.orders.worlds import rule
from tui.view.scenes.sketch import Sketch, paste


def crash_after_sending(run: Run, letter: Journey, crashes: Sequence[Trick]) -> int:
    """The index in `crashes` of the earliest crash that still lets `letter` be sent; 0 if none does."""
    trace, wanted = run.trace, run.sent_in(letter.sent).index(letter) + 1

    def sent(trick: Trick) -> int:
        reaction = trace.world.reaction(trace.states[trick.at], trick.move)
        lines = reaction.until(trick.move.crash).lines if reaction else ()
        return sum(isinstance(each, Send) for line in lines for each in line.commands)

    enough = [at for at, each in enumerate(crashes) if sent(each) >= wanted]
    return min(enough, key=lambda at: sent(crashes[at]), default=0)


def landing_text(run: Run, letter: Journey) -> str:
    name = upper(letter_text(run, letter))
    if letter.ended is None or letter.captured:
        return f"{name} no longer arrives."
    last = " last," if letter.ended == len(run.trace.moves) - 1 else ""
    held, state = letter.held is not None, run.trace.states[letter.ended]
    if held and not state.road and not run.trace.world.enemy.asynchronous:
        return f"{name} now arrives in step {letter.ended + 1}, once the road is empty."
    return f"{name} now arrives{last} in step {letter.ended + 1}."


def draw_worlds(runs: Sequence[Run], room: RenderContext) -> Drawing:
    captions = [wrap(run.explanation.consequence if run.explanation else "", room.width - 4) for run in runs]
    needed = sum(len(each) + picture.HEIGHT for each in captions)
    sketch, y = Sketch(room, max(room.height, needed)), 0
    for run, lines in zip(runs, captions, strict=True):
        for caption in lines:
            rule(sketch, y, caption, "gold bold")
            y += 1
        part = Sketch(room, picture.HEIGHT)
        picture.picture_in(run, len(run.frames)).draw(part)
        paste(sketch, part.drawing(), 0, y)
        y += picture.HEIGHT + (room.height > needed + len(runs))
    return sketch.drawing()


class Listing:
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
