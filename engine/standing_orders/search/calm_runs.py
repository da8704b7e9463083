"""Plays a typed protocol while nothing goes wrong, and measures what it costs."""

from collections.abc import Sequence
from typing import NamedTuple

from engine.events import Send
from engine.standing_orders.search.asynchronous.progress import (
    MAX_LETTERS,
    MAX_TIMEOUTS,
    PATIENCE,
    PATIENT_STEPS,
    SHOWN_TIMEOUTS,
)
from engine.standing_orders.setup import TIMER
from engine.standing_orders.world.state import Envelope, Move, State
from engine.standing_orders.world.trace import Ending, Trace, calm_move, play
from engine.standing_orders.world.transitions import World


class Journey(NamedTuple):
    """A letter of a calm run. It arrives in this `hour`."""

    sender: str
    receiver: str
    hour: int


class Cost(NamedTuple):
    """The letters between different processes, the hour of the last deed, and who changes a disk, each time."""

    letters: tuple[Journey, ...]
    hours: int
    writers: tuple[str, ...]

    @property
    def scores(self) -> dict[str, int]:
        return {"letters": len(self.letters), "hours": self.hours, "writes": len(self.writers)}


def calm_run(world: World, given: Sequence[Move] = (), patience: int = 1) -> Trace:
    """Make these moves, and go on calmly until the road is empty and the work is done.

    A run that neither ends nor repeats itself fails. It is cut after its first few timeouts. `patience`
    multiplies the limits that decide this.
    """
    states, moves, seen = [world.initial()], list[Move](), set[State]()
    timeouts: list[int] = []

    def ended(ending: Ending, length: int) -> Trace:
        failure = world.violation(states[length]) or world.unmet(states[length])
        return Trace(world, tuple(moves[:length]), tuple(states[: length + 1]), ending, failure)

    while not world.violation(state := states[-1]):
        if (at := len(moves)) < len(given):
            move = given[at]
        elif (calm := calm_move(world, state)) is None or (calm.kind == "timeout" and not world.unmet(state)):
            return ended("quiet", at)
        elif state in seen:
            return ended("loop", at)
        elif at - max(timeouts[-1:], default=len(given)) > patience * MAX_LETTERS or at > PATIENT_STEPS:
            return ended("cut", at)
        elif len(timeouts) > patience * MAX_TIMEOUTS:
            return ended("cut", timeouts[SHOWN_TIMEOUTS * max(1, len(state.timers))])
        else:
            seen.add(state)
            timeouts += [at] * ((move := calm).kind == "timeout")
        moves.append(move)
        states.append(world.after(state, move))
    return ended("violation", len(moves))


def judged_run(world: World) -> Trace:
    """The run in calm weather. If it is cut with work left to do, it gets more time before it fails."""
    run = calm_run(world)
    if run.ending == "cut" and run.failure:
        longer = calm_run(world, patience=PATIENCE)
        return run if longer.failure else longer
    return run


def board_run(world: World, given: Sequence[Move] = ()) -> Trace:
    """The run that an attacking player sees after these moves. A typed protocol's ends as its judge says.

    Once its work is done, one more timer runs out, so that the player can still interfere after that. If that
    alone breaks a goal, it is left out: such a protocol passes in calm weather, where the run would be over.
    """
    if not world.setup.typed:
        return play(world, given)
    run = calm_run(world, given)
    if run.failure or not (timers := run.states[-1].timers):
        return run
    longer = calm_run(world, [*run.moves, Move("timeout", timers[0])])
    return run if longer.failure else longer


def keeps_sending(run: Trace) -> bool:
    """Whether letters still go out long after the end of a calm run, if it is left to go on."""
    world, state, last_letter = run.world, run.states[-1], 0
    for step in range(2 * MAX_LETTERS):
        if world.violation(state) or (move := calm_move(world, state)) is None:
            return bool(state.road)  # A flood jams it.
        state = world.after(state, move)
        last_letter = step if state.road else last_letter
    return last_letter > MAX_LETTERS


def sends_after_end(run: Trace) -> bool:
    """Whether a timer makes one process write to another after the end of a calm run."""
    world, state = run.world, run.states[-1]
    for _ in range(MAX_LETTERS):
        if world.violation(state) or (move := calm_move(world, state)) is None:
            break
        state = world.after(state, move)
        if any(each.sender != each.receiver for each in map(world.envelope, state.road)):
            return True
    return False


def cost_of(run: Trace) -> Cost | None:
    """A letter takes an hour, or none if it is to oneself. None if the run needs a timer, or never ends."""
    world, machine = run.world, run.world.machine
    if run.failure or run.ending != "quiet":
        return None
    letters, writers, hours = list[Journey](), list[str](), 0
    clocks, due = [0] * machine.processes, dict[Envelope, list[int]]()
    for state, move in zip(run.states, run.moves, strict=False):
        if (reaction := world.reaction(state, move)) is None:
            continue
        process, event, envelope, lines = reaction
        if event == TIMER:
            return None
        now = clocks[process] = max(clocks[process], due[envelope].pop(0) if envelope else 0)
        name, role = machine.names[process], world.setup.roles[machine.role_ids[process]]
        before = world.variables(state)[process]
        for line in lines:
            changed = {
                n for n, old, new in zip(role.variables, before, line.variables, strict=True) if old != new
            }
            before, is_deed = line.variables, not changed.isdisjoint(role.deeds)
            hours = max(hours, now * is_deed)
            writers += [name] * bool(changed & role.kept and not is_deed)
            for sent in (each for each in line.commands if isinstance(each, Send)):
                is_far = sent.receiver != process
                due.setdefault(Envelope(process, sent.receiver, sent.payload), []).append(now + is_far)
                letters += [Journey(name, machine.names[sent.receiver], now + 1)] * is_far
    return Cost(tuple(letters), hours, tuple(writers))
