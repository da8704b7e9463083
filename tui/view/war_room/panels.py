"""The panels of a running cluster: Messages, Votes, Outcome, Inspect, and who was told what."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Final

from engine.checker.live.machine import LiveProtocol
from engine.language.readable import shortened_together
from engine.model.events import Message
from levels.phrases import format_sentence, shown
from levels.stage.snapshot import PropertyStatus
from tui.view.board.model import Panel
from tui.view.draw.body import Body, Prose, RenderContext, Row
from tui.view.draw.glyphs import Glyphs
from tui.view.draw.grid import GridCell, GridRow, StateTable
from tui.view.draw.lines import Drawing, Line, Tone
from tui.view.draw.rows import Rows
from tui.view.stage.presenter import presenter_of
from tui.view.war_room.details import Details, field_text

INSPECT: Final = "inspect"

_STATUS_TONES: Final[dict[str, Tone]] = {"waiting": "gold", "confirmed": "loyal", "lost": "lie"}


@dataclass(frozen=True, slots=True)
class _WrappedRows(Rows):
    """Long rows wrap instead of widening their page, which would cover the picture."""

    briefs: tuple[tuple[str, ...], ...] = ()
    """Shorter cells for each row, if any. Plain mode has room for the full ones."""

    def draw(self, room: RenderContext) -> Drawing:
        rows = tuple(replace(row, cells=cells) for row, cells in zip(self.rows, self.briefs, strict=False))
        return Rows.draw(replace(self, rows=rows or self.rows), room)

    def natural_width(self, glyphs: Glyphs) -> int:
        return self.MIN_WIDTH


def seconds(time: int) -> str:
    return f"{time / 1_000:.2f} s"


def messages(details: Details) -> Panel:
    """The `place` of a row is the message's serial number."""
    machine, moment = details.model.machine, details.moment
    rows, briefs = [], []
    for message in moment.now.wire:
        head = str(message.serial), " → ".join(details.named((message.sender, message.receiver)))
        why, lost = machine.message_text(message.payload), "lost: " if message.serial in moment.lost else ""
        rows.append(Row((*head, lost + why), message.serial, why=why))
        briefs.append((*head, lost + details.brief(message)))
    empty = Prose((Line("No message is on its way.", "muted"),))
    body: Body = _WrappedRows((), tuple(rows), briefs=tuple(briefs)) if rows else empty
    return Panel("messages", "Messages", body, "more", "The messages on their way, each with its number.")


def inspector(details: Details, subject: int | Message) -> Panel:
    """Every field of a process, or of a message that is on its way."""
    moment, rows = details.moment, list[tuple[str, str]]()
    if isinstance(subject, Message):
        title, fields = f"message {subject.serial}", details.fields(subject.sender, subject.payload)
        due = f"in {moment.flights[subject.serial].end - moment.time} ms"
        rows.append(
            (type(subject.payload).__name__, " → ".join(details.named((subject.sender, subject.receiver))))
        )
        rows.append(("arrives", "never" if subject.serial in moment.lost else due))
    else:
        title, fields = details.model.name(subject), details.fields(subject, details.states[subject])
        title += ", crashed" if subject in moment.now.crashed else ""
        timers = ((key, span.end - moment.time) for (p, key), span in moment.timers.items() if p == subject)
        rows += (("timer", f"{key} in {left} ms".strip()) for key, left in timers)
    rows += ((name, field_text(value)) for name, value in fields.items())
    body = _WrappedRows((), tuple(map(Row, rows)))
    return Panel(INSPECT, f"Inspect: {title}", body, "more", "Every field of a process or a message.")


def told(details: Details) -> Panel | None:
    """The player's messages, newest first. Those who were told the same at the same time share a row."""
    moment, machine = details.moment, details.model.machine
    receivers: dict[tuple[int, str, bool], list[int]] = {}
    for time, sender, receiver, payload, lie in sorted(moment.chosen, key=lambda each: -each.time):
        text = "nothing" if payload is None else machine.message_text(payload)
        text = f"{machine.names[sender]}: {text}" if len(moment.now.traitors) > 1 else text
        receivers.setdefault((time, text, lie), []).append(receiver)
    rows = tuple(Row((text, " ".join(details.named(to))), lie=lie) for (_, text, lie), to in receivers.items())
    above = (Line("Your later messages are honest.", "muted"),) if moment.honest else ()
    body, help = _WrappedRows(("message", "to"), rows, above), "The messages that you chose, newest first."
    return Panel("told", "Who was told what", body, "more", help) if rows else None


def writes(details: Details) -> tuple[Line, ...]:
    return tuple(
        Line(", ".join(filter(None, (f"{name} {status}", note))), _STATUS_TONES[status])
        for name, status, note in details.writes()
    )


def votes(details: Details) -> Panel | None:
    machine = details.model.machine
    facts = [details.facts(p) for p in range(machine.processes)]
    words = {name: presenter_of(machine).column(name)[0] for each in facts for name in each}
    if not words:
        return None
    columns = [_cut(details, [own.get(fact, "") for own in facts]) for fact in words]
    rows = tuple(
        GridRow(name, tuple(GridCell(each[at] or "–") for each in columns))
        for at, name in enumerate(machine.names)
    )
    used = tuple(tuple(at for at, fact in enumerate(words) if fact in own) for own in facts)
    body = StateTable("", tuple(words.values()), rows, used=used)
    return Panel("facts", "Votes" if machine.voting else "State", body, "more", "The state of each process.")


def _cut(details: Details, column: list[str]) -> list[str]:
    """Shortens a column's texts. A typed protocol's values keep their structure, and other texts their end."""
    length = details.cell_length
    if isinstance(details.model.machine, LiveProtocol):
        return shortened_together(column, length)
    return [each if len(each) <= length else "…" + each[-length:].partition(" ")[2] for each in column]


def outcome(details: Details, promises: Sequence[PropertyStatus]) -> Panel:
    moment, lines = details.moment, [Line(details.goal, "gold")] if details.goal else []
    lines += (Line(f"× {v.name}, at {seconds(v.time)}: {v.why}", "lie") for v in moment.violations)
    lines += (Line(f"Client: {each.text}", each.tone) for each in writes(details))
    broken = {each.name for each in moment.violations}
    told = {each.sentence for each in promises if each.name in broken or not each.holds}
    for each in (each for each in promises if each.name not in broken):
        if not each.holds:
            lines.append(Line(f"· {each.why}", "muted"))
        elif each.sentence not in told:  # Several may share a sentence, which needs them all to hold.
            lines.append(Line(f"✓ {each.sentence}", "loyal"))
            told.add(each.sentence)
    for process, decision in enumerate(moment.now.decisions):
        if decision is not None and process not in moment.now.traitors:
            lines.append(Line(format_sentence(f"{details.model.name(process)} decided {shown(decision)}")))
    help = "The protocol's properties, which are checked after every step, the writes and the decisions."
    return Panel("outcome", "Outcome", Prose(tuple(lines)), "more", help)
