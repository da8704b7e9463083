"""A name service: a directory, a server that moves, and clients that cache its address.

Time is in ticks, one for each round. The server registers its address (a *camp*) with the directory, and renews
the entry because it expires. A client asks the directory, then caches the answer for `ttl` ticks. If the server
moves in the meantime, these messages go to the wrong camp. So the service provides location transparency, but
its answers may be stale (Grapevine: Birrell and others 1982; leases: Gray, Cheriton 1989).
"""

from dataclasses import dataclass
from typing import Any, ClassVar, Final, Literal

from engine.model.configuration import Configuration, Measure
from engine.model.events import Command, Event, Message, RoundEnd, Send, Start
from engine.model.machine import Machine, Timing
from engine.model.protocol_spec import CAPTURES, CRASHES, SEED, InvalidParameters, Parameter, Protocol
from engine.model.transitions import Model
from engine.model.verdict import Property, PropertyVerdict
from engine.util.fast_dataclasses import replace
from engine.util.grammar import quantity, with_verb

DIRECTORY: Final = 0
OLD: Final = 1
NEW: Final = 2
FIRST_CLIENT: Final = 3
NO_ADDRESS: Final = 0
"""The directory's answer if it knows no camp. Camps are named by their process numbers."""
PROPERTY_NAMES: Final = ("staleness", "found", "few-astray")

Inbox = tuple[Message, ...]


@dataclass(frozen=True, slots=True, order=True)
class NamingMessage:
    """A registration, lookup, answer or request.

    Attributes:
        camp: the camp being registered, or given in an answer.
        at: the tick in which it was sent.
        good: an answer's time to live, in ticks.
    """

    what: Literal["register", "ask", "answer", "errand"]
    camp: int = NO_ADDRESS
    at: int = 0
    good: int = 0


@dataclass(frozen=True, slots=True)
class Directory:
    """The state of the directory.

    Attributes:
        camp: the camp of the server.
        at: the tick of that registration.
        learned: the tick at whose end it learned of the new camp, or 0.
    """

    camp: int = NO_ADDRESS
    at: int = 0
    learned: int = 0


@dataclass(frozen=True, slots=True)
class Camp:
    """The state of a camp: how many requests found the server there, and how many did not."""

    served: int = 0
    astray: int = 0


@dataclass(frozen=True, slots=True)
class NamingClient:
    """The state of a client.

    Attributes:
        camp: the cached camp, even if it has expired.
        until: the last tick in which the cached camp is valid.
        asked: the tick of its last lookup.
        lookups: the number of lookups it has sent.
        errands: the number of requests it has sent to the server.
        wrote_old: the last tick in which it wrote to the old camp, or 0.
    """

    camp: int = NO_ADDRESS
    until: int = 0
    asked: int = -2
    lookups: int = 0
    errands: int = 0
    wrote_old: int = 0


