"""Who held what during a run: each process's variables, whenever they change."""

from collections.abc import Collection, Iterator
from typing import NamedTuple

from engine.language.readable import readable
from engine.language.run.machine import Variables
from levels.explain.scenes import DEATH
from levels.explain.story import Story


class Holding(NamedTuple):
    """What a process holds after a step, or at the start (step 0). A crash has an entry of its own.

    Attributes:
        values: the variables that change anywhere in the run, for any process of this role.
        fault: "crash", "death" or "".
    """

    step: int
    process: str
    values: dict[str, str]
    changed: list[str]
    deeds: list[str]
    fault: str = ""


def holdings(story: Story, named: Collection[int] = ()) -> list[Holding]:
    """List each process's variables at the start, and after each step with a change, an output or a fault.

    The `named` steps are listed too. Traitors and absent processes are left out.
    """
    changing: dict[str, set[str]] = {role: set() for role in story.machine.role_ids}
    for step in story.steps:
        changing[story.machine.role_ids[step.process]].update(story.changes(step), story.erased(step))

    def texts(process: int, values: Variables) -> dict[str, str]:
        shown = changing[story.machine.role_ids[process]]
        return {
            name: readable(value) for name, value in story.variables(process, values).items() if name in shown
        }

    def entries() -> Iterator[Holding]:
        world = story.trace.world
        for process, values in enumerate(world.variables(story.trace.states[0])):
            if process not in world.traitors and story.names[process] not in world.setup.away:
                yield Holding(0, story.names[process], texts(process, values), [], [])
        for step in story.steps:
            who, changed, deeds = story.names[step.process], list(story.changes(step)), story.deeds(step)
            has_fault = step.crashed or step.event == DEATH
            if changed or deeds or (step.number in named and not has_fault):
                values = story.during(step, len(step.lines))
                yield Holding(step.number, who, texts(step.process, values), changed, deeds)
            if has_fault:
                fault = "crash" if step.crashed else "death"
                yield Holding(
                    step.number, who, texts(step.process, step.after), list(story.erased(step)), [], fault
                )

    return list(entries())
