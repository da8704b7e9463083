"""The messages of a group, the state of a member, and the properties of what the members have delivered."""

from collections.abc import Iterator
from dataclasses import dataclass
from itertools import combinations

from engine.model.configuration import Configuration, Phase
from engine.model.transitions import Model
from engine.model.verdict import Property, PropertyVerdict
from engine.util.fast_dataclasses import replace
from engine.util.grammar import join_names, with_verb


@dataclass(frozen=True, slots=True, order=True)
class Copy:
    """A copy of a message, sent to one member.

    Attributes:
        stream: the member that numbered it: its author, or the sequencer.
        number: its number in that stream, from 1.
        author: the member that multicast the message.
        piece: which of its author's messages it is, from 1.
        view: the view in which it was sent, from 1.
    """

    stream: int
    number: int
    author: int
    piece: int
    view: int


@dataclass(frozen=True, slots=True, order=True)
class Submission:
    """A message sent to the sequencer, which will number it."""

    author: int
    piece: int


@dataclass(frozen=True, slots=True, order=True)
class GoOn:
    """A continuation: a message from a member to itself, so that each copy is sent in a separate step."""


@dataclass(frozen=True, slots=True, order=True)
class Missing:
    """A request for the sequencer's message with this number, after a later one has arrived."""

    number: int


@dataclass(frozen=True, slots=True, order=True)
class News:
    """The members that the sender suspects."""

    suspects: tuple[int, ...]


@dataclass(frozen=True, slots=True, order=True)
class Flush:
    """The members that the sender suspects, and all its messages from this view."""

    view: int
    suspects: tuple[int, ...]
    copies: tuple[Copy, ...]


@dataclass(frozen=True, slots=True)
class Member:
    """The state of a member.

    Attributes:
        views: the members of each view it has been in, in order.
        log: what it has delivered, in order, as (number of its view at that time, copy).
        held: copies that arrived out of order, or that belong to a later view, sorted.
        queue: the copies still to be sent, as (receiver, copy), in order.
        going: whether its message to itself is in transit.
        sung: how many of its own messages it has multicast.
        suspects: the members that it suspects, in ascending order.
        flushing: whether it waits for the flush messages of the others before the next view.
        words: the flush messages of this view and later ones as (member, message), sorted, including its own.
    """

    views: tuple[tuple[int, ...], ...]
    log: tuple[tuple[int, Copy], ...] = ()
    held: tuple[Copy, ...] = ()
    queue: tuple[tuple[int, Copy], ...] = ()
    going: bool = False
    sung: int = 0
    suspects: tuple[int, ...] = ()
    flushing: bool = False
    words: tuple[tuple[int, Flush], ...] = ()

    @property
    def view(self) -> int:
        """The number of its current view, from 1."""
        return len(self.views)

    @property
    def members(self) -> tuple[int, ...]:
        return self.views[-1]

    @property
    def delivered(self) -> tuple[Copy, ...]:
        return tuple(copy for _, copy in self.log)

    def delivered_count(self, stream: int) -> int:
        """The number of copies delivered from a stream."""
        return sum(copy.stream == stream for copy in self.delivered)

    def has(self, copy: Copy) -> bool:
        return copy in self.delivered or copy in self.held

    def delivers(self, copy: Copy) -> Member:
        return replace(self, log=(*self.log, (self.view, copy)))

    def current_copies(self) -> tuple[Copy, ...]:
        """All its copies from the current view, sorted."""
        held = [copy for copy in self.held if copy.view == self.view]
        return tuple(sorted((*held, *(copy for view, copy in self.log if view == self.view))))

    def flush_from(self, member: int) -> Flush | None:
        """A member's flush message for the current view change, or None."""
        for who, flush in self.words:
            if who == member and (flush.view, flush.suspects) == (self.view, self.suspects):
                return flush
        return None

    def with_flush(self, member: int, word: Flush) -> Member:
        """The state with this flush message, replacing any earlier one from the same member and view."""
        others = (row for row in self.words if (row[0], row[1].view) != (member, word.view))
        return replace(self, words=tuple(sorted((*others, (member, word)))))


def ordinal(number: int) -> str:
    return f"{number}{ {1: 'st', 2: 'nd', 3: 'rd'}.get(number, 'th') }"


# The properties of a group, checked against the messages that its members have delivered.

PROPERTY_NAMES = ("agreement", "view-synchrony", "fifo", "total-order", "delivery")


def message_name(model: Model, copy: Copy) -> str:
    """The name of a message: "P1's 2nd message"."""
    return f"{model.name(copy.author)}'s {ordinal(copy.piece)} message"


def _survivors(model: Model, now: Configuration) -> Iterator[tuple[int, Member]]:
    for process in model.loyal(now):
        member = now.states[process]
        assert isinstance(member, Member)
        yield process, member


