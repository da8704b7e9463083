"""Tells when a search cannot end, and why."""

from collections import defaultdict
from typing import Final

from engine.checker.world.transitions import World
from engine.language.setup import ANY

TOO_MANY_LIES: Final = f"the search tries at most {ANY} lies in a run, and more could matter"


def is_exhausted(world: World) -> bool:
    """Whether the interpreter is near its limit on work, where it would blame whichever line runs next."""
    return world.machine.meter.used > 0.9 * world.machine.meter.limit


def largest_variable(world: World) -> str:
    """Names the variable that has had the most values; "" if none has changed."""
    count, process, name = _most_varied(world)
    return f"{world.machine.names[process]}'s “{name}” took {count:,} different values" if count > 1 else ""


def grew_without_crashing(world: World) -> bool:
    """Whether the variable that has had the most values belongs to a process that cannot crash."""
    count, process, _ = _most_varied(world)
    return count > 1 and not (world.faults.crashes and world.machine.names[process] in world.faults.victims)


def _most_varied(world: World) -> tuple[int, int, str]:
    """The variable that has had the most values, as (number of values, process, name)."""
    values = defaultdict[tuple[int, str], set[object]](set)
    for process, number in world.met:
        names = world.setup.roles[world.machine.role_ids[process]].variables
        for name, value in zip(names, world.values_of(number), strict=True):
            values[process, name].add(value)
    if not values:
        return 0, 0, ""
    process, name = max(sorted(values), key=lambda each: len(values[each]))
    return len(values[process, name]), process, name
