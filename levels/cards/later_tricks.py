"""Reapplies the later tricks of a run, after an earlier one has changed the run.

They are moves of their own, so that a trick in a saved game keeps its meaning.
"""

from collections.abc import Hashable
from typing import NamedTuple

from engine.checker.world.trace import Trace
from levels.cards.tricks import Trick, kept_held, tricks


class Sequel(NamedTuple):
    """The `moves` to make after a trick, and the tricks of the old run that are `lost` all the same."""

    moves: list[Trick]
    lost: list[Trick]


def sequel(old: Trace, trick: Trick) -> Sequel:
    """Keep held letters held, and repeat each later trick that is still possible, until the attack works."""
    # Without a lie, the next step moves up into its place.
    found, trace, start = Sequel([], []), old, trick.at + (not trick.takes_back(old))

    def make(one: Trick) -> Trace:
        after, waits = trace, kept_held(trace, one)
        found.moves.extend(waits if one is trick else (one, *waits))
        for each in (one, *waits):
            after = each.applied_to(after)
        return after

    trace = make(trick)
    # A lie is inserted before its step, and any other trick replaces that step.
    for later in _made(old, trick.at + (trick.kind != "lie")):
        if trace.failure:
            break
        wanted = _identity(old, later)
        if kept := next((each for each in _made(trace, start) if _identity(trace, each) == wanted), None):
            start = kept.at + 1
        elif again := next((e for e in tricks(trace) if e.at >= start and _identity(trace, e) == wanted), None):
            trace, start = make(again), again.at + 1
        elif old.world.tricks(old.states[later.at], later.move):  # A mere reordering is not worth a notice.
            found.lost.append(later)
    return Sequel(found.moves, []) if trace.failure else found


def _made(trace: Trace, start: int) -> list[Trick]:
    """The steps from `start` on in which the enemy interferes."""
    steps = list(enumerate(zip(trace.states, trace.moves, strict=False)))[start:]
    return [
        Trick(at, move)
        for at, (state, move) in steps
        if trace.world.tricks(state, move) or (move.kind == "deliver" and move.subject)
    ]


def _identity(trace: Trace, trick: Trick) -> Hashable:
    """What a trick does to which letter or process, whatever its step."""
    world, state, move = trace.world, trace.states[trick.at], trick.move
    letters = world.letters_for(state, move)
    subject = world.envelope(letters[move.subject]) if letters else move.subject
    return move.kind, subject, world.actor(state, move), move.crash, state.round * bool(world.setup.rounds)
