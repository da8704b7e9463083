"""The properties of a group, checked against the messages that its members have delivered."""

from collections.abc import Iterator
from itertools import combinations

from engine.model.configuration import Configuration, Phase
from engine.model.properties import Property, Verdict
from engine.model.transitions import Model
from engine.protocols.middleware.group.messages import Copy, Member, ordinal
from engine.util.grammar import join_names, with_verb

PROPERTY_NAMES = ("agreement", "view-synchrony", "fifo", "total-order", "delivery")


def message_name(model: Model, copy: Copy) -> str:
    """The name of a message: "P1's 2nd message"."""
    return f"{model.name(copy.author)}'s {ordinal(copy.piece)} message"


def _survivors(model: Model, now: Configuration) -> Iterator[tuple[int, Member]]:
    for process in model.loyal(now):
        member = now.states[process]
        assert isinstance(member, Member)
        yield process, member


def _agreement(model: Model, now: Configuration) -> Verdict:
    """Checked only at the end of the run, since until then messages may still arrive."""
    if now.phase is not Phase.OVER:
        return Verdict(True, "some messages are still on the way")
    for (p, one), (q, other) in combinations(_survivors(model, now), 2):
        if one.members != other.members:
            continue
        mine, theirs = ({(c.author, c.piece): c for c in m.delivered} for m in (one, other))
        for key in sorted(mine.keys() ^ theirs.keys()):
            has, lacks = (p, q) if key in mine else (q, p)
            copy = mine.get(key) or theirs[key]
            return Verdict(
                False,
                f"{model.name(has)} delivered {message_name(model, copy)}, {model.name(lacks)} never does",
            )
    names = join_names([model.name(p) for p, _ in _survivors(model, now)])
    return Verdict(
        True, f"{names or 'nobody'} survived, and members of the same view delivered the same messages"
    )


def _view_synchrony(model: Model, now: Configuration) -> Verdict:
    for (p, one), (q, other) in combinations(_survivors(model, now), 2):
        for view in range(1, min(one.view, other.view)):
            if one.views[view - 1 : view + 1] != other.views[view - 1 : view + 1]:
                continue
            mine, theirs = ({copy for at, copy in m.log if at == view} for m in (one, other))
            for copy in sorted(mine ^ theirs):
                has, lacks = (p, q) if copy in mine else (q, p)
                return Verdict(
                    False,
                    f"{model.name(p)} and {model.name(q)} both remain, but in view {view} only "
                    f"{model.name(has)} heard {message_name(model, copy)}, not {model.name(lacks)}",
                )
    return Verdict(True, "members who stay in the group hear the same messages in each view")


def _fifo(model: Model, now: Configuration) -> Verdict:
    for p, member in _survivors(model, now):
        heard = [0] * len(now.states)
        for copy in member.delivered:
            if copy.piece != heard[copy.author] + 1:
                before = f"its {ordinal(heard[copy.author] + 1)}"
                return Verdict(False, f"{model.name(p)} delivered {message_name(model, copy)} before {before}")
            heard[copy.author] = copy.piece
    return Verdict(True, "everybody delivered each sender's messages in the order in which they were sent")


def _total(model: Model, now: Configuration) -> Verdict:
    for (p, one), (q, other) in combinations(_survivors(model, now), 2):
        theirs = [(c.author, c.piece) for c in other.delivered]
        both = [copy for copy in one.delivered if (copy.author, copy.piece) in theirs]
        for first, second in combinations(both, 2):
            if theirs.index((first.author, first.piece)) > theirs.index((second.author, second.piece)):
                order = f"{message_name(model, first)} before {message_name(model, second)}"
                return Verdict(False, f"{model.name(p)} delivered {order}, {model.name(q)} the other way round")
    return Verdict(True, "no two members delivered two messages in different orders")


def group_properties(programme: tuple[int, ...]) -> tuple[Property, ...]:
    """The properties of a group in which member p multicasts `programme[p]` messages."""

    def delivery(model: Model, now: Configuration) -> Verdict:
        """Checked only at the end of the run, for the messages of surviving members."""
        if now.phase is not Phase.OVER:
            return Verdict(True, "some messages are still on the way")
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
                    return Verdict(False, f"{with_verb(lacking, 'has', 'have')} not delivered {what}")
        return Verdict(True, "every survivor's messages were delivered to everyone in its view")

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
