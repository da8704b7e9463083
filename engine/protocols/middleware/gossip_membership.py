"""SWIM: group membership without a central monitor (Das, Gupta, Motivala 2002).

A protocol period takes six rounds, or two without proxies:

    1 ping          every member pings another one
    2 ack           the pinged member answers
    3 ask           a member without an answer asks k others to ping on its behalf
    4 ping          the proxies ping it
    5 ack           the pinged member answers
    6 pass on       the answer is passed on; a member still without one suspects the pinged member

Every message carries its sender's whole membership list; the paper attaches only parts of it, but groups are
small here. When two entries for a member conflict, the one with the higher incarnation number wins; in a tie,
the worse status wins. Only the member itself can increase its number. It does so when it hears that it is
suspected or dead.

Members can join and leave in the first period (section 3.2 of the paper). A newcomer knows only one contact,
P0. In each period it asks to join, until a message brings it a list. A member that leaves tells all that it
knows, and stops. From there, both changes spread with the pings and acks (section 4.1).

Two things differ from the paper, as in services built on it: a member can refute that it is dead, and dead
members are still pinged. So two halves of a group that have declared each other dead find each other again when
the network recovers.
"""

from dataclasses import dataclass
from typing import Any, ClassVar, Final, Literal

from engine.model.configuration import Configuration, Measure, Phase
from engine.model.events import Answer, Ask, Command, Event, RoundEnd, Send, Start
from engine.model.machine import Machine, Timing
from engine.model.protocol_spec import CAPTURES, CRASHES, SEED, InvalidParameters, Parameter, Protocol
from engine.model.transitions import Model
from engine.model.verdict import Property, PropertyVerdict
from engine.util.fast_dataclasses import replace
from engine.util.grammar import with_verb

PROPERTY_NAMES: Final = ("accuracy", "completeness")
SAME_MEMBERS: Final = "same-members"
TARGETS: Final = ("random", "round-robin")
STATUSES: Final = ("alive", "suspect", "dead", "left", "unknown")
ALIVE, SUSPECT, DEAD, LEFT, UNKNOWN = range(5)
CONTACT: Final = 0
"""The member that newcomers write to."""

MemberStatus = tuple[int, int]
"""(incarnation, status). When two conflict, the greater one wins."""
_NO_ENTRY: Final[MemberStatus] = (-1, UNKNOWN)


@dataclass(frozen=True, slots=True, order=True)
class GossipMessage:
    """A ping, ack, ping request ("ask"), request to join or goodbye, with its sender's membership list.

    Attributes:
        about: the member that is pinged.
        asker: the member that wants to know whether `about` is up.
    """

    kind: Literal["ping", "ack", "ask", "join", "leave"]
    about: int
    asker: int
    members: tuple[MemberStatus, ...]


@dataclass(frozen=True, slots=True)
class Peer:
    """The state of a member.

    Attributes:
        members: its membership list.
        since: the period in which each entry last changed.
        period: the current period, from 1.
        target: the member that it pings in this period, or -1.
        answered: whether the ack has arrived.
    """

    members: tuple[MemberStatus, ...]
    since: tuple[int, ...]
    period: int = 0
    target: int = -1
    answered: bool = False

    def with_status(self, member: int, standing: MemberStatus) -> Peer:
        """The state with this entry for a member."""
        if standing <= self.members[member]:
            return self
        members = (*self.members[:member], standing, *self.members[member + 1 :])
        since = (*self.since[:member], self.period, *self.since[member + 1 :])
        return replace(self, members=members, since=since)

    def having(self, *statuses: int) -> list[int]:
        """The members whose entries have one of these statuses."""
        return [member for member, (_, status) in enumerate(self.members) if status in statuses]

    @property
    def listed(self) -> list[int]:
        """The members that it believes to be in the group."""
        return self.having(ALIVE, SUSPECT)

    @property
    def is_joining(self) -> bool:
        """Whether it is a newcomer that has not heard from the group yet."""
        return self.members[CONTACT] == _NO_ENTRY