class Naming(Machine):
    """A directory, two camps, and clients that start one tick apart. `NAMING` describes the arguments."""

    id = "naming"
    timing = Timing.ROUNDS
    diagram = "chart"
    measures: ClassVar[tuple[Measure, ...]] = ("captures", "crashes")
    reported_names = PROPERTY_NAMES[:2]

    def __init__(
        self,
        ttl: int = 5,
        moves: int = 9,
        register: int = 1,
        periods: int = 24,
        clients: int = 1,
        renew: int = 3,
        registration: int = 6,
        brief_from: int = 0,
        brief_to: int = 0,
        spare: int = 4,
    ) -> None:
        self.ttl = ttl
        self.moves = moves
        self.register = register
        self.rounds = periods
        self.renew = renew
        self.registration = registration
        self.brief = range(brief_from, brief_to + 1) if brief_from else range(0)
        self.spare = spare
        self.clients = range(FIRST_CLIENT, FIRST_CLIENT + clients)
        self.processes = FIRST_CLIENT + clients
        self.names = ("Directory", "Old camp", "New camp", *(f"R{i}" for i in range(1, clients + 1)))

    def home(self, tick: int) -> int:
        """The server's address (camp) at this tick."""
        return NEW if self.moves and tick >= self.moves else OLD

    def begin(self, process: int) -> Any:
        return Directory() if process == DIRECTORY else Camp() if process in (OLD, NEW) else NamingClient()

    def step(self, process: int, state: Any, event: Event) -> tuple[Any, tuple[Command, ...]]:
        if not isinstance(event, (Start, RoundEnd)):
            return state, ()
        inbox = event.inbox if isinstance(event, RoundEnd) else ()
        tick = event.round if isinstance(event, RoundEnd) else 0
        if process == DIRECTORY:
            return self._directory_step(state, tick, inbox)
        if process in (OLD, NEW):
            return self._camp_step(process, state, tick, inbox)
        return self._client_step(process, state, tick, inbox)

    def _directory_step(
        self, state: Directory, tick: int, inbox: Inbox
    ) -> tuple[Directory, tuple[Command, ...]]:
        """Store registrations, then answer lookups."""
        for message in inbox:
            payload = message.payload
            if payload.what == "register" and payload.at > state.at:
                learned = state.learned or (tick if payload.camp == NEW else 0)
                state = Directory(payload.camp, payload.at, learned)
        camp = state.camp if tick + 1 <= state.at + self.registration else NO_ADDRESS
        asking = (message.sender for message in inbox if message.payload.what == "ask")
        answer = NamingMessage("answer", camp, tick + 1, 1 if tick + 1 in self.brief else self.ttl)
        return state, tuple(Send(client, answer) for client in asking)

    def _camp_step(
        self, process: int, state: Camp, tick: int, inbox: Inbox
    ) -> tuple[Camp, tuple[Command, ...]]:
        """Count the requests. If the server is in this camp, register it when due."""
        arrived = sum(message.payload.what == "errand" for message in inbox)
        here = self.home(tick) == process
        state = Camp(state.served + arrived * here, state.astray + arrived * (not here))
        next_tick = tick + 1
        first = self.moves + self.register - 1 if process == NEW else 1
        due = next_tick >= first and (next_tick - first) % self.renew == 0
        if not due or self.home(next_tick) != process:
            return state, ()
        return state, (Send(DIRECTORY, NamingMessage("register", process, next_tick)),)

    def _client_step(
        self, process: int, state: NamingClient, tick: int, inbox: Inbox
    ) -> tuple[NamingClient, tuple[Command, ...]]:
        """Send a request to the cached camp in every tick, or look it up. Retry a lookup that times out."""
        for message in inbox:
            if message.payload.what == "answer" and message.payload.camp != NO_ADDRESS:
                state = replace(state, camp=message.payload.camp, until=tick + message.payload.good)
        next_tick = tick + 1
        if not process - FIRST_CLIENT < next_tick <= self.rounds:
            return state, ()
        if next_tick <= state.until:
            wrote_old = next_tick if state.camp == OLD else state.wrote_old
            state = replace(state, errands=state.errands + 1, wrote_old=wrote_old)
            return state, (Send(state.camp, NamingMessage("errand")),)
        if next_tick - state.asked < 2:
            return state, ()
        return replace(state, asked=next_tick, lookups=state.lookups + 1), (
            Send(DIRECTORY, NamingMessage("ask")),
        )

    # Display and properties.

    def words(self, payload: NamingMessage) -> str:
        place = self.names[payload.camp].lower() if payload.camp else "nowhere known"
        texts = {"register": f"I am in the {place}", "ask": "where is the server?", "answer": place}
        return texts.get(payload.what, "a request")

    def is_present(self, process: int, round_: int) -> bool:
        return process not in (OLD, NEW) or process == self.home(round_)

    def round_subtitle(self, round_: int) -> str:
        return "the server moves" if round_ == self.moves else ""

    def facts(self, process: int, state: Any) -> tuple[tuple[str, str], ...]:
        if process in (OLD, NEW):
            return (("served", str(state.served)), ("astray", str(state.astray)))
        camp = self.names[state.camp] if state.camp else "nowhere"
        if process == DIRECTORY:
            return (("server at", camp), ("good until", str(state.at + self.registration) if state.at else "-"))
        return (("server at", camp), ("good until", str(state.until)), ("lookups", str(state.lookups)))

    def properties(self) -> tuple[Property, ...]:
        stale = "ticks (the TTL) after the directory stopped naming it"
        return (
            Property(
                "staleness",
                "always",
                self._staleness,
                f"no request goes to the old camp more than {self.ttl} {stale}",
                f"a request goes to the old camp more than {self.ttl} {stale}",
            ),
            Property(
                "found",
                "eventually",
                self._found,
                "in the end every client writes to the right camp",
                "in the end a client does not write to the right camp",
            ),
            Property(
                "few-astray",
                "always",
                self._few_misrouted,
                f"at most {self.spare} requests go to the wrong camp",
                f"more than {self.spare} requests go to the wrong camp",
                promised=False,
            ),
        )

    def _staleness(self, model: Model, configuration: Configuration) -> PropertyVerdict:
        states = configuration.states
        directory = states[DIRECTORY]
        if not self.moves or self.moves > configuration.round:
            return PropertyVerdict(True, "the server has not moved", stated=False)
        # The directory names the old camp until it learns of the new one or the old entry expires.
        end = directory.learned or directory.at + self.registration
        last, who = max((states[client].wrote_old, client) for client in self.clients)
        if last > end + self.ttl:
            why = f"{model.name(who)} wrote to the old camp in tick {last}; the directory named it until {end}"
            return PropertyVerdict(False, why)
        return PropertyVerdict(
            True, f"the directory named the old camp until tick {end}; the last request to it: {last}"
        )

    def _found(self, model: Model, configuration: Configuration) -> PropertyVerdict:
        home = self.home(configuration.round)
        lost = [
            model.name(client)
            for client in self.clients
            if client not in configuration.crashed
            and (configuration.states[client].camp != home or home in configuration.crashed)
        ]
        if lost:
            return PropertyVerdict(False, f"{with_verb(lost, 'does', 'do')} not write to the right camp")
        return PropertyVerdict(True, f"everybody writes to the {self.names[home].lower()}")

    def _few_misrouted(self, model: Model, configuration: Configuration) -> PropertyVerdict:
        states = configuration.states
        astray = states[OLD].astray + states[NEW].astray
        return PropertyVerdict(astray <= self.spare, f"{quantity(astray, 'request')} went to the wrong camp")

    def report(self, model: Model, configuration: Configuration) -> dict[str, Any]:
        states = configuration.states
        return {
            "lookups": sum(states[client].lookups for client in self.clients),
            "errands": sum(states[client].errands for client in self.clients),
            "astray": states[OLD].astray + states[NEW].astray,
        }


