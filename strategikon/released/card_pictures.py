"""Texts and drawings of the board of cards from before it had columns."""

from collections.abc import Sequence
from typing import Final

from engine.checker.setup import Block
from engine.checker.world.state import Cut
from engine.events import Send
from engine.grammar import join_names, upper
from levels.cards.journeys import Journey
from levels.cards.tricks import Trick
from strategikon.released.card_listing import Listing as Listing
from tui.view.panels.body import RenderContext
from tui.view.panels.drawing import Drawing
from tui.view.panels.lines import wrap
from tui.view.scenes.orders import picture
from tui.view.scenes.orders.run import Run
from tui.view.scenes.sketch import Sketch, paste

_CUT_KEYS: Final = "abcdefgimnoprtuvxyz"


def crash_text(run: Run, block: Block, trick: Trick) -> str:
    """Say at which point of a handler (`block`) a crash happens, as in "Before line 1"."""
    trace, crash, lines = run.trace, trick.move.crash, run.trace.world.orders[block]
    if isinstance(crash, Cut):
        reaction = trace.world.reaction(trace.states[trick.at], trick.move)
        assert reaction is not None
        sent = (each for each in reaction.until(crash).lines[-1].commands if isinstance(each, Send))
        names = join_names(list(dict.fromkeys(run.name(each.receiver) for each in sent)))
        return f"In line {int(crash)}, after writing to {names}"
    if crash:
        return f"After “{run.night.text(lines[crash - 1])}”"
    return "On opening the letter, which is lost" if run.journey_ending(trick.at) else "Before line 1"


def crash_keys(crashes: Sequence[Trick]) -> str:
    """The keyboard shortcut of each crash.

    A digit means “after this line” in every step. A crash within a line, or after line 10 or later, gets a
    letter.
    """
    letters, moments = iter(_CUT_KEYS), (each.move.crash for each in crashes)
    return "".join(next(letters, " ") if isinstance(e, Cut) or (e or 0) > 9 else str(e) for e in moments)


def letter_text(run: Run, letter: Journey) -> str:
    """A message's text, with its sender or receiver if another message reads the same."""
    (sender, receiver, _), words = letter.envelope, run.words(letter.envelope)
    alike = [each.envelope for each in run.journeys if run.words(each.envelope) == words]
    source = f" from {run.name(sender)}" if any(each.sender != sender for each in alike) else ""
    return (
        words
        + source
        + (f" to {run.name(receiver)}" if any(each.receiver != receiver for each in alike) else "")
    )


def rule(sketch: Sketch, y: int, text: str, style: str) -> None:
    sketch.put(0, y, sketch.glyphs.rule * sketch.width, "line")
    sketch.stamp(1, y, f" {text} ", style)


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
