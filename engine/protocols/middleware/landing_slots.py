"""Two towers assign the landing slots of one runway, with or without coordination.

If both assign from the same pool, they must agree each time, and a late or lost message either puts two planes
into one slot or leaves planes in the air. If each slot has one owner, no message is needed. The trade-off is
that a plane may wait although the other tower has a free slot (fixed shares or one central list: Beckmann
1958).
"""

from dataclasses import dataclass
from typing import Any, ClassVar, Final, Literal

from engine.model.configuration import Configuration, Measure
from engine.model.events import Command, Event, Receive, Send, SetTimer, Start, Timeout
from engine.model.machine import Machine, Timing
from engine.model.protocol_spec import CAPTURES, FAIR, FIFO, SEED, InvalidParameters, Parameter, Protocol
from engine.model.transitions import Model
from engine.model.verdict import Property, PropertyVerdict
from engine.util.fast_dataclasses import replace

NORTH: Final = 0
SOUTH: Final = 1
MAX_SLOTS: Final = 12
MAX_CIRCLING: Final = 1
"""The number of circling planes that the property `few-circle` allows."""
PROPERTY_NAMES: Final = ("one-a-slot", "few-circle")

Rule = Literal["tell", "ask", "own"]


@dataclass(frozen=True, slots=True, order=True)
class SlotMessage:
    """A message between the towers. `slot` is 0 if it names none."""

    what: Literal["taken", "ask", "yes", "no"]
    slot: int = 0


@dataclass(frozen=True, slots=True, order=True)
class Call:
    """The timer for a tower's next plane; `number` counts from 1."""

    number: int

    def __str__(self) -> str:
        return f"plane {self.number}"


@dataclass(frozen=True, slots=True)
class Tower:
    """The state of a tower.

    Attributes:
        called: how many of its planes have called.
        given: the slots that its planes got, in order. The others circle.
        known: the slots that it knows to be the other tower's, in ascending order.
    """

    called: int = 0
    given: tuple[int, ...] = ()
    known: tuple[int, ...] = ()


