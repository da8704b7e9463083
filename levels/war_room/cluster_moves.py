"""Turns what a player asks of a running cluster into moves. The screen and plain mode share it."""

from typing import Final

from engine.model.cluster.moment import HOLD, Moment, Poke
from levels.game import moves
from levels.game.move_rules import Refused
from levels.game.position import Position
from levels.war_room.cluster import MARK, branches, last_poke, moment_of, next_time

_NAMED_POKES: Final = 6


def change_side(moment: Moment, process: int) -> Poke:
    """Move a process to the next side of the partition, then to a side of its own, and then back."""
    sides = list(moment.sides)
    last_and_alone = sides[process] == max(sides) and sides.count(sides[process]) == 1
    sides[process] = 0 if last_and_alone else sides[process] + 1
    _, *groups = (tuple(p for p, own in enumerate(sides) if own == side) for side in sorted(set(sides)))
    return Poke("split" if groups else "heal", groups=tuple(groups))


def next_message(moment: Moment, process: int) -> int | None:
    """The serial number of the next message to arrive that is to or from this process."""
    own = (
        m.serial for m in moment.now.wire if process in (m.sender, m.receiver) and m.serial not in moment.lost
    )
    return min(own, key=lambda serial: moment.flights[serial].end, default=None)


def drop_text(position: Position, serial: int) -> str:
    """Name the message that is about to be dropped; "" if it has already arrived."""
    return (named := _named(position, serial)) and f"{named} is dropped. Its sender cannot tell."


def hold_text(position: Position, serial: int) -> str:
    """Name the message that is about to be held back; "" if it has already arrived."""
    return (named := _named(position, serial)) and f"{named} is held back, and will arrive {HOLD} ms later."


def _named(position: Position, serial: int) -> str:
    machine = position.turns.protocol.machine
    for message in (each for each in moment_of(position).now.wire if each.serial == serial):
        route = f"from {machine.names[message.sender]} to {machine.names[message.receiver]}"
        return f"“{machine.message_text(message.payload)}” {route}"
    return ""


def to_next_event(position: Position) -> list[moves.Move]:
    """One move for each entry of the history up to the next event."""
    if (time := next_time(position)) is None:
        raise Refused(position.refusal("clock") or "No message is on its way, and no timer is running.")
    return [moves.RunTo(time)] * max(1, (time - 1) // MARK - moment_of(position).time // MARK + 1)


def before_last_poke(position: Position) -> moves.Move:
    poke = last_poke(position.node)
    if poke is None or poke.parent is None:
        raise Refused("You have done nothing that could be undone.")
    return moves.Goto(poke.parent.number)


def next_branch(position: Position) -> moves.Move:
    """Go to the end of the branch after the current one."""
    ends, here = branches(position), last_poke(position.node)
    if len(ends) < 2:
        raise Refused("There is only one branch. Rewind, and do something else, to start another.")
    at = list(ends).index(here) + 1 if here in ends else 0
    return moves.Goto(list(ends.values())[at % len(ends)].number)


def branch_text(position: Position) -> str:
    """Describe the branch that ends at this position."""
    ends, poke, titles = list(branches(position)), last_poke(position.node), list[str]()
    number = ends.index(poke) + 1
    while poke and poke.parent and len(titles) <= _NAMED_POKES:
        titles.insert(0, poke.title if len(titles) < _NAMED_POKES else "…")
        poke = last_poke(poke.parent)
    return f"Branch {number} of {len(ends)}: {', '.join(titles) or 'no pokes'}."
