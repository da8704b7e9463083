"""The view of the task "day": a preview of the whole run under the faults chosen so far."""

from collections.abc import Iterator
from dataclasses import replace
from typing import Literal

from engine.day import Fate, FaultSchedule
from levels.key_text import KeyText
from levels.phrases import format_sentence, join_names, shown
from levels.stage.snapshot import Snapshot
from levels.tasks.day import WORDS, DayState, FaultInjectionTask, Livelock, label
from tui.view.board import Board, KeyAction, Panel
from tui.view.boards import goal, letter_table
from tui.view.boards.assemble import as_tab, assemble_board
from tui.view.boards.history import log, process_state, timeline
from tui.view.boards.visibility import Visibility
from tui.view.panels import chronicle
from tui.view.panels.body import Row
from tui.view.panels.drawing import Line
from tui.view.panels.grid import Cell, Grid, GridRow
from tui.view.panels.lines import Place
from tui.view.panels.rows import Rows
from tui.view.panels.scene import Scene
from tui.view.scenes.schedule import notes, services
from tui.view.scenes.schedule.cast import colour
from tui.view.scenes.schedule.chart import Chart, End, Event, merged
from tui.view.scenes.schedule.state import people

HELP = KeyText(
    "Every letter of the day, in the order sent. {letter-x} causes a fault at the selected one, and "
    "the lines below change at once. {Act} ends the day."
)
TABLE_HELP = KeyText(
    "Every letter of the day, by its number: a row for each message, a column for each reader. {letter-x} "
    "causes a fault at the selected one, and what follows changes at once. {Act} ends the day."
)
HELD_HELP = "Each general's vote before and after the day, given your faults so far. His rule is shown below."
READ_HELP = "What each reader will have read by the end of the day, in order."
WIDTH = 66
SPENT = {"delay": "late letters", "capture": "letters taken", "crash": "crashes"}
LONG_LIST_THRESHOLD = 11
"""The number of messages at which the list would hide the panels below it on a small screen."""
TOO_MANY = 20
"""The number of messages at which the list becomes a table with a column for each receiver."""
MAX_COLUMNS = 5
"""The maximum number of columns that leaves room for the message texts on a small screen."""
KEYS = ("x", "o", "c")
"""The keys for the kinds of fault that a stage allows, in order."""
AGAIN = "The same can follow again and again."
ENDLESS = KeyText("Everyone is back where they were, so this can repeat. {Act} ends the day.")
STATUS = KeyText("Use the arrows to pick where things go wrong. {Act} plays out the day.")
DELIVERY_LABELS: dict[Fate, tuple[Literal["arrives", "waiting", "late", "lost"], str]] = {
    "arrives": ("arrives", "on time"),
    "late": ("late", "late"),
    "captured": ("lost", "captured"),
    "lost": ("lost", "lost"),
    "on its way": ("waiting", "on its way"),
}
"""The style and label for each delivery status."""
FAULTS = {"delay": "Delays", "capture": "Captures", "crash": "Crashes"}


def board(scene: Snapshot, task: FaultInjectionTask) -> Board:
    now: DayState = scene.run.now
    repeat = task.repeats(frozenset(now.mishaps))
    # Cut a livelock off where it repeats, instead of showing how it would end without further faults.
    day = repeat.day if repeat else task.day(frozenset(now.mishaps))
    run = day.run
    decided = tuple(str(order or "") for order in run.now.decisions)
    sight = Visibility(scene, task.protocol, run, run, (), None, decided, decided)
    left = task.left(now)
    spent = {SPENT[kind]: f"{most - left[kind]} of {most}" for kind, most in task.allowed.items()}
    letters, held = _letters(scene, task, now, day, repeat), _preferences_panel(scene, sight, day)
    panels = [
        letters,
        held or _reading_order_panel(sight) or process_state.panel(sight, brief=True),
        as_tab(goal.panel(replace(scene, spent={}), None, spent.items())),
        timeline.panel(sight),
        log.panel(
            sight,
            [chronicle.Event("", f"Now {repeat.why}, only with higher numbers. {AGAIN}")] if repeat else (),
        ),
    ]
    return assemble_board(
        scene,
        None,
        panels,
        ENDLESS if repeat else STATUS,
        told=join_names([f"{name} {count}" for name, count in spent.items()]),
        shown=sight,
    )


def letter_keys(now: DayState, task: FaultInjectionTask) -> tuple[KeyAction, ...]:
    left, keys = task.left(now), zip(KEYS, task.allowed, strict=False)
    return tuple(
        KeyAction(key, "", WORDS[kind], immediate=True, by_row=True) for key, kind in keys if left[kind]
    )


def _fault_keys(task: FaultInjectionTask, now: DayState) -> dict[Place, tuple[tuple[str, str], ...]]:
    """(message, action) -> the key and label of each fault that is possible there."""
    keys = dict(zip(task.allowed, KEYS, strict=False))
    found: dict[Place, tuple[tuple[str, str], ...]] = {}
    for fault in task.possible(now):
        at = fault.line, fault.deed
        found[at] = (*found.get(at, ()), (keys[fault.kind], label(fault)))
    return found


