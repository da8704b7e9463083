"""FloodSet and early deciding: the messages of each round, and which of them a crash prevents."""

from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from engine.model.actions import CrashSending
from engine.protocols.synchronous.flood_set import FloodSet
from levels.given_names import given_name
from levels.phrases import join_names, shown
from tui.view.draw.body import Row
from tui.view.draw.drawing import Line
from tui.view.draw.lines import Place
from tui.view.presenters.base import Presenter
from tui.view.stages.panels.moves import falls
from tui.view.stages.panels.visibility import Visibility
from tui.view.stages.scenes.schedule.cast import Person
from tui.view.stages.scenes.schedule.chart import Chart, End, Event, merged

_MAX_LABELLED = 4
"""The maximum number of generals whose letters have room for their text."""


def chart(sight: Visibility) -> Chart | None:
    machine, batch = sight.model.machine, sight.scene.batch
    if not isinstance(machine, FloodSet) or sight.viewers is not None:
        return None
    if any(choice.subject.kind != "crash" for choice in batch):
        return None
    over, events = sight.run.over, list[Event]()
    lost = over and sight.scene.goal is not None and not sight.scene.holds
    cause, letter = _cause(sight) if lost else ("", None)
    for number in range(1, sight.rounds_over + 1):
        past = list(_past(sight, number))
        fallen = {event.sources[0].lane for event in past if event.kind == "crash"}
        events.append(Event("heading", f"round {number} of {machine.rounds}", tone="muted", pinned=True))
        for event in past:
            # Without a letter to blame, what matters is who crashed, and whom he still reached.
            marked = (number, event.sources[0].lane) == letter and bool(event.targets)
            last_words = event.sources[0].lane in fallen
            events.append(replace(event, marked=marked if letter else over and last_words, pinned=last_words))
    last = max((y for y, event in enumerate(events) if event.kind == "heading"), default=0)
    news, rows = range(last, len(events)), {}
    if batch:
        heading = Event("heading", f"round {sight.round} of {machine.rounds}", tone="gold")
        events += (replace(event, pinned=True) for event in (heading, *_pending(sight)))
        rows = _rows(sight)
    down = {event.sources[0].lane for event in events if event.kind == "crash"}
    outcome = _outcome(sight)
    return Chart(
        tuple(_person(sight, p, p in down) for p in sight.processes),
        tuple(events),
        tuple(rows.items()),
        "at dawn" if over else "if nobody else crashes" if sight.ahead.over else "so far",
        (Line(outcome, "loyal" if sight.scene.holds else "muted"),) if sight.ahead.over and not over else (),
        news=news,
        headline=outcome if over else "",
        cause=cause,
        covers=("dispatches",),
    )


def _rows(sight: Visibility) -> dict[Place, Row]:
    """The cells of the crash table: column 1 is the general, followed by the outgoing messages."""
    rows, down = dict(falls.panel(sight).body.choices()), _crashing(sight)
    for place, choice in enumerate(sight.scene.batch):
        p, options = choice.subject.process, choice.options
        # Space toggles the crash, instead of going through every subset of the letters.
        turns = options[sight.drafted(place) == options[0].label].label if options[1:] else ""
        rows[p, 1] = replace(
            rows[p, 1], why=f"Crash {sight.name(p)}?" if p not in down and turns else "", turns=turns
        )
        for q in choice.subject.path:
            why = (
                f"Crash {sight.name(p)} before he sends this letter?"
                if p not in down and len(options) > 1
                else ""
            )
            if q in down:
                why = f"{sight.name(q)} crashes in this round, so he reads nothing."
            rows[p, q + 2] = replace(rows[p, q + 2], why=why)
    return rows


def _crashing(sight: Visibility) -> dict[int, tuple[int, ...]]:
    """The generals who are set to crash in this round, and whom their letters still reach."""
    drafts = ((c.subject.process, c.option(sight.drafted(at)).action) for at, c in enumerate(sight.scene.batch))
    return {p: action.reached for p, action in drafts if isinstance(action, CrashSending)}


def _cause(sight: Visibility) -> tuple[str, tuple[int, int] | None]:
    """Why the survivors agree, and the round and sender of the letter that made them."""
    now, goal = sight.run.now, sight.scene.goal
    survivors = [p for p in sight.processes if p not in now.crashed]
    orders, plans = {now.decisions[p] for p in survivors}, set(sight.model.inputs)
    if goal is None or goal.name not in ("agreement", "uniform-agreement") or len(orders) != 1:
        return "", None
    order = str(orders.pop())
    rest = ""
    if goal.name == "uniform-agreement" and now.crashed and not any(now.decisions[p] for p in now.crashed):
        rest = ", and nobody acted before crashing"
    news: dict[int, tuple[int, int]] = {}
    for m in sorted(sight.visible_messages, key=lambda m: m.round):
        unaware = m.receiver in survivors and sight.model.inputs[m.receiver] != order
        if unaware and m.payload and m.state != "captured" and order in m.payload.orders:
            news.setdefault(m.receiver, (m.round, m.sender))
    if not news and any(len(now.states[p].orders) > 1 for p in survivors):
        return f"Every survivor planned to {order}, and no letter changed that{rest}.", None
    if not news:
        other = join_names([shown(str(plan)) for plan in plans - {order}]) or "another plan"
        return f"No survivor heard of {other} before deciding, so they all {order}{rest}.", None
    number, sender = letter = max(news.values())
    told = join_names([sight.name(p) for p in sorted(news) if news[p] == letter])
    return (
        f"In round {number}, {sight.name(sender)} told {told} of {shown(order)}, so every survivor knew{rest}.",
        letter,
    )


