"""The chart of a day. Its ending waits until the player ends the day."""

from collections.abc import Callable, Iterator
from dataclasses import replace

from engine.model.day import Fault, FaultSchedule, run_prefix
from engine.model.day import Line as Letter
from engine.model.owner import SCHEDULER
from levels.phrases import format_sentence
from levels.stage.snapshot import Snapshot
from levels.tasks.day import END, DayState, FaultInjectionTask, Livelock, label
from tui.view.draw.body import Row
from tui.view.draw.drawing import Line
from tui.view.draw.lines import Place
from tui.view.stages.panels.letter_keys import FAULT_KEYS
from tui.view.stages.scenes.schedule import services
from tui.view.stages.scenes.schedule.cast import Person, colour
from tui.view.stages.scenes.schedule.chart import Chart, End, Event, Fate, merged
from tui.view.stages.scenes.schedule.narrators import narrator
from tui.view.stages.scenes.schedule.narrators.base import Cause, Evidence
from tui.view.stages.scenes.schedule.state import people
from tui.view.stages.scenes.schedule.trace import Step

_FATES: dict[str, Fate] = {"late": "late", "captured": "lost", "lost": "lost", "on its way": "waiting"}


class VisibleDay:
    """A day, as far as the player may see it.

    Attributes:
        revealed: whether the ending is shown.
        last_fault: the step of the last fault in the run, if any.
        horizon: the last step shown; None for all. Once no fault is left, nothing after the last one is shown.
        keys: the key and label of each possible fault, at (message number, 0) or (0, action number).
    """

    def __init__(self, snapshot: Snapshot, task: FaultInjectionTask) -> None:
        self.snapshot, self.task = snapshot, task
        self.now: DayState = snapshot.run.now
        self.faults = frozenset(self.now.mishaps)
        self.revealed = self.now.ended or snapshot.forecast
        self.repeat: Livelock | None = task.repeats(self.faults) if self.revealed else None
        self.day: FaultSchedule = self.repeat.day if self.repeat else task.day(self.faults)
        self.narrator = narrator(task, self.day)
        self.keys: dict[Place, tuple[tuple[str, str], ...]] = {}
        for fault in task.possible(self.now):
            at = fault.line, fault.deed
            self.keys[at] = (*self.keys.get(at, ()), (FAULT_KEYS[fault.kind], label(fault)))
        steps = [line.sent for line in self.day.lines if line.fate in ("late", "captured")]
        steps += [entry.round for entry in self.day.run.journal if entry.kind == "crashed"]
        steps += [e.round for e in self.day.run.journal if e.kind == "restarted" and e.round - 1 in steps]
        self.last_fault = max(steps, default=None)
        self.horizon = None if self.revealed or self.keys else self.last_fault

    @property
    def morning(self) -> FaultSchedule:
        """The day before its first step."""
        steps = (at for at, choice in enumerate(self.day.run.choices) if choice.owner == SCHEDULER)
        return run_prefix(self.day, next(steps, len(self.day.run.choices)))

    @property
    def letters(self) -> FaultSchedule:
        """The day without the messages that are sent after the last fault."""
        run = self.day.run.then()
        if self.last_fault is not None:
            later = {e.serial for e in run.journal if e.kind == "sent" and e.round > self.last_fault}
            run.journal = [entry for entry in run.journal if entry.serial not in later]
        return replace(self.day, run=run)

    def shows(self, step: int) -> bool:
        return self.horizon is None or step <= self.horizon


def chart(seen: VisibleDay) -> Chart:
    now, rows = seen.now, dict(_rows(seen))
    won, why = _verdict(seen) if seen.revealed else (False, "")
    cause, evidence = "", seen.narrator.success() if now.ended and won else ()
    if now.ended and not won:
        fallback = f"{why}, in spite of your faults" if now.mishaps else f"nothing went wrong, so {why}"
        cause, evidence = seen.narrator.failure() or Cause(fallback, ())
    events = _merged_events(seen, rows, evidence)
    if seen.repeat:
        events += (Event("heading", "and so on forever, with higher numbers", tone="gold", marked=now.ended),)
    if seen.horizon is not None:
        events += (Event("heading", "the rest of the day is still to come", tone="muted"),)
    usual = seen.task.day(frozenset())
    forecast = Line(f"As it stands, {why.rstrip('.')}.", "loyal" if won else "plain")
    return Chart(
        _people(seen),
        events,
        tuple(rows.items()),
        seen.narrator.caption if now.ended else "how the day will end",
        (forecast,) if why and not now.ended else (),
        _place(now.mishaps[-1]) if now.mishaps else None,
        range(len(events) if now.ended else 0),
        present=None if now.ended else 0,
        planned=0 if now.ended else len(usual.deeds) + len({line.sent for line in usual.lines}) + 3,
        headline=format_sentence(why) if now.ended else "",
        cause=cause and format_sentence(cause),
        covers=("day",),
    )


def _verdict(seen: VisibleDay) -> tuple[bool, str]:
    if seen.repeat and seen.narrator.endless:
        return True, seen.narrator.endless
    if seen.task.stage.goal.name == "doubt" and not seen.now.ended:
        # Judging this goal would search all days.
        return False, seen.task.chance_text(seen.faults)
    return seen.task.reached(seen.faults)


