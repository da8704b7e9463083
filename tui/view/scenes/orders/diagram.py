"""Turns a run into the rows of a sequence diagram.

Between two processes, a letter that is held up has one row at each end. Among more, rows are scarce: equal
letters share one, and a deed gets its own because the lanes are too narrow for labels.
"""

from collections.abc import Iterator
from dataclasses import replace
from functools import lru_cache
from typing import Final, NamedTuple

from engine.standing_orders.setup import START
from tui.view.panels.glyphs import UNICODE
from tui.view.panels.lines import fit
from tui.view.scenes.orders.run import EVENT_TEXTS, Journey, Run
from tui.view.scenes.schedule.cast import Person, colour
from tui.view.scenes.schedule.chart import Chart, End, Event, Fate

_CROWDED_WIDTH: Final = 53
_MAX_LABEL: Final = 13
_TEXTS: Final = ("heading", "option")
"""The rows that are only text."""


class ChartRow(NamedTuple):
    steps: tuple[int, ...]
    event: Event


def chart_of(run: Run, playhead: float | None, overview: bool) -> Chart:
    """`playhead` is the index of a frame during the film, which does not give away the decisive step."""
    people = tuple(Person(run.name(each), colour(each)) for each in range(run.trace.world.machine.processes))
    events = tuple(replace(row.event, pinned=row.event.pinned and overview) for row in rows_of(run))
    if playhead is None:
        return Chart(people, events, (), "", inset=True)
    events = tuple(replace(each, marked=False, pinned=False) for each in events)
    return Chart(people, events, (), "", inset=True, playhead=_rows_played(run, playhead))


def width_for(run: Run) -> int:
    """The width in which a crowded chart has room for every name, and for the texts beside its lanes."""
    names = [len(run.name(each)) for each in range(run.trace.world.machine.processes)]
    texts = (len(row.event.text) for row in rows_of(run) if row.event.kind not in _TEXTS)
    return max(_CROWDED_WIDTH, len(names) * (max(names) + 1) + max(texts, default=0) + 1)


def _rows_played(run: Run, playhead: float) -> float:
    frame, rows = run.frames[int(playhead)], rows_of(run)
    own = [at for at, row in enumerate(rows) if frame.step in row.steps]
    if run.places[frame.step][0] == int(playhead) and frame.lines:
        return own[-1] + 1
    return own[0] + (1 if frame.lines or frame.step > rows[own[0]].steps[0] else min(1, playhead % 1 + 0.5))


@lru_cache(maxsize=4)
def rows_of(run: Run) -> tuple[ChartRow, ...]:
    rows, senders = list[ChartRow](), run.trace.world.machine.processes > 3
    for step in range(len(run.reactions)):
        for event in _events(run, step):
            if run.crowded and rows and (both := _joined(rows[-1].event, event, senders)):
                rows[-1] = ChartRow((*rows[-1].steps, step), both)
            else:
                rows.append(ChartRow((step,), event))
    # A step with several rows counts in the first.
    earlier = (-1, *(row.steps[-1] for row in rows))
    return tuple(
        row._replace(event=replace(row.event, steps=row.steps[-1] - last))
        for row, last in zip(rows, earlier, strict=False)
    )


def _joined(last: Event, event: Event, senders: bool) -> Event | None:
    """One row for the same deed of several, or the same letter to several, or if `senders`, from several."""
    both = replace(last, marked=last.marked or event.marked, pinned=last.pinned or event.pinned)
    same_sender = bool(event.targets) and [end.lane for end in last.sources] == [event.sources[0].lane]
    if last.text == EVENT_TEXTS[START] and same_sender:
        return replace(event, sources=last.sources, marked=both.marked)
    if (last.kind, last.text, last.tone) != (event.kind, event.text, event.tone) or event.kind in _TEXTS:
        return None
    source, lanes = event.sources[0], {end.lane for end in last.ends}
    if not event.targets:
        return None if source.lane in lanes else replace(both, sources=(*last.sources, source))
    [target] = event.targets
    if same_sender and target.lane not in lanes:
        # An arrow that goes on through a cross seems to start there. Among three, there is room for two rows.
        through = (
            not senders
            and source.lane != 1
            and any(e.lane == 1 and e.fate == "lost" for e in (*last.targets, target))
        )
        return None if through else replace(both, targets=(*last.targets, target))
    arrive = senders and all(
        end.fate == "arrives" and end.lane == target.lane for end in (*last.targets, target)
    )
    if arrive and not (source.lane in lanes or source.at or (last.targets[0].at and last.sources[0].at)):
        # Each of these letters is selected at its sender.
        earlier = [replace(end, at=end.at or last.targets[0].at) for end in last.sources]
        return replace(both, sources=(*earlier, replace(source, at=target.at)), targets=(End(target.lane),))
    return None


def _events(run: Run, step: int) -> Iterator[Event]:
    reaction, last = run.reactions[step], step == len(run.reactions) - 1
    marked = run.explanation is not None and run.explanation.step == step
    pinned = last or (run.crowded and (bool(run.card_deeds(step)) or _is_last_word(run, step)))
    yield replace(_step_event(run, step), marked=marked, pinned=pinned)
    if reaction and reaction.envelope and run.crowded and (deeds := run.main_deeds(step)):
        yield Event("action", deeds[-1], (End(reaction.process),), tone="gold", pinned=True)
    crashed = [process for shown, process in _crash_rows(run) if shown == step]
    yield from (_crash(run, each) for each in crashed if not reaction or each != reaction.process)
    for sent in (each for each in run.journeys if each.sent == step and each.held is None):
        if _missing_in(run, sent) == step or (sent.ended is not None and sent.late and not run.crowded):
            yield _sent_letter(run, sent)
    yield from (_crash(run, each) for each in crashed if reaction and each == reaction.process)
    yield from (_sent_letter(run, each) for each in run.journeys if each.sent < step == _missing_in(run, each))
    if run.trace.ending == "loop" and last:
        yield Event("heading", "and so on, for ever", tone="muted", pinned=True)


