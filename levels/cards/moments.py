"""Names the moment of a trick, both by its step and by what Messages shows there."""

from engine.checker.world.path import path_of
from engine.checker.world.state import Envelope
from engine.checker.world.trace import Trace
from engine.util.grammar import upper
from levels.fates import journeys_of, reactions_of
from levels.format.orders.night import Night


def moment(trace: Trace, at: int) -> str:
    """As in "step 2, when PAY 1 arrives"."""
    if at >= len(trace.moves):
        return f"step {at + 1}, at the end of the run"
    arrivals = (each for each in journeys_of(trace, reactions_of(trace)) if each.ended == at)
    letter = next((trace.world.machine.words(each.envelope.letter) for each in arrivals), "")
    return f"step {at + 1}, when {letter} arrives" if letter else f"step {at + 1}"


def order_to_reach(night: Night, attack: Trace, trace: Trace) -> str:
    """A sentence about the first two letters that an attack has somebody read in the other order; or ""."""
    machine = trace.world.machine

    def letters(run: Trace) -> list[Envelope]:
        return [e.event for e in path_of(run) if isinstance(e.event, Envelope) and e.actor is not None]

    left = letters(trace)
    for wanted in letters(attack):
        first = next((each for each in left if each.receiver == wanted.receiver), wanted)
        if first != wanted:
            one, other = (machine.words(each.letter) for each in (wanted, first))
            return f"{upper(night.name(machine.names[wanted.receiver]))} must get {one} before {other}."
        if wanted in left:
            left.remove(wanted)
    return ""
