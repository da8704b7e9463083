"""The Orders of a built-in protocol: a few fixed lines, and above them any dials that the player sets."""

import re
from collections.abc import Sequence
from typing import Any

from engine.grammar import quantity
from engine.machine import Machine
from levels.phrases import shown
from levels.stage._protocols import summary_of
from tui.view._frame.fixed_orders import FixedOrders
from tui.view._frame.generals.army import PROTOCOLS
from tui.view.boards.visibility import Visibility
from tui.view.protocols import presenter_of


def of_run(sight: Visibility, current: int = 0) -> FixedOrders:
    """The orders of a run's protocol. Where there are none in plain lines, they are its summary."""
    if sight.model.machine.id in PROTOCOLS:
        return of_army(sight.model.machine, current)
    sentences = re.split(r"(?<=\.) (?=[A-Z])", summary_of(sight.model.machine.id))
    return FixedOrders((("The protocol", tuple(each.removesuffix(".") for each in sentences)),))


def of_army(machine: Machine, current: int = 0, rounds: int = 0) -> FixedOrders:
    """The orders of oral or signed messages, with the line of the `current` round marked.

    `rounds` leaves out the later rounds, for a player who has yet to invent them.
    """
    last, is_signed = rounds or machine.rounds, presenter_of(machine).signed
    if is_signed:
        first = "Seal my order, and send it to every lieutenant"
        relays = [f"Round {n}: seal and forward each new order" for n in range(2, last + 1)]
        dawn = ["At dawn: if I hold one order, obey it"]
    else:
        first = "Send my order to every lieutenant"
        relays = [
            f"Round {n}: {_RELAYS.get(n, 'pass on all that I have just heard')}" for n in range(2, last + 1)
        ]
        dawn = [f"At dawn: {_DECISIONS.get(last, 'settle each vote by majority, and follow most votes')}"]
        if len(defaults := set(getattr(machine, "defaults", ()))) == 1:
            doubt = "If no order comes, take" if last == 1 else "A tie or silence counts as"
            dawn.append(f"{doubt} {shown(*defaults)}")
    blocks = ("Round 1, a loyal Caesar", (first,)), ("A loyal lieutenant", (*relays, *dawn))
    return FixedOrders(blocks, running=(first, *relays)[current - 1] if 0 < current <= last else "")


_RELAYS = {
    2: "tell the others my order, in a note",
    3: "send the others my row of notes",
    4: "send the others my table of rows",
}
_DECISIONS = {1: "do what Caesar said", 2: "follow the majority of my order and the notes"}


def of_messengers(machine: Any, names: Sequence[str]) -> FixedOrders:
    """The orders of two generals who follow a plan of letters."""
    blocks = []
    for process, (name, needs) in enumerate(zip(names, machine.marches, strict=True)):
        own = [(at, each) for at, each in enumerate(machine.bundles) if each.sender == process]
        lines = []
        if own and own[0][0] == 0:
            copies = own[0][1].copies
            lines.append("Send the order" if copies == 1 else f"Send {copies} copies of the order")
        if answers := sum(at > 0 for at, _ in own):
            lines.append("Answer a letter with a receipt" + (f", {answers} times" if answers > 1 else ""))
        lines.append(f"March if I get {quantity(needs, 'letter')}" if needs else "March, whatever happens")
        blocks.append((name, tuple(lines)))
    return FixedOrders(tuple(blocks))
