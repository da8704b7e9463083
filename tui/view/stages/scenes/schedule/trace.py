"""The steps of a day, each with the state of the process that acts. The journal has no states."""

from dataclasses import dataclass
from typing import Any

from engine.model.day import FaultSchedule, Line


@dataclass(frozen=True, eq=False)
class Step:
    """A process reads a message, or one of its timers fires.

    Attributes:
        before, after: its state.
        line, payload: the message; None for a timer.
    """

    number: int
    process: int
    before: Any
    after: Any
    line: Line | None = None
    payload: Any = None


def trace(day: FaultSchedule) -> list[Step]:
    states = {each.steps: each.states for each in day.run.configurations}
    lines = {message.serial: line for line in day.lines for message in (line.message, *line.more)}
    steps = []
    for entry in day.run.journal:
        if entry.kind in ("delivered", "timeout"):
            line = lines[entry.serial] if entry.kind == "delivered" else None
            process = entry.peer if line else entry.process
            before, after = states[entry.round - 1][process], states[entry.round][process]
            steps.append(Step(entry.round, process, before, after, line, entry.payload if line else None))
    return steps
