"""Follows each letter through a run of standing orders."""

from collections.abc import Sequence
from dataclasses import dataclass

from engine.checker.world.state import ON_ROAD, Envelope, Reaction
from engine.checker.world.trace import Trace
from engine.language.program import Program
from engine.language.run.typed_machine import TypedMachine
from engine.model.events import Send


@dataclass
class Journey:
    """What becomes of a letter. `sent`, `held` and `ended` are the indices of steps.

    It is `dropped` if its receiver is dead or a traitor, or ignores it, or if there is no round left for it.
    A copy is sent and held in the step in which the enemy makes it.
    """

    number: int
    envelope: Envelope
    sent: int
    ended: int | None = None
    held: int | None = None
    captured: bool = False
    dropped: bool = False
    late: bool = False
    is_copy: bool = False
    overtaken: bool = False

    @property
    def is_pending(self) -> bool:
        return self.ended is None and not self.dropped


def reactions_of(trace: Trace) -> tuple[Reaction | None, ...]:
    """The handler's reaction in each step, or None, with only the lines that run before a crash."""
    steps = zip(trace.states, trace.moves, strict=False)
    whole = ((trace.world.reaction(state, move), move) for state, move in steps)
    return tuple(each and each.until(move.crash) for each, move in whole)


def statements_of(program: Program, trace: Trace, step: int) -> list[str]:
    """A distinct label for each statement of a typed protocol before which a step can crash."""
    world, state, texts = trace.world, trace.states[step], program.text.split("\n")
    machine, reaction = world.machine, world.reaction(state, trace.moves[step])
    assert isinstance(machine, TypedMachine)
    assert reaction is not None
    process, event, envelope, _ = reaction
    given = machine.fields_of(envelope.sender, envelope.letter) if envelope else {}
    given["round"] = min(state.round, world.setup.rounds)
    lines = [each.line for each in machine.effects(process, world.variables(state)[process], event, given)[1]]
    return [
        f"line {line}{f' (time {lines[: at + 1].count(line)})' if lines.count(line) > 1 else ''}, "
        f"“{texts[line - 1].strip()}”"
        for at, line in enumerate(lines)
    ]


def journeys_of(trace: Trace, reactions: Sequence[Reaction | None]) -> tuple[Journey, ...]:
    """Follow each message of a run from its sending to its end.

    A letter is late if it is held, or if a timer runs out while it is on the road.

    With a clock, letters and timers overlap in any run, and every letter arrives within the promised time.
    """
    journeys = list[Journey]()
    for step, (move, reaction) in enumerate(zip(trace.moves, reactions, strict=True)):
        state, pending = trace.states[step], [each for each in journeys if each.is_pending]
        road = _among(trace, [each for each in pending if each.held is None], state.road)
        if move.kind == "hold":
            road[move.subject].held, road[move.subject].late = step, True
        elif move.kind == "copy":
            envelope = road[move.subject].envelope
            journeys.append(Journey(len(journeys) + 1, envelope, step, held=step, late=True, is_copy=True))
        elif move.kind in ON_ROAD:
            road[move.subject].ended, road[move.subject].captured = step, move.kind == "capture"
        elif move.kind == "release":
            held = _among(trace, [each for each in pending if each.held is not None], state.held)
            held[move.subject].ended = step
        elif move.kind == "lie" and reaction and reaction.envelope:
            journeys.append(Journey(len(journeys) + 1, reaction.envelope, step, step))
        for waiting in road[: move.subject * (move.kind == "deliver")]:
            waiting.overtaken = True
        if move.kind == "timeout" and reaction and not trace.world.setup.clock:
            for waiting in road:
                waiting.late = True
        for command in (each for line in (reaction.lines if reaction else ()) for each in line.commands):
            if reaction and isinstance(command, Send):
                envelope = Envelope(reaction.process, command.receiver, command.payload)
                journeys.append(Journey(len(journeys) + 1, envelope, step))
        after = trace.states[step + 1]
        left = set(map(trace.world.envelope, (*after.road, *after.later, *after.held)))
        for each in journeys:
            each.dropped |= each.is_pending and each.envelope not in left
    return tuple(journeys)


def _among(trace: Trace, journeys: list[Journey], numbers: tuple[int, ...]) -> list[Journey]:
    """The journey of each of these letters. Of equal ones, the older comes first."""
    found = []
    for envelope in map(trace.world.envelope, numbers):
        found.append(journeys.pop([each.envelope for each in journeys].index(envelope)))
    return found
