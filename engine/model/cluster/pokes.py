"""Interferes with a running cluster, at once or by a script."""

from collections.abc import Callable, Sequence

from engine.model.actions import Crash, Expiry, Recovery, SchedulerEvent
from engine.model.cluster.clock import Clock
from engine.model.cluster.moment import HOLD, LEADER, RECENT_POKES, ImpossiblePoke, Moment, Poke, TimedPoke
from engine.model.machine import Machine
from engine.util.fast_replace import replace


def run_script(
    clock: Clock,
    moment: Moment,
    time: int,
    script: Sequence[TimedPoke],
    on_skip: Callable[[int, ImpossiblePoke], object] | None = None,
) -> Moment:
    """`Clock.run_until`, with the script's pokes. An impossible one is skipped; `on_skip` gets its index."""
    known = len(moment.violations)
    for cue in script[moment.cues :]:
        if cue.time > time:
            break
        moment = clock.run_until(moment, cue.time)
        if clock.waiting(moment) or len(moment.violations) > known:
            return moment
        try:
            moment = poke(clock, moment, cue.poke)
        except ImpossiblePoke as wrong:
            if on_skip:
                on_skip(moment.cues, wrong)
        moment = replace(moment, cues=moment.cues + 1)
    return moment if len(moment.violations) > known else clock.run_until(moment, time)


def poke(clock: Clock, moment: Moment, wanted: Poke) -> Moment:
    """The moment after a poke. Raises `ImpossiblePoke`."""
    machine = clock.model.machine
    if clock.waiting(moment):
        raise ImpossiblePoke("Send the traitor's messages first.")
    made = _resolved(machine, moment, wanted)
    moment = replace(moment, pokes=(*moment.pokes, TimedPoke(moment.time, made))[-RECENT_POKES:])
    match made.kind:
        case "split" | "heal":
            return _split(moment, made.groups)
        case "drop" | "hold" if made.target not in moment.flights or made.target in moment.lost:
            raise ImpossiblePoke(f"Message {made.target} is not on its way.")
        case "drop":
            return replace(moment, lost=moment.lost | {made.target})
        case "hold":
            return clock.postpone(moment, made.target, HOLD)
    try:
        return clock.fire(moment, _event(machine, moment, made))
    except LookupError:
        raise ImpossiblePoke("That cannot happen any more in this run.") from None


def _resolved(machine: Machine, moment: Moment, wanted: Poke) -> Poke:
    """The poke with `LEADER` replaced. A request goes to a process on the same side that takes requests."""

    def resolve(process: int) -> int:
        everyone = tuple(range(machine.processes))
        found = machine.current_leader(moment.running(everyone)) if process == LEADER else process
        if found is None:
            raise ImpossiblePoke("There is no leader at the moment.")
        return found

    target = resolve(wanted.target)
    if wanted.kind == "request":
        side = moment.side_of(target)
        takers = [p for p, key in moment.now.timers if p in side and machine.is_request(key)]
        leader = machine.current_leader(moment.running(side))
        target = next((p for p in (target, leader, *takers) if p is not None and p in takers), target)
    return Poke(wanted.kind, target, tuple(tuple(map(resolve, group)) for group in wanted.groups))


def _event(machine: Machine, moment: Moment, made: Poke) -> SchedulerEvent:
    now, process = moment.now, made.target
    name = machine.names[process]
    if made.kind == "restart":
        if process not in now.crashed:
            raise ImpossiblePoke(f"{name} has not crashed.")
        return Recovery(process)
    if process in now.crashed:
        raise ImpossiblePoke(f"{name} has crashed. Restart it first.")
    if made.kind == "crash":
        if process in now.traitors:
            raise ImpossiblePoke(f"{name} is a traitor, and does not crash. You can cut it off instead.")
        return Crash(process)
    # A timeout fires the timer that is due next, which is the one that the picture shows.
    due = sorted(moment.timers, key=lambda timer: moment.timers[timer].end) if made.kind == "timeout" else []
    for p, key in (*due, *(t for t in now.timers if machine.is_request(t[1]) == (made.kind == "request"))):
        if p == process:
            return Expiry(p, key)
    if made.kind == "timeout":
        raise ImpossiblePoke(f"{name} has no timer running.")
    raise ImpossiblePoke(machine.request_refusal(process))


def _split(moment: Moment, groups: Sequence[Sequence[int]]) -> Moment:
    """Messages in flight that cross the new partition are lost. Healing it does not bring them back."""
    numbers = [
        next((at for at, group in enumerate(groups, 1) if p in group), 0) for p in range(len(moment.sides))
    ]
    sides = tuple(map(sorted(set(numbers)).index, numbers))
    crossing = {m.serial for m in moment.now.wire if sides[m.sender] != sides[m.receiver]}
    return replace(moment, sides=sides, lost=moment.lost | crossing)
