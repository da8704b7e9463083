"""Names the moment of a trick, both by its step and by what Messages shows there."""

from engine.checker.world.trace import Trace
from levels.cards.journeys import journeys_of, reactions_of


def moment(trace: Trace, at: int) -> str:
    """As in "step 2, when PAY 1 arrives"."""
    if at >= len(trace.moves):
        return f"step {at + 1}, at the end of the run"
    arrivals = (each for each in journeys_of(trace, reactions_of(trace)) if each.ended == at)
    letter = next((trace.world.machine.words(each.envelope.letter) for each in arrivals), "")
    return f"step {at + 1}, when {letter} arrives" if letter else f"step {at + 1}"
