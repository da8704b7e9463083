"""Short texts for the attacker: the moments of a crash, and the names of letters."""

from collections.abc import Sequence
from typing import Final

from engine.checker.setup import Block
from engine.checker.world.state import Cut
from engine.events import Send
from engine.grammar import join_names
from levels.cards.journeys import Journey
from levels.cards.tricks import Trick
from tui.view.scenes.orders.run import Run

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
