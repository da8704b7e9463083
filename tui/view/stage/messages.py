"""Builds the Messages panel from the journal of a run."""

from collections import Counter
from collections.abc import Iterator, Sequence

from engine.model.actions import CrashSending
from engine.model.journal import Entry
from engine.util.grammar import quantity
from levels.phrases import quoted, received_text
from tui.view.board.lazy_panel import lazy_panel
from tui.view.board.model import Panel
from tui.view.draw.body import Body, Prose, Row
from tui.view.draw.chronicle import STATES, Queue, Queues, Section
from tui.view.draw.grid import Grid, GridCell, GridRow
from tui.view.draw.lines import Line
from tui.view.stage.side_by_side import liars
from tui.view.stage.visibility import Visibility

HELP = (
    "The messages so far, as far as you can know them: lost ones and lies first, then those on their way, then "
    "the delivered ones. Your own appear once you send them. The log has the whole run."
)
_SECTIONS = {
    "lost": ("Lost", "lie"),
    "order": ("Different orders", "lie"),
    "lie": ("Lies", "lie"),
    "untimely": ("True, but against the rules", "lie"),
    "waiting": ("On their way", "gold"),
    "delivered": ("Delivered", "loyal"),
}
_MAX_LISTED = 100
_MAX_LATEST = 4
"""The number of delivered messages to list in an asynchronous run. The log has them all."""


def panel(sight: Visibility) -> Panel:
    """The messages, as far as the player may know them."""
    return lazy_panel(
        "messages", "Messages", lambda: sight.cached("messages", lambda: _body(sight)), "more", HELP
    )


def _body(sight: Visibility) -> Body:
    machine, viewers = sight.model.machine, sight.viewers
    found = [
        (entry, state)
        for entry, state in _states(sight)
        if (entry.process != sight.silenced or entry.round != machine.rounds)
        and (viewers is None or (entry.peer in viewers and state == "delivered"))
    ]
    if not found:
        text = "Nothing has been sent yet." if viewers is None else "Nothing has reached you yet."
        return Prose((Line(text, "muted"),))
    if viewers is not None:
        # Traitors send last in a round, so the order of delivery would give them away.
        found.sort(key=lambda each: (each[0].round, each[0].process, _text(sight, each[0]), each[0].peer))
    sizes = Counter((entry.peer, state) for entry, state in found)
    recipients = sorted({p for p, _ in sizes})
    known = STATES if viewers is None else ("delivered",)
    rows = tuple(
        (sight.name(p), tuple(Queue(sizes[p, state] if state in known else None) for state in STATES))
        for p in recipients
    )
    return Queues(rows, tuple(_sections(sight, found, {*recipients})))


def _sections(sight: Visibility, found: list[tuple[Entry, str]], everyone: set[int]) -> Iterator[Section]:
    """Copies of a message from one sender share an item."""
    unusual = _unusual(sight, [entry for entry, _ in found])
    # The picture of a task already words each message, so the panel only counts them.
    counted = sight.stepwise and sight.scene.task
    groups: dict[str, dict[object, list[Entry]]] = {kind: {} for kind in _SECTIONS}
    for entry, state in found:
        kind = state if state == "lost" else unusual.get(entry.serial, state)
        alike = (entry.round, entry.process, entry.kind, entry.payload)
        key = (entry.process, entry.peer) if counted else entry.serial if sight.stepwise else alike
        groups[kind].setdefault(key, []).append(entry)
    for kind, (heading, tone) in _SECTIONS.items():
        if copies := [*groups[kind].values()]:
            latest = sight.stepwise and not counted and kind == "delivered"
            listed = copies[-_MAX_LATEST:] if latest else copies[:_MAX_LISTED]
            items = tuple((_count(sight, c) if counted else _item(sight, c, everyone), len(c)) for c in listed)
            if kind == "delivered" and sight.viewers is not None:
                heading = "Received"
            elif kind == "delivered" and unusual:
                heading = "Others delivered"
            yield Section(heading, tone, sum(map(len, copies)), items, latest)


def _unusual(sight: Visibility, entries: list[Entry]) -> dict[int, str]:
    """The section of each dishonest message, by serial number. A commander's orders can only differ."""
    lies = [lie for told in sight.lies_to.values() for lie in told if lie.serial]
    genuine = {lie.serial: lie for lie in lies if not lie.forged and sight.is_genuine(lie.payload)}
    sections = {lie.serial: "untimely" if lie.serial in genuine else "lie" for lie in lies}
    commanded = sight.has_commander and (sight.relays_orders or any(t.round == 1 for t in genuine.values()))
    orders = {e.serial: e.payload for e in entries if commanded and (e.process, e.round) == (0, 1)}
    changed = orders.keys() & sections.keys()
    sections = {serial: section for serial, section in sections.items() if serial not in orders}
    return sections | dict.fromkeys(orders, "order") if changed and len({*orders.values()}) > 1 else sections