def _is_last_word(run: Run, step: int) -> bool:
    """Whether the letter of a step was sent just before a crash."""
    journey = run.journey_ending(step)
    return journey is not None and run.trace.moves[journey.sent].crash is not None


def _sent_letter(run: Run, journey: Journey) -> Event:
    return _letter(
        run, journey, End(journey.envelope.receiver, fate=_fate(run, journey), letter=journey.number)
    )


def _missing_in(run: Run, journey: Journey) -> int | None:
    """The step that shows a letter which nobody handles: in the round in which it is due, after any crash."""
    if journey.ended is not None or journey.held is not None or run.fate_text(journey) == "unread":
        return None
    trace, reaction, receiver = run.trace, run.reactions[journey.sent], journey.envelope.receiver
    bells = [at for at, move in enumerate(trace.moves) if move.kind == "bell" and at > journey.sent]
    due = (
        bells[0]
        if bells and trace.world.setup.rounds and reaction and reaction.event != START
        else journey.sent
    )
    if receiver in trace.world.traitors and trace.states[due].round < trace.world.setup.rounds:
        return due
    if run.fate_text(journey) != "lost":
        return journey.sent
    falls = {process: step for step, process in _crash_rows(run)}
    step = max(due, falls[receiver])
    return step if step < falls.get(journey.envelope.sender, step + 1) else journey.sent


def _crash(run: Run, process: int) -> Event:
    fall = Event("crash", run.night.words.crashes, (End(process, fate="lost"),), tone="lie", pinned=True)
    return replace(fall, kind="action") if run.trace.world.enemy.restarts else fall


def _crash_rows(run: Run) -> Iterator[tuple[int, int]]:
    """The step below which each crash is drawn, and its process. A dead one's letters come first."""
    for step, (move, reaction) in enumerate(zip(run.trace.moves, run.reactions, strict=True)):
        if reaction and move.crash is not None:
            own = (each for each in run.journeys if each.envelope.sender == reaction.process and not each.late)
            arrivals = [] if run.trace.world.enemy.restarts else [each.ended or 0 for each in own]
            yield max([step, *arrivals]), reaction.process


def _step_event(run: Run, step: int) -> Event:
    reaction, journey, at = run.reactions[step], run.journey_ending(step), run.places[step]
    label = "no" * _is_refused(run, step) if run.crowded else fit(_label(run, step), _MAX_LABEL, UNICODE)
    if journey and journey.held == step and journey.is_copy:
        text = f"{run.words(journey.envelope)} is copied"
        return Event("action", text, (End(journey.envelope.receiver, at=at),), tone="muted")
    if journey and journey.held == step:
        fate: Fate = "waiting" if journey.ended is None or run.crowded else "late"
        return _letter(run, journey, End(journey.envelope.receiver, fate=fate, at=at, letter=journey.number))
    if journey:
        fate = "lost" if journey.captured else "arrives"
        event = _letter(run, journey, End(journey.envelope.receiver, label, fate, at, journey.number))
        overdue = not journey.is_copy and (journey.held is not None or (journey.late and not run.crowded))
        return replace(event, kind="arrival", text=f"{event.text} late") if overdue else event
    if reaction is None:
        return Event(
            "option", run.bell_text(step, "end of round {}", "after {} {}"), (End(0, at=at),), tone="muted"
        )
    deeds = run.main_deeds(step) if run.crowded and reaction.event != START else ()
    text = deeds[-1] if deeds else run.event_text(reaction)
    return Event("action", text, (End(reaction.process, label, at=at),), tone="gold" if deeds else "muted")


def _is_refused(run: Run, step: int) -> bool:
    """Whether a check stopped a letter before it had any effect."""
    reaction, states = run.reactions[step], run.trace.states
    stopped = bool(reaction and reaction.envelope and reaction.lines and reaction.lines[-1].stopped)
    return stopped and states[step].locals == states[step + 1].locals


def _label(run: Run, step: int) -> str:
    """What a lane has room to say about a step."""
    reaction, states = run.reactions[step], run.trace.states
    crashed = run.trace.moves[step].crash is not None
    # A letter is drawn where it arrives, which may be below the crash of its sender.
    if crashed and (sent := run.kinds_sent(step)):
        return f"sends {sent[0]}"
    if deeds := run.deeds(step):
        return deeds[-1]
    if not reaction or not reaction.envelope:
        return ""
    if crashed:
        return "cut short"
    before, after = states[step], states[step + 1]
    return "no effect" if (before.locals, before.timers) == (after.locals, after.timers) else "notes it"


def _fate(run: Run, journey: Journey) -> Fate:
    """The fate of a letter that does not simply arrive in a later step."""
    if journey.dropped:
        return "arrives" if journey.envelope.receiver in run.trace.world.traitors else "lost"
    return "waiting" if journey.ended is None else "late"


def _letter(run: Run, journey: Journey, end: End) -> Event:
    sender, waits = journey.envelope.sender, end.fate == "waiting"
    tone = "lie" if sender in run.trace.world.traitors else "muted" if waits and not end.at else "network"
    end = replace(end, label="?" if run.crowded else run.fate_text(journey)) if waits else end
    text = run.words(journey.envelope) + " copy" * journey.is_copy + " to self" * (sender == end.lane)
    return Event("message", text, (End(sender),), (end,), tone)