def _agreement(model: Model, now: Configuration) -> PropertyVerdict:
    """Checked only at the end of the run, since until then messages may still arrive."""
    if now.phase is not Phase.OVER:
        return PropertyVerdict(True, "some messages are still on the way")
    for (p, one), (q, other) in combinations(_survivors(model, now), 2):
        if one.members != other.members:
            continue
        mine, theirs = ({(c.author, c.piece): c for c in m.delivered} for m in (one, other))
        for key in sorted(mine.keys() ^ theirs.keys()):
            has, lacks = (p, q) if key in mine else (q, p)
            copy = mine.get(key) or theirs[key]
            return PropertyVerdict(
                False,
                f"{model.name(has)} delivered {message_name(model, copy)}, {model.name(lacks)} never does",
            )
    names = join_names([model.name(p) for p, _ in _survivors(model, now)])
    return PropertyVerdict(
        True, f"{names or 'nobody'} survived, and members of the same view delivered the same messages"
    )


def _view_synchrony(model: Model, now: Configuration) -> PropertyVerdict:
    for (p, one), (q, other) in combinations(_survivors(model, now), 2):
        for view in range(1, min(one.view, other.view)):
            if one.views[view - 1 : view + 1] != other.views[view - 1 : view + 1]:
                continue
            mine, theirs = ({copy for at, copy in m.log if at == view} for m in (one, other))
            for copy in sorted(mine ^ theirs):
                has, lacks = (p, q) if copy in mine else (q, p)
                return PropertyVerdict(
                    False,
                    f"{model.name(p)} and {model.name(q)} both remain, but in view {view} only "
                    f"{model.name(has)} heard {message_name(model, copy)}, not {model.name(lacks)}",
                )
    return PropertyVerdict(True, "members who stay in the group hear the same messages in each view")


def _fifo(model: Model, now: Configuration) -> PropertyVerdict:
    for p, member in _survivors(model, now):
        heard = [0] * len(now.states)
        for copy in member.delivered:
            if copy.piece != heard[copy.author] + 1:
                before = f"its {ordinal(heard[copy.author] + 1)}"
                return PropertyVerdict(
                    False, f"{model.name(p)} delivered {message_name(model, copy)} before {before}"
                )
            heard[copy.author] = copy.piece
    return PropertyVerdict(
        True, "everybody delivered each sender's messages in the order in which they were sent"
    )


def _total(model: Model, now: Configuration) -> PropertyVerdict:
    for (p, one), (q, other) in combinations(_survivors(model, now), 2):
        theirs = [(c.author, c.piece) for c in other.delivered]
        both = [copy for copy in one.delivered if (copy.author, copy.piece) in theirs]
        for first, second in combinations(both, 2):
            if theirs.index((first.author, first.piece)) > theirs.index((second.author, second.piece)):
                order = f"{message_name(model, first)} before {message_name(model, second)}"
                return PropertyVerdict(
                    False, f"{model.name(p)} delivered {order}, {model.name(q)} the other way round"
                )
    return PropertyVerdict(True, "no two members delivered two messages in different orders")


def group_properties(programme: tuple[int, ...]) -> tuple[Property, ...]:
    """The properties of a group in which member p multicasts `programme[p]` messages."""

    def delivery(model: Model, now: Configuration) -> PropertyVerdict:
        """Checked only at the end of the run, for the messages of surviving members."""
        if now.phase is not Phase.OVER:
            return PropertyVerdict(True, "some messages are still on the way")
        alive = list(_survivors(model, now))
        for author, _ in alive:
            for piece in range(1, programme[author] + 1):
                lacking = [
                    model.name(p)
                    for p, member in alive
                    if author in member.members
                    and (author, piece) not in {(c.author, c.piece) for c in member.delivered}
                ]
                if lacking:
                    what = f"{model.name(author)}'s {ordinal(piece)} message"
                    return PropertyVerdict(False, f"{with_verb(lacking, 'has', 'have')} not delivered {what}")
        return PropertyVerdict(True, "every survivor's messages were delivered to everyone in its view")

    return (
        Property(
            "agreement",
            "always",
            _agreement,
            "in the end all survivors of a group have delivered the same messages",
            "two survivors of a group have delivered different messages",
        ),
        Property(
            "view-synchrony",
            "always",
            _view_synchrony,
            "members who stay in the group hear the same messages in each view (list of members)",
            "two remaining members hear the same message under different member lists",
        ),
        Property(
            "fifo",
            "always",
            _fifo,
            "nobody delivers a message before an earlier one from the same sender",
            "somebody delivers a message before an earlier one from the same sender",
        ),
        Property(
            "total-order",
            "always",
            _total,
            "all deliver in the same order",
            "two members deliver two messages in different orders",
        ),
        Property(
            "delivery",
            "eventually",
            delivery,
            "what a survivor multicasts is delivered by all in its view",
            "a survivor's message is not delivered by all in its view",
        ),
    )
