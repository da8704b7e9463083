"""The board of a run that is played step by step: what has happened, and below it what can happen next."""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Final

from engine.model.actions import Action, Capture, Crash, Delay, Delivery, Expiry, Recovery
from engine.model.configuration import Choice
from engine.model.orders import ATTACK
from levels.phrases import shown
from tui.view.board.description import Columns, Fate, Letter, Message, OrderBlock, OrderLine, Weight
from tui.view.board.scene import Narration, Scene
from tui.view.draw.body import Row
from tui.view.draw.lines import Place
from tui.view.draw.rows import Rows
from tui.view.generals.bands.chart_rows import (
    CRASHES,
    RESTARTS,
    event,
    figures,
    holdings,
    marked,
    merged,
    state_table,
    world_of,
)
from tui.view.generals.gate_outcome import outcome as outcome_of_siege
from tui.view.generals.panels import pending
from tui.view.stage.presenter import presenter_of
from tui.view.stage.visibility import Visibility, VisibleMessage

_MOST_PEOPLE: Final = 16
_HISTORY: Final = 30
"""The number of past messages on the board until the run is over. The log has them all."""


def build(sight: Visibility) -> Scene | None:
    """None if the player writes letters, or there are too many processes."""
    snapshot, model, presenter = sight.scene, sight.model, presenter_of(sight.model.machine)
    kinds = {choice.subject.kind for choice in snapshot.batch}
    if kinds & {"seat", "word"} or len(sight.processes) > _MOST_PEOPLE:
        return None
    if not isinstance(body := pending.panel(sight).body, Rows):
        return None
    rows = {at: row for at, row in body.choices().items() if row.place is not None}
    ahead, orders = _ahead(sight, rows), tuple[OrderBlock, ...]()
    if kinds and not ahead:
        title = snapshot.batch[0].subject.text if len(snapshot.batch) == 1 else "Your choices"
        lines = (
            OrderLine("  ".join(row.cells) + (" ✓" if row.chosen else ""), at=at) for at, row in rows.items()
        )
        orders = (OrderBlock(title, tuple(lines)),)
    is_lost = sight.viewers is None and snapshot.over and snapshot.goal is not None and not snapshot.holds
    cause, blamed = presenter.cause(sight) if is_lost else ("", set())
    past = [
        marked(row, any((at, row.sender, each.column) in blamed for each in row.letters))
        for at, row in sorted(_past(sight), key=lambda pair: pair[0])
    ]
    cast = figures(model, sight.run.now, sight.viewers)
    notes = holdings(model, sight.run.now, sight.viewers)
    outcome = state_table(_title(sight), notes, len(cast), (each.text for each in body.below))
    world = replace(world_of(cast, [*past, *ahead], outcome, snapshot.run.over), shows_latest=True)
    return Scene(
        Columns((world,), orders, side="below"),
        {at: replace(row, cells=("Options",), why="", verb=_verb(row)) for at, row in rows.items()},
        next((at for at, row in rows.items() if row.sets and row.chosen), None),
        defaults={e.place: e.value for e in rows.values() if e.place is not None and e.value and not e.sets},
        is_run=snapshot.run.over,
        covers=("dispatches", "field", "decision"),
        narration=Narration(
            headline=(headline := _headline(sight)), cause=(cause or headline) if is_lost else ""
        ),
    )


def _verb(row: Row) -> str:
    """What space does to a letter that has two fates."""
    return (
        next(each for each in row.options if each != row.value)
        if len(row.options) == 2 and not row.sets
        else ""
    )


def _headline(sight: Visibility) -> str:
    if sight.model.machine.diagram == "valley" and sight.run.over and all(sight.decided):
        return outcome_of_siege([sight.name(p) for p in (0, 1)], [each == ATTACK for each in sight.decided])
    return presenter_of(sight.model.machine).ending(sight) if sight.scene.over else ""


def _title(sight: Visibility) -> str:
    clock = presenter_of(sight.model.machine).clock(sight) or f"round {sight.round}"
    when = f"after step {sight.clock}" if sight.stepwise else clock
    return f"Outcome: {when}" if sight.run.over else f"Outcome so far: {when}"