def _people(seen: VisibleDay) -> tuple[Person, ...]:
    model, end = seen.task.protocol, seen.day.run.now
    cast = services.summarised(people(model, end, usual=seen.task.day(frozenset()).run.now), model.machine, end)
    if not seen.revealed:
        return tuple(replace(person, notes=()) for person in cast)
    return services.with_notes(cast, seen.narrator.notes)


def _place(fault: Fault) -> Place:
    """Where the chart shows a fault. A crash has a row of its own."""
    return (-1, fault.process) if fault.kind == "crash" else (fault.line, 0)


def _rows(seen: VisibleDay) -> Iterator[tuple[Place, Row]]:
    """The places where a fault is possible, and those that have one."""
    if not seen.snapshot.batch:
        return
    day, made = seen.day, [_place(fault) for fault in seen.now.mishaps]
    places = [(line.sent, (line.number, 0)) for line in day.lines]
    places += [(deed.step, (0, deed.number)) for deed in day.deeds]
    places += [(e.round, (-1, e.process)) for e in day.run.journal if e.kind == "crashed"]
    # Undo can leave a fault as a draft, which enter must not send.
    drafted = bool(seen.snapshot.drafts)
    for _, at in sorted(places):
        keys, why = seen.keys.get(at, ()), ""
        if at in made[:-1]:
            why = "Only your latest fault can be taken back."
        elif keys and at not in made:
            why = _question(seen, at)
        if keys or at in made:
            row = Row((), 0, state="open", why=why, keys=keys, undoes=at in made[-1:])
            yield at, replace(row, value=END, at_once=True) if drafted else row


def _question(seen: VisibleDay, at: Place) -> str:
    """Names the selection, and what space would do to it."""
    name, (number, action) = seen.narrator.name, at
    if action:
        deed = seen.day.deeds[action - 1]
        return f"Crash {name(deed.process)} before “{seen.narrator.action(deed) or deed.text}”?"
    line = seen.day.lines[number - 1]
    text, reader = seen.narrator.texts[number], name(line.message.receiver)
    text = text if text.startswith("“") else f"“{text}”"
    kind = next(kind for kind, key in FAULT_KEYS.items() if key == seen.keys[at][0][0])
    alone = line.message.sender != line.message.receiver and not line.more
    if kind == "crash":
        return f"Crash {reader} before {text}{' arrives' if alone else ''}?"
    question = f"{kind.capitalize()} {text}{f' to {reader}' if alone else ''}"
    return question if question.endswith("?”") else f"{question}?"


def _numbers(evidence: Evidence) -> tuple[set[int], set[int]]:
    """The numbers of the messages, and those of the steps."""
    letters = {each.number for each in evidence if isinstance(each, Letter)}
    return letters, {each.number for each in evidence if isinstance(each, Step)}


def _merged_events(seen: VisibleDay, rows: dict[Place, Row], evidence: Evidence) -> tuple[Event, ...]:
    letters, steps = _numbers(evidence)
    pinned_letters, pinned_steps = _numbers(seen.narrator.turning_points() if seen.now.ended else ())

    def place(at: Place) -> Place | None:
        return at if at in rows else None

    timed = [
        (step, 0, replace(event, marked=step in steps, pinned=step in pinned_steps))
        for step, event in _actions(seen, place)
    ]
    lies = {entry.serial for entry in seen.day.run.journal if entry.kind == "altered"}
    for line in seen.day.lines:
        messages, text, fate = (line.message, *line.more), seen.narrator.texts[line.number], line.fate
        readers = sorted({message.receiver for message in messages})
        sources = tuple(End(p) for p in sorted({message.sender for message in messages} - {*readers}))
        at, style = place((line.number, 0)), _FATES.get(fate, "arrives")
        targets = tuple(End(p, "", style, at if p == readers[0] else None, line.number) for p in readers)
        event = Event("message", text, sources, targets, colour(line.message.sender), line.number in letters)
        if any(message.serial in lies for message in messages):
            event = replace(event, text=f"lie: {text}", tone="lie")
        timed.append((line.sent, 1, replace(event, pinned=line.number in pinned_letters)))
        if fate == "late" and line.step:
            ends = tuple(End(p, letter=line.number) for p in readers)
            timed.append((line.step, -1, Event("arrival", f"at last: {text}", ends, (), "gold")))
    # Within a step, a cause comes before the messages that it triggers.
    return merged(event for step, _, event in sorted(timed, key=lambda each: each[:2]) if seen.shows(step))


def _actions(seen: VisibleDay, place: Callable[[Place], Place | None]) -> Iterator[tuple[int, Event]]:
    """What the processes do besides sending messages, by step."""
    for entry in seen.day.run.journal:
        if entry.kind == "crashed":
            end = End(entry.process, at=place((-1, entry.process)))
            yield entry.round, Event("crash", "crashes", (end,), tone="lie")
        elif entry.kind == "restarted":
            yield entry.round, Event("restart", "restarts", (End(entry.process),), tone="loyal")
    for deed in seen.day.deeds:
        end = End(deed.process, at=place((0, deed.number)))
        if (text := seen.narrator.action(deed)) or end.at:
            yield deed.step, Event("action", text or deed.text, (end,), tone=colour(deed.process))
    yield from services.server_steps(seen.task.protocol.machine, seen.day)
    for step in seen.narrator.steps if seen.now.ended else ():
        if text := seen.narrator.result(step):
            yield step.number, Event("action", text, (End(step.process),), tone=colour(step.process))
