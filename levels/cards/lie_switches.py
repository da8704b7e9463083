"""The lies of a night with rounds as switches: each is told once, at the start of its round, or not at all."""

from typing import NamedTuple

from engine.checker.liveness.fault_free import calm_move
from engine.checker.world.state import Envelope
from engine.checker.world.trace import Trace
from engine.language.values import Record
from levels.cards.tricks import Trick


class Switch(NamedTuple):
    """A lie that the player can turn on or off.

    `trick` tells the lie, or takes it back if it `is_on`. `step` is its arrival, as a table reads it.
    """

    envelope: Envelope
    step: Record
    is_on: bool
    trick: Trick


def switches(trace: Trace) -> list[Switch]:
    """A switch for each possible lie in a run, in the order of the traitors.

    There are none unless the night has rounds, and no lie can repeat.
    """
    world, found = trace.world, dict[Envelope, Switch]()
    if (world.enemy.duplicates and world.enemy.repeats) or not world.setup.rounds:
        return []
    steps = list(enumerate(zip(trace.states, trace.moves, strict=False)))
    told = {world.lies(state)[move.subject]: at for at, (state, move) in steps if move.kind == "lie"}
    starts = {state.round: at for at, (state, _) in reversed(steps)}
    for round_, start in sorted(starts.items()):
        state = trace.states[start]
        for move in (each for each in world.moves(state) if each.kind == "lie"):
            number = world.lies(state)[move.subject]
            envelope, at = world.envelope(number), told.get(number)
            facts = {
                **world.machine.fields_of(envelope.sender, envelope.letter),
                "who": world.machine.names[envelope.receiver],
                "event": envelope.letter.kind,
                "round": round_,
            }
            trick = Trick(start, move) if at is None else _take_back(trace, at)
            found.setdefault(envelope, Switch(envelope, Record("step", facts), at is not None, trick))
    return sorted(found.values(), key=lambda each: each.envelope.sender)


def _take_back(trace: Trace, at: int) -> Trick:
    move = calm_move(trace.world, trace.states[at])
    assert move is not None  # The round has yet to end.
    return Trick(at, move)