def _ahead(sight: Visibility, rows: Mapping[Place, Row]) -> list[Message]:
    """What can happen next, under a caption; [] if the player's choices are not about letters."""
    batch = sight.scene.batch
    kinds = {choice.subject.kind for choice in batch}
    if kinds == {"delivery"}:
        options = zip(batch[0].options, rows.items(), strict=True)
        title, found = "what happens next?", [_option(sight, option.action, *row) for option, row in options]
    elif kinds == {"fate"}:
        title = "which letters get through?"
        found = [_at_gate(choice, *row) for choice, row in zip(batch, rows.items(), strict=True)]
    else:
        waiting = set() if kinds else {each.serial for each in sight.run.now.wire}
        return [_message(sight, each) for each in sight.visible_messages if each.serial in waiting]
    return [Message(None, f" {title} ", tone="gold"), *merged(found)]


def _row(sender: int, letter: Letter) -> Message:
    """A letter that a process sends itself is drawn as an event."""
    weight: Weight = (
        "pinned" if letter.fate in ("lost", "held") else "unread" if letter.fate == "pending" else "story"
    )
    return Message(None if sender == letter.column else sender, "", (letter,), weight=weight)


def _message(sight: Visibility, told: VisibleMessage) -> Message:
    fate: Fate = "lost" if told.state == "captured" else "read" if _arrived(sight, told) else "pending"
    row = _row(told.sender, Letter(told.receiver, sight.model.machine.message_text(told.payload), fate))
    return row._replace(remark="a lie", tone="lie", weight="pinned") if told.lie else row


def _past(sight: Visibility) -> Iterator[tuple[int, Message]]:
    """The visible events with their steps. A message is placed where it arrived."""
    messages = [
        (max(told.round, told.arrived), told)
        for told in sight.visible_messages
        if told.payload is not None
        and told.serial not in sight.gate
        and (_arrived(sight, told) or told.state == "captured" or not told.serial)
    ]
    recent = sorted(messages, key=lambda pair: pair[0])[0 if sight.scene.over else -_HISTORY :]
    yield from ((step, _message(sight, told)) for step, told in recent)
    decided = set()
    for entry in sight.run.journal:
        if entry.peer >= 0 or sight.kind(entry.process) == "unknown":
            continue
        who = entry.process
        match entry.kind:
            case "crashed" | "restarted":
                yield entry.round, event(who, CRASHES if entry.kind == "crashed" else RESTARTS)
            case "decided" if isinstance(entry.payload, str):
                decided.add(who)
                yield entry.round, event(who, f"decides {shown(entry.payload)}")._replace(weight="pinned")
            case "timeout" if not (who in decided and presenter_of(sight.model.machine).idle_timers):
                yield entry.round, event(who, sight.model.machine.timeout_text(who, entry.payload))
            case "answered" if id(entry) in sight.answers:
                yield entry.round, event(who, ": ".join(sight.answers[id(entry)]))._replace(weight="pinned")


def _at_gate(choice: Choice, at: Place, row: Row) -> Message:
    subject, action = choice.subject, choice.option(row.value).action
    fate: Fate = "lost" if isinstance(action, Capture) else "held" if isinstance(action, Delay) else "waits"
    return _row(subject.process, Letter(subject.receiver, row.cells[3], fate, at=at, is_open=True))


def _arrived(sight: Visibility, told: VisibleMessage) -> bool:
    if sight.stepwise or told.arrived >= 0:
        return told.arrived >= 0
    return told.round <= sight.rounds_over and all(m.serial != told.serial for m in sight.run.now.wire)


def _option(sight: Visibility, action: Action, at: Place, row: Row) -> Message:
    if isinstance(action, Delivery):
        message = action.messages[0]
        found = _row(message.sender, Letter(message.receiver, row.cells[3], "waits", at=at, is_open=True))
        return found._replace(remark="it changes nothing now" if message.serial in sight.scene.old else "")
    assert isinstance(action, Crash | Expiry | Recovery)
    return event(action.process, row.cells[3], at)._replace(weight="story")