class GossipMembership(Machine):
    """Members ping each other, and suspect those that do not reply. See `GOSSIP_MEMBERSHIP` for arguments."""

    id = "gossip-membership"
    timing = Timing.ROUNDS
    diagram = "chart"
    measures: ClassVar[tuple[Measure, ...]] = ("captures", "crashes")
    reported_names = PROPERTY_NAMES

    def __init__(
        self,
        generals: int,
        periods: int = 4,
        proxies: int = 1,
        patience: int = 2,
        target: str = "random",
        joining: int = 0,
        leaving: int = 0,
    ) -> None:
        if generals - joining - leaving < 2:
            raise InvalidParameters(
                ("joining" if joining else "leaving",), "at least two members must neither join nor leave"
            )
        self.processes = generals
        self.newcomers = range(generals - joining, generals)
        self.leavers = range(generals - joining - leaving, generals - joining)
        self.has_churn = bool(joining or leaving)
        self.beats = 6 if proxies else 2
        self.rounds = periods * self.beats
        self.proxies = proxies
        self.patience = patience
        self.target = target
        self.names = tuple(f"P{p}" for p in range(generals))

    def begin(self, process: int) -> Peer:
        known = (process,) if process in self.newcomers else range(self.newcomers.start)
        members = tuple((0, ALIVE) if member in known else _NO_ENTRY for member in range(self.processes))
        return Peer(members, (0,) * self.processes)

    def step(self, process: int, state: Any, event: Event) -> tuple[Any, tuple[Command, ...]]:
        if process in self.leavers:
            return self._leave(process, state) if isinstance(event, Start) else (state, ())
        match event:
            case Start():
                return self._start_period(process, state)
            case Answer(_, name):
                return self._ping(process, state, self.names.index(name))
            case RoundEnd(round_, inbox):
                received = [(message.sender, message.payload) for message in inbox]
                for _, payload in received:
                    state = self._merge(process, state, payload.members)
                replies: list[Command] = []
                for sender, payload in received:
                    state, reply = self._receive(process, state, sender, payload)
                    replies += reply
                place = round_ % self.beats
                if place == 2 and state.target >= 0 and not state.answered:
                    replies += self._ask_proxies(process, state)
                if place:
                    return state, tuple(replies)
                state = self._end_period(state)
                return self._start_period(process, state) if round_ < self.rounds else (state, ())
            case _:
                return state, ()

    def _leave(self, process: int, state: Peer) -> tuple[Peer, tuple[Command, ...]]:
        state = state.with_status(process, (0, LEFT))
        goodbye = GossipMessage("leave", process, process, state.members)
        return state, tuple(Send(member, goodbye) for member in state.listed)

    # A period.

    def _start_period(self, process: int, state: Peer) -> tuple[Peer, tuple[Command, ...]]:
        state = replace(state, period=state.period + 1, answered=False)
        if state.is_joining:
            return state, (Send(CONTACT, GossipMessage("join", CONTACT, process, state.members)),)
        others = [member for member in state.having(ALIVE, SUSPECT, DEAD) if member != process]
        if self.target == "random" and len(others) > 1:
            names = tuple(self.names[member] for member in others)
            return state, (Ask(f"whom to ping in period {state.period}", names, "nature"),)
        others.sort(key=lambda member: (member - process) % self.processes)
        return self._ping(process, state, others[(state.period - 1) % len(others)])

    def _ping(self, process: int, state: Peer, target: int) -> tuple[Peer, tuple[Command, ...]]:
        ping = GossipMessage("ping", target, process, state.members)
        return replace(state, target=target), (Send(target, ping),)

    def _ask_proxies(self, process: int, state: Peer) -> list[Command]:
        """Ask the next k members after the target that are on the list, in cyclic order."""
        order = ((state.target + i) % self.processes for i in range(1, self.processes))
        candidates = [p for p in order if p != process and p in state.listed]
        ask = GossipMessage("ask", state.target, process, state.members)
        return [Send(p, ask) for p in candidates[: self.proxies]]

    def _end_period(self, state: Peer) -> Peer:
        """End a period: suspect the target if it did not answer, and declare long-suspected members dead."""
        for member, (incarnation, status) in enumerate(state.members):
            if status == SUSPECT and state.period - state.since[member] >= self.patience:
                state = state.with_status(member, (incarnation, DEAD))
        if state.answered or state.target < 0:
            return state
        return state.with_status(state.target, (state.members[state.target][0], SUSPECT))

    # Messages.

    def _merge(self, process: int, state: Peer, members: tuple[MemberStatus, ...]) -> Peer:
        """Merge another member's list, and refute any claim that this member is suspected or dead."""
        for member, standing in enumerate(members):
            if member != process:
                state = state.with_status(member, standing)
            elif standing > state.members[process]:
                state = state.with_status(process, (standing[0] + 1, ALIVE))
        return state

    def _receive(
        self, process: int, state: Peer, sender: int, payload: GossipMessage
    ) -> tuple[Peer, tuple[Command, ...]]:
        """Reply to a ping or a newcomer, ping on another member's behalf, or record or forward an ack."""
        if payload.kind == "leave":
            return state, ()
        reply = replace(payload, members=state.members)
        if payload.kind in ("ping", "join"):
            return state, (Send(sender, replace(reply, kind="ack")),)
        if payload.kind == "ask":
            return state, (Send(payload.about, replace(reply, kind="ping")),)
        if payload.asker != process:
            return state, (Send(payload.asker, reply),)
        return replace(state, answered=state.answered or payload.about == state.target), ()

    # Display and properties.

    def round_subtitle(self, round_: int) -> str:
        place = (round_ - 1) % self.beats
        return ("pings", "answers", "asking others", "their pings", "their answers", "passing on")[place]

    def words(self, payload: Any) -> str:
        about, asker = self.names[payload.about], self.names[payload.asker]
        text = {
            "ping": f"{asker} asks: is {about} up?",
            "ack": f"{about} is up",
            "ask": f"ping {about} for {asker}",
            "join": f"{asker} joins",
            "leave": f"{asker} leaves",
        }[payload.kind]
        news = [
            f"{self.names[member]} {STATUSES[status]} {incarnation}"
            for member, (incarnation, status) in self._news(payload)
        ]
        return f"{text} ({', '.join(news)})" if news else text

    def message_text(self, payload: Any) -> str:
        about = self.names[payload.about]
        text = {
            "ping": "Are you alive?",
            "ack": f"{about} is alive",
            "ask": f"Check on {about}",
            "join": "May I join?",
            "leave": "I am leaving",
        }[payload.kind]
        news = []
        for member, entry in self._news(payload):
            change = "joined" if entry == (0, ALIVE) else ("cleared", "suspected", "dead", "left")[entry[1]]
            news.append(f"{self.names[member]} {change}")
        return f"{text} ({', '.join(news)})" if news else text

    def _news(self, payload: GossipMessage) -> list[tuple[int, MemberStatus]]:
        """The gossip on a message: the entries that have changed since the group was formed."""
        if payload.kind in ("join", "leave"):
            return []
        return [
            (member, entry)
            for member, entry in enumerate(payload.members)
            if entry != (_NO_ENTRY if member in self.newcomers else (0, ALIVE))
        ]

    def facts(self, process: int, state: Any) -> tuple[tuple[str, str], ...]:
        return tuple(
            (name, STATUSES[status] + (f" #{incarnation}" if incarnation > 0 else ""))
            for name, (incarnation, status) in zip(self.names, state.members, strict=True)
        )

    def report(self, model: Model, configuration: Configuration) -> dict[str, Any]:
        states = configuration.states
        return {
            "members": {
                str(p): [STATUSES[status] for _, status in state.members] for p, state in enumerate(states)
            },
            "incarnations": [state.members[p][0] for p, state in enumerate(states)],
        }

    def properties(self) -> tuple[Property, ...]:
        return (
            Property(
                "accuracy",
                "always",
                self._accuracy,
                "no live member is believed dead",
                "a live member is believed dead",
            ),
            Property(
                "completeness",
                "eventually",
                self._completeness,
                "in the end all members believe that a crashed one is dead",
                "a member does not believe that a crashed one is dead",
            ),
            Property(
                SAME_MEMBERS,
                "eventually",
                self._same_members,
                "in the end all members agree on who is in the group",
                "in the end two members disagree on who is in the group",
                promised=False,
            ),
        )

    def reported(self) -> tuple[str, ...]:
        return (*PROPERTY_NAMES, SAME_MEMBERS) if self.has_churn else PROPERTY_NAMES

    def group(self, model: Model, configuration: Configuration) -> list[int]:
        """The live members: those that have joined, and have neither left nor crashed."""
        staying = (p for p in model.loyal(configuration) if p not in self.leavers)
        return [p for p in staying if not configuration.states[p].is_joining]

    def _believers(self, model: Model, configuration: Configuration, member: int, *statuses: int) -> list[str]:
        """The live members whose entry for this member has one of these statuses."""
        return [
            model.name(p)
            for p in self.group(model, configuration)
            if p != member and member in configuration.states[p].having(*statuses)
        ]

    def _same_members(self, model: Model, configuration: Configuration) -> PropertyVerdict:
        if configuration.phase is not Phase.OVER:
            return PropertyVerdict(True, "there is still time for the news to spread")
        group = self.group(model, configuration)
        for member in range(self.processes):
            listing = self._believers(model, configuration, member, ALIVE, SUSPECT)
            missing = self._believers(model, configuration, member, DEAD, LEFT, UNKNOWN)
            if missing and (listing or member in group):
                name = model.name(member)
                if member in group:
                    return PropertyVerdict(
                        False, f"{name} is in the group, but {with_verb(missing, 'does', 'do')} not list {name}"
                    )
                return PropertyVerdict(
                    False,
                    f"{with_verb(listing, 'lists', 'list')} {name}, but {with_verb(missing, 'does', 'do')} not",
                )
        return PropertyVerdict(True, "all members agree on who is in the group")

    def _accuracy(self, model: Model, configuration: Configuration) -> PropertyVerdict:
        for member in model.loyal(configuration):
            wrong = [] if member in self.leavers else self._believers(model, configuration, member, DEAD)
            if wrong:
                who = with_verb(wrong, "believes", "believe")
                return PropertyVerdict(False, f"{who} that {model.name(member)} is dead, which is false")
        return PropertyVerdict(True, "no live member is believed dead")

    def _completeness(self, model: Model, configuration: Configuration) -> PropertyVerdict:
        if configuration.phase is not Phase.OVER:
            return PropertyVerdict(True, "there is still time to notice")
        for member in configuration.crashed:
            unaware = self._believers(model, configuration, member, ALIVE, SUSPECT)
            if unaware:
                return PropertyVerdict(
                    False, f"{with_verb(unaware, 'does', 'do')} not believe that {model.name(member)} is dead"
                )
        return PropertyVerdict(True, "all members believe that the crashed ones are dead")


