"""Short texts for the attacker: the moments of a crash, and where a delayed letter lands."""

from engine.grammar import upper
from engine.standing_orders.setup import Block
from engine.standing_orders.world.state import Cut
from levels.phrases import count
from levels.standing_orders.journeys import Journey
from levels.standing_orders.tricks import Trick
from tui.view.scenes.orders.run import Run


def crash_text(run: Run, block: Block, trick: Trick) -> str:
    """When a crash comes within the block of its step."""
    crash, lines = trick.move.crash, run.trace.world.orders[block]
    if isinstance(crash, Cut):
        return f"In line {int(crash)}, after {count(crash.letters, 'letter')}"
    if crash:
        return f"After “{run.night.text(lines[crash - 1])}”"
    return "On opening the letter, which is lost" if run.journey_ending(trick.at) else "Before line 1"


def letter_text(run: Run, letter: Journey) -> str:
    """With its receiver or sender, if another letter reads the same."""
    (sender, receiver, _), words = letter.envelope, run.words(letter.envelope)
    alike = [each.envelope for each in run.journeys if run.words(each.envelope) == words]
    source = f" from {run.name(sender)}" * any(each.sender != sender for each in alike)
    return words + source + f" to {run.name(receiver)}" * any(each.receiver != receiver for each in alike)


def landing_text(run: Run, letter: Journey) -> str:
    name = upper(letter_text(run, letter))
    if letter.ended is None or letter.captured:
        return f"{name} no longer arrives."
    last = " last," * (letter.ended == len(run.trace.moves) - 1)
    return f"{name} now arrives{last} in step {letter.ended + 1}."