def _letter(payload: Any, source: End, targets: tuple[End, ...], crashes: bool) -> Event:
    orders = payload.orders
    both = "both" if payload.decided else "both plans"
    text, tone = (shown(orders[0]), orders[0]) if len(orders) == 1 else (both, "network")
    text = f"{text}; acted" if payload.decided else text
    return Event("crash" if crashes else "message", text, (source,), targets, tone)


def _past(sight: Visibility, number: int) -> Iterator[Event]:
    crashed = {e.process: e.round for e in sight.run.journal if e.kind == "crashed" and e.round <= number}
    alive = [p for p in sight.processes if crashed.get(p, number) == number]
    for p in alive:
        sent = [
            message
            for message in sight.visible_messages
            if (message.round, message.sender) == (number, p) and message.payload
        ]
        # A general who crashes in this round receives nothing in it.
        reached = {message.receiver for message in sent if message.state != "captured"} - crashed.keys()
        targets = tuple(End(q, fate="arrives" if q in reached else "lost") for q in alive if q != p)
        if not any(message.receiver in alive for message in sent):
            if p in crashed:
                yield Event("crash", "crashes", (End(p),), tone="lie")
        elif p in crashed and (arrived := tuple(end for end in targets if end.fate == "arrives")):
            # In one row, a letter would seem to pass through the general who misses it.
            if missed := tuple(end for end in targets if end.fate == "lost"):
                yield _letter(sent[0].payload, End(p), arrived, False)
            yield _letter(sent[0].payload, End(p), missed or arrived, True)
        else:
            yield _letter(sent[0].payload, End(p), targets, p in crashed)
    early = number < sight.model.machine.rounds
    decided = (e for e in sight.run.journal if early and (e.kind, e.round) == ("decided", number))
    yield from merged(Event("action", f"{e.payload}s", (End(e.process),), tone=e.payload) for e in decided)


def _pending(sight: Visibility) -> Iterator[Event]:
    payloads = {sender: payload for sender, _, payload in sight.run.now.outbox}
    down, labelled = _crashing(sight), len(sight.processes) <= _MAX_LABELLED
    for choice in sight.scene.batch:
        p, receivers = choice.subject.process, choice.subject.path
        reached, orders = set(down.get(p, receivers)) - down.keys(), payloads[p].orders
        # Each letter names its sender, so that it does not look as if a neighbour passed it on.
        label = f"{sight.name(p)}: {'both' if orders[1:] else shown(orders[0])}" if labelled else ""
        targets = tuple(End(q, label, "arrives" if q in reached else "lost", (p, q + 2)) for q in receivers)
        event = _letter(payloads[p], End(p, at=(p, 1)), targets, p in down)
        yield replace(event, text="") if labelled else event


def _person(sight: Visibility, process: int, crashed: bool) -> Person:
    state, order = sight.ahead.now.states[process], sight.leaning[process]
    heard = "both plans" if len(state.orders) > 1 else f"only {shown(''.join(state.orders))}"
    notes: tuple[str, ...] = (*([f"{order}s"] if order else []), f"knows {heard}")
    if crashed:
        decision = sight.ahead.now.decisions[process]
        notes = (f"{decision}ed", "then crashed") if decision else ("crashed",)
    return Person(sight.name(process), str(sight.model.inputs[process]), notes, crashed, tent=True)


def _outcome(sight: Visibility) -> str:
    camps = {
        order: [given_name(sight.name(p)) for p in sight.processes if sight.leaning[p] == order]
        for order in sorted(filter(None, sight.leaning))
    }
    parts = [f"{join_names(names)} {order}{'s' if len(names) == 1 else ''}" for order, names in camps.items()]
    return f"{', but '.join(parts) or 'Nobody has decided'}."


class FloodSetPresenter(Presenter):
    chart = staticmethod(chart)
    columns = {
        "has heard of": ("has heard of", "has heard of {}"),
        "heard from": ("latest senders", "heard from {} of the others last round"),
        "before that": ("earlier senders", "heard from {} the round before"),
        "decided": ("decided", "decided {}"),
    }

    def facts(self, process: int, now: Any, spoken: bool = False) -> dict[str, str]:
        too_late = process in now.crashed and not now.states[process].decided
        return super().facts(process, now) | ({"decided": "never"} if too_late else {})
