"""The picture above the orders: each figure with what it holds, and the letters on the road."""

from dataclasses import dataclass, replace
from functools import lru_cache

from engine.checker.world.state import Envelope, Failure, State
from engine.checker.world.transitions import World
from engine.language.parse.syntax import CodeError
from engine.language.setup import FaultModel, Handlers
from levels.cards.portraits import Portrait, portraits, sprites_of
from levels.format.art import PERSON
from levels.format.orders.night import Night
from tui.view.cards.listing import BlockProgress
from tui.view.cards.run import NightRun


@dataclass(frozen=True)
class CardsPicture:
    """The processes and bystanders at one moment, as faces with notes, and the messages in flight.

    `crashed` and `asleep` have names from the cast. `failure` is set once it has happened. `sprites` has
    one for each of the `people`.
    """

    world: World
    enemy: str
    people: tuple[Portrait, ...]
    road: tuple[Envelope, ...] = ()
    crashed: tuple[str, ...] = ()
    failure: Failure | None = None
    asleep: tuple[str, ...] = ()
    sprites: tuple[str, ...] = ()

    def sentences(self) -> list[str]:
        """The notes in words, without the bystanders' drawings."""
        found = []
        for each in self.people:
            if notes := [note for note in each.notes if each.process or not _is_drawing(note)]:
                found.append(f"{each.name}{'' if each.name.endswith('?') else ':'} {'; '.join(notes)}")
        return found


def _is_drawing(note: str) -> bool:
    """Whether a note is ASCII art: most of its characters are symbols."""
    return 2 * sum(not (each.isalnum() or each.isspace()) for each in note) > len(note)


@lru_cache(maxsize=4)
def first_picture(night: Night) -> CardsPicture:
    """The picture of a night's initial state.

    Nobody looks like a traitor, unless all of the night's enemies have the same ones.
    """
    setup = night.setups[0]
    if any(each.faults.traitors != setup.faults.traitors for each in night.setups):
        setup = replace(setup, faults=FaultModel())
    world = World(setup, Handlers())
    return _picture(night, world, world.initial(), world.view(world.initial()))


def picture_in(run: NightRun, index: int) -> CardsPicture:
    """The picture of a frame, or of the result after the last frame."""
    trace, world = run.trace, run.trace.world
    if index >= len(run.frames):
        return _picture(run.night, world, trace.states[-1], world.view(trace.states[-1]), failure=trace.failure)
    (step, lines), over = run.frames[index], run.places[run.frames[index].step][0] == index
    state, reaction = trace.states[step + over], run.reactions[step]
    variables = world.variables(state)
    if reaction and lines and not over:
        variables[reaction.process] = reaction.lines[lines - 1].variables
    crashing = reaction.process if reaction and over and trace.moves[step].crash is not None else None
    names = world.machine.view(variables, tuple(state.down), state.crashes)
    names |= {"now": state.round} if world.setup.clock else {}
    # The letter of this step is off the road as soon as a line has run.
    arrived = reaction and reaction.envelope and lines and not over and trace.moves[step].kind == "deliver"
    at = trace.moves[step].subject if arrived else len(state.in_flight)
    return _picture(
        run.night,
        world,
        state._replace(in_flight=state.in_flight[:at] + state.in_flight[at + 1 :]),
        names,
        crashing,
    )


def _picture(
    night: Night,
    world: World,
    state: State,
    names: dict[str, object],
    crashing: int | None = None,
    failure: Failure | None = None,
) -> CardsPicture:
    cast = world.machine.names
    try:
        people, sprites = portraits(night, world.setup.cast, names), sprites_of(night, world.setup.cast, names)
    except CodeError:
        people = tuple(Portrait(night.name(each), each, notes=("?",)) for each in world.setup.cast)
        sprites = (PERSON,) * len(people)
    # With a clock, `later` has no letters, but the timers that are not due yet.
    timers, later = (state.later, ()) if world.setup.clock else ((), state.later)
    running = {cast[process] for process in (*state.timers, *(world.envelope(each).sender for each in timers))}
    note = (timer_note(night),)
    people = tuple(
        each._replace(notes=each.notes + (note if each.process in running else ())) for each in people
    )
    crashed = tuple(name for process, name in enumerate(cast) if process in (*state.down, crashing))
    road = tuple(map(world.envelope, (*state.in_flight, *later)))
    asleep = tuple(cast[process] for process in state.asleep)
    return CardsPicture(world, night.words.enemy, people, road, crashed, failure, asleep, sprites)


# Finds how far the lines of a block have run at one moment of a run.


def timer_note(night: Night) -> str:
    """The note of a figure whose timer is running."""
    return f"{night.words.timer} running"


def progress_at(run: NightRun, index: int) -> BlockProgress | None:
    """How far the block of a frame has run. The result shows the decisive step, or else the last crash."""
    crashes = [step for step, move in enumerate(run.trace.moves) if move.crash is not None]
    decisive = run.explanation.step if run.explanation else None
    result = max(crashes, default=None) if decisive is None else decisive
    step, lines = run.frames[index] if index < len(run.frames) else (result, None)
    if step is None or (block := run.block(step)) is None:
        return None
    results = reaction.lines if (reaction := run.reactions[step]) else ()
    crashed = run.trace.moves[step].crash is not None and (lines is None or lines > len(results))
    ran = results[:lines]
    return BlockProgress(block, len(ran), bool(ran) and ran[-1].stopped, bool(lines) and not crashed, crashed)
