"""Group communication: multicast with failure detection and membership views.

Based on Birman and Joseph 1987 (virtual synchrony) and Hadzilacos and Toueg 1994 (reliable broadcast). All
members know in advance how many messages each of them multicasts (the programme).

A multicast takes several steps. The sender sends one copy in each step, and then a message to itself to
continue. So a crash in between leaves the message with only some of the members. Messages that are already sent
still arrive.

Crashes are not directly observable. A member that waits for an expected message starts a timer. When it
expires, the member suspects the sender, rightly or not, and notifies the others. The next view does not include
the suspect, which is not notified. With view synchrony, the members first flush: each sends the others all its
messages from the current view. No member enters the next view before it has the flush messages of all members
of that view.
"""

from typing import Any, ClassVar, cast

from engine.model.configuration import Configuration, Measure
from engine.model.events import Command, Event, Receive, Send, SetTimer, Start, Timeout
from engine.model.machine import Machine, Timing
from engine.model.protocol_spec import CAPTURES, CRASHES, SEED, VERSION, Parameter, Protocol
from engine.model.transitions import Model
from engine.model.verdict import Property
from engine.protocols.middleware.group.messages import (
    PROPERTY_NAMES,
    Copy,
    Flush,
    GoOn,
    Member,
    Missing,
    News,
    Submission,
    group_properties,
    ordinal,
)
from engine.util.fast_dataclasses import replace

MULTICASTS = ("best-effort", "reliable", "view-synchronous")
ORDERINGS = ("none", "fifo", "total")
SEQUENCER = 0


# Display texts for group messages and states, and the report of a run.


class GroupDisplay(Machine):
    """The display methods and properties of `GroupCommunication`.

    Attributes:
        programme: how many messages each member multicasts.
        ordering: none, fifo or total. Sequence numbers are shown only with total order.
        multicast: the kind of multicast. A copy's view is shown only with view synchrony.
    """

    programme: tuple[int, ...]
    ordering: str
    multicast: str = ""
    reported_names = PROPERTY_NAMES

    def timeout_text(self, process: int, key: Any) -> str:
        return f"has waited long enough for {key}"

    def words(self, payload: Any) -> str:
        match payload:
            case GoOn():
                return "writes the next copy"
            case Submission(author, piece):
                return f"to be numbered: {self.names[author]}'s {ordinal(piece)}"
            case Missing(number):
                return f"number {number} is missing"
            case News(suspects):
                return f"without {self._names(suspects)}"
            case Flush(view, suspects, copies):
                has = ", ".join(self._copy_text(copy) for copy in copies) or "nothing"
                return f"view {view} without {self._names(suspects)}; I have {has}"
            case _:
                return self._copy_text(payload)

    def message_text(self, payload: Any) -> str:
        match payload:
            case News(suspects):
                return f"I suspect {self._names(suspects)}"
            case Flush():
                return f"flush {self.words(payload)}"
            case Copy() if self.multicast == "view-synchronous":
                return f"{self.words(payload)}, view {payload.view}"
        return self.words(payload)

    def _copy_text(self, copy: Copy) -> str:
        name = f"{self.names[copy.author]}'s {ordinal(copy.piece)}"
        return f"number {copy.number}, {name}" if self.ordering == "total" else name

    def _names(self, members: tuple[int, ...]) -> str:
        return " ".join(self.names[p] for p in members)

    def facts(self, process: int, state: Any) -> tuple[tuple[str, str], ...]:
        heard = [f"{self.names[copy.author]}'s {ordinal(copy.piece)}" for copy in state.delivered]
        view_size = len(state.views[state.log[-1][0] - 1]) if state.log else 0
        return (
            ("view", f"{state.view}, ends" if state.flushing else str(state.view)),
            ("members", self._names(state.members)),
            ("heard last", heard[-1] if heard else "nothing"),
            ("in all", str(len(heard))),
            ("among", f"{view_size} members" if view_size else "-"),
            ("held back", str(len(state.held) or "-")),
        )

    def properties(self) -> tuple[Property, ...]:
        return group_properties(self.programme)

    def report(self, model: Model, configuration: Configuration) -> dict[str, Any]:
        states = cast("tuple[Member, ...]", configuration.states)
        return {
            "delivered": {
                str(p): [[copy.author, copy.piece] for copy in state.delivered]
                for p, state in enumerate(states)
            },
            "views": {str(p): [list(view) for view in state.views] for p, state in enumerate(states)},
        }


