"""One moment of a run, as the board needs it."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any, Final, Literal, NamedTuple

from engine.checker.world.history import History
from engine.checker.world.state import State
from engine.checker.world.transitions import World
from engine.language.program import Program
from engine.language.run.machine import Variables
from engine.language.setup import Payload
from engine.language.values import unboxed
from tui.view.draw.lines import Drawing, Spot

Status = Literal["", "traitor", "dead", "crashed", "cut off"]
Values = Mapping[str, Any]

PLAIN_DEEDS: Final = "has done"
"""The name of the pseudo-variable that lists a process's outputs (deeds) without arguments.

Each other output has one of its own, such as "decide()".
"""
TIMERS: Final = "running timers"
"""The name of the pseudo-variable that holds a process's running timers. An unnamed timer is None."""


@dataclass(frozen=True)
class Process:
    """The state of one process in a frame.

    Attributes:
        before: its values before the latest step.
        side: its side of a partition.
        timer: the part of its next timer that is left; None if that is not known.
    """

    number: int
    name: str
    role: str
    values: Values
    before: Values
    status: Status = ""
    side: int = 0
    timer: float | None = None
    is_victim: bool = False

    @property
    def is_down(self) -> bool:
        return self.status in ("dead", "crashed")


class Flight(NamedTuple):
    """A message on its way. `progress` is from 0 to 1, and `serial` is its number in a cluster."""

    sender: int
    receiver: int
    letter: Payload
    progress: float
    is_lost: bool = False
    serial: int | None = None


@dataclass(frozen=True)
class Frame:
    """One moment of a run: the state of each process, and the messages in flight.

    Attributes:
        selected: the number of a process.
        answered: the tickets that have had a reply.
        arrived: the latest messages that are no longer on their way, newest first.
    """

    processes: tuple[Process, ...]
    flights: tuple[Flight, ...] = ()
    selected: int | None = None
    answered: frozenset[Any] = frozenset()
    arrived: tuple[Flight, ...] = ()


def is_deed(name: str) -> bool:
    return not name.isidentifier() and name != TIMERS


def running_timers(world: World, state: State, process: int) -> dict[str, Any]:
    own = (each for each in state.timers if world.owner_of(each) == process)
    return {
        TIMERS: frozenset(world.envelope(e).payload.values[0] if world.setup.service else None for e in own)
    }


def without_timers(frame: Frame) -> Frame:
    def untimed(process: Process) -> Process:
        return replace(process, values={name: each for name, each in process.values.items() if name != TIMERS})

    return replace(frame, processes=tuple(map(untimed, frame.processes)))


def shown_values(program: Program, role_id: str, state: Variables) -> dict[str, Any]:
    """The values that the board shows for a process, by name: its inputs, own variables and outputs."""
    role, own = program.roles[role_id], program.variables[role_id]
    every = dict(zip(role.variables, state, strict=True))
    values = {name: value for name, value in every.items() if name in own or name in role.inputs}
    for name, deed in role.outputs.items():
        if deed.fields:
            values[f"{name}()"] = every.get(name, ())
        else:
            values[PLAIN_DEEDS] = (*values.get(PLAIN_DEEDS, ()), *(name for _ in every.get(name, ())))
    return values


def service_deeds(program: Program, role_id: str, process: int, history: History | None) -> dict[str, Any]:
    """A server's latest output of each kind, as pseudo-variables. Only the history records these."""
    deeds, found = program.roles[role_id].outputs, dict[str, Any]()
    for who, (kind, values) in history.entries if history and deeds else ():
        if who == process and kind in deeds:
            latest = unboxed(values) if values[1:] else (*values, kind)[0]
            found[f"{kind}()" if values else PLAIN_DEEDS] = (latest,)
    return found


# The variables that the player wants to see first, or not at all.

Choice = Literal["pinned", "hidden"]
Pins = dict[str, Choice]
"""The player's choice for each variable, by its name. The board decides about all others."""

_NEXT: Final[dict[Choice | None, Choice]] = {None: "pinned", "pinned": "hidden"}


def cycle(pins: Pins, name: str) -> None:
    """Switch a variable to its next setting: from automatic to pinned, to hidden, and back to automatic."""
    if following := _NEXT.get(pins.pop(name, None)):
        pins[name] = following


# The things on a board that the mouse can point at.


@dataclass(frozen=True)
class Link:
    """A link of the answer on screen, by its place in `Answer.links`."""

    place: int


@dataclass(frozen=True)
class Sentence:
    """A finding of the answer on screen, by its place in `Answer.findings`."""

    place: int


@dataclass(frozen=True)
class Promise:
    """The text of the Outcome panel, apart from its links."""


@dataclass(frozen=True)
class StateCell:
    """A variable or an output in State."""

    process: int
    name: str


@dataclass(frozen=True)
class ChartRow:
    """A row of Messages. A step's row 0 is what triggers it, and its outputs follow."""

    step: int
    row: int


@dataclass(frozen=True)
class CodeLine:
    number: int


@dataclass(frozen=True)
class CodeWindow:
    """The visible part of code that scrolls: `height` of its `total` rows, from row `top` on."""

    top: int
    height: int
    total: int

    def scrolled(self, by: int) -> int:
        """The value of `top` after scrolling down `by` rows, stopping at either end."""
        return max(0, min(self.top + by, self.total - self.height))


Subject = Link | Sentence | Promise | StateCell | ChartRow | CodeLine | CodeWindow


@dataclass(frozen=True, slots=True, kw_only=True)
class Target(Spot):
    """A clickable region that records what is drawn in it."""

    subject: Subject


def target(subject: Subject, y: int, x: int, width: int) -> Target:
    return Target((-1, 0), y, x, width, subject=subject)


def subjects(drawing: Drawing) -> list[Subject]:
    return [each.subject for each in drawing.spots if isinstance(each, Target)]


def subjects_at(drawing: Drawing, x: int, y: int) -> list[Subject]:
    """What is drawn at a point. Drawings list a part before the whole that contains it."""
    return [e.subject for e in drawing.spots_on(y) if isinstance(e, Target) and e.x <= x < e.x + e.width]
