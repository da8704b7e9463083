"""The chart of a run that is played step by step: what has happened, and below it what can happen next."""

from collections.abc import Iterator
from dataclasses import replace

from engine.model.actions import Action, Capture, Crash, Delay, Delivery, Expiry, Recovery
from engine.model.configuration import Choice
from engine.model.transitions import Model
from levels.phrases import shown
from levels.stage.snapshot import Snapshot
from tui.view.board.model import Board
from tui.view.draw.body import Row
from tui.view.draw.lines import Place
from tui.view.draw.rows import Rows
from tui.view.draw.scene import Scene
from tui.view.presenters import presenter_of
from tui.view.stages.panels.moves import pending
from tui.view.stages.panels.visibility import Visibility, VisibleMessage, run_visibility
from tui.view.stages.scenes.schedule.cast import colour
from tui.view.stages.scenes.schedule.chart import Chart, End, Event, Fate, merged
from tui.view.stages.scenes.schedule.services import summarised
from tui.view.stages.scenes.schedule.state import people

MAX_PEOPLE = 16
HISTORY = 30
"""The number of past messages in the chart until the run is over. The log has them all."""


def build(snapshot: Snapshot, board: Board) -> Scene | None:
    model = snapshot.model
    if not isinstance(model, Model) or snapshot.part.role in ("traitor", "general"):
        return None
    sight, presenter = run_visibility(snapshot, model), presenter_of(model.machine)
    if not (sight.stepwise or model.machine.diagram == "chart"):
        return presenter.chart(sight)
    kinds = {choice.subject.kind for choice in snapshot.batch}
    if kinds & {"seat", "word"} or len(sight.processes) > MAX_PEOPLE:
        return None
    if not isinstance(body := pending.panel(sight).body, Rows):
        return None
    now = sight.clock if sight.stepwise else sight.rounds_over
    timed = sorted(_past(sight), key=lambda pair: pair[0])
    rows = body.choices()
    if kinds == {"delivery"}:
        options = zip(snapshot.batch[0].options, rows.items(), strict=True)
        title, ahead = "what happens next?", [_option(sight, option.action, *row) for option, row in options]
    elif kinds == {"fate"}:
        fates = zip(snapshot.batch, rows.items(), strict=True)
        title, ahead = "which messages get through?", [_at_gate(choice, *row) for choice, row in fates]
    elif kinds:
        title = snapshot.batch[0].subject.text if len(snapshot.batch) == 1 else "your choices"
        ahead = [
            Event(
                "option",
                "  ".join(row.cells) + (" ✓" if row.chosen else ""),
                (End(0, at=(y, 0) if (y, 0) in rows else None),),
            )
            for y, row in enumerate(body.rows)
        ]
    else:
        waiting = {message.serial for message in sight.run.now.wire}
        title = "on the way"
        ahead = [_message(sight, told) for told in sight.visible_messages if told.serial in waiting]
    cast, outlook = people(model, sight.run.now, sight.viewers), body.below
    caption = f"after step {now}" if sight.stepwise else presenter.clock(sight) or f"round {sight.round}"
    if sight.viewers is None:
        cast = summarised(cast, model.machine, sight.run.now)
    if kinds in ({"fate"}, {"delivery"}):
        # The chart shows all that these rows would say, except that a letter is stale.
        stale = {end.at for event in ahead for end in event.targets if event.tone == "muted"}
        rows = {
            at: replace(row, why="It no longer changes anything." if at in stale else "")
            for at, row in rows.items()
        }
    if kinds == {"fate"} and model.faults.captures:
        chosen = sum(end.fate == "lost" for event in ahead for end in event.targets)
        caption += f", captures left: {model.faults.captures - sight.run.now.taken - chosen}"
    lost = snapshot.over and snapshot.goal is not None and not snapshot.holds
    cause, blamed = presenter.cause(sight) if lost else ("", set())
    past = tuple(
        replace(event, marked=any((at, a.lane, b.lane) in blamed for a in event.sources for b in event.targets))
        for at, event in timed
    )
    return Chart(
        cast,
        (*past, Event("heading", title, tone="gold"), *merged(ahead)) if ahead else past,
        tuple(rows.items()),
        caption,
        outlook,
        news=range(sum(step < now for step, _ in timed), len(past)),
        present=len(past),
        cause=cause,
        covers=("dispatches",),
    )


def _message(sight: Visibility, told: VisibleMessage) -> Event:
    fate: Fate = "lost" if told.state == "captured" else "arrives" if _arrived(sight, told) else "waiting"
    target = End(told.receiver, fate=fate)
    text = ("lie: " if told.lie else "") + sight.model.machine.message_text(told.payload)
    return Event("message", text, (End(told.sender),), (target,), "lie" if told.lie else colour(told.sender))


def _past(sight: Visibility) -> Iterator[tuple[int, Event]]:
    """The visible events with their steps. A message is placed where it arrived."""
    messages = [
        (max(told.round, told.arrived), told)
        for told in sight.visible_messages
        if told.payload is not None
        and told.serial not in sight.gate
        and (_arrived(sight, told) or told.state == "captured" or not told.serial)
    ]
    recent = sorted(messages, key=lambda pair: pair[0])[0 if sight.scene.over else -HISTORY :]
    yield from ((step, _message(sight, told)) for step, told in recent)
    decided = set()
    for entry in sight.run.journal:
        if entry.peer >= 0 or sight.kind(entry.process) == "unknown":
            continue
        who = (End(entry.process),)
        match entry.kind:
            case "crashed":
                yield entry.round, Event("crash", "crashes", who, tone="lie")
            case "restarted":
                yield entry.round, Event("restart", "restarts", who, tone="loyal")
            case "decided" if isinstance(entry.payload, str):
                decided.add(entry.process)
                yield entry.round, Event("action", f"decides {shown(entry.payload)}", who, tone="loyal")
            case "timeout" if not (entry.process in decided and presenter_of(sight.model.machine).idle_timers):
                text = sight.model.machine.timeout_text(entry.process, entry.payload)
                yield entry.round, Event("action", text, who)
            case "answered" if id(entry) in sight.answers:
                yield entry.round, Event("action", ": ".join(sight.answers[id(entry)]), who, tone="gold")


def _at_gate(choice: Choice, at: Place, row: Row) -> Event:
    subject, action = choice.subject, choice.option(row.value).action
    target = End(subject.receiver, "", "waiting", at)
    if isinstance(action, Capture | Delay):
        target = replace(target, fate="lost" if isinstance(action, Capture) else "late")
    return Event("message", row.cells[3], (End(subject.process),), (target,), colour(subject.process))


def _arrived(sight: Visibility, told: VisibleMessage) -> bool:
    if sight.stepwise or told.arrived >= 0:
        return told.arrived >= 0
    return told.round <= sight.rounds_over and all(m.serial != told.serial for m in sight.run.now.wire)


def _option(sight: Visibility, action: Action, at: Place, row: Row) -> Event:
    text = row.cells[3]
    if isinstance(action, Delivery):
        message = action.messages[0]
        target = End(message.receiver, f"#{message.serial}", "waiting", at)
        event = Event("message", text, (End(message.sender),), (target,), colour(message.sender))
        return replace(event, tone="muted") if message.serial in sight.scene.old else event
    assert isinstance(action, Crash | Expiry | Recovery)
    return Event("action", text, (End(action.process, at=at),), tone="muted")