class GroupCommunication(GroupDisplay):
    """Each member multicasts the messages of the programme, and delivers those it receives.

    Args:
        generals: n, the number of members in the first view.
        senders: the sender of each message, in the order of the programme.
        multicast: `best-effort` sends a copy to each member. `reliable` also relays every new message before
            delivering it. `view-synchronous` flushes before each new view.
        ordering: `none` delivers messages when they arrive. `fifo` numbers each sender's messages and delivers
            them in order. `total` sends all messages to member 0, which numbers and multicasts them.
    """

    id = "group-communication"
    timing = Timing.ASYNC
    measures: ClassVar[tuple[Measure, ...]] = ("steps", "captures")

    def __init__(
        self,
        generals: int = 3,
        senders: tuple[int, ...] = (0,),
        multicast: str = "reliable",
        ordering: str = "fifo",
    ) -> None:
        for sender in senders:
            if sender >= generals:
                raise ValueError(
                    f"member {sender} cannot multicast: there are {generals} members, numbered from 0"
                )
        self.processes = generals
        self.rounds = 0
        self.names = tuple(f"P{p}" for p in range(generals))
        self.programme = tuple(senders.count(p) for p in range(generals))
        self.multicast = multicast
        self.ordering = ordering
        # How many numbered messages each stream has: one stream for each sender, or only the sequencer's.
        total = ordering == "total"
        self.streams = tuple(
            (len(senders) if p == SEQUENCER else 0) if total else self.programme[p] for p in range(generals)
        )

    def begin(self, process: int) -> Member:
        return Member(views=(tuple(range(self.processes)),))

    def step(self, process: int, state: Any, event: Event) -> tuple[Any, tuple[Command, ...]]:
        if isinstance(event, Start):
            awaited = [p for p in range(self.processes) if self._is_awaited(process, state, p)]
            state, commands = self._send_own(process, state)
            return state, (*(SetTimer(self.names[p]) for p in awaited), *commands)
        if isinstance(event, Timeout):
            if not self.needs_timer(process, state, event.key):
                return state, ()
            return self._suspect(process, state, (self.names.index(event.key),))
        if not isinstance(event, Receive):
            return state, ()
        sender, payload = event.message.sender, event.message.payload
        match payload:
            case GoOn():
                return self._send_next(process, replace(state, going=False))
            case Submission():
                return self._multicast(process, state, payload.author, payload.piece)
            case Missing():
                copy = next((c for c in state.delivered if c.number == payload.number), None)
                return state, () if copy is None else (Send(sender, copy),)
            case Copy():
                return self._receive_copy(process, state, payload)
            case _:
                return self._on_suspicions(process, state, sender, payload)

    def needs_timer(self, process: int, state: Any, key: Any) -> bool:
        other = self.names.index(key)
        return other not in state.suspects and self._is_awaited(process, state, other)

    def timer_duration(self, process: int, key: Any) -> tuple[int, int]:
        """One timer covers all of a sender's messages, and each copy of each message can take 30 ms."""
        least = 30 * self.processes * (sum(self.programme) + 2)
        return least, least + 100

    # Sending.

    def _send_own(self, process: int, state: Member) -> tuple[Member, tuple[Command, ...]]:
        """Multicast the member's next message if no copies are left to send, or submit all to the sequencer."""
        count = self.programme[process]
        if state.sung == count or state.queue or state.flushing:
            return state, ()
        if self.ordering == "total" and process != SEQUENCER:
            pieces = range(1, count + 1)
            return replace(state, sung=count), tuple(Send(SEQUENCER, Submission(process, i)) for i in pieces)
        state = replace(state, sung=state.sung + 1)
        return self._multicast(process, state, process, state.sung)

    def _multicast(
        self, process: int, state: Member, author: int, piece: int
    ) -> tuple[Member, tuple[Command, ...]]:
        """Number a message, deliver it, and begin to send its copies."""
        number = state.delivered_count(process) + 1
        copy = Copy(process, number, author, piece, state.view)
        return self._send(process, state.delivers(copy), copy, ())

    def _send(
        self, process: int, state: Member, copy: Copy, skip: tuple[int, ...]
    ) -> tuple[Member, tuple[Command, ...]]:
        """Queue copies for all members except these, and send the first one if nothing else is being sent."""
        receivers = (p for p in state.members if p != process and p not in skip)
        state = replace(state, queue=(*state.queue, *((p, copy) for p in receivers)))
        return (state, ()) if state.going else self._send_next(process, state)

    def _send_next(self, process: int, state: Member) -> tuple[Member, tuple[Command, ...]]:
        """Send the next copy, or move on to the next message if all copies are sent."""
        commands: tuple[Command, ...] = ()
        if state.queue:
            (receiver, copy), *rest = state.queue
            state, commands = replace(state, queue=tuple(rest)), (Send(receiver, copy),)
        elif state.sung < self.programme[process]:
            return self._send_own(process, state)
        if state.queue or state.sung < self.programme[process]:
            state, commands = replace(state, going=True), (*commands, Send(process, GoOn()))
        return state, commands

    # Receiving.

    def _receive_copy(self, process: int, state: Member, copy: Copy) -> tuple[Member, tuple[Command, ...]]:
        """Store a new copy, relay it if multicast is reliable, and deliver those that are next in order."""
        synchronous = self.multicast == "view-synchronous"
        if state.has(copy):
            return state, ()
        if synchronous and (copy.view < state.view or (copy.view == state.view and state.flushing)):
            return state, ()
        commands: tuple[Command, ...] = ()
        state = replace(state, held=tuple(sorted((*state.held, copy))))
        if self.multicast == "reliable":
            state, commands = self._send(process, state, copy, (copy.stream,))
        state = self._deliver(state)
        return state, (*commands, *self._request_missing(state, copy))

    def _deliver(self, state: Member) -> Member:
        """Deliver all stored copies of this view that are next in order."""
        synchronous = self.multicast == "view-synchronous"
        for copy in state.held:
            if synchronous and copy.view != state.view:
                continue
            if self.ordering == "none" or copy.number == state.delivered_count(copy.stream) + 1:
                held = tuple(other for other in state.held if other != copy)
                return self._deliver(replace(state, held=held).delivers(copy))
        return state

    def _request_missing(self, state: Member, copy: Copy) -> tuple[Command, ...]:
        """Ask the sequencer for the numbers missing before a stored copy."""
        if self.ordering != "total" or copy not in state.held:
            return ()
        here = {other.number for other in state.held if other < copy}
        first = max(here, default=state.delivered_count(copy.stream)) + 1
        return tuple(Send(copy.stream, Missing(number)) for number in range(first, copy.number))

    # Suspicions and views.

    def _is_awaited(self, process: int, state: Member, other: int) -> bool:
        """Whether another member still has to send something: a message of the programme, or its flush."""
        if other == process or other not in state.members:
            return False
        if state.flushing:
            return state.flush_from(other) is None
        return state.delivered_count(other) < self.streams[other]

    def _suspect(
        self, process: int, state: Member, suspects: tuple[int, ...]
    ) -> tuple[Member, tuple[Command, ...]]:
        """Add these suspects and notify the others. Then flush, or continue without the suspects."""
        state = replace(state, suspects=tuple(sorted({*state.suspects, *suspects})))
        others = [p for p in state.members if p != process and p not in state.suspects]
        if self.multicast != "view-synchronous":
            sends = tuple(Send(p, News(state.suspects)) for p in others)
            members = tuple(p for p in state.members if p not in state.suspects)
            queue = tuple(row for row in state.queue if row[0] in members)
            return replace(state, views=(*state.views, members), queue=queue), sends
        flush = Flush(state.view, state.suspects, state.current_copies())
        # The flush contains everything that was still to be sent.
        state = replace(state, flushing=True, queue=()).with_flush(process, flush)
        timers = tuple(SetTimer(self.names[p]) for p in others if state.flush_from(p) is None)
        sends = tuple(Send(p, flush) for p in others)
        state, more = self._install_view(process, state)
        return state, (*sends, *timers, *more)

    def _on_suspicions(
        self, process: int, state: Member, sender: int, news: News | Flush
    ) -> tuple[Member, tuple[Command, ...]]:
        """Handle another member's suspicions, and its flush."""
        if sender in state.suspects:
            return state, ()
        if isinstance(news, Flush):
            if news.view < state.view:
                return state, ()
            state = state.with_flush(sender, news)
            if news.view > state.view:
                return state, ()
        if not set(news.suspects) <= set(state.suspects):
            return self._suspect(process, state, news.suspects)
        return self._install_view(process, state) if isinstance(news, Flush) else (state, ())

    def _install_view(self, process: int, state: Member) -> tuple[Member, tuple[Command, ...]]:
        """Enter the next view, if the flush messages of all its members have arrived."""
        staying = tuple(p for p in state.members if p not in state.suspects)
        flushes = [state.flush_from(p) for p in staying]
        if any(flush is None for flush in flushes):
            return state, ()
        copies = {copy for flush in flushes if flush is not None for copy in flush.copies}
        later = tuple(copy for copy in state.held if copy.view > state.view)
        state = self._deliver(replace(state, held=tuple(sorted(copies.difference(state.delivered)))))
        state = replace(state, held=later, views=(*state.views, staying), flushing=False)
        state = self._deliver(state)
        state = replace(state, words=tuple(row for row in state.words if row[1].view >= state.view))
        ahead = [(who, flush) for who, flush in state.words if flush.view == state.view]
        if ahead:
            return self._on_suspicions(process, state, *ahead[0])
        timers = tuple(SetTimer(self.names[p]) for p in staying if self._is_awaited(process, state, p))
        state, commands = (state, ()) if state.going else self._send_own(process, state)
        return state, (*timers, *commands)


GROUP_COMMUNICATION = Protocol(
    "group-communication",
    "A group multicasts while its members crash: who delivers what, in which order, in which view.",
    GroupCommunication,
    (
        Parameter.number("generals", "how many members the group has", 2, 5, required=True),
        Parameter(
            "senders", "who multicasts each message: member numbers from 0", "numbers", 0, 4, absent=(0,)
        ),
        Parameter.one_of(
            "multicast",
            "best-effort, reliable (all pass messages on) or view-synchronous (all flush before a new view)",
            MULTICASTS,
            absent="reliable",
        ),
        Parameter.one_of(
            "ordering",
            "none, fifo (as each sender sent them) or total (as member 0 numbers them)",
            ORDERINGS,
            absent="fifo",
        ),
        CAPTURES,
        CRASHES,
        SEED,
        VERSION,
    ),
    "none",
    ("scheduler", "network"),
    "Birman, Joseph 1987; Hadzilacos, Toueg 1994",
    PROPERTY_NAMES,
)
