"""A randomised protocol for the Two Generals (Varghese, Lynch 1992; Lynch 1996, section 5.2).

Every deterministic protocol fails for some lost messages. This one fails with a probability of at most 1/r
after r rounds, if the losses do not depend on its random key. No protocol can do better than 1/(r+1). If both
want to attack and every message arrives, both attack for certain.
"""

from dataclasses import dataclass
from fractions import Fraction
from typing import Any

from engine.model.configuration import Configuration
from engine.model.events import Answer, Ask, Command, Decide, Event, RoundEnd, Send, Start
from engine.model.machine import Machine, Timing
from engine.model.orders import ATTACK, RETREAT, Order
from engine.model.properties import agreement, termination
from engine.model.protocol_spec import CAPTURES, INPUTS, RETREAT_ONLY, SEED, SHARED_INPUT, Parameter, Protocol
from engine.model.transitions import Model
from engine.model.verdict import Property, PropertyVerdict
from engine.util.fast_dataclasses import replace

MAX_ROUNDS = 20


@dataclass(frozen=True, slots=True, order=True)
class Notice:
    """A message with everything that its sender knows.

    `level` is the information level. An unknown `key` is 0, and an unknown input in `wishes` is "".
    """

    level: int
    key: int
    wishes: tuple[str, str]


@dataclass(frozen=True, slots=True)
class InformationState:
    """The state of a general, with the same attributes as `Notice`."""

    level: int = 0
    key: int = 0
    wishes: tuple[str, str] = ("", "")


class InformationLevels(Machine):
    """General 0 draws a key from 1 to r. In each of r rounds, both generals send everything they know.

    The information level of a general is 0 until the first message arrives. Then it is one more than the
    highest level received from the other. After round r, a general attacks if both inputs are ATTACK
    and its level is at least the key. The two levels differ by at most one, so at most one of the r keys makes
    only one general attack.

    An adversary who knew the key could always make the protocol fail.
    """

    id = "information-levels"
    timing = Timing.ROUNDS
    diagram = "valley"
    measures = ("captures",)

    def __init__(self, rounds: int) -> None:
        self.processes = 2
        self.rounds = rounds
        self.names = ("Belisarius", "Narses")

    def begin(self, process: int) -> InformationState:
        return InformationState()

    def step(self, process: int, state: Any, event: Event) -> tuple[InformationState, tuple[Command, ...]]:
        if type(event) is Start:
            wishes = ("", event.input) if process else (event.input, "")
            state = replace(state, wishes=wishes)
            if process == 0:
                keys = tuple(str(key) for key in range(1, self.rounds + 1))
                return state, (Ask("the key", keys, "nature"),)
            return state, self._send_state(process, state)
        if type(event) is Answer:
            state = replace(state, key=int(event.value))
            return state, self._send_state(process, state)
        if type(event) is not RoundEnd:
            return state, ()
        for message in event.inbox:
            state = self._merge(state, message.payload)
        if event.round < self.rounds:
            return state, self._send_state(process, state)
        return state, (Decide(self.verdict(state)),)

    @staticmethod
    def _send_state(process: int, state: InformationState) -> tuple[Command, ...]:
        return (Send(1 - process, Notice(state.level, state.key, state.wishes)),)

    @staticmethod
    def _merge(state: InformationState, notice: Notice) -> InformationState:
        """Merge the other general's knowledge, and raise the level to one above the sender's."""
        wishes = (state.wishes[0] or notice.wishes[0], state.wishes[1] or notice.wishes[1])
        return InformationState(max(state.level, notice.level + 1), state.key or notice.key, wishes)

    @staticmethod
    def verdict(state: InformationState) -> Order:
        ready = 0 < state.key <= state.level
        return ATTACK if ready and state.wishes == (ATTACK, ATTACK) else RETREAT

    def danger(self, configuration: Configuration) -> Fraction:
        """The probability, over all keys, that only one general attacks if these messages are lost.

        The run must be finished. The levels do not depend on the key.
        """
        disagreements = 0
        for key in range(1, self.rounds + 1):
            ends = [self.verdict(replace(s, key=key) if s.key else s) for s in configuration.states]
            disagreements += ends[0] != ends[1]
        return Fraction(disagreements, self.rounds)

    # Display and properties.

    def words(self, payload: Any) -> str:
        key = "the key under seal" if payload.key else "no key yet"
        told = " and ".join(
            f"{n} wishes {w.upper()}" for n, w in zip(self.names, payload.wishes, strict=True) if w
        )
        return f"level {payload.level}, {key}; {told}"

    def label(self, payload: Any) -> str:
        return "silence" if payload is None else f"level {payload.level}"

    def secret(self, key: Any) -> bool:
        return True

    def recode(self, payload: Any) -> Any:
        other = {ATTACK: RETREAT, RETREAT: ATTACK, "": ""}
        return replace(payload, wishes=tuple(other[wish] for wish in payload.wishes))

    def facts(self, process: int, state: Any) -> tuple[tuple[str, str], ...]:
        return (
            ("level", str(state.level)),
            # The player may be the adversary, and the bound holds only if the key stays hidden.
            ("key", "under seal" if state.key else "unknown"),
            ("his wish", state.wishes[1 - process] or "unknown"),
        )

    def properties(self) -> tuple[Property, ...]:
        return (
            agreement((0, 1), "both armies march, or neither", "one army marches alone"),
            Property(
                "validity",
                "always",
                self._validity,
                "nobody attacks unless both want to, and then both do if every message arrives",
                "somebody attacks though one does not want to, or retreats though both do and no "
                "message is lost",
            ),
            termination((0, 1)),
        )

    def _validity(self, model: Model, configuration: Configuration) -> PropertyVerdict:
        decisions = configuration.decisions
        if set(model.inputs) != {ATTACK}:
            marching = [model.name(p) for p in (0, 1) if decisions[p] == ATTACK]
            if marching:
                return PropertyVerdict(False, f"{marching[0]} attacks though at least one did not want to")
            return PropertyVerdict(
                True,
                "at least one did not want to attack, and nobody does",
                premise="at least one did not want to attack",
            )
        if configuration.taken:
            return PropertyVerdict(True, "a message was captured, so nothing is promised", stated=False)
        idle = [model.name(p) for p in (0, 1) if decisions[p] == RETREAT]
        if idle:
            return PropertyVerdict(
                False, f"{idle[0]} retreats though both wanted to attack and every message arrived"
            )
        return PropertyVerdict(
            True, "both wanted to attack, and every message arrived", premise="both wanted to attack"
        )

    def report(self, model: Model, configuration: Configuration) -> dict[str, Any]:
        """Report `key`, `levels` and `danger` (see the method of that name)."""
        states = configuration.states
        return {
            "key": states[0].key,
            "levels": [state.level for state in states],
            "danger": str(self.danger(configuration)),
        }


INFORMATION_LEVELS = Protocol(
    "information-levels",
    "Two generals with a secret random key. Each attacks if his information level reaches the key.",
    InformationLevels,
    (
        Parameter.number(
            "rounds", "how many rounds (r); the key is drawn from 1 to r", 1, MAX_ROUNDS, required=True
        ),
        INPUTS,
        SHARED_INPUT,
        Parameter.number("generals", "how many generals; always 2", 2, 2, absent=2, built=False),
        RETREAT_ONLY,
        CAPTURES,
        SEED,
    ),
    "inputs",
    ("network", "nature"),
    "Varghese, Lynch 1992; Lynch 1996, section 5.2",
    ("agreement", "validity", "termination"),
)