def _count(sight: Visibility, entries: list[Entry]) -> str:
    letters = quantity(len(entries), "letter", in_words=True)
    return f"{sight.name(entries[0].process)} to {sight.name(entries[0].peer)}: {letters}"


def _item(sight: Visibility, copies: list[Entry], everyone: set[int]) -> str:
    first, receivers = copies[0], Counter(entry.peer for entry in copies)
    names = ", ".join(sight.name(p) + (f" ({n} copies)" if n > 1 else "") for p, n in receivers.items())
    if len(copies) == len(receivers) > 2 and receivers.keys() == everyone - {first.process}:
        names = "all"
    return f"{_sender(sight, first)} to {names}: {_text(sight, first)}"


def _states(sight: Visibility) -> Iterator[tuple[Entry, str]]:
    """The last journal entry about each message, and the message's state."""
    run, now = sight.run, sight.run.now
    waiting = {m.serial for m in now.wire if not (run.over and m.receiver in now.crashed)}
    if run.pending is not None:
        waiting.update(message.serial for _, message in now.late)
        if run.pending.subject.kind == "fate":
            waiting.update(run.pending.subject.path)
    undelivered = {}
    for entry in run.journal:
        if entry.kind in ("sent", "replayed", "rewritten"):
            undelivered[entry.serial] = entry
        elif entry.kind == "delivered":
            undelivered.pop(entry.serial, None)
            yield entry, "delivered" if sight.model.machine.is_present(entry.peer, entry.round) else "lost"
        elif entry.kind == "unpaid":
            yield entry, "lost"
    for serial, entry in undelivered.items():
        yield entry, "waiting" if serial in waiting else "lost"
    yield from ((entry, "lost") for entry in _unsent_after_crash(sight))


def _unsent_after_crash(sight: Visibility) -> Iterator[Entry]:
    """The messages that a crash prevented halfway through a round. The journal does not have them."""
    crashed = {entry.process for entry in sight.run.journal if entry.kind == "crashed"}
    writers = {(entry.process, entry.round) for entry in sight.run.journal if crashed and entry.kind == "sent"}
    for choice, pick in zip(sight.run.choices, sight.run.picks, strict=True) if crashed else ():
        action, about = choice.options[pick].action, choice.subject
        if (
            isinstance(action, CrashSending)
            and about.process in crashed
            and (action.reached or (about.process, about.round) in writers)
        ):
            missed = (p for p in about.path if p not in action.reached)
            yield from (Entry("crashed", about.round, about.process, p) for p in missed)


def _sender(sight: Visibility, entry: Entry) -> str:
    """The sender's name, and who forged the message if the player may know that."""
    name = sight.name(entry.process)
    if sight.viewers is not None or entry.process in sight.run.now.traitors:
        return name
    forger = sight.cached("liars", lambda: liars(sight.model, sight.run)).get(entry.serial, entry.process)
    return name if forger == entry.process else f"{sight.name(forger)}, as {name}"


def _text(sight: Visibility, entry: Entry) -> str:
    if entry.kind == "crashed":
        return "crashed before sending"
    if sight.relays_orders:
        return received_text(sight.model, entry.payload)
    return quoted(sight.message_text(entry.payload))


# Shows many messages as a table, with a row for each broadcast and a column for each receiver.


def table(rows: Sequence[Row], names: Sequence[str]) -> Grid:
    """Convert a list of messages to a table with a column for each of `names`.

    A row's cells are number, sender, receiver, text and status. A row without a number is an internal action. A
    message to oneself has no receiver.
    """
    groups: list[list[Row]] = []
    for row in rows:
        if groups and _same_broadcast(groups[-1], row):
            groups[-1].append(row)
        else:
            groups.append([row])
    return Grid("", tuple(names), tuple(_row(group, names) for group in groups))


def _same_broadcast(group: Sequence[Row], row: Row) -> bool:
    """Whether a message has the same sender and text as the group, but a new receiver."""
    number, sender, reader, words, _ = row.cells
    first = group[0]
    readers = {each.cells[2] for each in group}
    return (
        bool(number and first.cells[0])
        and reader not in readers
        and ((sender, words, row.lie) == (first.cells[1], first.cells[3], first.lie))
    )


def _row(group: Sequence[Row], names: Sequence[str]) -> GridRow:
    _, sender, _, words, _ = group[0].cells
    to = {row.cells[2] or sender: row for row in group if row.cells[0]}
    cells = tuple(_cell(to[name]) if name in to else GridCell("") for name in names)
    label = f"{sender} to" if group[0].cells[2] else sender
    return GridRow(label, cells, f"{words} (a lie)" if group[0].lie else words)


def _cell(letter: Row) -> GridCell:
    """The message's number, or the fault that affected it."""
    number, *_, fate = letter.cells
    return GridCell(
        number if fate in ("arrives", "guarded") else fate,
        letter.place,
        why=letter.why,
        keys=letter.keys,
        name=" ".join(letter.cells),
    )