GOSSIP_MEMBERSHIP = Protocol(
    "gossip-membership",
    "SWIM: members ping each other, directly or through others, and spread the news of who is down."
    " Unlike in the paper, the dead are still pinged, and come back if they refute it.",
    GossipMembership,
    (
        Parameter.number("generals", "how many members the group has", 2, 8, required=True),
        Parameter.number("periods", "how many protocol periods", 1, 30, absent=4),
        Parameter.number(
            "proxies", "how many others are asked to ping a member that did not answer", 0, 3, absent=1
        ),
        Parameter.number(
            "patience", "how many periods before a suspected member is declared dead", 1, 10, absent=2
        ),
        Parameter.one_of(
            "target",
            "whom to ping: random, or round-robin (each member is pinged once in each period)",
            TARGETS,
            absent="random",
        ),
        Parameter.number("joining", "how many members, the last ones, join through P0", 0, 6, absent=0),
        Parameter.number(
            "leaving", "how many of the others, the last ones, leave in the first period", 0, 6, absent=0
        ),
        CAPTURES,
        CRASHES,
        SEED,
    ),
    "none",
    ("nature", "network", "scheduler"),
    "Das, Gupta, Motivala 2002 (SWIM)",
    (*PROPERTY_NAMES, SAME_MEMBERS),
)