def _preferences_panel(scene: Snapshot, sight: Visibility, day: FaultSchedule) -> Panel | None:
    """Each general's preferred order before and after the run; None if the protocol has none."""
    machine, now = sight.model.machine, day.run.now
    orders = [dict(machine.facts(p, now.states[p])).get("order", "") for p in sight.processes]
    if not all(orders):
        return None
    tossing = {choice.subject.process for choice in day.run.choices if choice.owner == "nature"}
    rows = []
    for p, (initial, order) in enumerate(zip(sight.model.inputs, orders, strict=True)):
        after = f"decides {shown(sight.decided[p])}" if sight.decided[p] else shown(order)
        rows.append(
            GridRow(sight.name(p), (Cell(shown(initial or "")), Cell("a coin" if p in tossing else after)))
        )
    grid = Grid("", ("before", "after"), tuple(rows))
    return Panel("facts", "Votes", grid, "side", HELD_HELP)


def _reading_order_panel(sight: Visibility) -> Panel | None:
    """What each reader has read by the end of the run; None if the protocol does not track that."""
    machine, now = sight.model.machine, sight.run.now
    rows = []
    for p in sight.processes:
        read = machine.reads(p, now.states[p])
        if read is not None:
            rows.append(Row((sight.name(p), ", ".join(read) or "nothing")))
    body = Rows(("", "in this order"), tuple(rows))
    return Panel("facts", "Reading order", body, "side", READ_HELP) if rows else None


def _letters(
    scene: Snapshot, task: FaultInjectionTask, now: DayState, done: FaultSchedule, repeat: Livelock | None
) -> Panel:
    possible = _fault_keys(task, now)
    name = task.protocol.name

    lies = {entry.serial for entry in done.run.journal if entry.kind == "altered"}

    def row(place: tuple[int, int], cells: tuple[str, ...], why: str = "", lie: bool = False) -> Row:
        keys = possible.get(place, ())
        return Row(
            cells,
            # Every row is selectable, so that the cursor stays put after a fault.
            place=0 if scene.batch else None,
            state="open" if keys and scene.batch else "settled",
            keys=keys,
            why=why or format_sentence(" ".join(filter(None, cells))),
            lie=lie,
        )

    # An action sorts before the messages that it sends.
    rows = {
        (deed.step, 0, deed.number): row((0, deed.number), ("", name(deed.process), "", deed.text, ""))
        for deed in done.deeds
    }
    turns = {"crashed": "crashes", "restarted": "restarts"}
    rows |= {
        (entry.round, -1, entry.process): row((-1, -1), ("", name(entry.process), "", turns[entry.kind], ""))
        for entry in done.run.journal
        if entry.kind in turns
    }
    guarded, as_table = task.guarded(done), _use_table(task)
    texts = task.protocol.machine.message_texts([line.message.payload for line in done.lines])
    for line, words in zip(done.lines, texts, strict=True):
        letters = (line.message, *line.more)
        senders, receivers = ({getattr(each, end) for each in letters} for end in ("sender", "receiver"))
        ends = tuple(name(next(iter(those))) if len(those) == 1 else "all" for those in (senders, receivers))
        fate = "guarded" if line.number in guarded and line.fate == "arrives" else line.fate
        cells = (str(line.number), *ends, words, fate)
        meaning = task.protocol.machine.message_effect(line.message.payload)
        # In a long table, the name above the column may have scrolled away.
        letter = f"Letter {line.number} to {ends[1]}" if as_table else f"Letter {line.number}"
        why = f"{letter} {meaning}." if meaning else format_sentence(f"{ends[0]} to {ends[1]}: {words}")
        if len(senders) == 1 and senders == receivers:
            # A process schedules its next step by messaging itself. Show that as an action.
            cells = (str(line.number), ends[0], "", words, "" if line.fate == "arrives" else line.fate)
            why = format_sentence(f"{ends[0]} {words}")
        lied = any(letter.serial in lies for letter in letters)
        rows[line.sent, 1, line.number] = row((line.number, 0), cells, why, lied)
    if repeat:
        cells = ("", "all", "", "are back where they were, with higher numbers", "")
        rows[done.run.now.steps, 2, 0] = row((-1, -1), cells, AGAIN)
    listed = tuple(rows[at] for at in sorted(rows))
    if as_table:
        body = letter_table.table(listed, [name(p) for p in range(task.protocol.machine.processes)])
        return Panel("day", "The day", body, "main", TABLE_HELP, first=True)
    return Panel("day", "The day", Rows(("no", "from", "to", "it says", ""), listed), "main", HELP, first=True)


def _use_table(task: FaultInjectionTask) -> bool:
    """Whether to show the messages as a table, which cannot show internal actions or bundled messages."""
    few = task.protocol.machine.processes <= MAX_COLUMNS
    only_letters = "crash" not in task.allowed and not task.terms.couriers
    return few and only_letters and len(task.day(frozenset()).lines) >= TOO_MANY