class LandingSlots(Machine):
    """Each tower assigns an arriving plane the first free slot on its own list, under one of three rules.

    Args:
        rule: `tell`: a tower assigns a slot, then notifies the other. `ask`: South asks North for each slot.
            `own`: each has its own slots, and sends nothing.
        planes: how many planes call North, and how many call South.
        north: with `own`, how many of the slots are North's; they come first.

    Raises:
        InvalidParameters: the parameters are inconsistent.
    """

    id = "landing-slots"
    timing = Timing.ASYNC
    measures: ClassVar[tuple[Measure, ...]] = ("steps", "captures")
    reported_names = PROPERTY_NAMES

    def __init__(
        self, rule: Rule = "tell", slots: int = 8, planes: tuple[int, ...] = (4, 4), north: int = 4
    ) -> None:
        if len(planes) != 2:
            raise InvalidParameters(
                ("planes",), f"there are two towers, so “planes” needs two numbers, not {len(planes)}"
            )
        if rule == "own" and north > slots:
            raise InvalidParameters(("north",), f"North cannot have {north} of {slots} slots")
        self.rule = rule
        self.slots = slots
        self.planes = tuple(planes)
        self.processes = 2
        self.rounds = 0
        self.names = ("North", "South")
        everything = range(1, slots + 1)
        self.lists = (everything[:north], everything[north:]) if rule == "own" else (everything, everything)
        """The slots that each tower may assign."""

    def begin(self, process: int) -> Tower:
        return Tower()

    def timer_priority(self, key: Any) -> int:
        """Planes contact the two towers alternately."""
        return key.number if isinstance(key, Call) else 0

    def timer_duration(self, process: int, key: Any) -> tuple[int, int]:
        return (150, 150) if (process, key.number) == (NORTH, 1) else (300, 300)

    def is_request(self, key: Any) -> bool:
        return True

    def step(self, process: int, state: Any, event: Event) -> tuple[Tower, tuple[Command, ...]]:
        assert isinstance(state, Tower)
        if isinstance(event, Start):
            return state, self._plane_timer(process, 1)
        if isinstance(event, Timeout):
            state = replace(state, called=state.called + 1)
            after, sent = self._on_plane(process, state)
            return after, (*sent, *self._plane_timer(process, state.called + 1))
        if isinstance(event, Receive):
            return self._receive(process, state, event.message.payload)
        return state, ()

    def _plane_timer(self, process: int, number: int) -> tuple[Command, ...]:
        return (SetTimer(Call(number)),) if number <= self.planes[process] else ()

    def _free_slot(self, process: int, state: Tower) -> int:
        return next((slot for slot in self.lists[process] if slot not in state.given + state.known), 0)

    def _on_plane(self, process: int, state: Tower) -> tuple[Tower, tuple[Command, ...]]:
        if self.rule == "ask" and process == SOUTH:
            return state, (Send(NORTH, SlotMessage("ask")),)
        slot = self._free_slot(process, state)
        if not slot:
            return state, ()
        sends = (Send(1 - process, SlotMessage("taken", slot)),) if self.rule == "tell" else ()
        return replace(state, given=(*state.given, slot)), sends

    def _receive(self, process: int, state: Tower, payload: SlotMessage) -> tuple[Tower, tuple[Command, ...]]:
        if payload.what == "ask":
            slot = self._free_slot(process, state)
            answer = SlotMessage("yes", slot) if slot else SlotMessage("no")
            return self._mark_taken(state, slot), (Send(SOUTH, answer),)
        if payload.what == "yes":
            return replace(state, given=(*state.given, payload.slot)), ()
        return self._mark_taken(state, payload.slot), ()

    def _mark_taken(self, state: Tower, slot: int) -> Tower:
        return replace(state, known=tuple(sorted({*state.known, slot} - {0})))

    # Display and properties.

    def words(self, payload: SlotMessage) -> str:
        texts = {
            "taken": f"slot {payload.slot} is taken",
            "ask": "which slot may I give?",
            "yes": f"give slot {payload.slot}",
            "no": "there is none left",
        }
        return texts[payload.what]

    def timeout_text(self, process: int, key: Any) -> str:
        return "hears from a plane"

    def facts(self, process: int, state: Any) -> tuple[tuple[str, str], ...]:
        slots = " ".join(map(str, state.given))
        return (("gave slots", slots or "none"), ("planes circling", str(state.called - len(state.given))))

    def properties(self) -> tuple[Property, ...]:
        return (
            Property(
                "one-a-slot",
                "always",
                self._no_double_booking,
                "no two planes ever get the same slot",
                "two planes get the same slot",
            ),
            Property(
                "few-circle",
                "eventually",
                self._few_circle,
                "at most one plane has to circle",
                "more than one plane has to circle",
            ),
        )

    def _no_double_booking(self, model: Model, configuration: Configuration) -> PropertyVerdict:
        north, south = (set(state.given) for state in configuration.states)
        if north & south:
            slot = min(north & south)
            why = f"{model.name(NORTH)} and {model.name(SOUTH)} both gave slot {slot} to a plane"
            return PropertyVerdict(False, why)
        return PropertyVerdict(True, f"{len(north | south)} planes got a slot each")

    def _few_circle(self, model: Model, configuration: Configuration) -> PropertyVerdict:
        count = circling(configuration)
        circle = "one plane circles" if count == 1 else f"{count or 'no'} planes circle"
        return PropertyVerdict(count <= MAX_CIRCLING, circle)

    def report(self, model: Model, configuration: Configuration) -> dict[str, Any]:
        states = configuration.states
        return {"slots": [list(state.given) for state in states], "circling": circling(configuration)}


def circling(configuration: Configuration) -> int:
    """The number of planes that were refused a slot."""
    return sum(state.called - len(state.given) for state in configuration.states)


def landing_slots(planes: tuple[int, ...] | list[int] = (4, 4), **rest: Any) -> LandingSlots:
    return LandingSlots(planes=tuple(planes), **rest)


LANDING_SLOTS = Protocol(
    "landing-slots",
    "Two towers assign one runway's landing slots by notifying each other, asking first, or splitting them.",
    landing_slots,
    (
        Parameter.one_of(
            "rule",
            "how towers assign a slot: assign and then notify, South asks North, or each uses its own slots",
            ("tell", "ask", "own"),
            absent="tell",
        ),
        Parameter.number("slots", "how many slots there are, one plane each", 1, MAX_SLOTS, absent=8),
        Parameter("planes", "how many planes call North and South", "numbers", 0, MAX_SLOTS, absent=(4, 4)),
        Parameter.number(
            "north", "how many slots are North's, if each tower has its own", 0, MAX_SLOTS, absent=4
        ),
        CAPTURES,
        FIFO,
        FAIR,
        SEED,
    ),
    "none",
    ("network", "scheduler"),
    "Beckmann 1958",
    PROPERTY_NAMES,
)
