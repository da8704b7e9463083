"""A night with a fixed world: that world's run, and what the victim sees in it and in the player's attack."""

from functools import lru_cache
from typing import NamedTuple

from engine.checker.search.verdicts import verdict
from engine.checker.world.trace import Trace
from engine.language.setup import START, TIMER, Handlers, Payload
from engine.language.values import text_of
from levels.fates import reactions_of
from levels.format.orders.night import Night
from levels.phrases import difference


class Event(NamedTuple):
    """Something that runs one of a process's blocks. A letter has a `sender`, and with rounds a `round`."""

    kind: str
    sender: str = ""
    letter: Payload | None = None
    round: int = 0


@lru_cache(maxsize=8)
def fixed_run(night: Night, orders: Handlers) -> Trace | None:
    """None if the night has no fixed world, or no run fails its goal."""
    if night.world is None:
        return None
    return verdict(night.world.setups, orders).attack


def view(night: Night, trace: Trace) -> list[Event]:
    """All that happens to the victim after his start. It decides what he does."""
    assert night.world is not None
    names, events = trace.world.machine.names, []
    for reaction, state in zip(reactions_of(trace), trace.states, strict=False):
        if reaction and names[reaction.process] == night.world.victim and reaction.event != START:
            envelope = reaction.envelope
            sender, letter = (names[envelope.sender], envelope.payload) if envelope else ("", None)
            events.append(Event(reaction.event, sender, letter, state.round))
    return events


def seen(night: Night, trace: Trace) -> list[str]:
    """The `view` in words. A timeout is silence."""
    return [
        " ".join((each.kind, *map(text_of, each.letter.values)))
        if each.letter
        else {TIMER: "silence"}.get(each.kind, each.kind)
        for each in view(night, trace)
    ]


def sighting(night: Night, trace: Trace) -> str:
    assert night.world is not None
    return f"{night.name(night.world.victim)} sees: {', '.join(seen(night, trace)) or 'nothing'}."


def giveaway(night: Night, trace: Trace) -> str:
    """How the victim can tell an attack from the fixed world; "" if he cannot, or there is none."""
    if night.world is None:
        return ""
    if (fixed := fixed_run(night, trace.world.handlers)) is None:
        return "This level has a mistake: no run fails the goal of its fixed world."
    if view(night, fixed) == view(night, trace):
        return ""
    return difference(night.name(night.world.victim), seen(night, fixed), seen(night, trace))