def build_scene(snapshot: Snapshot, task: FaultInjectionTask) -> Scene | None:
    now: DayState = snapshot.run.now
    faults = frozenset(now.mishaps)
    repeat = task.repeats(faults)
    day = repeat.day if repeat else task.day(faults)
    events = merged(event for _, event in sorted(_events(task, day), key=lambda pair: pair[0]))
    if repeat:
        events += (Event("heading", "and so on forever, with higher numbers", tone="gold"),)
    if task.stage.goal.name == "doubt":
        # Judging this goal would search all days.
        won, why = False, task.chance_text(faults)
    else:
        won, why = task.reached(faults)
    if repeat:
        why = "the proposers outbid each other forever, and nothing is decided"
    left = "   ".join(f"{FAULTS[kind]} left: {count}" for kind, count in task.left(now).items())
    cast = people(task.protocol, day.run.now, usual=task.day(frozenset()).run.now)
    chart = Chart(
        services.summarised(cast, task.protocol.machine, day.run.now),
        events,
        tuple(_rows(task, now, day, bool(snapshot.batch))),
        "at the end of the day" if now.ended else "how the day will end",
        (Line(f"As it stands, {why.rstrip('.')}.", "loyal" if won else "plain"), Line(left, "muted")),
        (now.mishaps[-1].line, now.mishaps[-1].deed) if now.mishaps else None,
        range(len(events) if now.ended else 0),
        headline=format_sentence(why) if now.ended else "",
        covers=("day",),
    )
    return notes.round_scene(task, day, chart) or chart


def _rows(
    task: FaultInjectionTask, now: DayState, day: FaultSchedule, playing: bool
) -> Iterator[tuple[Place, Row]]:
    """The choices, at (message number, 0) or (0, action number)."""
    name, machine = task.protocol.name, task.protocol.machine
    guarded, keys = task.guarded(day), _fault_keys(task, now)
    descriptions = {}
    texts = services.message_texts(machine, day)
    for line, text in zip(day.lines, texts, strict=True):
        messages = (line.message, *line.more)
        senders = join_names([name(p) for p in sorted({message.sender for message in messages})])
        readers = join_names([name(p) for p in sorted({message.receiver for message in messages})])
        safe = line.number in guarded and line.fate == "arrives"
        fate = "guarded, so always on time" if safe else DELIVERY_LABELS[line.fate][1]
        if senders == readers and line.fate == "lost":
            fate = "never happens"
        what = f"{senders} {text}" if senders == readers else f"{senders} to {readers}: {text}"
        effect = machine.message_effect(line.message.payload)
        descriptions[line.number, 0] = (
            f"[{line.number}] {format_sentence(f'{what} ({fate})')}" + f" It {effect}." * bool(effect)
        )
    descriptions |= {
        (0, deed.number): format_sentence(f"{name(deed.process)} {deed.text}") for deed in day.deeds
    }
    for at, why in descriptions.items():
        row = Row((why,), why=why)
        yield at, replace(row, place=0, state="open", keys=keys[at]) if playing and at in keys else row


def _events(task: FaultInjectionTask, day: FaultSchedule) -> Iterator[tuple[tuple[int, int], Event]]:
    """The events with their sort keys: within a step, a cause comes before the messages that it triggers."""
    for entry in day.run.journal:
        if entry.kind == "crashed":
            yield (entry.round, 0), Event("crash", "crashes", (End(entry.process),), tone="lie")
        elif entry.kind == "restarted":
            yield (entry.round, 0), Event("restart", "restarts", (End(entry.process),), tone="loyal")
    for deed in day.deeds:
        doer = End(deed.process, at=(0, deed.number))
        yield (deed.step, 0), Event("action", deed.text, (doer,), tone=colour(deed.process))
    lies = {entry.serial for entry in day.run.journal if entry.kind == "altered"}
    texts = services.message_texts(task.protocol.machine, day)
    for line, text in zip(day.lines, texts, strict=True):
        messages, number = (line.message, *line.more), str(line.number)
        readers = sorted({message.receiver for message in messages})
        sources = tuple(End(p) for p in sorted({message.sender for message in messages} - {*readers}))
        targets = tuple(
            End(p, number, DELIVERY_LABELS[line.fate][0], (line.number, 0) if p == readers[0] else None)
            for p in readers
        )
        event = Event("message", text, sources, targets, colour(line.message.sender))
        if any(message.serial in lies for message in messages):
            event = replace(event, text=f"lie: {text}", tone="lie")
        yield (line.sent, 1), event
        if line.fate == "late" and line.step:
            yield (
                (line.step, 0),
                Event("arrival", "arrives late", tuple(End(p, number) for p in readers), (), "gold"),
            )
    for step, event in services.server_steps(task.protocol.machine, day):
        yield (step, 0), event