def naming(renew: int = 3, registration: int = 6, **rest: Any) -> Naming:
    """Build `Naming`. Raises `InvalidParameters` if entries would expire between renewals."""
    if registration < renew:
        sentence = f"an entry is valid for {registration} ticks but renewed every {renew}, so it would expire"
        raise InvalidParameters(("registration",), sentence)
    return Naming(renew=renew, registration=registration, **rest)


NAMING = Protocol(
    "naming",
    "A directory tells clients where a server is. They cache the answer, but the server moves.",
    naming,
    (
        Parameter.number("ttl", "how many ticks a client caches an answer", 1, 30, absent=5),
        Parameter.number(
            "moves", "the first tick in which the server is in its new camp; 0: it never moves", 0, 60, absent=9
        ),
        Parameter.number(
            "register",
            "when the server tells the directory; 1: in the same tick in which it moves",
            1,
            30,
            absent=1,
        ),
        Parameter.number("periods", "how many ticks", 1, 60, absent=24),
        Parameter.number("clients", "how many clients write to the server", 1, 5, absent=1),
        Parameter.number(
            "renew", "the ticks between renewals of the server's directory entry", 1, 30, absent=3
        ),
        Parameter.number("registration", "how many ticks a directory entry stays valid", 1, 60, absent=6),
        Parameter.number(
            "brief_from", "the first tick in which answers are good for one tick only; 0: none", 0, 60, absent=0
        ),
        Parameter.number(
            "brief_to", "the last tick in which answers are good for one tick only", 0, 60, absent=0
        ),
        Parameter.number("spare", "how many requests may go to the wrong camp", 0, 300, absent=4),
        CAPTURES,
        CRASHES,
        SEED,
    ),
    "none",
    ("network",),
    "Birrell, Levin, Needham, Schroeder 1982; Gray, Cheriton 1989",
    PROPERTY_NAMES,
    suggested="few-astray",
)
