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

Two things differ from the paper, as in services built on it: a member can refute that it is dead, and dead
members are still pinged. So two halves of a group that have declared each other dead find each other again when
the network recovers.
"""

from dataclasses import dataclass
from typing import Any, ClassVar, Final, Literal

from engine.model.configuration import Configuration, Phase
from engine.model.events import Answer, Ask, Command, Event, RoundEnd, Send, Start
from engine.model.machine import Machine, Measure, Timing
from engine.model.properties import Property, Verdict
from engine.model.protocol_spec import CAPTURES, CRASHES, SEED, Parameter, Protocol
from engine.model.transitions import Model
from engine.util.fast_dataclasses import replace
from engine.util.grammar import with_verb

PROPERTY_NAMES: Final = ("accuracy", "completeness")
TARGETS: Final = ("random", "round-robin")
STATUSES: Final = ("alive", "suspect", "dead")
ALIVE, SUSPECT, DEAD = range(3)

MemberStatus = tuple[int, int]
"""(incarnation, status). When two conflict, the greater one wins."""


@dataclass(frozen=True, slots=True, order=True)
class GossipMessage:
    """A ping, ack or ping request ("ask"), with its sender's membership list.

    Attributes:
        about: the member that is pinged.
        asker: the member that wants to know whether `about` is up.
    """

    kind: Literal["ping", "ack", "ask"]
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


class GossipMembership(Machine):
    """Members ping each other, and suspect those that do not reply. See `GOSSIP_MEMBERSHIP` for arguments."""

    id = "gossip-membership"
    timing = Timing.ROUNDS
    diagram = "chart"
    measures: ClassVar[tuple[Measure, ...]] = ("captures", "crashes")
    reported_names = PROPERTY_NAMES

    def __init__(
        self, generals: int, periods: int = 4, proxies: int = 1, patience: int = 2, target: str = "random"
    ) -> None:
        self.processes = generals
        self.beats = 6 if proxies else 2
        self.rounds = periods * self.beats
        self.proxies = proxies
        self.patience = patience
        self.target = target
        self.names = tuple(f"P{p}" for p in range(generals))

    def begin(self, process: int) -> Peer:
        return Peer(((0, ALIVE),) * self.processes, (0,) * self.processes)

    def step(self, process: int, state: Any, event: Event) -> tuple[Any, tuple[Command, ...]]:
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
                if place == 2 and not state.answered:
                    replies += self._ask_proxies(process, state)
                if place:
                    return state, tuple(replies)
                state = self._end_period(state)
                return self._start_period(process, state) if round_ < self.rounds else (state, ())
            case _:
                return state, ()

    # A period.

    def _start_period(self, process: int, state: Peer) -> tuple[Peer, tuple[Command, ...]]:
        state = replace(state, period=state.period + 1, answered=False)
        others = tuple(name for p, name in enumerate(self.names) if p != process)
        if self.target == "random" and len(others) > 1:
            return state, (Ask(f"whom to ping in period {state.period}", others, "nature"),)
        turn = 1 + (state.period - 1) % (self.processes - 1)
        return self._ping(process, state, (process + turn) % self.processes)

    def _ping(self, process: int, state: Peer, target: int) -> tuple[Peer, tuple[Command, ...]]:
        ping = GossipMessage("ping", target, process, state.members)
        return replace(state, target=target), (Send(target, ping),)

    def _ask_proxies(self, process: int, state: Peer) -> list[Command]:
        """Ask the next k members after the target that are not believed dead, in cyclic order."""
        order = ((state.target + i) % self.processes for i in range(1, self.processes))
        candidates = [p for p in order if p != process and state.members[p][1] != DEAD]
        ask = GossipMessage("ask", state.target, process, state.members)
        return [Send(p, ask) for p in candidates[: self.proxies]]

    def _end_period(self, state: Peer) -> Peer:
        """End a period: suspect the target if it did not answer, and declare long-suspected members dead."""
        for member, (incarnation, status) in enumerate(state.members):
            if status == SUSPECT and state.period - state.since[member] >= self.patience:
                state = state.with_status(member, (incarnation, DEAD))
        incarnation = state.members[state.target][0]
        return state if state.answered else state.with_status(state.target, (incarnation, SUSPECT))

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
        """Reply to a ping, ping on another member's behalf, or record or forward an ack."""
        reply = replace(payload, members=state.members)
        if payload.kind == "ping":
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
        }[payload.kind]
        news = [
            f"{self.names[p]} {STATUSES[status]} {incarnation}"
            for p, (incarnation, status) in enumerate(payload.members)
            if (incarnation, status) != (0, ALIVE)
        ]
        return f"{text} ({', '.join(news)})" if news else text

    def message_text(self, payload: Any) -> str:
        about = self.names[payload.about]
        text = {"ping": "Are you alive?", "ack": f"{about} is alive", "ask": f"Check on {about}"}[payload.kind]
        news = [
            f"{self.names[p]} {('cleared', 'suspected', 'dead')[status]}"
            for p, (incarnation, status) in enumerate(payload.members)
            if (incarnation, status) != (0, ALIVE)
        ]
        return f"{text} ({', '.join(news)})" if news else text

    def facts(self, process: int, state: Any) -> tuple[tuple[str, str], ...]:
        return tuple(
            (name, STATUSES[status] + (f" #{incarnation}" if incarnation else ""))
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
        )

    def _believers(self, model: Model, configuration: Configuration, member: int, dead: bool) -> list[str]:
        """The live members that consider this member dead (or alive, if `dead` is False)."""
        return [
            model.name(p)
            for p in model.loyal(configuration)
            if p != member and (configuration.states[p].members[member][1] == DEAD) is dead
        ]

    def _accuracy(self, model: Model, configuration: Configuration) -> Verdict:
        for member in model.loyal(configuration):
            wrong = self._believers(model, configuration, member, True)
            if wrong:
                who = with_verb(wrong, "believes", "believe")
                return Verdict(False, f"{who} that {model.name(member)} is dead, which is false")
        return Verdict(True, "no live member is believed dead")

    def _completeness(self, model: Model, configuration: Configuration) -> Verdict:
        if configuration.phase is not Phase.OVER:
            return Verdict(True, "there is still time to notice")
        for member in configuration.crashed:
            unaware = self._believers(model, configuration, member, False)
            if unaware:
                return Verdict(
                    False, f"{with_verb(unaware, 'does', 'do')} not believe that {model.name(member)} is dead"
                )
        return Verdict(True, "all members believe that the crashed ones are dead")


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
        CAPTURES,
        CRASHES,
        SEED,
    ),
    "none",
    ("nature", "network", "scheduler"),
    "Das, Gupta, Motivala 2002 (SWIM)",
    PROPERTY_NAMES,
)
